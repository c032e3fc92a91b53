"""Levels: the values of a factor, in all forms in which users write them."""

import json
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from decimal import Context, Decimal, localcontext
from enum import Enum
from itertools import chain, islice
from math import inf, isnan
from types import FunctionType
from typing import Any

import numpy as np
from pydantic_core import PydanticSerializationError

from ...core.errors import InputError, quote_value, shorten_text
from ...core.parameters import Parameters, get_public_name
from ...core.recorded_paths import restore_recorded_import_paths
from ...core.shell import format_shell_command
from ...core.text_form import (
    LONGEST_ADVICE,
    is_path_parameter,
    parse_text_form,
    split_outside_brackets,
    text_to_value,
)
from ...models.networks.topologies._function import FromFunction
from ..user_code.level_contents import compute_checksum_with_sorted_sets, compute_object_checksum
from ..user_code.value_checksums import compute_value_checksum

__all__ = [
    "INFINITIES",
    "MOST_LEVELS",
    "NUMBER",
    "PLAIN",
    "RECORDED_LEVEL",
    "WRONG_RANGE",
    "are_equivalent_levels",
    "check_levels_are_distinct",
    "expand_levels",
    "format_text_argument",
    "has_doubtful_texts",
    "level_to_json",
    "level_to_key",
    "level_to_label",
    "level_to_manifest",
    "levels_to_cells",
    "levels_to_labels",
    "list_possible_levels_of_cell",
    "make_repr_stable",
    "read_levels",
    "restore_level",
]

NUMBER = r"\s*([-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)\s*"
"""A number in a text, with the spaces around it."""
_RANGE = re.compile(rf"{NUMBER}\.\.{NUMBER}(?:\.\.{NUMBER})?")
WRONG_RANGE = re.compile(rf"{NUMBER}(?:[-:]|\.\.\.?){NUMBER}(?:(?::|\.\.\.?){NUMBER})?")
"""A range as other programs write it, such as "0-3", or a range in a list. Factors that take only numbers refuse it."""
INFINITIES = {"inf": inf, "-inf": -inf}
"""The infinite levels by their labels, which can also be words."""
MOST_LEVELS = 1_000_000
"""The largest number of levels of a factor, and of points of all designs except a full grid."""
PLAIN = frozenset({bool, int, float, type(None)})
"""The types of levels that have no parts and no parameters."""
RECORDED_LEVEL = "__accord_level__"
"""The attribute with the label and the content that loaded code, or the member of an enum, has in its folder.

A restored Series has this key in its `attrs`.
"""
_MAX_ENTRIES_IN_LABEL = 10  # largest number of entries of an array that its label lists
_ADDRESS = re.compile(r"(<function \S+|<\S+ object) at 0x[0-9a-fA-F]+>")
_ASSIGNMENT = re.compile(r"[^\W\d]\w*\s*=")
_RANGE_KEYS = {"from", "to", "step", "num"}


def expand_levels(given: Any, factor: str = "levels", *, distinct: bool = True) -> tuple[Any, ...]:
    """Return the levels of a factor as a tuple.

    `given` is a list, tuple, range, array or series. A range can also be a text ("0..4", or "0..1..0.25" with the step
    0.25), or a mapping with `from`, `to`, and either `step` or `num`, the number of levels. The step is 1 by default if
    both ends are whole numbers, and required otherwise. The end is a level if a step reaches it. Any other value is the
    only level of the factor.

    With `distinct`, a level that occurs twice raises InputError. Error messages name the `factor`.

    Examples
    --------
    >>> expand_levels("0..4")
    (0, 1, 2, 3, 4)
    >>> expand_levels("0..1..0.25")
    (0.0, 0.25, 0.5, 0.75, 1.0)
    >>> expand_levels({"from": 1, "to": 100, "num": 3})
    (1.0, 50.5, 100.0)
    >>> expand_levels("ring(n=9)")
    ('ring(n=9)',)
    """
    read: Sequence[Any]
    if isinstance(given, str):
        match = _RANGE.fullmatch(given)
        read = _expand_range(factor, *match.groups()) if match else [given]
    elif isinstance(given, Mapping) and "from" in given and "name" not in given:
        read = _expand_range_mapping(factor, given)
    elif isinstance(given, set | frozenset):
        raise InputError(f"{factor} is a set, but the levels need an order to number the runs; give a list")
    elif isinstance(given, range):
        read = given
    elif isinstance(given, list | tuple | Iterator) or getattr(given, "ndim", 0) == 1:
        some = islice(given, MOST_LEVELS + 1)  # an iterator may never end
        read = [level.item() if isinstance(level, np.generic) else level for level in some]
    else:  # a graph or a matrix is one level, although Python can iterate over it
        read = [given]

    if not read:
        raise InputError(
            f"{factor} has no levels; give at least one, or remove the factor to use its default"
        )
    if len(read) > MOST_LEVELS:
        raise InputError(f"{factor} has more than {MOST_LEVELS} levels; split the sweep")
    if distinct and not isinstance(read, range):
        check_levels_are_distinct(factor, read)
    return tuple(read)


