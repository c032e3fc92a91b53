"""Comparing: whether a run that a picture or a table has built again is the run that was made.

Only the numbers that the model declares are compared. A frame can have other texts than the model, for example after a
CSV file has stored it, and a reporter can measure the time.
"""

from collections.abc import Callable, Mapping
from math import isclose, isnan
from numbers import Real
from typing import Any

import numpy as np

from ...core.errors import InputError
from ...core.side_effects import guard_repeat
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.catalogue.dispatch import Dispatch
from ...models.mesa_bridge.held_values import skip_pictures
from ...models.society.run import SocietyRun

__all__ = [
    "OtherRunError",
    "read_results",
    "repeat_model",
    "require_same_numbers",
    "require_same_run",
    "require_same_start",
]


class OtherRunError(InputError):
    """A run was built again, and differs from the run that was made."""


def require_same_run(model: AgreementModel, row: Mapping[Any, Any]) -> None:
    """Raise OtherRunError if the results of a model differ from those that the row of a run has."""
    require_same_numbers(read_results(model), row)


def read_results(model: AgreementModel) -> dict[str, Any]:
    """Return the number of steps and the declared outcomes of a run so far, without those that are also settings."""
    outcome = model.outcome()
    names = [name for name in model.outcomes if name in outcome]
    results = {"steps": model.counted_steps} | {name: outcome[name] for name in names}
    return {name: value for name, value in results.items() if name not in model.Scenario.model_fields}


def require_same_start(model: object, row: Mapping[Any, Any]) -> None:
    """Raise OtherRunError if a model before its first step has other links or opinions than the row of a run."""
    start: dict[str, float] = {}
    counts_final_links = isinstance(model, SocietyRun | Dispatch)
    if "edges" in row and has_network(model) and not counts_final_links:
        start["edges"] = model.network.m
    if isinstance(model, AgreementModel):
        start |= model._measure_start()
    require_same_numbers(start, row)


def repeat_model[Model: AgreementModel](
    model: Model, watch: Callable[[Model], None] = lambda _: None, **options: Any
) -> Model:
    """Return a repetition of a run that has not recorded what its picture needs, at the same step.

    `watch` gets the repetition at the start and after each step. The `options` go to the constructor. Raises
    OtherRunError if the results differ, and SideEffectError if code of the user would change a file.
    """
    with guard_repeat(type(model), model.scenario), skip_pictures():
        repetition = type(model)(model.scenario, rng=model.seed, **options)
        watch(repetition)
        while repetition.running and repetition.clock < model.clock:
            repetition.step()
            watch(repetition)
        if model.clock:
            require_same_run(repetition, read_results(model))
    return repetition


def require_same_numbers(results: Mapping[str, Any], row: Mapping[Any, Any]) -> None:
    """Raise OtherRunError if the results of a repetition differ from the numbers in the row of a run."""
    for name, repeated in results.items():
        recorded: Any = row.get(name)
        # A number is missing if the run failed, or if its release did not have the column.
        if not _is_number(recorded) or isnan(recorded):
            continue
        # The last bit of a function such as the sine depends on the system.
        if _is_number(repeated) and isclose(recorded, repeated, rel_tol=1e-9, abs_tol=1e-12):
            continue

        run = f"run {row['run']}" if "run" in row else "the run"
        raise OtherRunError(
            f"{run} had {name}={_format_value(recorded)}, but its repetition has {_format_value(repeated)}",
            "make the run again, or restore the code, variables and files that it used",
        )


def _is_number(value: Any) -> bool:
    return isinstance(value, Real | np.bool_)


def _format_value(value: Any) -> str:
    return f"{value:.10g}" if isinstance(value, float) else str(value)
