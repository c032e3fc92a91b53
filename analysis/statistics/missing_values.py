"""Results that some runs lack: why they are missing, and whether the means of the settings are still comparable.

A mean price covers only the runs with a deal. If one setting has a deal in all runs, and another only in those with the
keenest buyers, their means differ even if the setting changes no price. This is called *selection*.
"""

from collections.abc import Iterable, Mapping, Sequence
from math import inf
from typing import NamedTuple

import pandas as pd

from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError
from ...core.frame_types import BoolSeries, IntSeries
from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.gain_changes import list_group_changes
from ...experiments.frames.outcomes import find_quantity, is_ok, marks
from ...experiments.frames.populations import list_gains
from ..labels import join_names, plural, share
from ..runs.frames import number_groups
from ..vocabulary.results import name_result
from .endings import Outcome, read_outcome

__all__ = [
    "describe_missing_values",
    "find_missing_event",
    "join_results",
    "list_selection_cautions",
    "read_incomplete_outcomes",
]

# Two settings are not comparable if their shares of runs with a value differ by at least this much, and this many runs.
_MIN_GAP = 0.2
_MIN_RUNS = 2
_MIN_PAIRS = 5  # fewer pairs say little about a difference

LevelNames = Mapping[str, Mapping[str, str]]
"""For each factor, the names that the user has given to its levels, by their text."""


class _Coverage(NamedTuple):
    """The least and the greatest share of a setting's runs that have a value."""

    least: float
    most: float
    sparsest_run: int  # the position of a run of the setting with the least share
    sparsest_count: int  # the number of values of this setting


def read_incomplete_outcomes(runs: pd.DataFrame, names: Iterable[str]) -> dict[str, Outcome]:
    """Return the outcomes of the results among `names` that some runs lack.

    The changes of a role are left out. They are missing if the placement has left the role without members, which is
    decided before the run, and so selects no outcome.
    """
    of_roles = [*list_group_changes(runs, "honest_change"), *list_group_changes(runs, "traitor_change")]
    outcomes = {}
    for name in names:
        if name in of_roles or _is_complete_column(runs, name):
            continue
        try:
            outcome = read_outcome(runs, name)
        except InputError:  # a figure can also need factors, or columns that exist only over time
            continue
        if _mark_missing(runs, outcome).any():
            outcomes[name] = outcome
    return outcomes


def _is_complete_column(runs: pd.DataFrame, name: str) -> bool:
    """Return whether all runs have stored a number that accord does not derive again. This is quick to find out."""
    if name not in runs or runs[name].dtype.kind not in "biuf":
        return False
    return not runs[name].hasnans and find_quantity(runs, name) is None


def describe_missing_values(
    runs: pd.DataFrame, names: Iterable[str], *, for_paper: bool = False
) -> list[str]:
    """Return why some runs lack the results `names`, if the runs show it. With `for_paper`, these are named in words.

    >>> runs = pd.DataFrame({"model": "price-ledger", "deals": [1, 0], "price": [40.0, None]})
    >>> describe_missing_values(runs, ["deals", "price"])
    ['The means of price omit runs without a deal.']
    """
    names_by_event: dict[str, list[str]] = {}
    for name, outcome in read_incomplete_outcomes(runs, names).items():
        if name in list_gains(runs):  # a group without members has no gain, which needs no note
            continue
        if event := _find_lacking_event(runs, name, outcome):
            names_by_event.setdefault(event, []).append(name)

    sentences = []
    for event, affected in names_by_event.items():
        if for_paper:
            verb = "exclude" if len(affected) > 1 else "excludes"
            sentences.append(f"T{join_results(runs, affected)[1:]} {verb} runs without {event}.")
        else:
            sentences.append(f"The means of {join_names(affected)} omit runs without {event}.")
    return sentences


def find_missing_event(runs: pd.DataFrame, name: str) -> str:
    """Return what the runs without a result lack, such as "a deal"; if the runs do not show it, "a value"."""
    outcome = read_incomplete_outcomes(runs, [name]).get(name)
    return (outcome is not None and _find_lacking_event(runs, name, outcome)) or "a value"


def join_results(runs: pd.DataFrame, names: Iterable[str]) -> str:
    """Return the titles of some results as a part of a sentence, such as "the median latency and the throughput"."""
    return join_names([f"the {name_result(runs, name).phrase}" for name in names])


