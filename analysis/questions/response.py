"""The response of a run: the result that a question is about, as a number, or as true or false.

A *statistic* is a column of the frame of runs, such as "final_mean", or the value of a column of the frame of steps at
one step, such as "disagreement@4". `accord.analysis.statistics.endings` says which runs have no result. A share is
that among the runs that decided the response. As in a summary, a negotiation that ended without a deal counts as no
agreement.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING, Any, NamedTuple, Self

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike, NDArray
from pandas.api.types import is_bool_dtype, is_integer_dtype, is_numeric_dtype

from ...core.errors import InputError, UnknownNameError, quote_value
from ...experiments.frames.bounds import has_declared_share, is_declared_share
from ...experiments.frames.columns import schema
from ...experiments.frames.gain_changes import select_possible_changes
from ...experiments.frames.outcomes import (
    NO_OUTCOMES,
    find_quantity,
    is_ok,
    is_stopped,
    is_unfinished,
    issues,
    marks,
    outcome_values,
    with_failed_negotiations,
)
from ...experiments.frames.padding import CHANGE, SHARE
from ...experiments.frames.quantities import UNRESERVED
from ...experiments.frames.trade_names import TRADE_NAMES, add_needed_trade_names, depends_on_domain
from ...models.agreement import AgreementModel
from ...models.mesa_model import MesaModel
from ...models.records import Column
from ...models.spreadsheets.conditions import evaluate_condition
from ..runs.quantities import quantities
from ..statistics.endings import Outcome, judge_properties, read_outcome
from ..statistics.intervals import compute_padded_interval, mean_interval, share_interval
from ..statistics.step_values import read_values_at_steps

if TYPE_CHECKING:
    from ...experiments.designs.plan import Plan
    from ...experiments.result import Result

__all__ = [
    "Response",
    "check_response",
    "check_statistic",
    "counts_deadlocks",
    "is_condition",
    "list_derived_responses",
    "list_names",
    "mark_refuted_runs",
    "needed_record",
    "outcomes_of",
    "statistic_outcome",
    "statistic_values",
    "step_outcomes_of",
    "success_of",
    "successes",
    "with_steps",
]

_AT_STEP = re.compile(r"(.+)@(\d+)")
# Texts in quotes are matched only to skip them. Names with a dot, a dash or a blank need backquotes.
_IN_CONDITION = re.compile(r"""'[^']*'|"[^"]*"|`([^`]*)`|(\w+@[\w.-]*)""")
_NAME = re.compile(r"""'[^']*'|"[^"]*"|`([^`]*)`|([\w@]+)""")
_NUMBER = re.compile(r"(?<![\w.@])\d+\.?\d*(?:e[-+]?\d+)?")
_NEVER = 1e18  # longer than any run
_EMPTY_REPORTER = Column("float64", "1", "a reporter that has returned only None")


