"""Settings objects: the dicts, dataclasses, named tuples and pydantic models that a user's model takes as parameters.

A *path* such as "bank.rate" names an entry at any depth. A dotted factor replaces this entry in a copy of the object.
"""

import dataclasses
import re
from collections import ChainMap
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from copy import copy
from numbers import Number
from typing import Any

from pydantic import BaseModel, ValidationError

from .cautions import Caution, issue_caution
from .errors import InputError, SettingWarning, UnknownNameError, quote_value
from .named_objects import search_with_cache
from .parameters import Parameters
from .settings_copies import SharedEntryError, copy_written_entries, rebuild_settings
from .settings_recipes import list_init_variables, trace_settings
from .signatures import read_annotations
from .traced_arguments import TracedArguments, drop_omitted, read_attributes
from .written_objects import Expression

__all__ = [
    "find_annotation",
    "find_entry",
    "flatten_entries",
    "is_named_tuple",
    "is_settings_object",
    "read_entries",
    "replace_entries",
    "split_path",
]

_ADDRESS = re.compile(r" at 0x\w+")
_MAX_FLATTENED_DEPTH = 8  # an object can contain itself


def is_named_tuple(value: object) -> bool:
    """Return whether a value is a tuple whose items have names."""
    return isinstance(value, tuple) and hasattr(value, "_fields")


def is_settings_object(value: object) -> bool:
    """Return whether a value has named entries. accord's own parts have other rules, and do not count."""
    if isinstance(value, type | Parameters):
        return False
    return isinstance(value, Mapping | BaseModel) or dataclasses.is_dataclass(value) or is_named_tuple(value)


def replace_entries(
    name: str,
    settings: Any,
    changes: Mapping[str, Any],
    model: type = object,
    expression: Expression | None = None,
) -> Any:
    """Return a copy of the settings in which some paths have new values. Errors call the settings `name`.

    Each object gets all its changes at once, so its own checks never see a half-changed state. The fields that it has
    derived are derived again; the `expression` that has created the settings shows which these are. If an inner object
    must be copied, the objects in it that the code of `model` names keep their identity.

    >>> replace_entries("params", {1: 100, "bank": {"rate": 1, "fee": 3}}, {"bank.rate": 2})
    {1: 100, 'bank': {'rate': 2, 'fee': 3}}
    """
    if isinstance(settings, type) and hasattr(settings, "as_part"):  # one of accord's classes of agents
        settings.as_part(settings).but(**changes)  # refuses unknown parameters
        return {"name": settings, **changes}
    if isinstance(settings, Parameters):
        return settings.but(**changes)
    _check_has_entries(name, settings, factor=f"{name}.{min(changes)}")

    entries = read_entries(settings)
    replaced, inner_changes = _group_changes(name, settings, changes)
    traced = None if isinstance(settings, Mapping | tuple) else trace_settings(settings, entries, expression)
    if (
        replaced
        and traced is not None
        and any(map(traced.is_derived, inner_changes.keys() - replaced.keys()))
    ):
        # an inner object follows the outer fields before it gets its own changes
        entries = read_entries(_rebuild_object(name, traced, replaced, model))

    for key, inner in inner_changes.items():
        inner_expression = (
            None if expression is None or key in replaced else expression.find_entry(settings, key)
        )
        inner_settings = replaced.get(key, entries[key])
        replaced[key] = replace_entries(f"{name}.{key}", inner_settings, inner, model, inner_expression)
    if traced is not None:
        return _rebuild_object(name, traced, replaced, model)
    with _explain_refusal(name, settings, replaced):
        return _copy_with_entries(settings, replaced)


def _rebuild_object(name: str, traced: TracedArguments, replaced: Mapping[str, Any], model: type) -> Any:
    """Return a new dataclass or pydantic model, for which some of the traced arguments are replaced."""
    settings = traced.recipe.settings
    arguments = traced.replace(replaced, prefix=f"{name}.")
    with _explain_refusal(name, settings, replaced):
        rebuilt = rebuild_settings(settings, drop_omitted(traced.known), arguments, model)
    _check_other_entries_survive(name, traced, replaced)
    traced.check_effects(rebuilt, replaced, prefix=f"{name}.")
    return rebuilt