def check_levels_are_distinct(factor: str, read: Iterable[Any]) -> None:
    """Raise InputError if a level occurs twice. Equal levels have the same type, label and content."""
    read = tuple(read)
    if set(map(type, read)) <= {*PLAIN, str} and len(set(map(repr, read))) == len(read):
        return  # this is faster for a million levels

    seen = set()
    for place in chain.from_iterable(_group_indices_of_same_label(read, map(level_to_label, read))):
        level = read[place]
        text = level_to_key(level)
        if text in seen:
            raise InputError(
                f"{factor} has the level {shorten_text(level_to_label(level))} twice; "
                "give it once, or put the list in brackets if "
                "it is one level"
            )
        seen.add(text)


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


def _group_indices_of_same_label(read: Sequence[Any], texts: Iterable[Any]) -> list[list[int]]:
    """Return the places of levels that have the same type and the same text, in groups of at least two."""
    groups = defaultdict(list)
    for place, (level, text) in enumerate(zip(read, texts, strict=True)):
        groups[type(level).__name__, str(text)].append(place)
    return [places for places in groups.values() if len(places) > 1]


def read_levels(text: str, factor: str = "levels") -> tuple[Any, ...]:
    """Return the levels that a user typed in a shell: values separated by commas, or a range.

    >>> read_levels("karate, ring(n=12)"), read_levels("0..2"), read_levels("0.5")
    (('karate', 'ring(n=12)'), (0, 1, 2), (0.5,))
    """
    if _RANGE.fullmatch(text):
        return expand_levels(text, factor)
    try:
        parts = [part.strip() for part in split_outside_brackets(text, ",")]
        values = [text_to_value(part, is_path=is_path_parameter(factor)) for part in parts]
    except InputError:
        raise InputError(
            f"{factor}={quote_value(text)} lacks a bracket, a quote or a value; write levels such as {factor}=1,2,3"
            + _suggest_quoting_as_one_level(factor, text)
        ) from None

    if any(map(_ASSIGNMENT.match, parts)):
        raise InputError(
            f"{factor}={quote_value(text)} must be values separated by commas, such as {factor}=1,2,3"
            + _suggest_quoting_as_one_level(factor, text)
        )
    return expand_levels(values, factor)


def format_text_argument(factor: str, text: str) -> str:
    """Return the argument of a command that sets a factor to one text, whatever the text contains.

    >>> print(format_text_argument("tactic.role", "Be tough, but fair."))
    'tactic.role="Be tough, but fair."'
    """
    return format_shell_command(f"{factor}={json.dumps(text, ensure_ascii=False)}")


def _suggest_quoting_as_one_level(factor: str, text: str) -> str:
    return f", or one text as {format_text_argument(factor, text)}" if len(text) <= LONGEST_ADVICE else ""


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

    value = cell
    if isinstance(cell, str):
        with suppress(InputError):
            value = INFINITIES.get(cell) or text_to_value(cell)
    if isinstance(value, str) or value is cell:
        return [cell]
    return [value, cell] if str(value) == cell else [cell, value]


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


def levels_to_labels(read: Sequence[Any], written: Callable[[Any], Any] = level_to_label) -> list[Any]:
    """Return the labels of a factor's levels. If different levels print alike, a checksum follows their labels.

    `written` returns the label of a single level.

    >>> levels_to_labels([1, "ring", lambda x: x + 1, lambda x: x + 2])
    [1, 'ring', '<function <lambda>> (#...)', '<function <lambda>> (#...)']
    """
    found = [written(level) for level in read]
    if set(map(type, read)) <= {*PLAIN, str}:
        return found

    for places in _group_indices_of_same_label(read, found):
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