class Response(NamedTuple):
    """A number that each run has.

    Parameters
    ----------
    name
        A column of the frame of runs: a number, a boolean or a property. The value of a property is 1 if the run
        violated it, and 0 if it held. A run that did not decide the property has no value.
    unit
        The unit of the column.
    is_share
        Whether each value is 0 or 1, so that a mean is a share of the runs.
    is_property
        Whether the column is a property.
    is_whole
        Whether the values are integers. If none is negative, they are counts.
    is_padded
        Whether the values are declared as shares, so that their intervals allow for a rare collapse.
    """

    name: str
    unit: str
    is_share: bool = False
    is_property: bool = False
    is_whole: bool = False
    is_padded: bool = False

    @classmethod
    def of(
        cls, model: type[AgreementModel], name: str | None, trial: "Callable[[], Result] | None" = None
    ) -> Self:
        """Return the response with a name.

        Some columns are known only after a run, such as reporters and the issues of a negotiation. If the model does
        not declare the name, `trial` is called for such a run.

        Raises
        ------
        InputError
            If the name is missing, or if the runs of the model have no such column with numbers.

        Examples
        --------
        >>> from accord.models import Averaging
        >>> Response.of(Averaging, "validity").is_share, Response.of(Averaging, "steps").is_share
        (True, False)
        """
        known = {
            claim.name: cls(claim.name, "1", is_share=True, is_property=True) for claim in model.properties
        }
        known["steps"] = cls("steps", "steps", is_whole=True)
        for outcome, column in model.outcomes.items():
            if column.dtype in ("bool", "int64", "float64"):
                known[outcome] = cls(
                    outcome,
                    column.unit,
                    column.dtype == "bool",
                    is_whole=column.dtype == "int64",
                    is_padded=is_declared_share(outcome, column),
                )
        if name is None:
            raise InputError(f"the response is missing; choose one of {', '.join(sorted(known))}")
        if name not in known and trial is not None:
            known = cls._in(trial(), name) | known
        if name not in known:
            raise UnknownNameError("response", name, known)
        return known[name]

    @classmethod
    def _in(cls, result: "Result", wanted: str) -> dict[str, Self]:
        """Return the responses among the results of some runs. An empty column may have numbers in other runs."""
        runs = add_needed_trade_names(result.runs, [wanted])
        columns = dict(result.columns["runs"])
        for name in runs.columns.difference(result.runs.columns):
            columns[name] = columns.get(TRADE_NAMES[name], _EMPTY_REPORTER)

        responses = {}
        names = {name: name for name in runs.loc[:, "status":].columns} | issues(runs.columns)
        for name, stored in names.items():
            values, column = runs[stored], columns.get(stored, _EMPTY_REPORTER)
            is_text = column.dtype == "str" or (values.notna().any() and not is_numeric_dtype(values))
            if not is_text and name not in (*NO_OUTCOMES, "seconds"):
                responses[name] = cls(
                    name,
                    column.unit,
                    is_bool_dtype(values),
                    is_whole=is_integer_dtype(values),
                    is_padded=has_declared_share(runs, stored),
                )
        return responses

    def outcome(self, runs: pd.DataFrame) -> Outcome:
        """Return the value of each run, and the reasons why some runs have none."""
        if not self.is_property:
            return read_outcome(runs, self.name)
        held = judge_properties(with_failed_negotiations(runs), self.name)
        return held._replace(values=1 - held.values)

    def values(self, runs: pd.DataFrame) -> "pd.Series[float]":
        """Return the value of each run. It is NaN if the run failed or did not decide it, or if its column is empty."""
        return self.outcome(runs).values

    def interval(self, values: ArrayLike) -> tuple[float, float]:
        """Return the 95 % confidence interval of the mean of independent values.

        For shares of runs, it is the interval of Clopper and Pearson, and otherwise that of Student, which is padded
        for declared shares. Both ends are NaN if all numbers are equal and get no padding.
        """
        known = np.asarray(values, dtype=float)
        known = known[~np.isnan(known)]
        if self.is_share:
            low, high = share_interval(known.sum(), len(known))
            return float(low), float(high)
        if self.is_padded:
            return compute_padded_interval(pd.Series(known), SHARE)
        least, most = mean_interval(known)
        return (0.0 if least < 0 and self.is_whole and known.min() >= 0 else least), most

    def compute_change_interval(
        self, values: NDArray[np.float64], baseline: NDArray[np.float64]
    ) -> tuple[float, float]:
        """Return the 95 % confidence interval of the mean of paired differences."""
        changes = pd.Series(values - baseline)
        if not (self.is_share or self.is_padded):
            return mean_interval(changes.dropna())
        return compute_padded_interval(changes, CHANGE)


def outcomes_of(model: type[AgreementModel]) -> list[str]:
    """Return the columns of a model's runs that have a mean: numbers, truth values and properties."""
    properties = [claim.name for claim in model.properties]
    stored = [
        name
        for name, column in schema(model)["runs"].items()
        if (column.dtype != "str" or name in properties) and name not in (*NO_OUTCOMES, "seconds")
    ]
    return [*stored, *list_derived_responses(model)]