@contextmanager
def _explain_refusal(name: str, settings: Any, replaced: Mapping[Any, Any]) -> Iterator[None]:
    """Turn an error of the user's class into an InputError."""
    try:
        yield
    except SharedEntryError as error:
        raise InputError(
            f"{type(settings).__name__} writes to {name}.{error}, which accord cannot copy for each level",
            f"let the class create a new object instead, or give whole objects as the levels of {name}",
        ) from None
    except SettingWarning:  # the user has turned warnings into errors
        raise
    except ValidationError as error:
        raise InputError.from_validation(error, name, getattr(type(settings), "model_fields", {})) from None
    except Exception as error:  # the checks in the user's class can raise any error
        raise InputError(
            f"{name} refuses {quote_value(replaced)} ({type(error).__name__}: {error})", "give other levels"
        ) from None


def _group_changes(
    name: str, settings: Any, changes: Mapping[str, Any]
) -> tuple[dict[Any, Any], dict[Any, dict[str, Any]]]:
    """Return the new values of an object's own entries, and the changes inside each of its inner objects."""
    entries = read_entries(settings)
    replaced = {}
    inner_changes: dict[Any, dict[str, Any]] = {}
    for path, value in changes.items():
        key, rest = split_path(entries, path)
        if (
            key not in entries
            and not _accepts_new_keys(settings)
            and key not in list_init_variables(settings)
        ):
            raise UnknownNameError(f"field of {name}", path, entries)
        if rest:
            inner_changes.setdefault(key, {})[rest] = value
        else:
            replaced[key] = _convert_whole_number(settings, key, value)
    return replaced, inner_changes


def split_path(entries: Mapping[Any, Any], path: str) -> tuple[Any, str]:
    """Return the key with which a path begins, and the rest. The longest key wins, and an unknown path is a new key.

    >>> split_path({7: {"rate": 1}}, "7.rate"), split_path({"bank": {}, "bank.rate": 1}, "bank.rate")
    ((7, 'rate'), ('bank.rate', ''))
    """
    if path in entries:
        return path, ""
    keys = {str(key): key for key in entries}
    if path in keys:
        return keys[path], ""

    start = path
    while start := start.rpartition(".")[0]:
        if start in keys and not isinstance(entries[keys[start]], Number | str):
            return keys[start], path.removeprefix(f"{start}.")

    has_integer_keys = {type(key) for key in entries} == {int}
    return int(path) if has_integer_keys and path.isdecimal() else path, ""


def find_entry(settings: Any, path: str) -> Any:
    """Return the value at a path, or None if there is no such entry."""
    if not is_settings_object(settings):
        return None
    entries = read_entries(settings)
    key, rest = split_path(entries, path)
    return find_entry(entries[key], rest) if rest else entries.get(key)


def find_annotation(settings: Any, path: str) -> Any:
    """Return the annotation of the entry at a path, or None if it has none."""
    if not is_settings_object(settings):
        return None
    entries = read_entries(settings)
    key, rest = split_path(entries, path)
    if rest:
        return find_annotation(entries[key], rest)
    return ChainMap(*(read_annotations(owner) for owner in type(settings).__mro__)).get(key)


def flatten_entries(settings: Any, depth: int = _MAX_FLATTENED_DEPTH) -> dict[str, Any]:
    """Return the innermost values of a settings object by their paths."""
    values = {}
    for key, value in read_entries(settings).items():
        inner = flatten_entries(value, depth - 1) if depth and is_settings_object(value) else {}
        for path, innermost in inner.items():
            values[f"{key}.{path}"] = innermost
        if not inner:
            values[str(key)] = value
    return values


def _convert_whole_number(settings: Any, key: Any, value: Any) -> Any:
    """Return 7 for 7.0 if the entry is annotated with `int`, as for a parameter of a constructor."""
    if not isinstance(value, float) or not value.is_integer():
        return value
    return int(value) if find_annotation(settings, str(key)) in (int, "int") else value


