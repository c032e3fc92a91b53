"""The labels of levels, and the forms in which manifests and frames store them."""

import json
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from enum import Enum
from functools import lru_cache
from itertools import chain
from math import inf, isnan
from types import FunctionType
from typing import Any

import numpy as np
from pydantic_core import PydanticSerializationError

from ...core.errors import InputError
from ...core.parameters import Parameters, get_public_name
from ...core.recorded_paths import restore_recorded_import_paths
from ...core.text_form import parse_text_form, text_to_value
from ...models.networks.topologies._function import FromFunction
from ..user_code.level_contents import compute_checksum_with_sorted_sets, compute_object_checksum
from ..user_code.value_checksums import compute_value_checksum

__all__ = [
    "INFINITIES",
    "PLAIN",
    "RECORDED_LEVEL",
    "are_equivalent_levels",
    "convert_levels",
    "group_indices_of_same_label",
    "has_doubtful_texts",
    "level_to_json",
    "level_to_key",
    "level_to_label",
    "level_to_manifest",
    "levels_to_cells",
    "levels_to_labels",
    "list_possible_levels_of_cell",
    "make_repr_stable",
    "restore_level",
    "walk_content_parts",
]

INFINITIES = {"inf": inf, "-inf": -inf}
"""The infinite levels by their labels, which can also be words."""
PLAIN = frozenset({bool, int, float, type(None)})
"""The types of levels that have no parts and no parameters."""
RECORDED_LEVEL = "__accord_level__"
"""The attribute with the label and the content that loaded code, or the member of an enum, has in its folder.

A restored Series has this key in its `attrs`.
"""
_MAX_ENTRIES_IN_LABEL = 10  # largest number of entries of an array that its label lists
_ADDRESS = re.compile(r"(<function \S+|<\S+ object) at 0x[0-9a-fA-F]+>")


def level_to_key(level: Any) -> str:
    """Return a text that only equal levels share.

    >>> level_to_key(1) == level_to_key(True), level_to_key("ring") == level_to_key("ring")
    (False, True)
    """
    text = f"{type(level).__name__}:{level_to_label(level)}"
    if type(level) in PLAIN or isinstance(level, str):
        return text
    return f"{text}:{json.dumps(level_to_json(level), default=str)}"


def are_equivalent_levels(level: Any, other: Any) -> bool:
    """Return whether two levels mean the same. They can have different forms, such as a text and an object.

    >>> are_equivalent_levels(1, 1.0), are_equivalent_levels("[1]", [1]), are_equivalent_levels([1], [2])
    (True, True, False)
    """
    if level_to_label(level) != level_to_label(other):
        return False
    return type(level) is not type(other) or level_to_key(level) == level_to_key(other)


def group_indices_of_same_label(read: Sequence[Any], texts: Iterable[Any]) -> list[list[int]]:
    """Return the places of levels that have the same type and the same text, in groups of at least two."""
    groups = defaultdict(list)
    for place, (level, text) in enumerate(zip(read, texts, strict=True)):
        groups[type(level).__name__, str(text)].append(place)
    return [places for places in groups.values() if len(places) > 1]


def list_possible_levels_of_cell(cell: Any) -> list[Any]:
    """Return the levels for which a cell of a frame can stand, the most likely one first.

    This reverses `level_to_label`.

    A column has only texts if its levels have different types. A cell is therefore another value if it is exactly the
    label of this value. A cell is always one level, and a text keeps all its characters.

    >>> list_possible_levels_of_cell("Be tough, but fair.")
    ['Be tough, but fair.']
    >>> list_possible_levels_of_cell("None")
    [None, 'None']
    >>> list_possible_levels_of_cell("[1, 2]")
    [[1, 2], '[1, 2]']
    >>> list_possible_levels_of_cell("true")
    ['true', True]
    >>> list_possible_levels_of_cell(np.nan)
    [None]
    """
    cell = cell.item() if isinstance(cell, np.generic) else cell
    if isinstance(cell, float) and isnan(cell):  # pandas writes a missing number as NaN
        return [None]

    if not isinstance(cell, str) or _is_only_text(cell):
        return [cell]
    value = _read_text(cell)
    return [value, cell] if str(value) == cell else [cell, value]


