"""Endings: the one rule for runs that did not end normally. Every mean, share and curve follows it.

=================  =====================================================================================================
Failed             The run has another status than "ok". It has no values.
Cut                A limit of steps or events stopped the run before it ended. Its results describe this moment. A run
                   that ended at its planned length was not cut.
Untested           A property held only because the run did not test it. The run leaves the denominator of the share.
Inconclusive       The run did not decide a property, or it was cut before an event that could still come. The share is
                   then a range, from counting such runs as failures to counting them as successes.
Unfinished         A duration had not ended. A mean that includes such runs is a lower bound.
Missing            A finished run has no value, such as a price without deals.
=================  =====================================================================================================

Each table and figure says how many such runs it has. A negotiation that ended without a deal counts as no agreement,
although its verdict is inconclusive. Over time, a run that ended keeps its last value. A run that was cut has no value
at later steps.

The last four rows are the *gaps* of a result. `read_outcome` returns an `Outcome`, which has the values and their gaps.
For example, if agreement held in 6 of 10 runs, and 3 were inconclusive, its share is the range from 0.6 to 0.9.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike

from ...core.errors import InputError, UnknownNameError
from ...core.parameters import is_of_accord
from ...experiments.frames.bounds import find_bounds, find_declaration, has_declared_share
from ...experiments.frames.outcomes import (
    NO_OUTCOMES,
    decide_properties,
    decide_quantity,
    find_quantity,
    has_lists,
    has_verdicts,
    is_cut,
    is_ok,
    is_property,
    is_stopped,
    is_unfinished,
    issues,
    with_failed_negotiations,
)
from ...experiments.frames.padding import SHARE, Padding
from ...experiments.frames.quantities import UNRESERVED
from ...experiments.frames.summary_names import GAPS
from ...experiments.frames.trade_names import add_needed_trade_names
from ..labels import heading, plural
from ..runs.frames import as_floats, require
from ..runs.quantities import Quantity, quantities
from ..runs.setting_columns import recorded_model

__all__ = [
    "CONVERGED",
    "GAPS",
    "RANGES",
    "Outcome",
    "describe_endings",
    "describe_violation_steps",
    "find_result_title",
    "has_converged",
    "is_cut",
    "judge_properties",
    "read_outcome",
    "read_values_at_steps",
]

Marks = pd.Series  # true or false for each run

CONVERGED = 1e-6
"""The greatest error of a run that has converged, in a model with a tolerance."""

RANGES = "A range counts inconclusive runs first as failures, and then as successes."
"""The sentence that explains a share with two ends."""


class Outcome(NamedTuple):
    """One result of each run. All series have the index of the runs.

    Parameters
    ----------
    values
        The numbers; 1 or 0 for a share. NaN if the run failed, is inconclusive, or has no such result.
    is_share
        Whether the mean of the values is a share of runs.
    gaps
        For some of the names in `GAPS`, the finished runs to which the name applies.
    bounds
        The smallest and the greatest possible mean; None if there is none.
    possible
        The smallest and the greatest value that each inconclusive run could have. The default is `bounds`.
    padding
        Two extreme values that join the sample when its interval is computed, to allow for rare extreme runs. They are
        0 and 1 for a fraction such as the efficiency, and -1 and 1 for a difference of shares.
    """

    values: "pd.Series[float]"
    is_share: bool = False
    gaps: Mapping[str, Marks] = {}
    bounds: tuple[float | None, float | None] = (None, None)
    possible: "tuple[pd.Series[float] | float, pd.Series[float] | float] | None" = None
    padding: Padding | None = None

    def declare_share(self) -> "Outcome":
        """Return the outcome with the padding 0 and 1, as for a fraction. This does not change `is_share`."""
        return self._replace(padding=SHARE)

    def ends(self) -> "tuple[pd.Series[float], pd.Series[float]]":
        """Return the values twice: with the inconclusive runs as failures, and with them as successes."""
        least, most = self.possible or self.bounds
        if "inconclusive" not in self.gaps or least is None or most is None:
            return self.values, self.values
        is_open = self.gaps["inconclusive"]
        return self.values.mask(is_open, least), self.values.mask(is_open, most)


def judge_properties(runs: pd.DataFrame, *properties: str, fails: Marks | None = None) -> Outcome:
    """Return whether some properties held together.

    A run fails if it violated one of them, or if `fails` marks it. Otherwise, it is inconclusive if one of them is, and
    untested if it did not test the first one.

    >>> runs = pd.DataFrame({"validity": ["held", "violated", "inconclusive", "held"]})
    >>> judge_properties(runs.assign(vacuous=["", "", "", "validity"]), "validity").values.tolist()
    [1.0, 0.0, nan, nan]
    """
    require(runs, properties, "a share")
    values, gaps = decide_properties(runs, properties, fails)
    return Outcome(values, is_share=True, gaps=gaps, bounds=(0, 1))


def read_outcome(runs: pd.DataFrame, name: str, *, as_stored: bool = False) -> Outcome:
    """Return a property, a column with numbers, one of `quantities` or a negotiated issue as an `Outcome`.

    With `as_stored`, the agreement of a negotiation without a deal stays inconclusive. Raises InputError if the runs
    have no such result, or if it has texts.

    >>> runs = pd.DataFrame({"termination": ["held", "inconclusive"], "steps": [3, 9]})
    >>> read_outcome(runs, "steps").gaps["unfinished"].tolist()
    [False, True]
    """
    if not as_stored and (name in ("agreement", "agreement_held") or name in quantities):
        runs = with_failed_negotiations(runs)
    if derived := find_quantity(runs, name):  # its column does not say why a value is missing
        return _read_quantity(runs, name, derived)

    if name not in runs.columns:
        if name in quantities:
            return _read_quantity(runs, name, quantities[name])
        runs = add_needed_trade_names(runs, [name])
        if issue := issues([*runs.columns]).get(name):
            return read_outcome(runs, issue)
        if name not in runs.columns:
            raise UnknownNameError("result", name, _list_result_names(runs))
    return _read_column(runs, name)


def _read_column(runs: pd.DataFrame, name: str) -> Outcome:
    """Return a stored column as a property, a duration, a share or a plain number."""
    column = runs[name]
    if not pd.api.types.is_numeric_dtype(column) and has_verdicts(column):
        outcome = judge_properties(runs, name)
        if column.count() == 0 and not is_property(runs, name):  # a reporter has returned only None
            return outcome._replace(gaps={"missing": is_ok(runs)})
        return outcome

    try:
        values = as_floats(column).where(is_ok(runs))
    except (TypeError, ValueError):
        kind = "lists" if has_lists(column) else "strings"
        raise InputError(
            f"{name} contains {kind}, which have no mean; use one of {', '.join(_list_result_names(runs))}"
        ) from None
    missing = values.isna() & is_ok(runs)
    if (unfinished := is_unfinished(runs, name)) is not None:
        return Outcome(values, is_share=False, gaps={"unfinished": unfinished}, bounds=(0, None))

    is_declared = has_declared_share(runs, name)
    is_share = pd.api.types.is_bool_dtype(column) or (_has_zeros_and_ones(values) and not is_declared)
    bounds = (0, 1) if is_share else find_bounds(runs, name, find_declaration(runs, name))
    outcome = Outcome(values, is_share=is_share, gaps={"missing": missing}, bounds=bounds)
    return outcome.declare_share() if is_declared else outcome


def describe_violation_steps(runs: pd.DataFrame, name: str) -> str:
    """Return a note if a result such as `agreement_step` has steps of violations, and otherwise an empty text."""
    judged = name.removesuffix("_step")
    if judged == name or not is_property(runs, judged):
        return ""

    verdicts = runs.loc[runs[name].notna(), judged]
    violated = int(verdicts.eq("violated").sum())
    if not violated:
        return ""
    return (
        f"In {violated:,} of {plural(len(verdicts), 'run')} with a value, {name} is the step at which {judged} was "
        "violated, and the means include these steps."
    )


def has_converged(runs: pd.DataFrame, outcome: Outcome) -> bool:
    """Return whether a result is 0 in all runs, apart from errors that only show where the runs stopped."""
    model_class = recorded_model(runs.iloc[:1])
    has_tolerance = (
        model_class is not None
        and is_of_accord(model_class)
        and "tolerance" in model_class.Scenario.model_fields
    )
    return has_tolerance and bool(0 < outcome.values.abs().max() < CONVERGED)


def find_result_title(name: str, columns: Sequence[str] | pd.DataFrame = ()) -> str:
    """Return the name of a result for readers. `columns` tell a quantity from a user's column of the same name.

    With the frame of runs as `columns`, the values also count, which identifies a reporter in a built-in model.

    >>> find_result_title("tolerated"), find_result_title("honest_gain")
    ('Agreed and stayed valid', 'Honest gain')
    """
    if isinstance(columns, pd.DataFrame):
        if name in UNRESERVED and name in columns and find_quantity(columns, name) is None:
            return heading(name)
        columns = [*columns.columns]

    is_negotiation = "outcome_count" in columns or "proposer_share" in columns
    if name == "round" and is_negotiation:  # the column counts from 0, and pages from 1
        return "Rounds before the deal"
    if name in issues(columns).values():
        return heading(name.removeprefix("issue_"))
    if name in quantities and (name not in columns or {*quantities[name].needs} <= {*columns}):
        return quantities[name].title
    return heading(name)


def read_values_at_steps(
    steps: pd.DataFrame, runs: pd.DataFrame, column: str, wanted: ArrayLike
) -> pd.DataFrame:
    """Return the values of a column at some steps, with the index of `runs` and one column for each step.

    A run that ended keeps its last value. A run that was cut has NaN at later steps, and a failed run at all steps.

    The frame `steps` must be sorted by run and step. A step that it lacks has the value of the step before. `runs` has
    some rows of the frame of runs, and `wanted` has the numbers of the steps.

    Examples
    --------
    >>> runs = pd.DataFrame({"run": [0, 1], "termination": ["held", "inconclusive"]})
    >>> steps = pd.DataFrame({"run": [0, 0, 1, 1], "step": [0, 1, 0, 1], "range": [1.0, 0.0, 1.0, 0.5]})
    >>> read_values_at_steps(steps, runs, "range", [1, 2]).to_numpy().tolist()
    [[0.0, 0.0], [0.5, nan]]
    """
    wanted_steps = np.atleast_1d(np.asarray(wanted))
    run_numbers = runs["run"].to_numpy()
    table = np.full((len(runs), len(wanted_steps)), np.nan)
    run_of_row = steps["run"].to_numpy()
    step_of_row = steps["step"].to_numpy()
    values = steps[column].to_numpy(dtype=float, na_value=np.nan)

    # the steps of each run are one slice of the frame
    starts, ends = (np.searchsorted(run_of_row, run_numbers, side=side) for side in ("left", "right"))
    is_shown = is_ok(runs).to_numpy() & (ends > starts)
    cut = is_stopped(runs).to_numpy()

    for row in np.flatnonzero(is_shown).tolist():
        recorded_steps = step_of_row[starts[row] : ends[row]]
        latest = recorded_steps.searchsorted(wanted_steps, side="right") - 1
        is_known = (latest >= 0) & ((wanted_steps <= recorded_steps[-1]) | ~cut[row])
        table[row, is_known] = values[starts[row] + latest[is_known]]
    return pd.DataFrame(table, index=runs.index, columns=wanted_steps)


def describe_endings(table: pd.DataFrame, name: str = "") -> str:
    """Return how many runs in some rows of a summary did not end normally; empty if all did.

    With a `name`, the text also counts the runs that lack this result.

    >>> table = pd.DataFrame({"runs": [30, 29], "failed": [0, 1], "cut": [22, 0], "steps_unfinished": [22, 0]})
    >>> describe_endings(table, "steps")  # doctest: +NORMALIZE_WHITESPACE
    'Of 60 runs, 1 failed, and 22 hit the step or event limit.
    Means with unfinished durations (22 runs) are lower bounds.'
    """
    total = int(table["runs"].sum() + (table["failed"].sum() if "failed" in table.columns else 0))
    result_columns = table.loc[:, "runs":].columns.tolist()  # a setting can also have the name `cut`
    column_of_ending = {"failed": "failed", "cut": "cut_runs" if "cut_runs" in result_columns else "cut"}
    column_of_ending |= {gap: f"{name}_{gap}" for gap in GAPS}
    counts = {
        ending: int(table[column].sum())
        for ending, column in column_of_ending.items()
        if column in result_columns
    }

    verbs = {
        "failed": "failed",
        "cut": "hit the step or event limit",
        "untested": "did not test this",
        "inconclusive": "was inconclusive" if counts.get("inconclusive") == 1 else "were inconclusive",
        "missing": "has no value" if counts.get("missing") == 1 else "have no value",
    }
    parts = [f"{counts[ending]:,} {verb}" for ending, verb in verbs.items() if counts.get(ending)]
    listed = f"{', '.join(parts[:-1])}, and {parts[-1]}" if len(parts) > 1 else "".join(parts)
    sentences = [f"Of {plural(total, 'run')}, {listed}."] if parts else []

    if counts.get("inconclusive") and f"{name}_upper" in result_columns:
        sentences.append(RANGES)
    elif counts.get("untested") or counts.get("inconclusive"):
        sentences.append("Only the runs that decided it count.")
    if counts.get("unfinished"):
        sentences.append(
            f"Means with unfinished durations ({plural(counts['unfinished'], 'run')}) are lower bounds."
        )
    return " ".join(sentences)


def _read_quantity(runs: pd.DataFrame, name: str, quantity: Quantity) -> Outcome:
    """Return a quantity that combines several columns."""
    require(runs, quantity.needs, name)
    if quantity.properties:
        return judge_properties(
            runs, *quantity.properties, fails=quantity.fails(runs) if quantity.fails else None
        )

    ok = is_ok(runs)
    values, undecided = decide_quantity(runs, quantity)
    if quantity.is_duration:
        return Outcome(
            values, is_share=False, gaps={"unfinished": (values.isna() & ok) | is_cut(runs)}, bounds=(0, None)
        )
    gaps = {"missing": values.isna() & ok, **undecided}
    if quantity.is_distance:
        return Outcome(values, is_share=False, gaps=gaps, bounds=(0, None))

    # the remaining quantities lie between 0 and 1; a fraction in an inconclusive run could still rise to 1
    is_share = quantity.is_share or not ((values > 0) & (values < 1)).any()
    known = values.mask(np.any([*gaps.values()], axis=0))
    return Outcome(
        known, is_share=is_share, gaps=gaps, bounds=(0, 1), possible=None if is_share else (values, 1)
    ).declare_share()


def _has_zeros_and_ones(values: "pd.Series[float]") -> bool:
    """Return whether the values are 0 and 1, and both occur."""
    zeros = int((values == 0).sum())
    ones = int((values == 1).sum())
    return min(zeros, ones) > 0 and zeros + ones == values.count()


def _list_result_names(runs: pd.DataFrame) -> list[str]:
    """Return the names of the results that have a share or a mean."""
    candidates = (
        runs.columns[[*runs.columns].index("status") + 1 :] if "status" in runs.columns else runs.columns
    )
    stored = [str(name) for name in candidates if is_property(runs, name) or _is_numeric_result(runs, name)]
    derived = [name for name, quantity in quantities.items() if quantity.fits_columns(set(runs.columns))]
    return stored + derived


def _is_numeric_result(runs: pd.DataFrame, name: str) -> bool:
    if name in ("seconds", *NO_OUTCOMES) or find_quantity(runs, name) is not None:
        return False
    is_step_of_verdict = str(name).endswith("_step") and is_property(runs, name.removesuffix("_step"))
    return pd.api.types.is_numeric_dtype(runs[name]) and not is_step_of_verdict