def list_derived_responses(model: type[AgreementModel]) -> list[str]:
    """Return the headline results that are derived from a model's columns and have a value in every run."""
    stored = schema(model)["runs"]
    names = [name for name in model.headlines if name in UNRESERVED and name not in stored]
    return [name for name in names if quantities[name].fits_columns(stored)]


def step_outcomes_of(model: type[AgreementModel]) -> list[str]:
    """Return the columns of a model's steps that have numbers or truth values."""
    return [
        name
        for name, column in model.step_outcomes.items()
        if column.dtype not in ("str", "string", "object") and name != "step"
    ]


def check_statistic(model: type[AgreementModel], name: str) -> None:
    """Raise InputError if a name with @ is no column of the steps with the number of a step.

    The columns of Mesa models are known only after the first run, so only the form of their names is checked.
    """
    column = name.rpartition("@")[0]
    if not _AT_STEP.fullmatch(name):
        raise InputError(
            f"{quote_value(name)} needs a column before the @ and the number of a step after it, such as "
            f"{column or 'disagreement'}@4"
        )
    if not issubclass(model, MesaModel) and column not in step_outcomes_of(model):
        raise UnknownNameError("column of the steps", column, step_outcomes_of(model))


def needed_record(names: Iterable[str]) -> tuple[str, ...]:
    """Return what a sweep must record for statistics, or for conditions that contain them.

    >>> needed_record(["final_mean"]), needed_record(["final_mean", "disagreement@4"])
    ((), ('steps',))
    """
    return ("steps",) if any(_AT_STEP.fullmatch(name) or _at_steps(name) for name in names) else ()


def statistic_values(result: "Result", names: Iterable[str]) -> pd.DataFrame:
    """Return the value of each statistic in each run, with the numbers of the runs as the index.

    A property is 1 if it held, and 0 if it was violated. A run that ended keeps its last value at later steps. NaN
    stands for failed runs, for undecided properties, for steps after a run was cut, and for missing values.

    Raises
    ------
    InputError
        If the runs have no such column, or it has texts.

    Examples
    --------
    >>> from accord import sweep
    >>> result = sweep("averaging", {"network": "path(n=3)", "initial": "given(values=[0, 3, 6])"}, record=["steps"])
    >>> statistic_values(result, ["range@0", "mean@1000000", "agreement"]).round(6).to_dict("records")
    [{'range@0': 6.0, 'mean@1000000': 3.0, 'agreement': 1.0}]
    """
    values = {name: statistic_outcome(result, name).values.to_numpy() for name in names}
    return pd.DataFrame(values, index=pd.Index(result.runs["run"]))


def statistic_outcome(result: "Result", name: str) -> Outcome:
    """Return the value of a statistic in each run, and the reasons why some runs have none. See `statistic_values`."""
    runs = result.runs
    if not is_ok(runs).any():  # the frames of a Mesa model have no outcomes then
        return Outcome(pd.Series(np.nan, index=runs.index))
    if at := _AT_STEP.fullmatch(name):
        steps = result.steps
        if at[1] not in steps or not is_numeric_dtype(steps[at[1]]):
            known = steps.select_dtypes(["number", "bool"]).columns.drop(["run", "step"], errors="ignore")
            raise UnknownNameError("column of the steps", at[1], known)
        values = read_values_at_steps(steps, runs, at[1], [int(at[2])]).iloc[:, 0]
        return Outcome(values, gaps={"missing": values.isna() & is_ok(runs)})
    runs = add_needed_trade_names(runs, [name])
    name = issues(runs.columns).get(name, name)
    outcome_values(runs, name)  # this refuses unknown names and texts
    return read_outcome(runs, name)