@lru_cache(maxsize=1024)  # many cells have the same text, and the parser is slow
def _is_only_text(cell: str) -> bool:
    return isinstance(_read_text(cell), str)


def _read_text(cell: str) -> Any:
    """Return the value for which a text can stand, or else a text."""
    with suppress(InputError):
        return INFINITIES.get(cell) or text_to_value(cell)
    return cell


def level_to_label(level: Any) -> Any:
    """Return the label of a level: numbers, booleans and None are unchanged, and all other levels become text.

    The text of an array or a table may not show all its content. The label then has its shape and a checksum.

    >>> level_to_label(np.array([0.1, 0.2])), level_to_label(np.zeros((50, 2)))
    ('[0.1, 0.2]', 'ndarray(50, 2)#...')
    """
    if level is None or isinstance(level, bool | int | float):
        return level
    if isinstance(level, type | FunctionType) and RECORDED_LEVEL in vars(level):
        return vars(level)[RECORDED_LEVEL][0]
    if _is_restored_series(level):
        return level.attrs[RECORDED_LEVEL][0]
    if isinstance(level, Mapping) and "name" in level:
        settings = ", ".join(_format_setting(key, value) for key, value in level.items() if key != "name")
        return make_repr_stable(f"{level['name']}({settings})") if settings else str(level["name"])
    if isinstance(level, np.ndarray) and level.size <= _MAX_ENTRIES_IN_LABEL:
        return str(level.tolist())

    text = str(level) if isinstance(level, str) else make_repr_stable(str(level))
    shape = getattr(level, "shape", None)
    if isinstance(shape, tuple) or ("..." in text and not isinstance(level, str | Parameters)):
        return f"{type(level).__name__}{shape or ''}#{compute_object_checksum(level)[:8]}"
    return text


def _is_restored_series(level: Any) -> bool:
    return hasattr(type(level), "iloc") and RECORDED_LEVEL in getattr(level, "attrs", ())


def level_to_manifest(level: Any) -> Any:
    """Return a level in the form that the manifest stores."""
    if isinstance(level, list | tuple):
        return [level_to_manifest(item) for item in level]
    return level_to_label(level)


def has_doubtful_texts(factors: Mapping[str, Iterable[Any]]) -> bool:
    """Return whether some level is a text that looks like the label of another value, such as "5" or "None"."""
    all_levels = chain.from_iterable(factors.values())
    texts = {level for level in all_levels if isinstance(level, str)}
    return any(not isinstance(list_possible_levels_of_cell(text)[0], str) for text in texts)


def restore_level(stored: Any, content: Any) -> Any:
    """Return a level of a manifest, with mappings in place of their labels. `content` is the result of `level_to_json`.

    >>> restore_level("{1: 2}", {"1": 2}), restore_level("{1: 2}", "{1: 2}")
    ({1: 2}, '{1: 2}')
    """
    if isinstance(stored, list) and isinstance(content, list) and len(stored) == len(content):
        return [restore_level(*pair) for pair in zip(stored, content, strict=True)]
    if isinstance(content, Mapping) and "name" in content and stored == level_to_label(content):
        return content
    if isinstance(stored, str) and isinstance(content, Mapping) and stored.startswith("{"):
        return next(
            (level for level in list_possible_levels_of_cell(stored) if level_to_json(level) == content),
            stored,
        )
    return stored


def _format_setting(key: Any, value: Any) -> str:
    """Return a parameter in the label of a mapping. A text has quotes if it would be misread without them."""
    plain = f"{key}={value}"
    with suppress(InputError):
        if not isinstance(value, str) or parse_text_form(f"part({plain})")[1:] == ([], {key: value}):
            return plain
    return f"{key}={value!r}"


