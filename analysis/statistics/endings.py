"""Endings: the one rule for runs that did not end normally. Every mean, share and curve follows it.

A run has numeric results, and a verdict on each *property*, such as agreement: "held", "violated" or "inconclusive".

=================  =====================================================================================================
Failed             The run has another status than "ok". It has no values.
Cut                A limit of steps or events stopped the run before it ended. Its results describe this moment. A run
                   that ended at its planned length was not cut.
Untested           A property held only because the run did not test it. The run leaves the denominator of the share.
                   If nobody followed a faulty sender, the run tested neither success nor the time of a decision.
Inconclusive       The run did not decide a property, or it was cut before an event that could still come. The share is
                   then a range, from counting such runs as "no" to counting them as "yes".
Unfinished         A duration had not ended. A mean that includes such runs is a lower bound. The same holds for
                   the steps and messages of a run that was solved for its state of rest.
Missing            A finished run has no value, such as a price without deals.
=================  =====================================================================================================

Each table and figure says how many such runs it has. A negotiation that ended without a deal counts as no agreement,
although its verdict is inconclusive. Over time, a run that ended keeps its last value. A run that was cut has no value
at later steps. A curve ends before kept values would look like a plateau; `step_values` explains this.

The last four rows are the *gaps* of a result. `read_outcome` returns an `Outcome`, which has the values and their gaps.
For example, if agreement held in 6 of 10 runs, and 3 were inconclusive, its share is the range from 0.6 to 0.9.
"""

from collections.abc import Mapping
from typing import NamedTuple

import numpy as np
import pandas as pd

from ...core.errors import InputError, UnknownNameError
from ...core.frame_types import FloatSeries
from ...core.parameters import is_of_accord
from ...experiments.frames.bounds import find_bounds, find_declaration, has_declared_share, mark_bounded_runs
from ...experiments.frames.column_owners import is_column_of_accord
from ...experiments.frames.declarations import find_duration
from ...experiments.frames.gain_changes import list_changes, mark_unchanged_runs
from ...experiments.frames.outcomes import (
    NO_OUTCOMES,
    decide_properties,
    decide_quantity,
    find_quantity,
    gaps_of,
    has_lists,
    has_verdicts,
    is_cut,
    is_ok,
    is_property,
    is_step_of_verdict,
    is_unfinished,
    issues,
    mark_untimed_runs,
    marks,
    separate_violation_steps,
    with_failed_negotiations,
)
from ...experiments.frames.padding import SHARE, Padding
from ...experiments.frames.proven_zeros import mark_proven_zeros
from ...experiments.frames.solved_runs import mark_lower_bounds
from ...experiments.frames.summary_names import GAPS
from ...experiments.frames.trade_names import add_needed_trade_names
from ...models.verdict import AGREEMENT_VIOLATION_STEP, Kind
from ..runs.frames import as_floats, require_rows_and_columns
from ..runs.quantities import Quantity, quantities
from ..runs.setting_columns import find_model_class
from .binary_opinions import mark_binary_opinions

__all__ = [
    "GAPS",
    "MAX_CONVERGED_ERROR",
    "Outcome",
    "SpecialCase",
    "find_proven_case",
    "has_converged",
    "is_cut",
    "judge_properties",
    "mark_ends_without_agreement",
    "read_outcome",
]

Marks = pd.Series  # true or false for each run

MAX_CONVERGED_ERROR = 1e-6
"""The greatest error of a run that has converged, in a model with a tolerance."""


class ValueRange(NamedTuple):
    """The smallest and the greatest possible value of each run. They differ only in inconclusive runs."""

    lower: FloatSeries
    upper: FloatSeries


class SpecialCase(NamedTuple):
    """Another kind of interval, for each row of a table whose runs are all marked in `runs`.

    For example, `deal_share` is a yes or no in a row whose runs have one session each, whatever the other rows have.
    The other fields replace those of the `Outcome`.
    """

    runs: Marks
    is_share: bool
    bounds: tuple[float | None, float | None]
    padding: Padding | None