def counts_deadlocks(runs: pd.DataFrame, response: str) -> bool:
    """Return whether a response counts some of these runs as failures, because they ended without a deal.

    Versions up to 0.7 left such runs out, so their searches took another path from there on. The later sweeps of a
    search therefore need other names than those that its folder may already have.
    """
    if response not in ("agreement", "agreement_held", "tolerated") or with_failed_negotiations(runs) is runs:
        return False
    stored = read_outcome(runs, response, keep_stored_verdicts=True)
    return not stored.values.equals(read_outcome(runs, response).values)


def is_condition(response: str) -> bool:
    """Return whether a response has the form of a comparison.

    >>> is_condition("agreement == 'held'"), is_condition("range@4")
    (True, False)
    """
    return any(sign in response for sign in ("<", ">", "==", "!="))


def with_steps(result: "Result", response: str) -> pd.DataFrame:
    """Return the frame of runs, with a column for each value at a step that a condition names."""
    values = statistic_values(result, _at_steps(response))
    return result.runs.join(values.astype("Float64"), on="run")


def _at_steps(condition: str) -> list[str]:
    """Return the names with @ in a condition.

    >>> _at_steps("range@4 < `range@0` / 2 and error != 'a@1'")
    ['range@4', 'range@0']
    """
    names = (match[1] or match[2] or "" for match in _IN_CONDITION.finditer(condition))
    return list(dict.fromkeys(name for name in names if "@" in name))


def list_names(condition: str) -> list[str]:
    """Return the words of a condition that can be names of columns."""
    return [quoted or bare for quoted, bare in _NAME.findall(condition) if quoted or bare]


def successes(runs: pd.DataFrame, response: str) -> "pd.Series[Any]":
    """Return whether each run had the response: true, false, or missing if the run did not decide it.

    See `success_of` for the arguments.

    >>> runs = pd.DataFrame({"agreement": ["held", "violated"], "agreement_step": [3, 2], "steps": [3, 9]})
    >>> successes(runs, "agreement").tolist(), successes(runs, "steps < 5").tolist()
    ([True, False], [True, False])
    """
    return success_of(runs, response).values.astype("boolean")


def success_of(runs: pd.DataFrame, response: str) -> Outcome:
    """Return whether each run had the response, and the reasons why some runs did not decide it.

    A condition reads the texts of verdicts as they are. It is inconclusive if its truth depends on what would have
    happened after the run was cut.

    Parameters
    ----------
    runs
        A frame of runs.
    response
        A property, such as "agreement", which must have held; a quantity that is true or false, such as "solved"; a
        column of truth values; or a condition on columns, such as "steps < 100", in the syntax of
        `accord.models.spreadsheets.conditions`. Values at a step, as in "disagreement@4 < 0.1", need the frame of
        `with_steps`.

    Raises
    ------
    InputError
        If the response names no column, or is neither true nor false.
    """
    # if all runs of a Mesa model have failed, the frame lacks its reporters
    if not is_ok(runs).any() and "model_seed" in runs.columns:
        return Outcome(pd.Series(np.nan, index=runs.index), is_share=True, bounds=(0, 1))
    runs = add_needed_trade_names(runs, list_names(response))
    if _is_named(runs, response):
        return read_outcome(runs, response)
    is_true = _evaluate_condition(runs, response)
    ok = is_ok(runs)
    is_open = pd.Series(False, index=runs.index)
    for later in _extend_unfinished_durations(runs, response):
        is_open |= marks(_evaluate_condition(later, response) != is_true)
    if _at_steps(response):
        is_open |= is_true.isna() & is_stopped(runs)
    values = is_true.astype(float).where(ok & ~is_open)
    return Outcome(
        values, True, {"inconclusive": ok & is_open, "missing": ok & ~is_open & is_true.isna()}, (0, 1)
    )


def mark_refuted_runs(runs: pd.DataFrame, response: str) -> "pd.Series[bool]":
    """Mark the runs in which a condition is false, whatever its missing values may be.

    >>> runs = pd.DataFrame({"synced": [False, True], "time": np.nan})
    >>> mark_refuted_runs(runs, "synced and time <= 3").tolist()
    [True, False]
    """
    if _is_named(runs, response):
        return pd.Series(False, index=runs.index)
    return marks(~_evaluate_condition(runs, response, keeps_gaps=True))


