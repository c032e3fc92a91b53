"""The look of a picture: the colours, the scales and the kind of marks, which all its panels share."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from matplotlib.axes import Axes

from ...core.errors import InputError, quote_value
from .content import Picture
from .estimates import STEP
from .factors import Factor, colours
from .panels import GRID_OPTIONS
from .roles import FACTOR_OPTIONS
from .scales import LINEAR, Scale, choose_level_scale, choose_result_scale, needs_linear_axis

__all__ = ["Look", "choose_look"]

_KINDS = ("line", "scatter", "point", "bar", "box", "boxen", "violin", "strip", "swarm")


class Look(NamedTuple):
    """How all panels of a picture show their estimates."""

    along: Factor | None  # None stands for the steps
    hue: Factor | None
    shades: list[Any]
    seaborn_options: dict[str, Any]  # if there are any, seaborn draws the marks
    shows_intervals: bool  # whether the marks have accord's intervals
    x_scale: Scale
    y_scales: dict[str, Scale]  # by the name of the result

    @property
    def shows_means(self) -> bool:
        """Whether the marks are means, and not single replicates or their quantiles."""
        kind = self.seaborn_options.get("kind", "line")
        return kind in ("line", "point", "bar") and "estimator" not in self.seaborn_options


def choose_look(picture: Picture, options: Mapping[str, Any], ax: Axes | None) -> Look:
    """Return the look that suits the estimates and the user's options. An `ax` keeps a scale that is not linear."""
    result, roles = picture.result, picture.roles
    along = None if roles.x == STEP else Factor.of(result, roles.x, options.get("order"))
    hue = Factor.of(result, roles.by, options.get("hue_order")) if roles.by else None
    shades = colours(hue, options)

    of_marks = {name: value for name, value in options.items() if name not in GRID_OPTIONS + FACTOR_OPTIONS}
    kind = of_marks.get("kind", "line")
    if kind not in _KINDS:
        raise InputError(f"kind={quote_value(kind)} is unknown", f"use one of {', '.join(_KINDS)}")
    seaborn_options = {} if of_marks == {"errorbar": None} else of_marks

    # seaborn has numbers on its horizontal axis only for lines and dots
    has_lines = kind == "line" and "orient" not in of_marks and "log_scale" not in of_marks
    is_x_free = ax is None or ax.get_xscale() == "linear"
    is_y_free = ax is None or ax.get_yscale() == "linear"
    y_scales = {}
    for name, estimates in picture.estimates.items():
        can_be_steep = is_y_free and has_lines and estimates.is_magnitude
        y_scales[name] = choose_result_scale(estimates.numbers["mean"]) if can_be_steep else LINEAR

    x_scale = LINEAR
    if is_x_free and along is not None:
        has_numbers = not seaborn_options or (along.is_numeric and has_lines)
        is_steep = any(scale is not LINEAR for scale in y_scales.values())
        if has_numbers and not needs_linear_axis(along.name, along.values):
            x_scale = choose_level_scale(along.values, is_steep=is_steep)
    return Look(along, hue, shades, seaborn_options, "errorbar" not in of_marks, x_scale, y_scales)