def convert_levels(convert: Callable[[Any], Any], levels: Sequence[Any]) -> list[Any]:
    """Return a function's value for each level. It runs once for each object, which paired levels can repeat often."""
    objects = {id(level): level for level in levels}
    converted = {key: convert(level) for key, level in objects.items()}
    return [converted[id(level)] for level in levels]


def levels_to_labels(read: Sequence[Any], written: Callable[[Any], Any] = level_to_label) -> list[Any]:
    """Return the labels of a factor's levels. If different levels print alike, a checksum follows their labels.

    `written` returns the label of a single level.

    >>> levels_to_labels([1, "ring", lambda x: x + 1, lambda x: x + 2])
    [1, 'ring', '<function <lambda>> (#...)', '<function <lambda>> (#...)']
    """
    if set(map(type, read)) <= {*PLAIN, str}:
        return [written(level) for level in read]

    found = convert_levels(written, read)
    for places in group_indices_of_same_label(read, found):
        # paired levels can repeat an object often
        objects = {id(read[place]): read[place] for place in places}
        contents = {key: level_to_key(level) for key, level in objects.items()}
        if len(set(contents.values())) == 1:
            continue
        for place in places:
            found[place] = f"{found[place]} (#{compute_object_checksum(contents[id(read[place])])[:8]})"
    return found


def levels_to_cells(read: Sequence[Any]) -> list[Any]:
    """Return the levels of a factor as the frames show them.

    >>> levels_to_cells([1, "ring", (9, 0)])
    [1, 'ring', '[9, 0]']
    """
    return [*map(level_to_label, levels_to_labels(read, level_to_manifest))]


def level_to_json(level: Any, checksum_of: Callable[[Any], str] = compute_object_checksum) -> Any:
    """Return the whole content of a level as plain JSON values. Objects of the user have a checksum of it."""
    if isinstance(level, FromFunction):  # two functions can agree in a few draws
        return {**level.canonical(), "function": compute_value_checksum(level.function)}
    if isinstance(level, Parameters):
        try:
            return level.canonical()
        except PydanticSerializationError:  # a parameter is an object of the user, such as a function
            return {
                "name": get_public_name(type(level)),
                **level_to_json(dict(level), compute_value_checksum),
            }
    if level is None or isinstance(level, bool | int | float | str):
        return level
    if isinstance(level, list | tuple):
        return [level_to_json(item, checksum_of) for item in level]
    if isinstance(level, Mapping):
        return {str(key): level_to_json(item, checksum_of) for key, item in level.items()}

    if checksum_of is compute_object_checksum:
        if isinstance(level, type | FunctionType | Enum) and RECORDED_LEVEL in vars(level):
            return vars(level)[RECORDED_LEVEL][1]
        if _is_restored_series(level):
            return level.attrs[RECORDED_LEVEL][1]
        with suppress(InputError):  # an object with a lock or an open file has no such checksum
            if checksum := compute_checksum_with_sorted_sets(level):
                text = make_repr_stable(str(level))
                is_stable = "{" not in text and " at 0x" not in text
                return f"{text if is_stable else type(level).__name__} #{checksum}"
            # the text of an object can differ between processes, but recorded levels have it
            return make_repr_stable(f"{level} #{compute_object_checksum(level)}")
    return f"{type(level).__name__} #{compute_value_checksum(level)}"


def walk_content_parts(content: Any) -> Iterator[dict[str, Any]]:
    """Yield the content of each part in a result of `level_to_json`."""
    if isinstance(content, dict):
        if isinstance(content.get("name"), str):
            yield content
        content = [*content.values()]
    if isinstance(content, list):
        for item in content:
            yield from walk_content_parts(item)


def make_repr_stable(text: str) -> str:
    """Return a text without the places of objects in the memory, which differ between processes.

    accord's classes have their recorded paths, because their files differ between versions.

    >>> make_repr_stable("functools.partial(<function grow at 0x7f3a>, 2)")
    'functools.partial(<function grow>, 2)'
    """
    return restore_recorded_import_paths(_ADDRESS.sub(r"\1>", text))
