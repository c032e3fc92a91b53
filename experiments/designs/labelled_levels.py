"""Labelled levels: the values of a factor, together with the user's words for them.

`parse_levels` reads the user's levels once. The planner then reorders and repeats them, and replaces texts by objects.
Each of these steps passes the labels on, so the finished design knows how each level was typed and named.
"""

from collections.abc import Iterable, Sequence
from itertools import chain, count
from typing import Any, NamedTuple, Self

from ...core.parameters import Parameters
from .level_forms import PLAIN, are_equivalent_levels
from .levels import check_levels_are_distinct, expand_levels
from .named_levels import NamedLevels

__all__ = [
    "DefaultLevels",
    "LabelledLevels",
    "Level",
    "adopt_label",
    "join_levels",
    "list_added_parameters",
    "list_levels",
    "parse_levels",
    "pick_levels",
    "replace_values",
]

_MAX_LABELLED_NUMBERS = 1000  # a number is its own text, so long ranges need not store labels
_READING_ORDER = count()


class Level(NamedTuple):
    """A value of a factor with its label. A default that accord has added has no label."""

    value: Any
    typed: str | None = None
    """The text that the user typed; None for an object."""
    name: str | None = None
    """The name from `accord.named`."""
    rank: int = -1
    """Levels that were read later have higher ranks. This restores the user's order after the control has moved."""
    added: str = ""
    """The parameters that other factors have written into the value, such as "n=5"."""

    def refine_value(self, part: Any, parameters: dict[str, Any]) -> Self:
        """Return the level with a part to which other factors have given some parameters."""
        settings = [f"{name}={value}" for name, value in sorted(parameters.items())]
        return self._replace(value=part, added=", ".join(filter(None, [self.added, *settings])))


class LabelledLevels(tuple[Any, ...]):
    """The values of a factor. Code that needs no labels can treat them as a plain tuple."""

    levels: tuple[Level, ...] = ()


class DefaultLevels(list[Any]):
    """Levels that accord has added. The user did not type them, so they get no labels."""


def parse_levels(given: Any, factor: str, *, distinct: bool = True) -> tuple[Any, ...]:
    """Return the levels as `expand_levels` does, but with their labels. Levels that have labels keep them.

    >>> [(level.value, level.typed) for level in list_levels(parse_levels(["star(5)", None], "network"))]
    [('star(5)', 'star(5)'), (None, 'None')]
    """
    if isinstance(given, LabelledLevels):
        if distinct:
            check_levels_are_distinct(factor, given)
        return given

    values = expand_levels(given, factor, distinct=distinct)
    if isinstance(given, DefaultLevels):
        return join_levels(map(Level, values))
    if isinstance(given, NamedLevels):
        pairs = zip(list_levels(values), given.names, strict=True)
        return join_levels(level._replace(name=name) for level, name in pairs)
    if len(values) > _MAX_LABELLED_NUMBERS and set(map(type, values)) <= PLAIN:
        return values
    return join_levels(list_levels(values))


def list_levels(values: Sequence[Any]) -> Sequence[Level]:
    """Return each value with its label. Values without labels count as the user's own words."""
    if isinstance(values, LabelledLevels) and values.levels:
        return values.levels

    levels = []
    for value in values:
        is_typed = isinstance(value, str) or type(value) in PLAIN
        levels.append(Level(value, str(value) if is_typed else None, rank=next(_READING_ORDER)))
    return levels


def join_levels(levels: Iterable[Level]) -> tuple[Any, ...]:
    """Return the values of some levels as a tuple that keeps their labels. This reverses `list_levels`."""
    levels = tuple(levels)
    values = LabelledLevels(level.value for level in levels)
    values.levels = levels
    return values


def pick_levels(values: Sequence[Any], places: Iterable[int]) -> tuple[Any, ...]:
    """Return the values at some places, with their labels."""
    levels = list_levels(values)
    return join_levels(levels[place] for place in places)


def replace_values(old: Sequence[Any], new: Iterable[Any]) -> tuple[Any, ...]:
    """Return other forms of the same levels, such as the objects that texts describe, with the same labels."""
    pairs = zip(list_levels(old), new, strict=True)
    return join_levels(
        level if value is level.value else level._replace(value=value) for level, value in pairs
    )


def adopt_label(level: Level, values: Sequence[Any]) -> Level:
    """Return a level with the label that it has among some values, such as a control that is also listed as a level."""
    levels = list_levels(values)
    # the same object comes first, because 1 and True are equivalent but can have different names
    same = (listed for listed in levels if listed.value is level.value)
    equivalent = (listed for listed in levels if are_equivalent_levels(listed.value, level.value))
    twin = next(chain(same, equivalent), level)
    return twin._replace(value=level.value, typed=twin.typed or level.typed, name=twin.name or level.name)


def list_added_parameters(part: Any, changed: Any) -> dict[str, Any] | None:
    """Return the parameters that a part has gained; None if the change did more than add parameters."""
    if not isinstance(part, Parameters) or type(changed) is not type(part):
        return None
    for name in part.model_fields_set:
        before = getattr(part, name)
        after = getattr(changed, name)
        # networks are compared by their checksums
        if before is not after and getattr(before, "digest", before) != getattr(after, "digest", after):
            return None
    return {name: getattr(changed, name) for name in changed.model_fields_set - part.model_fields_set}