def level_to_json(
    level: Any, checksum_of: Callable[[Any], str] = compute_object_checksum, *, sorts_sets: bool = True
) -> Any:
    """Return the whole content of a level as plain JSON values. Objects of the user have a checksum of it.

    Without `sorts_sets`, the checksum depends on the order of sets, as in the folders of versions up to 0.8.0.
    """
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
        return [level_to_json(item, checksum_of, sorts_sets=sorts_sets) for item in level]
    if isinstance(level, Mapping):
        return {
            str(key): level_to_json(item, checksum_of, sorts_sets=sorts_sets) for key, item in level.items()
        }

    if checksum_of is compute_object_checksum:
        if isinstance(level, type | FunctionType | Enum) and RECORDED_LEVEL in vars(level):
            return vars(level)[RECORDED_LEVEL][1]
        if _is_restored_series(level):
            return level.attrs[RECORDED_LEVEL][1]
        with suppress(InputError):  # an object with a lock or an open file has no such checksum
            if sorts_sets and (checksum := compute_checksum_with_sorted_sets(level)):
                text = make_repr_stable(str(level))
                is_stable = "{" not in text and " at 0x" not in text
                return f"{text if is_stable else type(level).__name__} #{checksum}"
            # the text of an object can differ between processes, but recorded levels have it
            return make_repr_stable(f"{level} #{compute_object_checksum(level)}")
    return f"{type(level).__name__} #{compute_value_checksum(level)}"


def make_repr_stable(text: str) -> str:
    """Return a text without the places of objects in the memory, which differ between processes.

    accord's classes have their recorded paths, because their files differ between versions.

    >>> make_repr_stable("functools.partial(<function grow at 0x7f3a>, 2)")
    'functools.partial(<function grow>, 2)'
    """
    return restore_recorded_import_paths(_ADDRESS.sub(r"\1>", text))


def _expand_range_mapping(factor: str, given: Mapping[str, Any]) -> Sequence[Any]:
    unknown = set(given) - _RANGE_KEYS
    if unknown or "to" not in given or {"step", "num"} <= set(given):
        raise InputError(
            f"{factor} has the keys {shorten_text(', '.join(map(str, given)))}; a range needs 'from' and 'to', and can "
            "have either 'step' (1 by default) or 'num'"
        )

    if "num" not in given:
        return _expand_range(factor, *(str(given[key]) for key in ("from", "to", "step") if key in given))
    if not isinstance(given["num"], int) or not 1 <= given["num"] <= MOST_LEVELS:
        raise InputError(
            f"{factor}: num={quote_value(given['num'])} must be an integer from 1 to {MOST_LEVELS}"
        )
    first, last = _parse_decimals(factor, {"from": str(given["from"]), "to": str(given["to"])})
    values: list[Any] = np.linspace(float(first), float(last), given["num"]).tolist()
    return values


def _expand_range(factor: str, first: str, last: str, step: str | None = None) -> Sequence[Any]:
    """Return the numbers from first to at most last. Decimals avoid rounding errors, as in 3 * 0.1 != 0.3."""
    start, stop, width = _parse_decimals(factor, {"from": first, "to": last, "step": step or "1"})
    if not (start <= stop and width > 0):
        raise InputError(
            f"{factor}: the range {first}..{last} must not decrease, and its step must be greater than 0"
        )
    if (
        step is None
        and start != stop
        and not all(number == number.to_integral_value() for number in (start, stop))
    ):
        raise InputError(
            f"{factor}={first}..{last} has no step; write {factor}=FIRST..LAST..STEP, such as "
            f"{factor}={first}..{last}..{float((stop - start) / 4):g}"
        )

    with localcontext(Context(traps=[])):  # a quotient that is too large is then infinite
        size = (stop - start) / width
    if size >= MOST_LEVELS:
        raise InputError(
            f"{factor}: the range {first}..{last} has more than {MOST_LEVELS} levels; use a larger step, or split the "
            "sweep"
        )

    if all(
        number == number.to_integral_value() and "." not in str(number) for number in (start, stop, width)
    ):
        return range(int(start), int(stop) + 1, int(width))
    return [float(start + k * width) for k in range(int(size) + 1)]


def _parse_decimals(factor: str, ends: Mapping[str, str]) -> list[Decimal]:
    """Return the numbers that define a range. Raise InputError unless all of them are finite numbers."""
    with localcontext(Context(traps=[])):  # a text that is not a number is then NaN
        numbers = [Decimal(text) for text in ends.values()]
    for (name, text), number in zip(ends.items(), numbers, strict=True):
        if not number.is_finite():
            raise InputError(
                f"{factor}: {name}={shorten_text(text)} must be a finite number; write a range such as "
                "{from = 0, to = 4}"
            )
    return numbers