class Outcome(NamedTuple):
    """One result of each run. All series have the index of the runs.

    Parameters
    ----------
    values
        The numbers; 1 or 0 for a share. NaN if the run failed, is inconclusive, or has no such result.
    is_share
        Whether each run answers yes or no, so that the mean is a share of runs.
    gaps
        For each reason, such as "inconclusive", the mask of the finished runs that lack a final value because of it.
    bounds
        The smallest and the greatest possible mean. None leaves a side open, as in (0, None) for a duration.
    possible
        The smallest and the greatest value that each inconclusive run could have. The default is `bounds`.
    padding
        Two extreme values that join the sample when its interval is computed, to allow for rare extreme runs. They are
        0 and 1 for a fraction such as the efficiency, and -1 and 1 for a difference of shares.
    special_case
        The kind of interval of some rows, if the result has two kinds. Add it with `add_special_case`.
    unchanged
        For a change of gains, the runs without traitors. As a baseline they count as 0, although `traitor_change` has
        no value there.
    """

    values: FloatSeries
    is_share: bool = False
    gaps: Mapping[str, Marks] = {}
    bounds: tuple[float | None, float | None] = (None, None)
    possible: tuple[FloatSeries | float, FloatSeries | float] | None = None
    padding: Padding | None = None
    special_case: SpecialCase | None = None
    unchanged: Marks | None = None

    def add_special_case(self, case: SpecialCase) -> Outcome:
        """Return the outcome with a special case. If this covers all runs, it also decides labels and axes."""
        outcome = self._replace(special_case=case)
        return outcome.apply_case(case) if case.runs.all() else outcome

    def apply_case(self, case: SpecialCase) -> Outcome:
        """Return the outcome with the kind of interval of a special case."""
        return self._replace(is_share=case.is_share, bounds=case.bounds, padding=case.padding)

    def pad_as_fraction(self) -> Outcome:
        """Return the outcome with the padding 0 and 1, as for a fraction. This does not change `is_share`."""
        return self._replace(padding=SHARE)

    def compute_range(self) -> ValueRange:
        """Return the values twice: with the inconclusive runs at their smallest possible value, and at their greatest.

        >>> ends = judge_properties(pd.DataFrame({"validity": ["held", "inconclusive"]}), "validity").compute_range()
        >>> ends.lower.tolist(), ends.upper.tolist()
        ([1.0, 0.0], [1.0, 1.0])
        """
        least, most = self.possible or self.bounds
        if "inconclusive" not in self.gaps or least is None or most is None:
            return ValueRange(self.values, self.values)
        is_inconclusive = self.gaps["inconclusive"]
        return ValueRange(self.values.mask(is_inconclusive, least), self.values.mask(is_inconclusive, most))


def judge_properties(runs: pd.DataFrame, *properties: str, fails: Marks | None = None) -> Outcome:
    """Return whether some properties held together.

    A run counts as 0 if it violated one of them, or if `fails` marks it. Otherwise, it is inconclusive if one of them
    is, and untested if it did not test the first one, which is the main property. The column `vacuous` names the
    properties that a run did not test.

    >>> runs = pd.DataFrame({"validity": ["held", "violated", "inconclusive", "held"]})
    >>> judge_properties(runs.assign(vacuous=["", "", "", "validity"]), "validity").values.tolist()
    [1.0, 0.0, nan, nan]
    """
    require_rows_and_columns(runs, properties, "a share")
    values, gaps = decide_properties(runs, properties, fails)
    return Outcome(values, is_share=True, gaps=gaps, bounds=(0, 1))


def read_outcome(runs: pd.DataFrame, name: str) -> Outcome:
    """Return the result with this name as an `Outcome`.

    It can be a column of the runs, one of the `quantities` that accord derives from several columns, or an issue of a
    negotiation, such as "price" for the column `issue_price`.

    Raises InputError if the runs have no such result, or if it has texts.

    >>> runs = pd.DataFrame({"termination": ["held", "inconclusive"], "steps": [3, 9]})
    >>> read_outcome(runs, "steps").gaps["unfinished"].tolist()
    [False, True]
    """
    if name in ("agreement", "agreement_held") or name in quantities:
        # no protocol guarantees a deal, so ending without one is stored as inconclusive; here it counts as "no"
        runs = with_failed_negotiations(runs)
    if name in ("agreement_step", AGREEMENT_VIOLATION_STEP):
        runs = separate_violation_steps(runs)

    if name in runs.columns:
        # a stored quantity is derived again, because its column does not say why a value is missing
        if quantity := find_quantity(runs, name):
            return _read_quantity(runs, name, quantity)
        return _read_column(runs, name)
    if name in quantities:
        return _read_quantity(runs, name, quantities[name])

    # results of a negotiation between a buyer and a seller, such as "price", get their columns only on demand
    runs = add_needed_trade_names(runs, [name])
    if issue_column := issues(list(runs.columns)).get(name):
        return read_outcome(runs, issue_column)
    if name in runs.columns:  # it has just been added
        return _read_column(runs, name)
    raise UnknownNameError("result", name, _list_result_names(runs))


