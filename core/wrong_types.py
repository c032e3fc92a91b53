"""Wrong types: what to tell a user whose value has another type than its field, such as a text for a number.

pydantic names the kind of each fault, such as "int_parsing". Its own messages describe its parser and suggest no fix.
"""

import re
from collections.abc import Mapping
from math import isfinite
from typing import Any

from pydantic.fields import FieldInfo

from .fields import list_words

__all__ = ["explain_wrong_type"]

_WHOLE_NUMBER_FAULTS = ("int_parsing", "int_type", "int_from_float")
_NUMBER_FAULTS = ("float_parsing", "float_type")
_LIST_FAULTS = ("tuple_type", "list_type", "set_type", "frozen_set_type", "sequence_str", "iterable_type")
_FIXED_EXPLANATIONS = {
    "bool_parsing": ("is neither true nor false", "use True or False"),
    "bool_type": ("is neither true nor false", "use True or False"),
    "int_parsing_size": ("is too large", "use a smaller number"),
    "dict_type": ("is not a dictionary", "write pairs in braces, as in {key: value}"),
    "callable_type": ("is not a function", "give the function itself, without quotes or parentheses"),
}
_DIGIT_BY_LOOKALIKE = str.maketrans("OolI", "0011")
_MAX_REPEATED_LENGTH = 30  # largest number of characters of a value that a fix repeats


def explain_wrong_type(report: Mapping[str, Any], info: FieldInfo | None) -> tuple[str, str] | None:
    """Return what is wrong with the value in one of pydantic's reports, and a fix. Return None for a rare fault.

    `info` is the field of the value. It is None for an entry of a list, or if the field is not known.

    >>> explain_wrong_type({"type": "int_parsing", "input": "3O"}, None)
    ('is not a whole number', 'did you mean 30?')
    """
    fault = report["type"]
    value = report.get("input")
    if fault in _WHOLE_NUMBER_FAULTS:
        return "is not a whole number", _advise_number(value, info, is_whole=True)
    if fault in _NUMBER_FAULTS:
        return "is not a number", _advise_number(value, info, is_whole=False)
    if fault == "finite_number":
        return "is not a finite number", f"give one in digits{_write_example(info)}"
    if fault in ("literal_error", "enum"):
        return "is not one of the choices", f"use {report['ctx']['expected']}"
    if fault in _LIST_FAULTS:
        example = f", as in [{value!r}]" if _can_repeat(value) else ""
        return "is not a list", f"write its entries in square brackets{example}"
    if fault == "string_type":
        return "is not a string", _advise_string(value, info)
    return _FIXED_EXPLANATIONS.get(fault)


def _advise_number(value: object, info: FieldInfo | None, *, is_whole: bool) -> str:
    """Return the fix for a value that should be a number. It also names the words that the field accepts."""
    if isinstance(value, str) and _can_repeat(value) and re.search("[0-9]", value):
        meant = value.translate(_DIGIT_BY_LOOKALIKE)
        if re.fullmatch(r"-?[0-9]+" if is_whole else r"-?[0-9]*\.?[0-9]+", meant):
            return f"did you mean {meant}?"

    fix = "give one in digits" if is_whole else "give one in digits, with a point before any decimals"
    fix += _write_example(info)
    words = list_words(info.annotation) if info else []
    if words:
        fix += f", or use {' or '.join(map(repr, words))}"
    return fix


def _advise_string(value: object, info: FieldInfo | None) -> str:
    """Return the fix for a value that should be a string."""
    if info and isinstance(info.default, str) and info.default:
        return f"give one in quotes, such as {info.default!r}"
    return f"put it in quotes, as in '{value}'" if _can_repeat(value) else "give one in quotes"


def _write_example(info: FieldInfo | None) -> str:
    """Return a clause with the default of a field, or an empty text if the default is not a finite number."""
    default = info.default if info else None
    is_number = isinstance(default, int | float) and not isinstance(default, bool) and isfinite(default)
    return f", such as {default}" if is_number else ""


def _can_repeat(value: object) -> bool:
    """Return whether a value is a single number or string that is short enough to appear in a fix."""
    if isinstance(value, int):
        return abs(value) < 10.0**_MAX_REPEATED_LENGTH  # Python refuses to write very long numbers
    return isinstance(value, float | str) and len(str(value)) <= _MAX_REPEATED_LENGTH
