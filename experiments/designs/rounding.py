"""Rounding: the points of a sample for parameters that take only multiples of a step, such as a tax in ticks.

Only numbers that accord has drawn from a range are rounded. Levels that the user has listed stay as they are.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from math import ceil, floor, isfinite
from typing import Any

from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ...models.scenario import Grain
from .design import Design, paired
from .factors import find_field_of_factor
from .sampling import Range

__all__ = ["declared_step", "round_sample"]

Columns = Mapping[str, Sequence[Any]]

_TOLERANCE = 1e-6  # in steps; a number this close to a multiple counts as one, as it does in the models


def round_sample(
    model: type[AgreementModel],
    columns: Columns,
    ranges: Mapping[str, Range | None],
    design: Callable[[Columns], Design] = paired,
) -> Design:
    """Return the design of a sample, with the values that the model really runs.

    The scenario of the model names the steps. `columns` has the level of each factor at each point, or its only level.
    `design` makes a design of such columns. `ranges` has the range from which each factor was drawn. It is None or
    missing for a factor with listed levels.

    Examples
    --------
    >>> from accord.models import Market
    >>> design = round_sample(Market, {"tax": [0.123, 0.777], "tick": [0.1]}, {"tax": Range(0, 1)})
    >>> design.levels["tax"], design.notes
    ((0.1, 0.8), ('tax: the sampled values are rounded to multiples of tick',))
    """
    unrounded = design(columns)
    fields = model.Scenario.model_fields
    drawn_ranges = {name: span for name, span in ranges.items() if span}
    # A factor such as "network.p" belongs to the field "network" of the scenario.
    ranges_of_fields = {name: span for name, span in drawn_ranges.items() if name.partition(".")[0] in fields}
    if not ranges_of_fields:
        return unrounded

    # A grain is a step with a direction of rounding. A field can declare a constant step. Other steps depend on the
    # point, as that of a tax depends on the tick, and come from `Scenario.sample_steps`.
    steps = {name: declared_step(find_field_of_factor(model, unrounded, name)) for name in ranges_of_fields}
    declared_grains = {name: Grain(step, f"multiples of {step}") for name, step in steps.items() if step}

    rounded_columns: dict[str, list[Any]] = {}
    notes: dict[str, str] = {}
    point_count = max(map(len, columns.values()))
    for index in range(point_count):
        # a column with one level has this level at every point
        point = {name: levels[index % len(levels)] for name, levels in columns.items()}
        grains = dict(declared_grains)
        with suppress(InputError):  # the plan reports an invalid point later, and names it
            grains |= model.Scenario.sample_steps(point)
        for name, span in ranges_of_fields.items():
            grain = grains.get(name)
            if grain is None:
                continue
            value = _round_to_multiple(point[name], grain, span)
            if value == point[name]:
                continue
            if name not in rounded_columns:
                rounded_columns[name] = list(columns[name])
                direction = "" if grain.direction == "nearest" else f" {grain.direction}"
                notes[name] = f"{name}: the sampled values are rounded{direction} to {grain.values}"
            rounded_columns[name][index] = value

    if not rounded_columns:
        return unrounded
    rounded = design({**columns, **rounded_columns})
    return replace(rounded, notes=tuple(notes.values()))


def declared_step(field: Any) -> Any:
    """Return the step that a field declares for its values; None if there is no field or no step."""
    extra = getattr(field, "json_schema_extra", None)
    return extra.get("multipleOf") if isinstance(extra, dict) else None


def _round_to_multiple(value: float, grain: Grain, span: Range) -> float:
    """Round a value to a multiple of the grain's step, in the grain's direction.

    The direction "nearest" chooses only among the multiples in the range. If the range has none, the value is returned
    unchanged, and the model refuses it.
    """
    # from here on, the unit is one step
    steps, low, high = (number / grain.step for number in (value, span.low, span.high))
    if not isfinite(high - low):
        return value
    if grain.direction == "nearest":
        least, most = ceil(low - _TOLERANCE), floor(high + _TOLERANCE)
        if least > most:
            return value
        nearest = floor(steps + 0.5)
        count = min(max(nearest, least), most)
    elif grain.direction == "up":
        count = ceil(steps - _TOLERANCE)
    else:
        count = floor(steps + _TOLERANCE)
    multiple = count * Decimal(str(grain.step))  # 3 times 0.1 must be 0.3
    return int(multiple) if span.is_whole else float(multiple)