def find_proven_case(runs: pd.DataFrame, name: str) -> SpecialCase | None:
    """Return the special case of the runs whose settings prove that a share is 0; None if no setting could.

    Without padding, their equal values have no interval.
    """
    is_proven = mark_proven_zeros(runs, name)
    return None if is_proven is None else SpecialCase(is_proven, is_share=False, bounds=(0, 1), padding=None)


def has_converged(runs: pd.DataFrame, outcome: Outcome) -> bool:
    """Return whether a result is nearly 0 in all runs of a built-in model that stops within a tolerance.

    Such values are only the error that the tolerance leaves. A result that is exactly 0 in all runs has no such error,
    and does not count.
    """
    model_class = find_model_class(runs.iloc[:1])
    has_tolerance = (
        model_class is not None
        and is_of_accord(model_class)
        and "tolerance" in model_class.Scenario.model_fields
    )
    return has_tolerance and bool(0 < outcome.values.abs().max() < MAX_CONVERGED_ERROR)


def mark_ends_without_agreement(runs: pd.DataFrame, name: str) -> Marks:
    """Mark the runs whose duration `name` reads as a time to agreement, although they ended without one.

    Runs that were cut have not ended. For other results than such durations, no run is marked.
    """
    duration = find_duration(runs, name) if name in runs.columns else None
    if duration is None or not duration.ends_with_agreement or not is_property(runs, "agreement"):
        return pd.Series(False, index=runs.index)
    has_disagreed = marks(with_failed_negotiations(runs)["agreement"] == "violated")
    return (has_disagreed | _mark_stalled_runs(runs, name)) & runs[name].notna() & ~is_cut(runs)


def _mark_stalled_runs(runs: pd.DataFrame, name: str) -> Marks:
    """Mark the runs in which some parties never decided, unless their duration already counts as unfinished.

    As a safety property, agreement only forbids different decisions, so it also holds if nobody decides.
    """
    model = find_model_class(runs)
    kinds = {declared.name: declared.kind for declared in model.properties} if model else {}
    if kinds.get("agreement") != Kind.SAFETY or "termination" not in runs.columns:
        return pd.Series(False, index=runs.index)
    has_stalled = runs["termination"].isin(["violated", "inconclusive"])
    unfinished = is_unfinished(runs, name)
    return has_stalled if unfinished is None else has_stalled & ~unfinished


def _read_column(runs: pd.DataFrame, name: str) -> Outcome:
    """Return a stored column as a property, a duration, a share or a plain number."""
    column = runs[name]
    if not pd.api.types.is_numeric_dtype(column) and has_verdicts(column):
        outcome = judge_properties(runs, name)
        # `has_verdicts` also accepts a user's column with only None, whose values are simply missing
        if column.count() == 0 and not is_property(runs, name):
            return outcome._replace(gaps={"missing": is_ok(runs)})
        return outcome

    try:
        values = as_floats(column).where(is_ok(runs)).rename(name)
    except TypeError, ValueError:
        kind = "lists" if has_lists(column) else "strings"
        raise InputError(
            f"{name} contains {kind}, which have no mean", f"use one of {', '.join(_list_result_names(runs))}"
        ) from None

    if find_duration(runs, name) is not None:
        return Outcome(values, is_share=False, gaps=gaps_of(runs, name), bounds=(0, None))

    gaps = {"missing": values.isna() & is_ok(runs)}
    if (is_lower_bound := mark_lower_bounds(runs, name)).any():
        gaps["unfinished"] = is_lower_bound
    if name in list_changes(runs):
        return Outcome(values, gaps=gaps, unchanged=mark_unchanged_runs(runs))
    if _is_yes_or_no(runs, name, values):
        return Outcome(values, is_share=True, gaps=gaps, bounds=(0, 1))

    declaration = find_declaration(runs, name)
    padding = SHARE if has_declared_share(runs, name) else None
    outcome = Outcome(values, gaps=gaps, bounds=find_bounds(runs, name, declaration), padding=padding)
    if declaration is not None and declaration.can_be_bit:
        is_binary = mark_binary_opinions(runs, values)
        return outcome.add_special_case(SpecialCase(is_binary, is_share=True, bounds=(0, 1), padding=None))
    if proven_case := find_proven_case(runs, name):
        return outcome.add_special_case(proven_case)
    is_bounded = mark_bounded_runs(runs, name)
    if is_bounded is None:
        return outcome
    return outcome.add_special_case(SpecialCase(is_bounded, is_share=False, bounds=(0, 1), padding=padding))


