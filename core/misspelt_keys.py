"""Misspelt keys: a dotted factor can add a key to the user's dict, so a misspelt one would change nothing.

Only new sweeps and runs are checked. The runs of a stored folder can be repeated with the keys that they had.
"""

from collections.abc import Iterable, Mapping, Sequence
from difflib import get_close_matches
from typing import Any

from .dotted_parameters import get_default_or_none, holds_user_settings
from .errors import InputError, quote_value
from .hints import find_similar_names
from .parameters import Parameters
from .settings_objects import flatten_entries, is_settings_object, read_entries, split_path
from .text_form import text_to_value

__all__ = ["reject_misspelt_keys", "reject_misspelt_keys_of_run"]

_MIN_SIMILARITY = 0.75  # that of "rate" and "rtae"


def reject_misspelt_keys(scenario_class: type[Parameters], levels: Mapping[str, Sequence[Any]]) -> None:
    """Raise InputError if a factor adds a key which has a bracket or resembles an existing one."""
    fields = scenario_class.model_fields
    for factor in levels:
        name, _, path = factor.partition(".")
        if not path or name not in fields:
            continue
        for level in levels.get(name) or [get_default_or_none(fields[name])]:
            if holds_user_settings(scenario_class, name, level):
                settings = text_to_value(level) if isinstance(level, str) else level
                _check_path(name, settings, path)


def reject_misspelt_keys_of_run(scenario_class: type[Parameters], settings: Mapping[str, Any]) -> None:
    """Do as `reject_misspelt_keys`, for one value of each parameter."""
    reject_misspelt_keys(scenario_class, {name: [value] for name, value in settings.items()})


def _check_path(name: str, settings: Any, path: str) -> None:
    """Raise InputError if a dotted `path` adds a misspelt key to the settings with this name."""
    if not is_settings_object(settings):
        return
    entries = read_entries(settings)
    key, rest = split_path(entries, path)
    if rest:
        _check_path(f"{name}.{key}", entries[key], rest)
        return
    if key in entries or not isinstance(key, str):
        return

    addition = f"If it is a new key, first add {quote_value(path)} to {name}"
    if "[" in path:
        raise InputError(
            f"{name}.{path} does not exist, because brackets in a factor select no item",
            f"use dots for the keys of a dict, or give a list as a whole. {addition}",
        )
    if similar := _find_similar_path(path, [*map(str, entries), *flatten_entries(settings)]):
        raise InputError(f"{name}.{path} does not exist; did you mean {name}.{similar}? {addition}")


def _find_similar_path(path: str, known: Iterable[str]) -> str:
    """Return a path with almost the same spelling, or with the same name at another depth; empty if there is none."""
    originals = {other.lower(): other for other in known}
    path = path.lower()
    similar = get_close_matches(path, originals, n=1, cutoff=_MIN_SIMILARITY)
    similar += find_similar_names(path, originals)
    for other in originals:
        # In a short name, two swapped letters change too much for difflib.
        has_swapped_letters = sorted(other) == sorted(path)
        has_same_name = other.rpartition(".")[2] == path.rpartition(".")[2]
        if has_swapped_letters or has_same_name or path.startswith(f"{other}."):
            similar.append(other)
    return originals[similar[0]] if similar else ""