def _is_named(runs: pd.DataFrame, response: str) -> bool:
    """Return whether a response is a column or a quantity, and no condition. Raise InputError if it is no share."""
    if response not in runs.columns:
        quantity = quantities.get(response)
        return quantity is not None and quantity.is_share and set(quantity.needs) <= set(runs.columns)
    if (derived := find_quantity(runs, response)) and derived.is_share:
        return True
    values = runs[response]
    has_no_type = values.dtype == object and len(values) > 0 and values.isna().all()  # only None so far
    if f"{response}_step" not in runs.columns and not (is_bool_dtype(values) or has_no_type):
        raise InputError(
            f"the response {quote_value(response)} is not true or false; write a comparison, such as '{response} > ...'"
        )
    return True


def _extend_unfinished_durations(runs: pd.DataFrame, condition: str) -> Iterator[pd.DataFrame]:
    """Yield copies of the runs in which an unfinished duration of a condition ends later.

    A comparison with a number changes its truth only at this number, so a few later ends stand for all.
    """
    numbers = [float(text) for text in _NUMBER.findall(condition)]
    for name in set(re.findall(r"\w+", condition)).intersection(runs.columns):
        unfinished = is_unfinished(runs, name)
        if unfinished is not None and unfinished.any():
            so_far = runs[name].astype("Float64")
            for end in (*numbers, *(number + 1 for number in numbers), _NEVER):
                yield runs.assign(**{name: so_far.mask(unfinished & marks(so_far < end), end)})


def _evaluate_condition(runs: pd.DataFrame, response: str, *, keeps_gaps: bool = False) -> "pd.Series[Any]":
    """Return whether a condition is true in each run."""
    levels = {str(name): runs[name].reset_index(drop=True) for name in runs.columns}
    condition = _IN_CONDITION.sub(lambda match: f"`{match[2]}`" if match[2] else match[0], response)
    places = dict.fromkeys(levels, np.arange(len(runs)))
    try:
        is_true = evaluate_condition(condition, levels, places, keeps_gaps=keeps_gaps)
    except Exception as error:  # the type depends on the mistake
        known = [str(name) for name in runs.columns if f"{name}_step" in runs.columns]
        properties = f"a property ({', '.join(known)}) or " if known else ""
        raise InputError(
            f"the response {quote_value(response)} cannot be evaluated ({' '.join(str(error).split())}); "
            f"use {properties}a condition on columns of the results, such as 'steps < 100'"
        ) from None
    if not isinstance(is_true, pd.Series) or not is_bool_dtype(is_true):
        raise InputError(
            f"the response {quote_value(response)} must be true or false for each run; write a comparison, such as "
            "'steps < 100'"
        )
    return is_true.astype("boolean").set_axis(runs.index)


def check_response(plan: "Plan", response: str) -> None:
    """Raise InputError if the runs of a plan cannot have a response.

    The columns of Mesa models are known only after the first run, so this function accepts every response of them.
    """
    named = _at_steps(response)
    for name in named:
        check_statistic(plan.model, name)
    if not issubclass(plan.model, MesaModel):
        columns = schema(plan.model, plan.design.levels)["runs"]
        dtypes = {name: column.dtype for name, column in columns.items()}
        named += [name for name in list_names(response) if depends_on_domain(name, dtypes)]
        named += select_possible_changes(plan.model, list_names(response))
        dtypes |= dict.fromkeys(named, "Float64")
        runs = pd.DataFrame({name: pd.Series(dtype=dtype) for name, dtype in dtypes.items()})
        if not _is_named(runs, response):
            derived = dict.fromkeys(list_derived_responses(plan.model), np.nan)
            _evaluate_condition(runs.assign(**derived), response)
