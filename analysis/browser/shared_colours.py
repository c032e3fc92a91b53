"""A common colour scale for the charts of two runs, so that the same colour in both means the same value."""

from typing import Any

from .scale import KINDS, categories, gradient, label_ends
from .views import Chart

__all__ = ["have_same_colours", "share_colours"]

_Scale = dict[str, Any]  # the entry "visualMap" of a chart


def share_colours(first: Chart, second: Chart) -> tuple[Chart, Chart]:
    """Return two charts with one scale that covers both. Numbers and categories have no such scale."""
    scale, other = first.get("visualMap"), second.get("visualMap")
    if not scale or not other or scale["type"] != other["type"]:
        return first, second
    join = _join_gradients if scale["type"] == "continuous" else _join_categories
    joined = scale | join(scale, other)
    return {**first, "visualMap": joined}, {**second, "visualMap": joined}


def have_same_colours(first: Chart, second: Chart) -> bool:
    """Return whether every value that is on the scales of both charts has the same colour in both."""
    scale, other = first.get("visualMap"), second.get("visualMap")
    if not scale or not other:
        return True
    if scale["type"] != other["type"]:
        return False
    if scale["type"] == "continuous":
        return bool((scale["min"], scale["max"]) == (other["min"], other["max"]))
    colours, other_colours = _read_colours(scale), _read_colours(other)
    return all(other_colours.get(kind, colour) == colour for kind, colour in colours.items())


def _join_gradients(first: _Scale, second: _Scale) -> _Scale:
    low, high = min(first["min"], second["min"]), max(first["max"], second["max"])
    if (low, high) == (first["min"], first["max"]):
        return first
    joined = gradient(low, high, dimension=first["dimension"], ends=label_ends(low, high))
    *name_lines, _ = first["text"][0].split("\n")  # the upper label can begin with the name of the scale
    high_label, low_label = joined["text"]
    return joined | {"text": ["\n".join([*name_lines, high_label]), low_label]}


def _join_categories(first: _Scale, second: _Scale) -> _Scale:
    """Return a scale in which categories keep their colours, unless those of the first scale have taken them."""
    colours = _read_colours(first)
    for kind, own_colour in _read_colours(second).items():
        free_colours = (colour for colour in (own_colour, *KINDS) if colour not in colours.values())
        colours.setdefault(kind, next(free_colours, own_colour))
    return categories(colours, dimension=first["dimension"])


def _read_colours(scale: _Scale) -> dict[str, str]:
    return dict(zip(scale["categories"], scale["inRange"]["color"], strict=True))
