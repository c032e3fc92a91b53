"""The response of a run: the result that a question is about, as a number, or as true or false.

A *statistic* is a column of the frame of runs, such as "final_mean", or the value of a column of the frame of steps at
one step, such as "disagreement@4". `accord.analysis.statistics.endings` says which runs have no result. A share is
that among the runs that decided the response. As in a summary, a negotiation that ended without a deal counts as no
agreement.
"""

import re
from collections.abc import Callable, Iterable
from typing import NamedTuple, Self

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike, NDArray
from pandas.api.types import is_bool_dtype, is_integer_dtype, is_numeric_dtype

from ...core.columns import Column
from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.frame_types import FloatSeries
from ...experiments.frames.bounds import has_declared_share, is_declared_share
from ...experiments.frames.columns import schema
from ...experiments.frames.gain_changes import select_possible_changes
from ...experiments.frames.outcomes import (
    NO_OUTCOMES,
    is_ok,
    issues,
    outcome_values,
    with_failed_negotiations,
)
from ...experiments.frames.padding import CHANGE, SHARE
from ...experiments.frames.quantities import UNRESERVED
from ...experiments.frames.trade_names import TRADE_NAMES, add_needed_trade_names, depends_on_domain
from ...models.agreement import AgreementModel
from ...models.mesa_model import MesaModel
from ..runs.collection_times import find_event_clock, index_by_time
from ..runs.quantities import quantities
from ..statistics.endings import Outcome, judge_properties, read_outcome
from ..statistics.intervals import compute_padded_interval, mean_interval, share_interval
from ..statistics.step_values import read_values_at_steps
from .conditions import evaluate_in_runs, is_plain_name, list_names, list_names_at_steps
lazy from ...experiments.plans.plan import Plan
lazy from ...experiments.result import Result

__all__ = [
    "Response",
    "check_response",
    "check_statistic",
    "list_derived_responses",
    "needed_record",
    "outcomes_of",
    "statistic_outcome",
    "statistic_values",
    "step_outcomes_of",
    "with_steps",
]

_AT_STEP = re.compile(r"(?P<column>.+)@(?P<step>\d+)")  # such as "disagreement@4"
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
        cls, model: type[AgreementModel], name: str | None, trial: Callable[[], Result] | None = None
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
            raise InputError("the response is missing", f"choose one of {', '.join(sorted(responses))}")
        if name not in responses and trial is not None:
            responses = cls._find_in_result(trial(), name) | responses
        if name not in responses:
            raise UnknownNameError("response", name, responses)
        return responses[name]

    @classmethod
    def _find_in_result(cls, result: Result, wanted: str) -> dict[str, Self]:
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

    def values(self, runs: pd.DataFrame) -> FloatSeries:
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
    needs_steps = any(_AT_STEP.fullmatch(name) or list_names_at_steps(name) for name in names)
    return ("steps",) if needs_steps else ()


def statistic_values(result: Result, names: Iterable[str]) -> pd.DataFrame:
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


def statistic_outcome(result: Result, name: str) -> Outcome:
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
        if clock := find_event_clock(result):
            steps = index_by_time(result, steps, column, clock)
            column = "value"
        values = read_values_at_steps(steps, runs, column, [int(match["step"])]).iloc[:, 0]
        return Outcome(values, gaps={"missing": values.isna() & is_ok(runs)})
    runs = add_needed_trade_names(runs, [name])
    name = issues(runs.columns).get(name, name)  # an issue such as "price" has the column "issue_price"
    outcome_values(runs, name)  # this refuses unknown names and texts
    return read_outcome(runs, name)


def with_steps(result: Result, response: str) -> pd.DataFrame:
    """Return the frame of runs, with a column for each value at a step that a condition names."""
    values = statistic_values(result, list_names_at_steps(response))
    return result.runs.join(values.astype("Float64"), on="run")


def check_response(plan: Plan, response: str) -> None:
    """Raise InputError if the runs of a plan cannot have a response.

    The columns of Mesa models are known only after the first run, so this function accepts every response of them.
    """
    names_at_steps = list_names_at_steps(response)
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
    if not is_plain_name(runs, response):
        derived = dict.fromkeys(list_derived_responses(plan.model), np.nan)
        evaluate_in_runs(runs.assign(**derived), response)
