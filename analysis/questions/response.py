"""The response of a run: the result that a question is about, as a number, or as true or false.

A *statistic* is a column of the frame of runs, such as "final_mean", or the value of a column of the frame of steps at
one step, such as "disagreement@4". `accord.analysis.statistics.endings` says which runs have no result. A share is
that among the runs that decided the response. As in a summary, a negotiation that ended without a deal counts as no
agreement.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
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
    "mark_confirmed_runs",
    "mark_refuted_runs",
    "needed_record",
    "outcomes_of",
    "replace_names",
    "statistic_outcome",
    "statistic_values",
    "step_outcomes_of",
    "success_of",
    "successes",
    "with_steps",
]

_AT_STEP = re.compile(r"(?P<column>.+)@(?P<step>\d+)")  # such as "disagreement@4"
# In a condition, a name with a dot, a dash or a blank needs backquotes.
_NAME_AT_STEP = re.compile(
    r"""
    '[^']*' | "[^"]*"           # a text in quotes, which is matched only to skip it
    | `(?P<quoted>[^`]*)`       # any name in backquotes
    | (?P<bare>\w+@[\w.-]*)     # a name with @
    """,
    re.VERBOSE,
)
_NAME = re.compile(
    r"""
    '[^']*' | "[^"]*"           # a text in quotes, which is matched only to skip it
    | `(?P<quoted>[^`]*)`       # any name in backquotes
    | (?P<bare>[\w@]+)          # any word
    """,
    re.VERBOSE,
)
_NUMBER = re.compile(
    r"""
    (?<![\w.@])                 # not inside a name or another number
    \d+\.?\d*                   # digits, perhaps with decimals
    (?:e[-+]?\d+)?              # perhaps an exponent
    """,
    re.VERBOSE,
)
_NEVER = 1e18  # a duration that is longer than any run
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
        responses = {
            claim.name: cls(claim.name, "1", is_share=True, is_property=True) for claim in model.properties
        }
        responses["steps"] = cls("steps", "steps", is_whole=True)
        for outcome, column in model.outcomes.items():
            if column.dtype in ("bool", "int64", "float64"):
                responses[outcome] = cls(
                    outcome,
                    column.unit,
                    is_share=column.dtype == "bool",
                    is_whole=column.dtype == "int64",
                    is_padded=is_declared_share(outcome, column),
                )
        if name is None:
            raise InputError(f"the response is missing; choose one of {', '.join(sorted(responses))}")
        if name not in responses and trial is not None:
            responses = cls._find_in_result(trial(), name) | responses
        if name not in responses:
            raise UnknownNameError("response", name, responses)
        return responses[name]

    @classmethod
    def _find_in_result(cls, result: "Result", wanted: str) -> dict[str, Self]:
        """Return the responses that some runs have, by name. An empty column counts, as other runs may fill it."""
        # Negotiations have further names for some results. `TRADE_NAMES` has the original column of each such name.
        runs = add_needed_trade_names(result.runs, [wanted])
        declarations = dict(result.columns["runs"])
        for added_name in runs.columns.difference(result.runs.columns):
            declarations[added_name] = declarations.get(TRADE_NAMES[added_name], _EMPTY_REPORTER)

        # The results of a run begin at the column "status". An issue such as "price" has the column "issue_price".
        stored_names = {name: name for name in runs.loc[:, "status":].columns}
        stored_names |= issues(runs.columns)
        responses = {}
        for name, stored_name in stored_names.items():
            values = runs[stored_name]
            column = declarations.get(stored_name, _EMPTY_REPORTER)
            is_text = column.dtype == "str" or (values.notna().any() and not is_numeric_dtype(values))
            if not is_text and name not in (*NO_OUTCOMES, "seconds"):
                responses[name] = cls(
                    name,
                    column.unit,
                    is_share=is_bool_dtype(values),
                    is_whole=is_integer_dtype(values),
                    is_padded=has_declared_share(runs, stored_name),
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
        lower_end, upper_end = mean_interval(known)
        if lower_end < 0 and self.is_whole and known.min() >= 0:  # the mean of a count cannot be negative
            lower_end = 0.0
        return lower_end, upper_end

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
    # A headline is a main result of the model. `UNRESERVED` has derived quantities whose names a reporter can take.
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
    column, _, _ = name.rpartition("@")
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
    needs_steps = any(_AT_STEP.fullmatch(name) or _list_names_at_steps(name) for name in names)
    return ("steps",) if needs_steps else ()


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
    if match := _AT_STEP.fullmatch(name):
        column = match["column"]
        steps = result.steps
        if column not in steps or not is_numeric_dtype(steps[column]):
            numeric = steps.select_dtypes(["number", "bool"]).columns.drop(["run", "step"], errors="ignore")
            raise UnknownNameError("column of the steps", column, numeric)
        values = read_values_at_steps(steps, runs, column, [int(match["step"])]).iloc[:, 0]
        return Outcome(values, gaps={"missing": values.isna() & is_ok(runs)})
    runs = add_needed_trade_names(runs, [name])
    name = issues(runs.columns).get(name, name)  # an issue such as "price" has the column "issue_price"
    outcome_values(runs, name)  # this refuses unknown names and texts
    return read_outcome(runs, name)


def counts_deadlocks(runs: pd.DataFrame, response: str) -> bool:
    """Return whether a response counts some of these runs as failures, because they ended without a deal.

    Versions up to 0.7 left such runs out, so their searches took another path from there on. The later sweeps of a
    search therefore need other names than those that its folder may already have.
    """
    if response not in ("agreement", "agreement_held", "tolerated"):
        return False
    if with_failed_negotiations(runs) is runs:  # the runs of other models are returned unchanged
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
    values = statistic_values(result, _list_names_at_steps(response))
    return result.runs.join(values.astype("Float64"), on="run")


def _list_names_at_steps(condition: str) -> list[str]:
    """Return the names with @ in a condition.

    >>> _list_names_at_steps("range@4 < `range@0` / 2 and error != 'a@1'")
    ['range@4', 'range@0']
    """
    names = (match["quoted"] or match["bare"] or "" for match in _NAME_AT_STEP.finditer(condition))
    return list(dict.fromkeys(name for name in names if "@" in name))


def list_names(condition: str) -> list[str]:
    """Return the words of a condition that can be names of columns."""
    return [quoted or bare for quoted, bare in _NAME.findall(condition) if quoted or bare]


def replace_names(condition: str, new_names: Mapping[str, str]) -> str:
    """Return a condition in which some columns have other names.

    >>> replace_names("error < `error` + final_error and mood != 'error'", {"error": "miss"})
    "miss < `miss` + final_error and mood != 'error'"
    """

    def replace_name(match: re.Match[str]) -> str:
        name = match["quoted"] or match["bare"]
        return match[0].replace(name, new_names[name]) if name in new_names else match[0]

    return _NAME.sub(replace_name, condition)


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
    if _is_plain_name(runs, response):
        return read_outcome(runs, response)
    is_true = _evaluate_condition(runs, response)

    # A run is inconclusive if a later end of a duration changes the truth, or if it was stopped before a named step.
    is_inconclusive = pd.Series(False, index=runs.index)
    for extended_runs in _extend_unfinished_durations(runs, response):
        truth_changes = _evaluate_condition(extended_runs, response) != is_true
        is_inconclusive |= marks(truth_changes)  # `marks` turns missing values into False
    if _list_names_at_steps(response):
        is_inconclusive |= is_true.isna() & is_stopped(runs)

    ok = is_ok(runs)
    is_conclusive = ok & ~is_inconclusive
    values = is_true.astype(float).where(is_conclusive)
    gaps = {"inconclusive": ok & is_inconclusive, "missing": is_conclusive & is_true.isna()}
    return Outcome(values, is_share=True, gaps=gaps, bounds=(0, 1))


def mark_refuted_runs(runs: pd.DataFrame, response: str) -> "pd.Series[bool]":
    """Mark the runs in which a condition is false, whatever its missing values may be.

    >>> runs = pd.DataFrame({"synced": [False, True], "time": np.nan})
    >>> mark_refuted_runs(runs, "synced and time <= 3").tolist()
    [True, False]
    """
    if _is_plain_name(runs, response):
        return pd.Series(False, index=runs.index)
    return marks(~_evaluate_condition(runs, response, keeps_gaps=True))


def mark_confirmed_runs(runs: pd.DataFrame, response: str) -> "pd.Series[bool]":
    """Mark the runs in which a response is true, whatever its missing values may be.

    >>> runs = pd.DataFrame({"synced": [False, True], "time": np.nan})
    >>> mark_confirmed_runs(runs, "synced or not time > 3").tolist()
    [False, True]
    """
    if _is_plain_name(runs, response):
        return marks(read_outcome(runs, response).values.eq(1))
    return marks(_evaluate_condition(runs, response, keeps_gaps=True))


def _is_plain_name(runs: pd.DataFrame, response: str) -> bool:
    """Return whether a response is the name of a result that is true or false. Otherwise, it is read as a condition.

    Such a result is a column, or a quantity that is derived from columns. Raise InputError for any other column.
    """
    if response not in runs.columns:
        quantity = quantities.get(response)
        return quantity is not None and quantity.is_share and set(quantity.needs) <= set(runs.columns)
    if (derived := find_quantity(runs, response)) and derived.is_share:
        return True
    values = runs[response]
    has_no_type = values.dtype == object and len(values) > 0 and values.isna().all()  # only None so far
    is_property = f"{response}_step" in runs.columns  # each property has such a second column
    if not (is_property or is_bool_dtype(values) or has_no_type):
        raise InputError(
            f"the response {quote_value(response)} is not true or false; write a comparison, such as '{response} > ...'"
        )
    return True


def _extend_unfinished_durations(runs: pd.DataFrame, condition: str) -> Iterator[pd.DataFrame]:
    """Yield copies of the runs in which an unfinished duration of a condition ends later.

    A comparison with a number changes its truth only at this number, so a few later ends stand for all.
    """
    numbers = [float(text) for text in _NUMBER.findall(condition)]
    later_ends = (*numbers, *(number + 1 for number in numbers), _NEVER)
    words = set(re.findall(r"\w+", condition))
    for name in words.intersection(runs.columns):
        unfinished = is_unfinished(runs, name)  # None if the column is no duration
        if unfinished is not None and unfinished.any():
            duration_so_far = runs[name].astype("Float64")
            for end in later_ends:
                is_extended = unfinished & marks(duration_so_far < end)
                yield runs.assign(**{name: duration_so_far.mask(is_extended, end)})


def _evaluate_condition(runs: pd.DataFrame, response: str, *, keeps_gaps: bool = False) -> "pd.Series[Any]":
    """Return whether a condition is true in each run."""
    # `evaluate_condition` takes the values of each name, and the indices at which to read them. All rows are read.
    columns = {str(name): runs[name].reset_index(drop=True) for name in runs.columns}
    rows = dict.fromkeys(columns, np.arange(len(runs)))
    # A name with @ gets backquotes, and everything else stays as it is.
    condition = _NAME_AT_STEP.sub(lambda match: f"`{match['bare']}`" if match["bare"] else match[0], response)
    try:
        is_true = evaluate_condition(condition, columns, rows, keeps_gaps=keeps_gaps)
    except Exception as error:  # the type depends on the mistake
        property_names = [str(name) for name in runs.columns if f"{name}_step" in runs.columns]
        properties = f"a property ({', '.join(property_names)}) or " if property_names else ""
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
    names_at_steps = _list_names_at_steps(response)
    for name in names_at_steps:
        check_statistic(plan.model, name)
    if issubclass(plan.model, MesaModel):
        return

    # Try the response on an empty frame of runs. It has the declared columns, and those that only runs would add.
    columns = schema(plan.model, plan.design.levels)["runs"]
    dtypes = {name: column.dtype for name, column in columns.items()}
    names = list_names(response)
    domain_results = [name for name in names if depends_on_domain(name, dtypes)]
    changes = select_possible_changes(plan.model, names)
    dtypes |= dict.fromkeys([*names_at_steps, *domain_results, *changes], "Float64")
    runs = pd.DataFrame({name: pd.Series(dtype=dtype) for name, dtype in dtypes.items()})
    if not _is_plain_name(runs, response):
        derived = dict.fromkeys(list_derived_responses(plan.model), np.nan)
        _evaluate_condition(runs.assign(**derived), response)