def list_selection_cautions(
    runs: pd.DataFrame,
    outcomes: Mapping[str, Outcome],
    factors: Sequence[str],
    *,
    are_changes: bool = False,
    level_names: LevelNames | None = None,
) -> list[Caution]:
    """Return cautions if the means of some settings cover far fewer runs than those of others.

    The `factors` distinguish the settings. With `are_changes`, each outcome is the difference from a baseline.
    """
    settings = number_groups(runs, factors)
    names_by_finding: dict[tuple[str, str, str], list[str]] = {}
    for name, outcome in outcomes.items():
        coverage = _find_uneven_coverage(runs, outcome, settings)
        if coverage is None:
            continue
        shares = f"{share(coverage.least, short=True)} to {share(coverage.most, short=True)}"
        if are_changes:
            unit, event = "pairs", "both values"
            fix = "each change compares the same replicates, but to compare two rows, make one of them the baseline"
        else:
            unit, event = "runs", _find_lacking_event(runs, name, outcome) or "a value"
            fix = _suggest_baseline(runs, factors, coverage, level_names or {})
        scope = f"the {unit} with {event} ({shares} of a setting's {unit})"
        short_scope = f"{unit} with {event} ({shares} per setting)"
        names_by_finding.setdefault((scope, short_scope, fix), []).append(name)

    cautions = []
    statistics = "changes" if are_changes else "means"
    for (scope, short_scope, fix), names in names_by_finding.items():
        finding = f"the {statistics} of {join_names(names)} cover only {scope}"
        titles = join_results(runs, names)
        plain = f"the {statistics} of {titles} cover only {short_scope}, which risks selection bias"
        cautions.append(
            Caution(
                finding,
                CautionKind.UNFAIR_COMPARISON,
                consequence="a trend could be due to selection",
                fix=fix,
                results=names,
                plain=plain,
            )
        )
    return cautions


def _find_uneven_coverage(runs: pd.DataFrame, outcome: Outcome, settings: IntSeries) -> _Coverage | None:
    """Return the shares of runs with a value if they differ much between the settings, and otherwise None."""
    is_missing = _mark_missing(runs, outcome)
    has_value = ~(is_missing | outcome.gaps.get("untested", False))
    finished = is_ok(runs)
    by_setting = has_value[finished].groupby(settings[finished])
    shares = by_setting.mean().astype(float)
    shares = shares[shares > 0]  # the other settings have no mean that could mislead

    # untested runs have their own note, so they alone cause no caution
    missing_shares = is_missing[finished].groupby(settings[finished]).mean().astype(float).loc[shares.index]
    gaps = missing_shares - missing_shares.min()
    lacking_runs = gaps * by_setting.size()
    is_sparse = (gaps.round(9) >= _MIN_GAP) & (lacking_runs.round(9) >= _MIN_RUNS)
    if not is_sparse.any():
        return None
    is_in_sparsest = settings == shares.idxmin()
    value_count = int((is_in_sparsest & finished & has_value).sum())
    return _Coverage(shares.min(), shares.max(), int(is_in_sparsest.argmax()), value_count)


def _suggest_baseline(
    runs: pd.DataFrame, factors: Sequence[str], coverage: _Coverage, level_names: LevelNames
) -> str:
    """Return the advice to pair all runs with the setting that has the fewest values.

    Its replicates usually have a value in the other settings too, so that all differences cover the same replicates.
    """
    has_own_seeds = "seed" in runs and not runs.filter(["seed", "replicate"]).duplicated().any()
    if has_own_seeds:  # as the points of a sample do
        return "to compare the same replicates, repeat some settings as a grid, and use against"

    varied = [factor for factor in factors if runs[factor].nunique(dropna=False) > 1]
    (stored_levels,) = runs[varied].iloc[[coverage.sparsest_run]].to_dict("records")
    levels = {}
    for factor, level in stored_levels.items():
        typed = str(level) if level in (inf, -inf) else level  # Python has no literal for these
        levels[factor] = level_names.get(str(factor), {}).get(str(level), typed)

    fix = f"to compare the same replicates, give summary or plot against={levels!r}"
    if coverage.sparsest_count < _MIN_PAIRS:
        fix += (
            f", and add replicates, because that setting has only {plural(coverage.sparsest_count, 'value')}"
        )
    return fix


def _mark_missing(runs: pd.DataFrame, outcome: Outcome) -> BoolSeries:
    """Mark the finished runs without a value. Untested and inconclusive runs have their own notes, and do not count."""
    is_missing = pd.Series(False, index=runs.index)
    for reason in ("missing", "unfinished"):
        if reason in outcome.gaps:
            is_missing |= outcome.gaps[reason]
    return is_missing & outcome.values.isna() & is_ok(runs)


def _find_lacking_event(runs: pd.DataFrame, name: str, outcome: Outcome) -> str:
    """Return the event, such as "a deal", that exactly the runs without a value lack; empty if there is none."""
    is_missing = _mark_missing(runs, outcome)
    for event in find_result_rules(runs).events:
        if event.can_explain(name, runs.columns) and is_missing.equals(
            marks(event.mark_lacking(runs)) & is_ok(runs)
        ):
            return event.words
    return ""
