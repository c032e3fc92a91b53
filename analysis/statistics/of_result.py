"""The summary of a sweep: the mean of some results at each setting, or their paired differences to one level."""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd

from ...agents.errors import InputError, UnknownNameError, quoted
from ...experiments.result import Result
from ..runs.frames import group_numbers, require
from ..runs.headlines import headlines
from ..runs.outcomes import one_replicate
from .endings import Outcome, outcome_of
from .summary import summarise

__all__ = ["summary_of", "varied"]


class _Summary(pd.DataFrame):
    """A data frame that prints all its columns, and its remark. pandas would hide the results in the middle."""

    @property
    def _constructor(self) -> type["_Summary"]:
        return _Summary

    def __repr__(self) -> str:
        with pd.option_context("display.max_columns", None):
            return "\n".join(filter(None, [super().__repr__(), self.attrs.get("remark")]))


def varied(result: Result) -> list[str]:
    """Return the factors that have several levels."""
    return [factor for factor, levels in result.factors.items() if len(levels) > 1]


def summary_of(
    result: Result, columns: Sequence[str] = (), against: Mapping[str, Any] | None = None
) -> pd.DataFrame:
    """Return the table that `Result.summary` documents."""
    runs = result.runs
    require(runs, (), "a summary")
    chosen = headlines(result) if not columns else None
    names = list(dict.fromkeys(columns if chosen is None else chosen.names))
    by = varied(result) or ["model"]
    for name in names:
        if not isinstance(name, str) or name in varied(result):
            raise InputError(f'{quoted(name)} is no result of the runs; name results as in summary("steps")')
    outcomes = {name: outcome_of(runs, name) for name in names}
    if against is None:
        table = _Summary(summarise(runs, by, outcomes=outcomes))
    else:
        treated, partners = _pairs(result, against)
        changes = {name: _difference(each, treated, partners) for name, each in outcomes.items()}
        table = _Summary(summarise(runs.iloc[treated], by, outcomes=changes))
        table.attrs["against"] = dict(against)
    if remark := " ".join(filter(None, [chosen.remark if chosen else "", one_replicate(result)])):
        table.attrs["remark"] = remark
    return table


def _pairs(result: Result, against: Mapping[str, Any]) -> tuple[Any, Any]:
    """Return the positions of the runs with other levels, and of their partners; -1 if a run has no partner.

    Partners have the same random numbers, and the same levels of the other factors. A factor does not count if all
    runs of the baseline have the same level of it, as with the conduct of runs without traitors.
    """
    if not isinstance(against, Mapping) or not against:
        raise InputError(
            f"against={quoted(against)} must name the level of a factor, such as {{'traitors': 0}}"
        )
    factors, runs = varied(result), result.runs
    for factor, level in against.items():
        if factor not in factors:
            raise UnknownNameError("factor with several levels", factor, factors)
        if isinstance(level, list | tuple | range) and len(level) > 1:
            raise InputError(f"against has several levels of {factor}; name one, such as {quoted(level[0])}")
    is_baseline = runs["run"].isin(result.select(**against).runs["run"]).to_numpy()
    if is_baseline.all() or not is_baseline.any():
        raise InputError(f"against={quoted(against)} leaves no two runs to compare; name another level")
    same = [
        each for each in factors if each not in against and runs[each][is_baseline].nunique(dropna=False) > 1
    ]
    keys = group_numbers(runs, [*same, "seed", "replicate"]).to_numpy()
    partner = np.full(keys.max() + 1, -1)
    partner[keys[is_baseline]] = np.flatnonzero(is_baseline)
    treated = np.flatnonzero(~is_baseline)
    if (partner[keys[treated]] < 0).all():
        raise InputError(
            f"against={quoted(against)}: no run has a partner with this level, the same other settings and the same "
            f"random numbers; repeat the sweep with control={quoted(dict(against))}"
        )
    return treated, partner[keys[treated]]


def _difference(outcome: Outcome, treated: Any, partners: Any) -> Outcome:
    """Return the value of each run minus that of its partner. A pair has the gaps of both runs."""
    index, has_partner = outcome.values.index[treated], partners >= 0
    values = outcome.values.to_numpy()
    changes = pd.Series(np.where(has_partner, values[treated] - values[partners], np.nan), index=index)
    gaps, counted = {}, pd.Series(False, index=index)
    for name, marks in outcome.gaps.items():
        flags = marks.to_numpy()
        gaps[name] = pd.Series(flags[treated] | (flags[partners] & has_partner), index=index) & ~counted
        counted |= gaps[name]
    gaps["missing"] = gaps.get("missing", False) | (changes.isna() & ~counted)
    low, high = outcome.bounds
    return Outcome(
        changes, False, gaps, (None, None) if low is None or high is None else (low - high, high - low)
    )