def _check_other_entries_survive(name: str, traced: TracedArguments, replaced: Collection[Any]) -> None:
    """Refuse an object that changes when it is built again, as one does whose percentage was converted.

    A change inside an inner object only gets a caution, because this object may be a harmless log or counter.
    """
    replaces_lost_arguments = bool(traced.lost) and traced.lost.issubset(replaced)
    for key, old, new, is_in_place in search_with_cache(_list_changes_of_rebuild, [traced]):
        is_computed = key not in traced.recipe.entries and new is not None
        if key in replaced or (is_computed and replaces_lost_arguments):
            continue
        start = f"a dotted factor builds {name} again from its fields"
        fix = f"give whole objects as the levels of {name}"
        if not is_in_place:
            raise InputError(
                f"{start}, which would change {name}.{key} from {quote_value(old)} to {quote_value(new)}", fix
            )
        caution = Caution.decisive(
            f"{name}.{key}",
            f"{start}, which changes {name}.{key} a second time",
            fix=f"if your results depend on it, {fix}",
            plain="a setting was changed a second time when the levels were built, so it can differ from its stated "
            "value",
        )
        issue_caution(caution)


def _list_changes_of_rebuild(roots: list[Any]) -> list[tuple[str, Any, Any, bool]]:
    """Return each attribute that a rebuild alone changes, both its values, and whether it is changed in place."""
    (traced,) = roots
    settings = traced.recipe.settings
    arguments = drop_omitted(traced.known)
    try:
        rebuilt = rebuild_settings(settings, arguments, arguments, object)
    except Exception:  # a default can be invalid until a factor replaces it
        return []

    entries = read_entries(settings)
    attributes = read_attributes(settings) | entries
    written = copy_written_entries(settings, entries, object)
    changes = []
    for key, old in attributes.items():
        new = getattr(rebuilt, key, None)
        is_in_place = any(old is entries[entry] for entry in written)
        if _differ_visibly(old, new) or (is_in_place and _differ_in_attributes(old, new)):
            changes.append((key, old, new, is_in_place))
    return changes


def _differ_in_attributes(old: Any, new: Any) -> bool:
    """Return whether objects differ in their attributes, which the default `repr` does not show."""
    return _differ_visibly(getattr(old, "__dict__", None), getattr(new, "__dict__", None))


def _differ_visibly(old: Any, new: Any) -> bool:
    """Return whether values are unequal and also print differently. `==` alone fails for arrays and generators."""
    if old is new:
        return False
    with suppress(ValueError, TypeError):
        if old == new:
            return False
    return _ADDRESS.sub("", repr(old)) != _ADDRESS.sub("", repr(new))


def _check_has_entries(name: str, settings: Any, factor: str) -> None:
    if settings is None:
        raise InputError(
            f"{factor} cannot be set, because {name} has no value; also give the whole object as {name}"
        )
    if not is_settings_object(settings):
        raise InputError(
            f"{factor} cannot change {name}={quote_value(settings)}, which is not a dict, a dataclass, a named tuple "
            f"or a pydantic model",
            f"give whole objects as the levels of {name}",
        )


def read_entries(settings: Any) -> dict[Any, Any]:
    """Return the entries from which an object is built, without those that it derives."""
    if isinstance(settings, Mapping):
        return dict(settings)
    if isinstance(settings, BaseModel):
        fields = {name: getattr(settings, name) for name in type(settings).model_fields}
        return fields | (settings.model_extra or {})
    if is_named_tuple(settings):
        return dict(settings._asdict())
    return {field.name: getattr(settings, field.name) for field in dataclasses.fields(settings) if field.init}


def _accepts_new_keys(settings: Any) -> bool:
    if isinstance(settings, BaseModel):
        return settings.model_config.get("extra") == "allow"
    return isinstance(settings, Mapping)


def _copy_with_entries(settings: Any, replaced: dict[Any, Any]) -> Any:
    """Return a copy of a mapping or a named tuple."""
    if isinstance(settings, Mapping):
        changed = copy(settings) if isinstance(settings, dict) else dict(settings)
        if getattr(settings, "__dict__", None) is settings:  # a common way to read keys as attributes
            changed.__dict__ = changed
        for key, value in replaced.items():
            changed[key] = value
        return changed
    return settings._replace(**replaced)
