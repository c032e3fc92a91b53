"""Decide in which runs several properties held together."""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...core.frame_types import BoolSeries
from ...models.messages.abandoned_runs import is_tested_by_refusal, mark_abandoned_runs
from .declarations import find_endings

__all__ = ["JointVerdicts", "VerdictReader", "is_blocked"]


def is_blocked(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs in which honest parties wait forever. The verdict leaves them open if nothing was guaranteed."""
    name, endings = find_endings(runs)
    if not endings.blocked:
        return pd.Series(False, index=runs.index)
    return runs[name].isin([endings.blocked]) & ~runs["termination"].isin(["held"])


class JointVerdicts(NamedTuple):
    """The verdict of each run on several properties. `held` is 1 or 0, or NaN if the run did not decide them."""

    held: NDArray[np.floating[Any]]
    is_untested: NDArray[np.bool_]
    is_inconclusive: NDArray[np.bool_]


class VerdictReader:
    """Reads each column of verdicts only once, because every sweep needs many of them and pandas is slow at this.

    Parameters
    ----------
    runs
        The frame of runs. It must not change while the reader is in use.
    is_ok
        Marks the runs that did not fail.
    """

    def __init__(self, runs: pd.DataFrame, is_ok: BoolSeries) -> None:
        self._runs = runs
        self._is_ok = is_ok.to_numpy()
        self._is_abandoned = mark_abandoned_runs(runs).to_numpy()
        self._factorised: dict[str, tuple[NDArray[np.intp], list[Any]]] = {}

    def combine_verdicts(self, properties: Sequence[str], fails: BoolSeries | None) -> JointVerdicts:
        """Return whether the properties held together, by the rule that `outcomes.decide_properties` states."""
        has_failed = np.zeros(len(self._runs), dtype=bool)
        if fails is not None:
            has_failed |= fails.reindex(self._runs.index).to_numpy(dtype=bool, na_value=False)
        if "termination" in properties:
            has_failed |= is_blocked(self._runs).to_numpy()
        is_open = np.zeros(len(self._runs), dtype=bool)
        for name in properties:
            has_failed |= self._mark_runs(name, lambda verdict: verdict == "violated")
            is_open |= self._mark_runs(name, lambda verdict: verdict == "inconclusive")

        has_verdict = self._mark_runs(properties[0], lambda verdict: True)
        is_judged = has_verdict & self._is_ok
        is_open &= is_judged & ~has_failed
        is_untested = self._mark_untested_runs(properties) & is_judged & ~has_failed & ~is_open
        held = np.where(is_judged & ~is_open & ~is_untested, ~has_failed, np.nan)
        return JointVerdicts(held, is_untested, is_open)

    def _mark_untested_runs(self, properties: Sequence[str]) -> NDArray[np.bool_]:
        """Mark the runs that did not test the first property, or whose abandoned broadcast did not test termination."""
        is_vacuous = self._mark_vacuous_runs(properties[0])
        if "termination" in properties:
            return is_vacuous | self._is_abandoned
        if is_tested_by_refusal(self._runs, properties[0]):
            return is_vacuous & ~self._is_abandoned
        return is_vacuous

    def _mark_vacuous_runs(self, name: str) -> NDArray[np.bool_]:
        """Mark the runs whose column `vacuous` names a property."""
        if "vacuous" not in self._runs.columns:
            return np.zeros(len(self._runs), dtype=bool)
        return self._mark_runs("vacuous", lambda names: name in str(names).split())

    def _mark_runs(self, column: str, condition: Callable[[Any], bool]) -> NDArray[np.bool_]:
        """Mark the runs whose value in a column meets a condition. A missing value meets none."""
        if column not in self._factorised:
            codes, distinct = self._runs[column].array.factorize()
            self._factorised[column] = (codes, list(distinct))
        codes, values = self._factorised[column]
        answers = [condition(value) for value in values]
        answers.append(False)  # a missing value has the code -1
        return np.array(answers)[codes]
