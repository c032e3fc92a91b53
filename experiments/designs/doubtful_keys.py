"""Doubtful keys: a dotted factor can add a key to the user's dict, so a misspelt one would go unnoticed."""

from collections.abc import Iterable, Mapping, Sequence
from difflib import get_close_matches
from typing import Any

from ...core.cautions import Caution, CautionKind
from ...core.dotted_parameters import get_default_or_none, holds_user_settings
from ...core.errors import quote_value
from ...core.settings_objects import flatten_entries, is_settings_object, read_entries, split_path
from ...models.scenario import Scenario

__all__ = ["describe_doubtful_keys"]

_MIN_SIMILARITY = 0.75  # that of "rate" and "rtae"


def describe_doubtful_keys(
    scenario_class: type[Scenario], levels: Mapping[str, Sequence[Any]]
) -> list[Caution]:
    """Return a caution for each factor that adds a key which resembles an existing one."""
    cautions = []
    for factor in levels:
        name, _, path = factor.partition(".")
        if not path:
            continue
        for settings in levels.get(name) or [get_default_or_none(scenario_class.model_fields[name])]:
            if not holds_user_settings(scenario_class, name, settings):
                continue
            if sentence := _describe_doubtful_key(name, settings, path):
                cautions.append(Caution(sentence, CautionKind.DECISIVE_SETTING, subject=factor))
                break
    return cautions


def _describe_doubtful_key(name: str, settings: Any, path: str) -> str:
    """Return a caution if a path adds a key that resembles an existing one, and otherwise an empty string."""
    if not is_settings_object(settings):
        return ""
    entries = read_entries(settings)
    key, rest = split_path(entries, path)
    if rest:
        return _describe_doubtful_key(f"{name}.{key}", entries[key], rest)
    if key in entries or not isinstance(key, str):
        return ""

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
