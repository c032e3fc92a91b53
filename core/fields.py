"""Fields: the types and bounds of parameters in words, for help, documentation and error messages."""

from collections.abc import Iterator, Mapping
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from pydantic import AfterValidator, ConfigDict, Field, TypeAdapter, WithJsonSchema
from pydantic.fields import FieldInfo

__all__ = [
    "BOUNDS",
    "Number",
    "Proportion",
    "accepts_list",
    "bounds",
    "declare_optional_count",
    "explained",
    "form",
    "index_names",
    "list_entry_names",
    "list_words",
    "validate_value",
]

BOUNDS = {"ge": "at least", "gt": "greater than", "le": "at most", "lt": "less than"}
"""Pydantic's bounds in words."""


def _check_magnitude(value: float) -> float:
    if abs(value) > 1e100:
        raise ValueError(f"{value:g} is too large to calculate with; use a number from -1e100 to 1e100")
    return value


Number = Annotated[float, AfterValidator(_check_magnitude)]
"""Type of a field for a number from -1e100 to 1e100. Sums and squares of such numbers do not overflow."""

Proportion = Annotated[float, Field(ge=0, le=1)]
"""Type of a field for a share or a probability."""


def declare_optional_count(description: str, *, title: str | None = None) -> Any:
    """Return a field for a positive integer, such as a quorum. The description explains its default, which is None."""
    return Field(None, ge=1, title=title, description=description)


def index_names(given: Any) -> tuple[str, ...] | None:
    """Return the names in the index of a pandas object; None for other objects, and for rows with numbers from 0.

    >>> import pandas as pd
    >>> index_names(pd.Series({"ann": 0.1, "bob": 0.3})), index_names(pd.Series([0.1, 0.3])), index_names([0.1, 0.3])
    (('ann', 'bob'), None, None)
    """
    index = getattr(given, "index", None)
    if index is None or callable(index):  # lists and tuples have a method with this name
        return None
    names = tuple(map(str, index))
    return None if names == tuple(map(str, range(len(names)))) else names


def bounds(info: FieldInfo) -> list[str]:
    """Return the bounds of a numeric field in words.

    >>> from accord.models import Averaging
    >>> bounds(Averaging.Scenario.model_fields["tolerance"])
    ['greater than 0']
    """
    phrases = []
    for constraint in info.metadata:
        for name, words in BOUNDS.items():
            bound = getattr(constraint, name, None)
            if bound is not None:
                phrases.append(f"{words} {bound}")
    return phrases


def list_entry_names(info: FieldInfo) -> tuple[str, ...]:
    """Return the names of the entries in a field's catalogue; empty if the field uses no catalogue.

    If the field also accepts None, the names include "none".

    >>> from accord.models import Averaging
    >>> list_entry_names(Averaging.Scenario.model_fields["rule"])[-3:]
    ('trimmed-mean', 'voter', 'w-msr')
    """
    # The field of a catalogue lists the names of its entries as the examples of its JSON schema.
    names: list[str] = []
    for annotation in info.metadata:
        if isinstance(annotation, WithJsonSchema) and annotation.json_schema:
            names += annotation.json_schema.get("examples", ())
    return tuple(names)


def list_words(annotation: Any) -> list[Any]:
    """Return the fixed values that a type accepts, perhaps beside numbers.

    >>> list_words(int | Literal["traitors"] | None)
    ['traitors']
    """
    literals = [member for member in _list_members(annotation) if get_origin(member) is Literal]
    return [word for literal in literals for word in get_args(literal)]


def accepts_list(annotation: Any) -> bool:
    """Return whether a type accepts a list of values.

    >>> accepts_list(tuple[int, ...] | None), accepts_list(int)
    (True, False)
    """
    return any(get_origin(member) in (tuple, list) for member in _list_members(annotation))


def _list_members(annotation: Any) -> list[Any]:
    """Return the types in a union, or else the type itself, without their constraints."""
    origin = get_origin(annotation)
    if origin is Annotated:
        return _list_members(get_args(annotation)[0])
    if origin in (Union, UnionType):
        return [member for argument in get_args(annotation) for member in _list_members(argument)]
    return [annotation]


def validate_value(field: FieldInfo, value: Any) -> Any:
    """Return a value as its field holds it, such as the part for a text."""
    # pydantic accepts a configuration only if the type is no model, hence the list
    annotation: Any = field.rebuild_annotation()
    adapter = TypeAdapter(list[annotation], config=ConfigDict(arbitrary_types_allowed=True))
    return adapter.validate_python([value])[0]


def explained(fields: Mapping[str, FieldInfo]) -> Iterator[tuple[str, str, str]]:
    """Yield the name, the form and the meaning of each field.

    The form consists of the field's type, its bounds and its default.

    >>> from accord.models import Averaging
    >>> list(explained(Averaging.Scenario.model_fields))[5]
    ('traitors', 'int, at least 0, default 0', 'number of traitors: parties that lie or stay silent')
    """
    for name, info in fields.items():
        default = (
            "required" if info.is_required() else f"default {info.get_default(call_default_factory=True)}"
        )
        yield name, ", ".join([form(info.annotation), *bounds(info), default]), info.description or ""


def form(annotation: Any) -> str:
    """Return a parameter's type as text: the name of a class, or the list of choices.

    >>> form(tuple[int, ...]), form(Literal["low", "high"] | None)
    ('tuple[int, ...]', 'low | high | None')
    """
    origin, type_arguments = get_origin(annotation), get_args(annotation)
    if origin is Literal:
        return " | ".join(map(str, type_arguments))
    if origin in (Union, UnionType):
        return " | ".join(map(form, type_arguments))
    if origin is Annotated:
        return form(type_arguments[0])
    if origin:
        arguments = ["..." if argument is ... else form(argument) for argument in type_arguments]
        return f"{origin.__name__}[{', '.join(arguments)}]"
    return "None" if annotation is NoneType else str(getattr(annotation, "__name__", annotation))
