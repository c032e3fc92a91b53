"""Pairs of runs: find the runs of two results that have the same settings and the same replicate."""

from collections.abc import Container, Hashable, Mapping, Sequence
from itertools import product
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from ...core.parameters import Parameters
from ..designs.factors import build_part
from ..designs.levels import level_to_label
from ..folders.identities import common, with_former_defaults
from ..folders.manifest import get_stored_files
from ..folders.separators import unify_paths
from ..result import Result
from ..user_code.class_labels import rename_content
from ..user_code.given_classes import read_given_classes
from ..user_code.loading import find_known_model

if TYPE_CHECKING:
    import pandas as pd

__all__ = [
    "Places",
    "compared_settings",
    "distinct_levels",
    "level_numbers",
    "matching_places",
    "with_defaults",
    "without_paths",
]


Places = NDArray[np.integer[Any]]


def compared_settings(results: Sequence[Result]) -> list[str]:
    """Return the parameters that are factors, or whose recorded defaults differ."""
    fields = [_recorded_fields(result) for result in results]
    shared = [name for name in fields[0] if name in fields[1]]
    changed = [name for name in shared if fields[0][name].get("default") != fields[1][name].get("default")]
    varied = [factor.partition(".")[0] for result in results for factor in result.factors]
    return list(dict.fromkeys([*varied, *changed]))


def _recorded_fields(result: Result) -> Mapping[str, Any]:
    """Return the JSON schema of each parameter. Some scenarios of users have none."""
    fields: Mapping[str, Any] = result.manifest["plan"].get("scenario", {}).get("properties", {})
    return fields


def distinct_levels(result: Result, field: str, named: Container[str] = ()) -> tuple[list[Any], Places]:
    """Return the distinct levels of a parameter, and the place of each run's level in this list.

    A class that the sweep got as an object counts as "mine.py:Class" if this text is in `named`.
    """
    names = [name for name in result.factors if name.partition(".")[0] == field]
    factors = {name: _read_levels(result, name, named) for name in names}
    recorded = get_stored_files(result.folder, result.manifest).with_unix_checksums(factors)
    recorded = unify_paths(recorded)
    if not names:
        return [_default(result, field)], np.zeros(len(result.runs), dtype=np.intp)

    # `result.design` has each level once, but paired levels are recorded with their repetitions
    places = result._layout.design.find_level_indices(result.runs["run"].to_numpy() // result.replicates)
    combinations, place = np.unique([places[name] for name in names], axis=1, return_inverse=True)
    levels: dict[Hashable, tuple[int, Any]] = {}
    numbers = []
    for combination in combinations.T:
        settings = {name: recorded[name][index] for name, index in zip(names, combination, strict=True)}
        level = settings.pop(field) if field in settings else _default(result, field)
        if settings:  # "network.n" is a part of the network
            level = dict(level) if isinstance(level, Mapping) else {"name": level}
            level |= {name.partition(".")[2]: value for name, value in settings.items()}
        number, _ = levels.setdefault(_key(level), (len(levels), level))
        numbers.append(number)
    return [level for _, level in levels.values()], np.array(numbers, dtype=np.intp)[place.ravel()]


def _read_levels(result: Result, factor: str, named: Container[str]) -> list[Any]:
    """Return the recorded levels of a factor, in the same form whether a class was given or named by its file."""
    levels = list(result.manifest["identity"]["factors"][factor])
    for given_class in read_given_classes(result.manifest):
        name = f"{given_class.file.name}:{given_class.name}"
        if name not in named:
            continue
        for place in given_class.levels.get(factor, ()):
            levels[place] = rename_content(levels[place], {given_class.label: name})
    return levels


def _default(result: Result, field: str) -> Any:
    """Return the recorded default of a parameter in the form that an identity has."""
    default = _recorded_fields(result).get(field, {}).get("default")
    kind = find_known_model(result.model)
    if kind is not None and field in kind.Scenario.model_fields:
        default = build_part(kind.Scenario.model_fields[field], default)
    return default.canonical() if isinstance(default, Parameters) else default


def with_defaults(result: Result, factors: Sequence[str]) -> "pd.DataFrame":
    """Return the levels of the runs. Parameters that are not factors of this result have their defaults."""
    runs = result.runs
    defaults = {}
    for factor in factors:
        if factor not in runs:
            defaults[factor] = None if "." in factor else level_to_label(_default(result, factor))
    return runs.assign(**defaults)[[*factors]]


def level_numbers(one: tuple[list[Any], Places], other: tuple[list[Any], Places]) -> tuple[Places, Places]:
    """Return a number for each run's level in two results. Equal levels have equal numbers."""
    known = [without_paths(level) for level in one[0]]
    levels = [without_paths(level) for level in other[0]]
    numbers = list(range(len(known), len(known) + len(levels)))

    # `common` omits the same parameters in all levels of one form, so a dict can find the equal ones
    for ours, theirs in product(_by_form(known), _by_form(levels)):
        first = {_key(common(known[place], levels[theirs[0]])): place for place in reversed(ours)}
        for place in theirs:
            same = first.get(_key(common(levels[place], known[ours[0]])), numbers[place])
            numbers[place] = min(numbers[place], same)

    exact = {_key(level): place for place, level in reversed([*enumerate(known)])}
    for place, level in enumerate(levels):  # `common` also matches a derived value with its former default
        key = _key(level)
        if key in exact and with_former_defaults(known[numbers[place]]) == with_former_defaults(level):
            numbers[place] = exact[key]
    return one[1], np.array(numbers)[other[1]]


def _by_form(levels: Sequence[Any]) -> list[list[int]]:
    """Return the places of levels, in groups that have the same parameters and lists of the same lengths."""
    groups: dict[Hashable, list[int]] = {}
    for place, level in enumerate(levels):
        groups.setdefault(_key(level, values=False), []).append(place)
    return list(groups.values())


def _key(level: Any, *, values: bool = True) -> Hashable:
    """Return a level as a key of a dict. Without `values`, the key has only the form of the level."""
    if isinstance(level, Mapping):
        return frozenset((name, _key(value, values=values)) for name, value in level.items())
    if isinstance(level, list):
        return tuple(_key(value, values=values) for value in level)
    return level if values else None


def without_paths(level: Any) -> Any:
    """Return a level without the paths of files whose checksum it has."""
    if isinstance(level, Mapping):
        paths = ("path", "profiles", "prompts") if level.get("sha256") else ()
        return {name: without_paths(value) for name, value in level.items() if name not in paths}
    return [without_paths(value) for value in level] if isinstance(level, list) else level


def matching_places(runs: Sequence["pd.DataFrame"], points: Sequence[Places]) -> list[Places]:
    """Return the places of the runs that match, for each frame."""
    import pandas as pd

    keys = []
    for frame, point in zip(runs, points, strict=True):
        key = pd.DataFrame({"point": point, "replicate": frame["replicate"].to_numpy()})
        again = key.groupby(["point", "replicate"]).cumcount()  # a design can have the same point twice
        keys.append(key.assign(again=again, place=np.arange(len(key))))
    matching = keys[0].merge(keys[1], on=["point", "replicate", "again"])
    return [matching["place_x"].to_numpy(), matching["place_y"].to_numpy()]
