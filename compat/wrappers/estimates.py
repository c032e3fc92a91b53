"""The released form of `Estimates`, whose last field had the bounds of the intervals."""

from collections.abc import Callable
from typing import Any

from ...analysis.sweep_plots.estimates import Estimates


class _BoundedEstimates(Estimates):
    bounds: tuple[float | None, float | None]


def create_estimates(today: Callable[..., Any], kind: type, *values: Any, **named: Any) -> Any:
    """Return estimates whose intervals end at `bounds`, because pictures no longer clip them."""
    count = Estimates._fields.index("span") + 1  # the released fields before `bounds`
    bounds = named.pop("bounds") if "bounds" in named else values[count]
    fields = today(kind, *values[:count], **named)._asdict()

    numbers = fields["numbers"]
    ends = numbers.filter(["low", "high"]).clip(*bounds)
    fields["numbers"] = numbers.assign(**ends)

    estimates = today(_BoundedEstimates if kind is Estimates else kind, **fields)
    estimates.bounds = bounds
    return estimates
