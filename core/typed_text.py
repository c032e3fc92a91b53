"""Typed texts: the text form of a part with all the parameters that the user gave.

The label of ``ring(n=20)`` is "ring", because it omits defaults. But a market gives "ring" the size that it needs,
whereas ``ring(n=20)`` keeps its 20 nodes. A text from which the part is built again must therefore state them.
"""

from collections.abc import Collection, Mapping
from inspect import isabstract
from types import NoneType, UnionType
from typing import Annotated, Any, Union, get_args, get_origin

from .by_party import ByParty
from .parameters import Parameters, get_public_name, is_of_accord, list_changed_parameters
from .text_form import text_to_value, written

__all__ = ["format_as_typed", "format_parameter", "format_with_tuples", "keeps_given_type"]


def format_as_typed(part: Any, without: Collection[str] = ()) -> str:
    """Return a text form that also has the given parameters which equal their defaults, except those in `without`.

    Any other value gets its usual text.

    >>> from accord.models.networks.topologies import topologies
    >>> network = topologies.choose("shuffled(of=grid(rows=10, columns=3))")
    >>> str(network), format_as_typed(network)
    ('shuffled(of=grid(columns=3))', 'shuffled(of=grid(rows=10, columns=3))')
    """
    if isinstance(part, list | tuple):
        return f"[{', '.join(map(format_as_typed, part))}]"
    if isinstance(part, ByParty):
        return part.format_parts(format_as_typed)
    if not _has_usual_text(part):
        return written(part)
    return " + ".join(_format_call(single, without) for single in part.joined)


def format_parameter(part: Parameters, name: str) -> str:
    """Return the typed text of a parameter's value. It keeps tuples only if the user's code can notice them."""
    value = vars(part)[name]
    return format_with_tuples(value) if keeps_given_type(part, name) else format_as_typed(value)


def format_with_tuples(value: Any) -> str:
    """Return the typed text of a value, but in Python's notation if its tuples would otherwise become lists.

    >>> format_with_tuples((9, 0)), format_with_tuples(["a", "b"])
    ('(9, 0)', '[a, b]')
    """
    return repr(value) if _is_literal_with_tuples(value) else format_as_typed(value)


def keeps_given_type(part: Parameters, name: str) -> bool:
    """Return whether the user's code gets a parameter without conversion, so that a tuple differs from a list."""
    return not is_of_accord(type(part)) and not _declares_all_types(type(part).model_fields[name].annotation)


def _declares_all_types(annotation: Any) -> bool:
    """Return whether pydantic gives a value, and each of its items, one particular type.

    >>> _declares_all_types(list[tuple[int, ...]] | None), _declares_all_types(list[tuple]), _declares_all_types(Any)
    (True, False, False)
    """
    origin = get_origin(annotation) or annotation
    inner = [argument for argument in get_args(annotation) if argument not in (..., NoneType)]
    if origin is Annotated:
        return _declares_all_types(inner[0])
    if origin in (Union, UnionType):
        return len(inner) == 1 and _declares_all_types(inner[0])
    if origin in (list, tuple, dict):
        return bool(inner) and all(map(_declares_all_types, inner))
    return isinstance(origin, type) and origin not in (Any, object) and not isabstract(origin)


def _has_usual_text(value: Any) -> bool:
    return isinstance(value, Parameters) and type(value).__str__ is Parameters.__str__


def _format_call(part: Parameters, without: Collection[str]) -> str:
    """Return the text of one of the parts that ``+`` joins."""
    if not _has_usual_text(part):
        return str(part)

    changed = list_changed_parameters(part)
    settings = []
    for name in type(part).model_fields:
        value = vars(part)[name]
        is_stated = name in part.model_fields_set and name not in without and _can_be_typed(value)
        if name in changed or is_stated:
            settings.append(f"{name}={format_parameter(part, name)}")

    entry = get_public_name(type(part))
    return f"{entry}({', '.join(settings)})" if settings else entry


def _can_be_typed(value: Any) -> bool:
    """Return whether a value has a text form. A default such as a function or an array has none."""
    if type(value) in (list, tuple):
        return all(map(_can_be_typed, value))
    return type(value) in (bool, int, float, str, type(None)) or _has_usual_text(value)


def _is_literal_with_tuples(value: Any) -> bool:
    """Return whether Python's notation restores a value, and accord's does not, because it turns tuples into lists."""
    if not isinstance(value, list | tuple | Mapping):
        return False
    text = repr(value)
    restored = text_to_value(text)
    is_literal = type(restored) is type(value) and repr(restored) == text
    return is_literal and repr(text_to_value(written(value))) != text
