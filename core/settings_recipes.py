"""The ways in which a dataclass or a pydantic model can have been called, according to its declaration."""

import dataclasses
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from typing import Any

from pydantic import BaseModel
from pydantic.fields import FieldInfo

from .calls import identify_call
from .settings_copies import construct_from_copies, only_stores_entries
from .signatures import read_signature
from .traced_arguments import OMITTED, Recipe, TracedArguments, trace_arguments
from .written_objects import Expression

__all__ = ["list_init_variables", "trace_settings"]

_MAX_TRACED = 64  # objects that are remembered
_traced: dict[tuple[str, int, bool], TracedArguments] = {}


def trace_settings(
    settings: Any, entries: Mapping[str, Any], expression: Expression | None
) -> TracedArguments:
    """Return the arguments of an object with these entries. `expression` has created it, and can be unknown."""
    if only_stores_entries(type(settings)):
        return TracedArguments.of_plain_class(settings, entries, partial(construct_from_copies, settings))

    key = identify_call(), id(settings), expression is None  # the result keeps the object, and thus its id
    traced = _traced.get(key)
    if traced is None:
        if len(_traced) >= _MAX_TRACED:
            _traced.clear()
        is_pydantic = hasattr(type(settings), "__pydantic_fields__")
        recipe = (_read_pydantic_recipe if is_pydantic else _read_dataclass_recipe)(settings, entries)
        written = None if expression is None else expression.read_arguments(type(settings))
        traced = _traced[key] = trace_arguments(recipe, written)
    return traced


def list_init_variables(settings: Any) -> list[str]:
    """Return the parameters of a dataclass that are declared with `InitVar`; none for other objects."""
    if not dataclasses.is_dataclass(settings):
        return []
    others = settings.__dataclass_fields__.keys() - {field.name for field in dataclasses.fields(settings)}
    if not others:
        return []
    return [name for name in read_signature(type(settings)).parameters if name in others]


def _read_dataclass_recipe(settings: Any, entries: Mapping[str, Any]) -> Recipe:
    init_variables = list_init_variables(settings)
    fields = {name: settings.__dataclass_fields__[name] for name in (*entries, *init_variables)}
    defaults = {
        name: field.default for name, field in fields.items() if field.default is not dataclasses.MISSING
    }

    omissions = {
        name: _choose_omission(entries.get(name, OMITTED), default) for name, default in defaults.items()
    }
    for name, field in fields.items():
        # The product of a factory is passed as an argument, because it needs a copy if the class writes to it.
        if field.default_factory is not dataclasses.MISSING:
            with suppress(Exception):  # a factory can raise an error to demand an argument
                omissions[name] = field.default_factory()

    return Recipe(
        settings,
        entries,
        partial(construct_from_copies, settings),
        omissions,
        defaults,
        accepts_none=[
            name for name in entries if _admits_none(fields[name].type, defaults.get(name, OMITTED))
        ],
        unstored=init_variables,
    )


def _read_pydantic_recipe(settings: Any, entries: Mapping[str, Any]) -> Recipe:
    fields = type(settings).__pydantic_fields__
    defaults = {name: field.default for name, field in fields.items() if _has_fixed_default(field)}
    init_variables = list_init_variables(settings)
    # a validator can supply even a required field
    omissions = dict.fromkeys([*entries, *init_variables], OMITTED)

    accepts_none = [
        name
        for name in entries.keys() & fields
        if _admits_none(fields[name].annotation, defaults.get(name, OMITTED))
    ]
    given = settings.model_fields_set if isinstance(settings, BaseModel) else entries
    unset = [name for name in entries if name not in given]
    computed = [name for name, field in fields.items() if field.default_factory_takes_validated_data]
    return Recipe(
        settings,
        entries,
        partial(construct_from_copies, settings),
        omissions=omissions,
        defaults=defaults,
        accepts_none=accepts_none,
        unset=unset,
        computed=computed,
        unstored=init_variables,
    )


def _has_fixed_default(field: FieldInfo) -> bool:
    return not field.is_required() and field.default_factory is None


def _choose_omission(value: Any, default: Any) -> Any:
    """Return the argument that leaves out a field of a dataclass. A field that still has its default needs no trial."""
    return value if value is default else OMITTED


def _admits_none(annotation: Any, default: Any) -> bool:
    """Return whether None is a value of a field other than its default. The annotation can be a text."""
    return default is not None and any(word in str(annotation) for word in ("None", "Optional"))
