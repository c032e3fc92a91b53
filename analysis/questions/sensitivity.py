"""Sensitivity: which parameter of a model matters most for a response, such as the number of steps.

The analysis samples the ranges of all parameters, runs the model at the sampled points, and computes the indices of
Sobol, Morris or PAWN. `accord.analysis.questions.indices` explains the methods.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import replace
from importlib import import_module
from pathlib import Path
from typing import Any
from warnings import catch_warnings

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.calls import count_as_one_call
from ...core.errors import InputError, SettingWarning, UnknownNameError, optional, quote_value
from ...core.parameters import get_public_name
from ...experiments.designs.design import Design
from ...experiments.designs.given_factors import prepare_factors
from ...experiments.designs.level_forms import levels_to_labels
from ...experiments.designs.named_levels import select_factors_with_named_levels
from ...experiments.designs.rounding import round_sample
from ...experiments.executors.running import run_plan
from ...experiments.frames.columns import schema
from ...experiments.frames.gain_changes import list_changes, refuse_changes, select_possible_changes
from ...experiments.frames.outcomes import NO_OUTCOMES
from ...experiments.frames.trade_names import add_needed_trade_names, depends_on_domain
from ...experiments.plans.plan import MOST_RUNS, Plan
from ...experiments.plans.planning import build_plan
from ...experiments.result import Result
from ...experiments.sweeps import sweep
from ...experiments.user_code.loading import load_model
from ...models.agreement import AgreementModel
from ...models.files.safe_names import file_name
from ...models.mesa_model import MesaModel
from ..statistics.endings import Outcome
from .conditions import is_condition, list_names, success_of
from .indices import METHODS, Method, Morris, estimated, noise
from .ranges import Range, ranges_of
from .repeated_sweeps import without_notes
from .response import (
    check_response,
    check_statistic,
    list_derived_responses,
    needed_record,
    statistic_outcome,
    statistic_values,
    with_steps,
)
from .response_names import resolve_response
from .sensitivity_report import Sensitivity
from .single_draw import warn_of_single_draw
from .tally import count_undecided, describe_tally, marks_of, tally_of

__all__ = ["ResponseError", "sensitivity"]

_REPLICATES = 10
_ROUNDING = 1e-12  # smaller relative differences between responses are rounding errors


class ResponseError(InputError):
    """The runs have finished, but their response cannot be analysed. The folder keeps the runs."""


@count_as_one_call
def sensitivity(
    model: object,
    factors: Mapping[str, Any],
    response: str,
    *,
    method: str = "sobol",
    samples: int | None = None,
    replicates: int | None = None,
    seed: int = 0,
    workers: int = 1,
    out: Path | str | None = None,
    overwrite: bool = False,
    time_limit: float | None = None,
) -> Sensitivity:
    """Find out which parameter of a model matters most for a response.

    The runs are stored in a folder, so repeating the call resumes an interrupted analysis, and asking for more samples
    or replicates computes only the new runs. Another response reuses the same runs, unless one of the two responses is
    a value at a step and the other is not.

    Parameters
    ----------
    model
        The name of a model, a class (also one that was written for Mesa), or "file.py:Class".
    factors
        The range of each parameter, which is sampled uniformly. "0.1..0.5" covers all numbers from 0.1 to 0.5, "0..6"
        covers the integers if the parameter is an integer, and a list gives the values themselves. A single value fixes
        the parameter in all runs.
    response
        A numeric or boolean column of the runs, the name of a property, a column of the steps at a given step, such as
        "disagreement@4", or a condition such as "steps < 100". With several replicates, the indices refer to the mean
        response. For a property, this is the share of runs in which it held, among those that decided it.
    method
        "sobol", "morris" or "pawn".
    samples
        Number of samples, by default 512 for Sobol and PAWN, and 20 for Morris. For d parameters, Sobol needs d + 2
        points for each sample, Morris d + 1, and PAWN one. Equal points are run only once.
    replicates
        Number of runs at each point. Replicate k uses the same random numbers at every point. The default is 10,
        or 1 if language models or persons take part. A deterministic model needs only one.
    seed
        Seed of the samples and of the runs.
    workers, overwrite, time_limit
        As in `accord.sweep`.
    out
        Folder for the runs, the table, the figure and the report. Default: ``results/MODEL-METHOD``, and
        ``results/MODEL-METHOD-steps`` for a value at a step.

    Returns
    -------
    Sensitivity

    Raises
    ------
    InputError
        If an argument is invalid. This is checked before any run starts.
    ResponseError
        If the response is the same in all runs, or missing in some, or if no run at a point decided it. The folder
        keeps the runs.
    """
    with optional("salib", "sensitivity needs SALib", "sensitivity"):
        import_module("SALib")
        import_module("SALib.analyze.sobol")

    model_class = load_model(model)
    if isinstance(factors, Mapping):  # `ranges_of` refuses anything else
        factors = prepare_factors(model_class, factors)
    ranges = ranges_of(model_class, factors)
    varying = {factor: span for factor, span in ranges.items() if span.varies}
    if not varying:
        raise InputError("no parameter varies", "give at least one a range, such as traitors=0..6")
    estimator = _choose_method(method, varying.values())
    samples = estimator.samples if samples is None else samples
    _check_samples(samples, estimator.least, method)

    # Every factor starts with its first value. The sampled columns later replace it for the factors that vary.
    first_values = {factor: [span.values[0]] for factor, span in ranges.items()}
    continuous_ranges = {factor: span.numbers for factor, span in ranges.items()}  # None for listed values

    def build_design(sampled_columns: Mapping[str, list[Any]]) -> Design:
        """Return the design with these values of the varying factors, rounded to values that the model runs."""
        return round_sample(model_class, {**first_values, **sampled_columns}, continuous_ranges)

    # A plan with a single point checks the other arguments before the ranges are sampled.
    most_replicates = _REPLICATES if replicates is None else replicates
    first_plan = Plan.of(model_class, build_design({}), most_replicates, seed, ())
    _check_response(model_class, first_plan, response)
    _check_number_of_runs(estimator, len(varying), samples, first_plan.replicates)

    # The method chooses points in the unit cube, and each range turns its coordinate into a value.
    rng = np.random.default_rng(first_plan.seed)
    points = estimator.points(len(varying), int(samples), rng)
    columns = {factor: span.at(points[:, index]) for index, (factor, span) in enumerate(varying.items())}
    distinct_columns, point_numbers = _find_distinct_points(columns)
    record = needed_record([response])
    design = replace(build_design(distinct_columns), named=select_factors_with_named_levels(factors))
    plan = build_plan(model_class, design, most_replicates, seed, record)
    if replicates is None and plan.points.speakers:  # their answers cost money or time
        plan = replace(plan, replicates=1)
    if out is None:
        out = Path("results") / file_name("-".join([get_public_name(model_class), method, *record]))
    result = run_plan(
        plan, workers=workers, out=out, overwrite=overwrite, time_limit=time_limit, progress=None
    )
    distinct_responses, tally = _read_responses(result, response)

    def run_trial(indices_of_points: list[int], trial_replicates: int) -> NDArray[np.float64]:
        """Return the responses of further runs at some distinct points, (points, replicates)."""
        levels = {
            factor: [column[index] for index in indices_of_points]
            for factor, column in distinct_columns.items()
        }
        with without_notes(), catch_warnings(action="ignore"):
            trial_seed = plan.seed ^ 1  # with its last bit flipped, the seed gives other random numbers
            trial_plan = build_plan(model_class, build_design(levels), trial_replicates, trial_seed, record)
            trial = run_plan(trial_plan, workers=1, out=None, time_limit=time_limit, progress=False)
        values = np.asarray(_read_outcome(trial, response).values, dtype=np.float64)
        return values.reshape(-1, trial_replicates)

    cautions = warn_of_single_draw(plan, distinct_responses, run_trial)
    responses = distinct_responses[point_numbers]
    if estimator.needs_values:
        # Many coordinates select the same listed value. Each is replaced by the exact coordinate of its value.
        points = np.column_stack(
            [span.nearest(points[:, index]) for index, span in enumerate(varying.values())]
        )
    indices = estimated(estimator, points, responses, rng)
    answer = Sensitivity(
        response, method, int(samples), ranges, indices, noise(responses), result, tally, cautions
    )
    answer.write()
    return answer


def _check_samples(samples: int, least: int, method_name: str) -> None:
    is_integer = isinstance(samples, int | np.integer) and not isinstance(samples, bool)
    if not is_integer or samples < least:
        raise InputError(
            f"samples={quote_value(samples)} must be a whole number of at least {least} for {method_name}"
        )


def _check_number_of_runs(method: Method, parameter_count: int, samples: int, replicates: int) -> None:
    """Raise InputError if the samples need more runs than a sweep can have."""
    smallest_design = method.points(parameter_count, method.least, np.random.default_rng(0))
    points_per_sample = len(smallest_design) // method.least
    runs_per_sample = points_per_sample * replicates
    if int(samples) * runs_per_sample > MOST_RUNS:
        raise InputError(
            f"samples={quote_value(samples)}: each sample needs {runs_per_sample:,} runs, and a sweep has at "
            f"most {MOST_RUNS:,} runs",
            "use fewer samples",
        )


def _choose_method(name: str, varying: Iterable[Range]) -> Method:
    if name not in METHODS:
        raise UnknownNameError("method", name, METHODS)
    if name != "morris":
        return METHODS[name]()
    # The grid must reach every category, and needs an even number of levels.
    categories = max((len(span.values) for span in varying if not span.is_numeric), default=0)
    return Morris(grid=max(4, categories + categories % 2))


def _find_distinct_points(columns: Mapping[str, list[Any]]) -> tuple[dict[str, list[Any]], NDArray[np.intp]]:
    """Return the distinct points, and the number of the distinct point for each given point.

    >>> _find_distinct_points({"rule": ["linear", "w-msr", "linear"], "traitors": [1, 1, 1]})
    ({'rule': ['linear', 'w-msr'], 'traitors': [1, 1]}, array([0, 1, 0]))
    """
    number_by_key: dict[tuple[str, ...], int] = {}
    label_columns = [map(str, levels_to_labels(column)) for column in columns.values()]
    keys = zip(*label_columns, strict=True)  # a point is identified by the labels of its values
    numbers = np.array([number_by_key.setdefault(key, len(number_by_key)) for key in keys])
    _, first_rows = np.unique(numbers, return_index=True)
    return {factor: [column[row] for row in first_rows] for factor, column in columns.items()}, numbers


def _check_response(model: type[AgreementModel], plan: Plan, response: str) -> None:
    """Raise InputError if the runs of a plan will not have the response."""
    # A change, such as `honest_change`, needs runs without traitors. Only a run shows whether a name is a change.
    possible_changes = select_possible_changes(model, list_names(response))
    if possible_changes:
        first_run = _simulate_first_run(model, plan.design, response)
        refuse_changes(possible_changes, list_changes(first_run.runs), "sensitivity")
    if is_condition(response):
        check_response(plan, response)
    else:
        _check_column(model, plan.design, response)


def _check_column(model: type[AgreementModel], design: Design, response: str) -> None:
    """Raise InputError unless a response names a usable column of the runs, or a column of the steps at a step."""
    if "@" in response:
        check_statistic(model, response)
        if issubclass(model, MesaModel):  # it declares no columns, so the value is read from a first run
            statistic_values(_simulate_first_run(model, design, response), [response])
        return
    declared = schema(model, design.levels)["runs"]
    properties = [promise.name for promise in model.properties]
    usable = [name for name, column in declared.items() if column.dtype != "str" or name in properties]
    usable += list_derived_responses(model)
    if depends_on_domain(response, declared) or (response not in usable and issubclass(model, MesaModel)):
        # The declarations do not have such a column, so a first run must show whether it exists.
        runs = add_needed_trade_names(_simulate_first_run(model, design, response).runs, [response])
        usable = [name for name in runs.columns if pd.api.types.is_numeric_dtype(runs[name])]
    responses = [name for name in usable if name not in NO_OUTCOMES and name not in design.levels]
    if response not in responses:
        raise UnknownNameError(f"response of {get_public_name(model)}", response, responses)


def _simulate_first_run(model: type[AgreementModel], design: Design, response: str) -> Result:
    """Return a single run. It shows the columns that a model does not declare, such as reporters and issues."""
    with catch_warnings(action="ignore", category=SettingWarning):  # the other runs have other settings
        result = sweep(model, design, record=needed_record([response]), progress=False)
    if result.runs["status"][0] != "ok":
        raise InputError(
            f"the first run failed ({result.runs['error'][0]})", "correct the model or its parameters"
        )
    return result


def _read_outcome(result: Result, response: str) -> Outcome:
    response = resolve_response(result, response)
    if is_condition(response) and response not in result.runs.columns:
        return success_of(with_steps(result, response), response)
    return statistic_outcome(result, response)


def _read_responses(result: Result, response: str) -> tuple[NDArray[np.float64], Counter[str]]:
    """Return the response of each run, (points, replicates), and the tally of the runs.

    A run that did not decide the response gets the mean of the other runs at its point, so this mean does not change.
    """
    runs = result.runs
    outcome = _read_outcome(result, response)
    values = outcome.values.to_numpy()
    flags = marks_of(runs, outcome)  # a row of flags for each run, such as "ok", "failed" and "untested"
    tally = tally_of(flags)
    is_undecided = flags["untested"] | flags["inconclusive"]
    missing = np.flatnonzero(~np.isfinite(values) & ~is_undecided)
    message_end = f"the runs are kept in {result.folder}"
    if tally["too_short"] or count_undecided(tally):
        message_end += f". {describe_tally(tally)}"

    if len(missing):
        row = runs.iloc[missing[0]]
        reason = "" if row["status"] == "ok" else f" ({row['status']}: {row['error']})"
        raise ResponseError(
            f"{len(missing)} of {len(runs)} runs have no finite {response}, first run {row['run']}{reason}; choose "
            f"another response, or ranges without such runs; {message_end}"
        )

    responses = values.reshape(-1, result.replicates)
    undecided_points = int(np.isnan(responses).all(axis=1).sum())
    if undecided_points:
        if tally["inconclusive"] and response in runs.columns:
            condition = f"{response} == 'held'"
            message_end = (
                f'to count inconclusive runs as failures, use the response "{condition}"; {message_end}'
            )
        raise ResponseError(
            f"no run decided {response} at {undecided_points} of {len(responses)} points; use more replicates, "
            f"or ranges without such runs; {message_end}"
        )
    means = np.nanmean(responses, axis=1)
    if np.ptp(means) <= _ROUNDING * np.abs(means).max():
        raise ResponseError(
            f"{response} is {means[0]:.6g} at all {len(means)} points, so no parameter matters for it; choose another "
            f"response or wider ranges; {message_end}"
        )
    return np.where(np.isnan(responses), means[:, None], responses), tally
