"""Any value that a user can type, in plain words: numbers with all their digits, and objects without checksums."""

import re
from collections.abc import Mapping
from numbers import Integral, Real
from pathlib import PureWindowsPath
from typing import Any

from ...core.errors import InputError, escape_control_characters
from ...core.parameters import Parameters
from ...core.text_form import parse_text_form, split_outside_brackets, text_to_value
from ...core.typed_text import format_as_typed
from ...experiments.user_code.file_paths import without_folders
from .text_forms import name_given_object, name_objects, name_parameter

__all__ = ["add_article", "read_attribute_name", "read_calls", "write_plain_value"]

_MAX_LISTED_ENTRIES = 20
_BEGINS_WITH_VOWEL = re.compile(r"“?([AEIOaeio]|[Uu]n(?!i)|8|1[18]\b)")


def write_plain_value(value: Any, parameter: str = "") -> str:
    """Return a value, or its text form, for a caption. The file of a `parameter` called "path" has only its name.

    >>> write_plain_value([0.99999, 12000, True, None, "fair"])
    '[0.99999, 12,000, yes, none, “fair”]'
    >>> write_plain_value("{'tax': 2, 'shop': 'mill(floor_area=5.0)'}")
    '(tax: 2, shop: mill (floor area = 5))'
    >>> write_plain_value("<function halve>"), write_plain_value("ndarray(50, 2)#1f3a9c0e")
    ('halve', '50 × 2 array')
    """
    if value is None:
        return "none"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, Real):
        is_long_integer = isinstance(value, Integral) and abs(int(value)) > 9999
        return f"{value:,}" if is_long_integer else f"{float(value):.10g}"
    if isinstance(value, Mapping | list | tuple):
        return _write_collection(value)
    if parameter == "path":
        return f"“{PureWindowsPath(str(value)).name}”"  # this class knows both kinds of slashes
    return _write_text(format_as_typed(value) if isinstance(value, Parameters) else str(value))


def read_calls(text: str) -> list[tuple[str, dict[str, Any]]]:
    """Return the name and the named parameters of each part in a text form; empty if it is no such text.

    >>> read_calls("crash(at=2) + forging"), read_calls("Be tough (really).")
    ([('crash', {'at': 2}), ('forging', {})], [])
    """
    try:
        calls = [parse_text_form(call.strip()) for call in split_outside_brackets(text, "+")]
    except InputError:
        return []
    has_unnamed_values = any(positional for _, positional, _ in calls)
    return [] if has_unnamed_values else [(name, named) for name, _, named in calls]


def read_attribute_name(value: Any) -> str:
    """Return the name of the attribute from which each party takes a value; empty for other values.

    >>> read_attribute_name("attribute(name=limit)"), read_attribute_name(5)
    ('limit', '')
    """
    match read_calls(format_as_typed(value) if isinstance(value, Parameters) else str(value)):
        case [("attribute", {"name": str(name), **others})] if not others:
            return escape_control_characters(name)
        case _:
            return ""


def add_article(words: str) -> str:
    """Return some words with "a" or "an".

    >>> add_article("English auction"), add_article("uniform price"), add_article("8")
    ('an English auction', 'a uniform price', 'an 8')
    """
    return f"{'an' if _BEGINS_WITH_VOWEL.match(words) else 'a'} {words}"


def _write_collection(entries: Mapping[Any, Any] | list[Any] | tuple[Any, ...]) -> str:
    if isinstance(entries, Mapping):
        texts = [f"{key}: {write_plain_value(value)}" for key, value in entries.items()]
    else:
        texts = [*map(write_plain_value, entries)]
    if len(texts) > _MAX_LISTED_ENTRIES:
        texts[3:] = [f"… ({len(texts):,} entries)"]
    return f"({', '.join(texts)})" if isinstance(entries, Mapping) else f"[{', '.join(texts)}]"


def _write_text(text: str) -> str:
    if name := name_given_object(text):
        return f"“{name}”"
    try:
        literal = text_to_value(text)
    except InputError:
        literal = text
    if isinstance(literal, Mapping | list | tuple):
        return _write_collection(literal)

    if attribute := read_attribute_name(text):
        return f"the attribute “{attribute}”"
    calls = read_calls(text)
    if any(named for _, named in calls):
        return " + ".join(_write_call(name, named) for name, named in calls)
    words = name_objects(text)
    shown = escape_control_characters(" ".join(without_folders(words).split()))
    return f"“{shown}”" if words == text else shown


def _write_call(name: str, named: Mapping[str, Any]) -> str:
    settings = [
        f"{name_parameter(parameter)} = {write_plain_value(value, parameter)}"
        for parameter, value in named.items()
        if parameter != "sha256"
    ]
    return f"{name} ({', '.join(settings)})" if settings else name
