"""Levels: the values of a factor, in all forms in which users write them."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Context, Decimal, localcontext
from itertools import chain, islice
from typing import Any

import numpy as np

from ...core.errors import InputError, quote_value, shorten_text
from ...core.shell import format_shell_command
from ...core.text_form import LONGEST_ADVICE, is_path_parameter, split_outside_brackets, text_to_value
from .level_forms import PLAIN, group_indices_of_same_label, level_to_key, level_to_label

__all__ = [
    "MOST_LEVELS",
    "NUMBER",
    "WRONG_RANGE",
    "check_levels_are_distinct",
    "expand_levels",
    "format_text_argument",
    "read_levels",
]

NUMBER = r"\s*([-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)\s*"
"""A number in a text, with the spaces around it."""
_RANGE = re.compile(rf"{NUMBER}\.\.{NUMBER}(?:\.\.{NUMBER})?")
WRONG_RANGE = re.compile(rf"{NUMBER}(?:[-:]|\.\.\.?){NUMBER}(?:(?::|\.\.\.?){NUMBER})?")
"""A range as other programs write it, such as "0-3", or a range in a list. Factors that take only numbers refuse it."""
MOST_LEVELS = 1_000_000
"""The largest number of levels of a factor, and of points of all designs except a full grid."""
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
        raise InputError(f"{factor} is a set, but the levels need an order to number the runs", "give a list")
    elif isinstance(given, range):
        read = given
    elif isinstance(given, list | tuple | Iterator) or getattr(given, "ndim", 0) == 1:
        some = islice(given, MOST_LEVELS + 1)  # an iterator may never end
        read = [level.item() if isinstance(level, np.generic) else level for level in some]
    else:  # a graph or a matrix is one level, although Python can iterate over it
        read = [given]

    if not read:
        raise InputError(
            f"{factor} has no levels", "give at least one, or remove the factor to use its default"
        )
    if len(read) > MOST_LEVELS:
        raise InputError(f"{factor} has more than {MOST_LEVELS} levels", "split the sweep")
    if distinct and not isinstance(read, range):
        check_levels_are_distinct(factor, read)
    return tuple(read)


def check_levels_are_distinct(factor: str, read: Iterable[Any]) -> None:
    """Raise InputError if a level occurs twice. Equal levels have the same type, label and content."""
    read = tuple(read)
    if set(map(type, read)) <= {*PLAIN, str} and len(set(map(repr, read))) == len(read):
        return  # this is faster for a million levels

    seen = set()
    for place in chain.from_iterable(group_indices_of_same_label(read, map(level_to_label, read))):
        level = read[place]
        text = level_to_key(level)
        if text in seen:
            raise InputError(
                f"{factor} has the level {shorten_text(level_to_label(level))} twice",
                "give it once, or put the list in brackets if it is one level",
            )
        seen.add(text)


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
    has_whole_ends = all(number == number.to_integral_value() for number in (start, stop))
    if step is None and start != stop and not has_whole_ends:
        raise InputError(
            f"{factor}={first}..{last} has no step",
            f"write {factor}=FIRST..LAST..STEP, such as "
            f"{factor}={first}..{last}..{float((stop - start) / 4):g}",
        )

    with localcontext(Context(traps=[])):  # a quotient that is too large is then infinite
        size = (stop - start) / width
    if size >= MOST_LEVELS:
        raise InputError(
            f"{factor}: the range {first}..{last} has more than {MOST_LEVELS} levels",
            "use a larger step, or split the sweep",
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
                f"{factor}: {name}={shorten_text(text)} must be a finite number",
                "write a range such as {from = 0, to = 4}",
            )
    return numbers
