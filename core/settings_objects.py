"""Settings objects: the dicts, dataclasses, named tuples and pydantic models that a user's model takes as parameters.

A *path* such as "bank.rate" names an entry at any depth. A dotted factor replaces this entry in a copy of the object.
"""

import dataclasses
from collections.abc import Iterable, Mapping
from copy import copy
from difflib import get_close_matches
from numbers import Number
from typing import Any

from pydantic import BaseModel, ValidationError

from .errors import InputError, UnknownNameError, quote_value
from .parameters import Parameters

__all__ = [
    "describe_doubtful_key",
    "flatten_entries",
    "is_named_tuple",
    "is_settings_object",
    "replace_entries",
    "split_path",
]

_MAX_FLATTENED_DEPTH = 8  # an object can contain itself
_MIN_SIMILARITY = 0.75  # that of "rate" and "rtae"


def is_named_tuple(value: object) -> bool:
    """Return whether a value is a tuple whose items have names."""
    return isinstance(value, tuple) and hasattr(value, "_fields")


def is_settings_object(value: object) -> bool:
    """Return whether a value has named entries. accord's own parts have other rules, and do not count."""
    if isinstance(value, type | Parameters):
        return False
    return isinstance(value, Mapping | BaseModel) or dataclasses.is_dataclass(value) or is_named_tuple(value)


def replace_entries(name: str, settings: Any, changes: Mapping[str, Any]) -> Any:
    """Return a copy of the settings in which some paths have new values. Errors call the settings `name`.

    Each object is built once with all its changes, so its own checks never see a half-changed state.

    >>> replace_entries("params", {1: 100, "bank": {"rate": 1, "fee": 3}}, {"bank.rate": 2})
    {1: 100, 'bank': {'rate': 2, 'fee': 3}}
    """
    if isinstance(settings, Parameters):
        return settings.but(**changes)
    _check_has_entries(name, settings, factor=f"{name}.{min(changes)}")

    entries = _read_entries(settings)
    replaced = {}
    inner_changes: dict[Any, dict[str, Any]] = {}
    for path, value in changes.items():
        key, rest = split_path(entries, path)
        if key not in entries and not _accepts_new_keys(settings):
            raise UnknownNameError(f"field of {name}", path, entries)
        if rest:
            inner_changes.setdefault(key, {})[rest] = value
        else:
            replaced[key] = value

    for key, inner in inner_changes.items():
        replaced[key] = replace_entries(f"{name}.{key}", replaced.get(key, entries[key]), inner)
    try:
        return _copy_with_entries(settings, replaced)
    except ValidationError as error:
        raise InputError.from_validation(error, name, getattr(type(settings), "model_fields", {})) from None
    except Exception as error:  # the checks in the user's class can raise any error
        raise InputError(
            f"{name} refuses {quote_value(replaced)} ({type(error).__name__}: {error}); give other levels"
        ) from None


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


def describe_doubtful_key(name: str, settings: Any, path: str) -> str:
    """Return a caution if a path adds a key that resembles an existing one, and otherwise an empty string."""
    if not is_settings_object(settings):
        return ""
    entries = _read_entries(settings)
    key, rest = split_path(entries, path)
    if rest:
        return describe_doubtful_key(f"{name}.{key}", entries[key], rest)
    if key in entries or not isinstance(key, str):
        return ""

    similar = _find_similar_path(path, [*map(str, entries), *flatten_entries(settings)])
    if not similar:
        return ""
    return (
        f"{name}.{path} adds a new key, which your model may not read; write {name}.{similar} if you meant this "
        f"entry, or else add the key {quote_value(path)} to {name}"
    )


def flatten_entries(settings: Any, depth: int = _MAX_FLATTENED_DEPTH) -> dict[str, Any]:
    """Return the innermost values of a settings object by their paths."""
    values = {}
    for key, value in _read_entries(settings).items():
        inner = flatten_entries(value, depth - 1) if depth and is_settings_object(value) else {}
        for path, innermost in inner.items():
            values[f"{key}.{path}"] = innermost
        if not inner:
            values[str(key)] = value
    return values


def _find_similar_path(path: str, known: Iterable[str]) -> str:
    """Return a path with almost the same spelling, or with the same name at another depth; empty if there is none."""
    originals = {other.lower(): other for other in known}
    path = path.lower()
    similar = get_close_matches(path, originals, n=1, cutoff=_MIN_SIMILARITY)
    for other in originals:
        if other.rpartition(".")[2] == path.rpartition(".")[2] or path.startswith(f"{other}."):
            similar.append(other)
    return originals[similar[0]] if similar else ""


def _check_has_entries(name: str, settings: Any, factor: str) -> None:
    if settings is None:
        raise InputError(
            f"{factor} needs an object to change, but {name} has none; also give the whole object as {name}"
        )
    if not is_settings_object(settings):
        raise InputError(
            f"{factor} cannot change {name}={quote_value(settings)}, which is not a dict, a dataclass, a named tuple "
            f"or a pydantic model; give whole objects as the levels of {name}"
        )


def _read_entries(settings: Any) -> dict[Any, Any]:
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
    if isinstance(settings, Mapping):
        changed = copy(settings) if isinstance(settings, dict) else dict(settings)
        if getattr(settings, "__dict__", None) is settings:  # a common way to read keys as attributes
            changed.__dict__ = changed
        for key, value in replaced.items():
            changed[key] = value
        return changed
    if isinstance(settings, BaseModel):
        return settings.model_validate(_read_entries(settings) | replaced, by_alias=False, by_name=True)
    if is_named_tuple(settings):
        return settings._replace(**replaced)
    return dataclasses.replace(settings, **replaced)
