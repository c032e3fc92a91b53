"""Resolved settings: the values that the runs of a sweep got for everything that the user did not type.

A manifest stores them, so that a folder keeps its meaning if a default changes. Parts are stored as their labels. A
label omits the parameters that have their defaults, so the defaults of each part are stored, too.
"""

from collections.abc import Collection
from math import isfinite
from typing import Any, TypedDict

from ...core.by_party import walk_named_parts
from ...core.parameters import Parameters, get_public_name, is_of_accord
from ...core.signatures import read_annotations
from .level_forms import level_to_manifest

__all__ = ["BASE", "PartDefaults", "ResolvedSettings", "StoredSettings", "read_plain_defaults"]

BASE = "base class"
"""The key that names the built-in part from which a user's class inherits the stored defaults."""

PartDefaults = dict[str, dict[str, dict[str, Any]]]
"""The defaults of the parts in each parameter of a scenario, as in ``{"conduct": {"misreport": {"factor": 1.1}}}``."""


class _ByPoint(TypedDict):
    """The distinct values of a parameter, and the index of the value at each point."""

    values: list[Any]
    indices: list[int]


class StoredSettings(TypedDict):
    """The entry `settings` in the plan of a manifest. `by_point` has the parameters that follow a factor."""

    shared: dict[str, Any]
    by_point: dict[str, _ByPoint]
    parts: PartDefaults


class ResolvedSettings:
    """Collects the settings of scenarios, in the order of their points. `factors` need no record."""

    def __init__(self, factors: Collection[str] = ()) -> None:
        self._typed = {factor.partition(".")[0] for factor in factors}
        self._point_count = 0
        self._latest: dict[str, Any] = {}
        # each parameter's values, by the point where they begin
        self._changes: dict[str, dict[int, Any]] = {}
        self._part_classes: dict[tuple[str, type[Parameters]], None] = {}  # an ordered set
        self._unstorable: set[str] = set()

    def add(self, scenario: Parameters) -> None:
        """Note the settings of the next point."""
        for name in type(scenario).model_fields:
            value = vars(scenario)[name]
            if name not in self._latest or value is not self._latest[name]:  # points share most objects
                self._latest[name] = value
                self._note_value(name, value)
        self._point_count += 1

    def _note_value(self, name: str, value: Any) -> None:
        is_part = isinstance(value, Parameters)
        if is_part:
            parts = [value, *(part for _, part in walk_named_parts(value))]
            self._part_classes.update({(name, type(part)): None for part in parts})
        if name in self._typed:
            return
        if is_part or _is_plain(value):
            self._changes.setdefault(name, {})[self._point_count] = level_to_manifest(value)
        else:  # an object of the user, which only the user's code can make again
            self._unstorable.add(name)

    def _describe_parts(self) -> PartDefaults:
        described: PartDefaults = {}
        for name, part_class in self._part_classes:
            defaults = described.setdefault(name, {}).setdefault(get_public_name(part_class), {})
            defaults.update(_read_defaults_of_accord(part_class))
        return described

    def to_json(self) -> StoredSettings:
        """Return the entry for a manifest."""
        stored: StoredSettings = {"shared": {}, "by_point": {}, "parts": self._describe_parts()}
        for name, changes in self._changes.items():
            if name in self._unstorable:
                continue
            distinct = {repr(value): value for value in changes.values()}
            if len(distinct) == 1:
                stored["shared"][name] = changes[0]
                continue

            index_by_text = {text: index for index, text in enumerate(distinct)}
            indices: list[int] = []
            for point in range(self._point_count):
                indices.append(index_by_text[repr(changes[point])] if point in changes else indices[-1])
            stored["by_point"][name] = {"values": [*distinct.values()], "indices": indices}
        return stored


def read_plain_defaults(owner: type[Parameters]) -> dict[str, Any]:
    """Return the declared defaults of a class as JSON values. Those that JSON cannot express are left out."""
    defaults = {name: field.default for name, field in owner.model_fields.items()}
    return {name: level_to_manifest(default) for name, default in defaults.items() if _is_plain(default)}


def _read_defaults_of_accord(part_class: type[Parameters]) -> dict[str, Any]:
    """Return the defaults of a built-in part, or those that a user's class inherits from one."""
    defaults = read_plain_defaults(part_class)
    if is_of_accord(part_class):
        return defaults
    base = next(base for base in part_class.__mro__ if is_of_accord(base) and issubclass(base, Parameters))
    own_classes = [kind for kind in part_class.__mro__ if not is_of_accord(kind)]
    redeclared = {name for kind in own_classes for name in read_annotations(kind)}
    inherited = {name: defaults[name] for name in base.model_fields if name in defaults.keys() - redeclared}
    return {BASE: get_public_name(base), **inherited} if inherited else {}


def _is_plain(value: Any) -> bool:
    if type(value) in (list, tuple):
        return all(map(_is_plain, value))
    if type(value) is float:
        return isfinite(value)
    return type(value) in (bool, int, str, type(None))
