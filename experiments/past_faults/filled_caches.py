"""Settings objects whose caches were filled when version 0.8.0 recorded them.

That version applied a dotted factor without copying inner objects. A class with a cache thus filled it in the given
object, before the object got its label and its checksum. The same steps on a copy give the recorded form again.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from copy import deepcopy
from typing import Any

from ...core.settings_copies import construct_settings
from ...core.settings_objects import group_changes, is_settings_object, read_entries, replace_entries
from ..designs.design import Design
from ..designs.level_forms import level_to_json
from ..folders.identities import level_text

__all__ = ["find_filled_copies"]


def find_filled_copies(design: Design, recorded: Mapping[str, Sequence[Any]]) -> dict[int, Any]:
    """Return the copies that a folder has recorded in the place of given objects, by the ids of these objects."""
    copies: dict[int, Any] = {}
    for name in {factor.partition(".")[0] for factor in design.levels if "." in factor}:
        levels = design.levels.get(name, ())
        stored = set(map(level_text, recorded.get(name, ())))
        if any(map(is_settings_object, levels)) and not _cover_stored_levels(levels, stored):
            with suppress(Exception):  # the user's objects can raise any error; the folder is then refused
                copies |= _fill_copies(design, name, stored)
    return copies


def _fill_copies(design: Design, name: str, stored: set[str]) -> dict[int, Any]:
    """Apply the points to copies of a factor's levels until these are the stored ones. Later points are new."""
    copies = deepcopy({id(level): level for level in design.levels[name]})
    factors = [factor for factor in design.levels if factor.startswith(f"{name}.")]
    for point in map(design.point, range(len(design))):
        changes = {factor.partition(".")[2]: point[factor] for factor in factors}
        _rebuild_with_shared_entries(name, copies[id(point[name])], deepcopy(changes))
        if _cover_stored_levels([*copies.values()], stored):
            return copies
    return {}


def _cover_stored_levels(levels: Sequence[Any], stored: set[str]) -> bool:
    return stored <= {level_text(level_to_json(level, sorts_sets=False)) for level in levels}


def _rebuild_with_shared_entries(name: str, settings: Any, changes: Mapping[str, Any]) -> Any:
    """Return changed settings whose class has received the inner objects themselves."""
    if not is_settings_object(settings):
        return replace_entries(name, settings, changes)

    entries = read_entries(settings)
    replaced, inner_changes = group_changes(name, settings, changes)
    entries |= replaced
    for key, inner in inner_changes.items():
        entries[key] = _rebuild_with_shared_entries(name, entries[key], inner)

    if isinstance(settings, Mapping | tuple):
        return replace_entries(name, settings, entries)
    return construct_settings(settings, entries)
