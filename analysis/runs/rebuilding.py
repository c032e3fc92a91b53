"""Repeated runs: build the models of recorded runs again, before their first step.

A figure can need something that a sweep did not record, such as the network of a run. The row of the run has its model,
settings and seed, which are enough to build it again. `rebuild_model` does so for one row, and `rebuild_models` for
many. `repeat_run` also guards against side effects while the caller steps the model. All three compare the model with
its row, and raise OtherRunError instead of letting a figure show another run.

`rebuild_models` and `repeat_run` yield `Any`, because only the frame says which class a model has.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from typing import Any

import pandas as pd

from ...agents.language.records import recorded_in
from ...core.calls import cache_on_part, count_as_one_call, enter_call, identify_call
from ...core.errors import InputError, quote_value
from ...core.shell import format_shell_command
from ...core.side_effects import guard_repeat
from ...experiments.replays.replaying import warn_of_changed_builders
from ...experiments.result import Result
from ...experiments.stored_code.fingerprints import has_fingerprints
from ...experiments.user_code.built_parts import find_builders
from ...experiments.user_code.loading import find_known_model
from ...models.agreement import AgreementModel
from ...models.mesa_bridge.held_values import skip_pictures
from ...models.scenario import Scenario
from ...models.seeds import Seed, read_seed_of_row
from .comparing import require_same_run, require_same_start
from .python_networks import warn_of_replaced_graphs, warn_of_uncertain_attributes
from .setting_columns import Row, find_design_points, list_settings
from .stored_levels import warn_of_lost_types
from .stored_scenarios import read_scenario, sample_scenarios

__all__ = ["rebuild_model", "rebuild_models", "repeat_run", "warn_of_changed_parts"]


@count_as_one_call
def rebuild_model(row: Row) -> AgreementModel:
    """Return the model of a run before its first step.

    If a file that the run read has changed since, the model reads the copy in the results folder.

    Parameters
    ----------
    row
        A row of the frame of runs: `model`, `seed`, `replicate` and the factors. If the frame has the column
        `results_folder`, the row also needs it.

    Raises
    ------
    InputError
        If a column is missing, if the class of the model is not loaded, or if the row does not describe a valid
        scenario. Also if a file has changed, and the results folder has no copy, or if the start differs from the row.
    """
    model_class = _require_model_class(row)
    scenario = read_scenario(model_class, row)
    warn_of_uncertain_attributes(row)
    model = _start_model(model_class, scenario, read_seed_of_row(row), row)
    require_same_start(model, row)
    return model


@contextmanager
def repeat_run(row: Row) -> Iterator[Any]:
    """Rebuild a run for a figure or a measure, which can make its steps inside the `with` block.

    Raises SideEffectError instead of letting the user's code change a file or start a program. If the caller has made
    steps, the run is finished after the block, and compared with the row.
    """
    model_class = _require_model_class(row)
    with guard_repeat(model_class, read_scenario(model_class, row)), skip_pictures():
        model = rebuild_model(row)
        yield model
        if model.clock and "steps" in row:  # a row of another frame has no results
            require_same_run(model.run(), row)


def rebuild_models(
    runs: pd.DataFrame,
    build_substitute: Callable[[type[AgreementModel], Scenario, Seed], object] | None = None,
) -> Iterator[Any]:
    """Yield the model of each run before its first step. For many runs, this is faster than `rebuild_model`.

    A caller that needs only a part of each model can pass `build_substitute`, a function that builds a cheaper
    substitute from the model's class, the scenario and the seed. For example, `starts` draws only the initial state. If
    the function returns None for a run, the full model is built.
    """
    if runs.empty:
        return
    model_class = _require_model_class(runs.iloc[0].to_dict())

    # runs with the same settings (a design point) share one scenario, and differ only in their seeds
    points = find_design_points(runs, list_settings(model_class, runs.columns))
    call_id = identify_call()
    with enter_call(call_id):
        scenarios = [read_scenario(model_class, row) for row in points.rows]
    for row in points.rows:
        warn_of_uncertain_attributes(row)
    columns = ["run", "seed", "replicate", "origin_of_seed", *model_class.outcomes]
    run_rows = runs.loc[:, runs.columns.isin(columns)].to_dict("records")

    for point, run_row in zip(points.point_of_run, run_rows, strict=True):
        seed = read_seed_of_row(run_row)
        scenario = scenarios[point]
        with guard_repeat(model_class, scenario), enter_call(call_id), skip_pictures():
            model = None if build_substitute is None else build_substitute(model_class, scenario, seed)
            if model is None:
                model = _start_model(model_class, scenario, seed, points.rows[point])
        require_same_start(model, run_row)
        yield model


def warn_of_changed_parts(result: Result) -> None:
    """Warn if the user's parts or graphs that the rows name no longer build what the runs had."""
    warn_of_replaced_graphs(result)
    if has_fingerprints(result.manifest):
        whole = result._find_whole()
        cache_on_part(whole, "comparison", lambda: _compare_builders(whole), has_user_code=True)


def _compare_builders(result: Result) -> None:
    model_class = find_known_model(result.model)
    if model_class is not None:
        scenarios = sample_scenarios(model_class, result.runs)
        builders = [builder for scenario in scenarios for builder in find_builders(scenario)]
        warn_of_changed_builders(result.manifest, builders)


def _start_model(
    model_class: type[AgreementModel], scenario: Scenario, seed: Seed, row: Row
) -> AgreementModel:
    """Return a new model. If the run asked a language model, the answers come from the row's results folder."""
    warn_of_lost_types(row)
    folder = row.get("results_folder")
    with recorded_in(folder) if isinstance(folder, str) else nullcontext():
        return model_class(scenario, rng=seed, record=())


def _require_model_class(row: Row) -> type[AgreementModel]:
    """Return the class of the model of a run, if the run can be repeated."""
    for column in ("model", "seed", "replicate"):
        if column not in row:
            raise InputError(
                f"to repeat a run, its row needs the column {quote_value(column)}, but it has "
                f"{', '.join(row) or 'no columns'}"
            )
    model_class = find_known_model(str(row["model"]))
    if model_class is None:
        raise InputError(
            f"to repeat a run of {row['model']}, this class must be loaded",
            f"import it first, or use {format_shell_command('--model', row['model'])} on the command line",
        )
    return model_class
