"""Doubtful keys: a factor can have a valid name, and still miss the value that the user meant.

A dotted factor can add a key to the user's dict, so a misspelt one would go unnoticed. A factor without a dot sets a
parameter of the model, even if the user's class has one with the same name.
"""

from collections.abc import Iterable, Mapping, Sequence
from difflib import get_close_matches
from typing import Any

from ...core.cautions import Caution
from ...core.dotted_parameters import get_default_or_none, holds_user_settings
from ...core.errors import quote_value
from ...core.parameters import Parameters, is_of_accord
from ...core.settings_objects import flatten_entries, is_settings_object, read_entries, split_path
from ...models.scenario import Scenario

__all__ = ["describe_doubtful_keys", "describe_shadowed_parameters"]

_MIN_SIMILARITY = 0.75  # that of "rate" and "rtae"


def describe_doubtful_keys(
    scenario_class: type[Scenario], levels: Mapping[str, Sequence[Any]]
) -> list[Caution]:
    """Return a caution for each factor that adds a key which has a bracket or resembles an existing one."""
    cautions = []
    for factor in levels:
        name, _, path = factor.partition(".")
        if not path:
            continue
        for settings in levels.get(name) or [get_default_or_none(scenario_class.model_fields[name])]:
            if not holds_user_settings(scenario_class, name, settings):
                continue
            if sentence := _describe_doubtful_key(name, settings, path):
                cautions.append(Caution.decisive(factor, sentence))
                break
    return cautions


def describe_shadowed_parameters(levels: Mapping[str, Sequence[Any]]) -> list[Caution]:
    """Return a caution for each factor that also names a parameter of the user's class, unless that one is set too."""
    cautions = {}
    for name, choices in levels.items():
        for part in _list_own_parts(choices):
            for factor in _list_unset_parameters(part):
                dotted = f"{name}.{factor}"
                if factor in levels and factor != name and dotted not in levels:
                    text = (
                        f"{factor} sets the parameter of the model, and not that of {type(part).__name__}; write "
                        f"{dotted} for your class, or set both to confirm that you mean the model"
                    )
                    cautions[dotted] = Caution.decisive(factor, text)
    return list(cautions.values())


def _list_own_parts(levels: Sequence[Any]) -> list[Parameters]:
    """Return the user's parts among some levels, including those that are joined with a plus sign."""
    distinct = {id(level): level for level in levels if isinstance(level, Parameters)}
    parts = [part for level in distinct.values() for part in level.joined]
    return [part for part in parts if not is_of_accord(type(part))]


def _list_unset_parameters(part: Parameters) -> list[str]:
    """Return the parameters that the user has declared in the class of a part, and has left at their defaults."""
    excluded = set(part.model_fields_set)
    for base in filter(is_of_accord, type(part).__mro__):
        excluded.update(getattr(base, "model_fields", ()))
    return [name for name in type(part).model_fields if name not in excluded]


def _describe_doubtful_key(name: str, settings: Any, path: str) -> str:
    """Return a caution if a path adds a doubtful key, and otherwise an empty string."""
    if not is_settings_object(settings):
        return ""
    entries = read_entries(settings)
    key, rest = split_path(entries, path)
    if rest:
        return _describe_doubtful_key(f"{name}.{key}", entries[key], rest)
    if key in entries or not isinstance(key, str):
        return ""

    if "[" in path:
        return (
            f"{name}.{path} adds a new key, because brackets in a factor select no item; use dots for the keys of a "
            f"dict, give a list as a whole, or else add the key {quote_value(path)} to {name}"
        )

    similar = _find_similar_path(path, [*map(str, entries), *flatten_entries(settings)])
    if not similar:
        return ""
    return (
        f"{name}.{path} adds a new key, which your model may not read; write {name}.{similar} if you meant this "
        f"entry, or else add the key {quote_value(path)} to {name}"
    )


def _find_similar_path(path: str, known: Iterable[str]) -> str:
    """Return a path with almost the same spelling, or with the same name at another depth; empty if there is none."""
    originals = {other.lower(): other for other in known}
    path = path.lower()
    similar = get_close_matches(path, originals, n=1, cutoff=_MIN_SIMILARITY)
    for other in originals:
        if other.rpartition(".")[2] == path.rpartition(".")[2] or path.startswith(f"{other}."):
            similar.append(other)
    return originals[similar[0]] if similar else ""