def _is_yes_or_no(runs: pd.DataFrame, name: str, values: FloatSeries) -> bool:
    """Return whether a column has truth values. Only a user's numbers count as such because they are 0 and 1."""
    if pd.api.types.is_bool_dtype(runs[name]):
        return True
    if is_column_of_accord(runs, name):
        declaration = find_declaration(runs, name)
        return declaration is not None and declaration.dtype == "bool"
    return _has_zeros_and_ones(values) and not has_declared_share(runs, name)


def _read_quantity(runs: pd.DataFrame, name: str, quantity: Quantity) -> Outcome:
    """Return a quantity that combines several columns."""
    require_rows_and_columns(runs, quantity.needs, name)
    if quantity.properties:  # it says whether these properties held together
        fails = quantity.fails(runs) if quantity.fails else None
        return judge_properties(runs, *quantity.properties, fails=fails)

    values, undecided_gaps = decide_quantity(runs, quantity)  # gaps "untested" and "inconclusive"
    is_missing = values.isna() & is_ok(runs)
    if quantity.is_duration:
        is_untimed = mark_untimed_runs(runs, values)
        unfinished = (is_missing | is_cut(runs)) & ~is_untimed
        return Outcome(values, gaps={"untested": is_untimed, "unfinished": unfinished}, bounds=(0, None))
    gaps = {"missing": is_missing, **undecided_gaps}
    if quantity.is_distance:
        return Outcome(values, gaps=gaps, bounds=(0, None))

    # the remaining quantities lie between 0 and 1
    has_gap = np.any(list(gaps.values()), axis=0)
    final_values = values.mask(has_gap)
    if quantity.is_share:
        return Outcome(final_values, is_share=True, gaps=gaps, bounds=(0, 1)).pad_as_fraction()
    # the fraction that an inconclusive run has reached could still rise to 1
    fraction = Outcome(final_values, gaps=gaps, bounds=(0, 1), possible=(values, 1)).pad_as_fraction()
    is_yes_or_no = quantity.mark_yes_or_no(runs)
    return fraction.add_special_case(SpecialCase(is_yes_or_no, is_share=True, bounds=(0, 1), padding=SHARE))


def _has_zeros_and_ones(values: FloatSeries) -> bool:
    """Return whether the values are 0 and 1, and both occur."""
    zeros = int((values == 0).sum())
    ones = int((values == 1).sum())
    return min(zeros, ones) > 0 and zeros + ones == values.count()


def _list_result_names(runs: pd.DataFrame) -> list[str]:
    """Return the names of the results that have a share or a mean."""
    candidates = list(runs.columns)
    if "status" in candidates:  # the settings come before it, and the results after it
        candidates = candidates[candidates.index("status") + 1 :]
    stored = [str(name) for name in candidates if _is_recorded_result(runs, name)]
    derived = [name for name, quantity in quantities.items() if quantity.fits_columns(set(runs.columns))]
    return stored + derived


def _is_recorded_result(runs: pd.DataFrame, name: str) -> bool:
    """Return whether a column is a property or a number that the runs have recorded as a result."""
    if is_property(runs, name):
        return True
    if name in ("seconds", *NO_OUTCOMES):  # the computing time and numbers such as `seed` are not results
        return False
    if find_quantity(runs, name) is not None:  # derived from other columns, as `agreement_held` is
        return False
    return pd.api.types.is_numeric_dtype(runs[name]) and not is_step_of_verdict(runs, str(name))
