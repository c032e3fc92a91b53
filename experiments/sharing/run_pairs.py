"""Pairs of runs: find the runs of two results that have the same settings and the same replicate."""

from collections.abc import Container, Hashable, Mapping, Sequence
from itertools import product
from typing import Any

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...core.parameters import Parameters
from ..designs.factors import build_part
from ..designs.level_forms import level_to_label
from ..folders.identities import common
from ..result import Result
from ..storage.manifest import get_stored_files
from ..stored_code.class_labels import rename_content
from ..stored_code.given_classes import read_given_classes
from ..user_code.loading import find_known_model
from ..user_code.separators import unify_paths

__all__ = [
    "Places",
    "compared_settings",
    "distinct_levels",
    "level_numbers",
    "matching_places",
    "with_defaults",
    "without_paths",
]


# A sweep varies factors, such as "traitors" or "network.n". A level is one value of a factor or of a parameter, and a
# point is a combination of levels. The manifest of a result records the levels as JSON values.

Places = NDArray[np.integer[Any]]  # indices, such as row numbers or positions in a list of levels


def compared_settings(results: Sequence[Result]) -> list[str]:
    """Return the parameters that are factors, or whose recorded defaults differ."""
    schemas_a, schemas_b = (_read_field_schemas(result) for result in results)
    shared = [name for name in schemas_a if name in schemas_b]
    changed = [name for name in shared if schemas_a[name].get("default") != schemas_b[name].get("default")]
    # the factor "network.n" varies the parameter "network"
    varied = [factor.partition(".")[0] for result in results for factor in result.factors]
    return list(dict.fromkeys([*varied, *changed]))


def _read_field_schemas(result: Result) -> Mapping[str, Any]:
    """Return the JSON schema of each parameter. Some scenarios of users have none."""
    fields: Mapping[str, Any] = result.manifest["plan"].get("scenario", {}).get("properties", {})
    return fields


def distinct_levels(result: Result, field: str, named: Container[str] = ()) -> tuple[list[Any], Places]:
    """Return the distinct levels of a parameter, and the place of each run's level in this list.

    A class that the sweep got as an object counts as "mine.py:Class" if this text is in `named`.
    """
    factors = [factor for factor in result.factors if factor.partition(".")[0] == field]
    recorded = {factor: _read_levels(result, factor, named) for factor in factors}
    # Remove the differences between systems: the line ends of files, and the separators in paths.
    recorded = get_stored_files(result.folder, result.manifest).with_unix_checksums(recorded)
    recorded = unify_paths(recorded)
    if not factors:
        return [_read_default(result, field)], np.zeros(len(result.runs), dtype=np.intp)

    # Find the index of each run's level in `recorded`. `result.design` cannot give it, because it lists each level
    # once, whereas the recorded levels of a paired design can repeat. The layout has the design as it was recorded.
    point_of_run = result.runs["run"].to_numpy() // result.replicates
    indices = result._layout.design.find_level_indices(point_of_run)
    # `combinations` has a row for each factor, and a column for each combination of indices that occurs.
    combinations, combination_of_run = np.unique(
        [indices[factor] for factor in factors], axis=1, return_inverse=True
    )

    # Each combination makes one level of the parameter, but different combinations can make equal levels.
    levels: list[Any] = []
    index_by_key: dict[Hashable, int] = {}
    index_of_combination = []
    for combination in combinations.T:
        settings = {
            factor: recorded[factor][index] for factor, index in zip(factors, combination, strict=True)
        }
        level = _combine_factors(result, field, settings)
        key = _make_key(level)
        if key not in index_by_key:
            index_by_key[key] = len(levels)
            levels.append(level)
        index_of_combination.append(index_by_key[key])
    return levels, np.array(index_of_combination, dtype=np.intp)[combination_of_run.ravel()]


def _combine_factors(result: Result, field: str, settings: Mapping[str, Any]) -> Any:
    """Return the level of a parameter, from the levels of its factors.

    For example, {"network": "ring", "network.n": 8} becomes {"name": "ring", "n": 8}.
    """
    level = settings[field] if field in settings else _read_default(result, field)
    inner_settings = {
        factor.partition(".")[2]: value for factor, value in settings.items() if factor != field
    }
    if not inner_settings:
        return level
    return {**level, **inner_settings} if isinstance(level, Mapping) else {"name": level, **inner_settings}


def _read_levels(result: Result, factor: str, named: Container[str]) -> list[Any]:
    """Return the recorded levels of a factor.

    A user can give a class as an object, or as the text "mine.py:Class". If this text is in `named`, it replaces the
    label of the object, so that both ways give equal levels.
    """
    levels = list(result.manifest["identity"]["factors"][factor])
    for given_class in read_given_classes(result.manifest):
        name = f"{given_class.file.name}:{given_class.name}"
        if name not in named:
            continue
        for index in given_class.levels.get(factor, ()):
            levels[index] = rename_content(levels[index], {given_class.label: name})
    return levels


def _read_default(result: Result, field: str) -> Any:
    """Return the recorded default of a parameter in the canonical form in which a manifest records levels."""
    default = _read_field_schemas(result).get(field, {}).get("default")
    model_class = find_known_model(result.model)
    if model_class is not None and field in model_class.Scenario.model_fields:
        default = build_part(model_class.Scenario.model_fields[field], default)
    return default.canonical() if isinstance(default, Parameters) else default


def with_defaults(result: Result, factors: Sequence[str]) -> pd.DataFrame:
    """Return the levels of the runs. Parameters that are not factors of this result have their defaults."""
    runs = result.runs
    defaults = {}
    for factor in factors:
        if factor not in runs:
            defaults[factor] = None if "." in factor else level_to_label(_read_default(result, factor))
    return runs.assign(**defaults)[[*factors]]


def level_numbers(one: tuple[list[Any], Places], other: tuple[list[Any], Places]) -> tuple[Places, Places]:
    """Return a number for each run's level in two results. Equal levels have equal numbers."""
    # `one` and `other` come from `distinct_levels`.
    levels_a, index_of_run_a = one
    levels_b, index_of_run_b = other
    levels_a = [without_paths(level) for level in levels_a]
    levels_b = [without_paths(level) for level in levels_b]

    # The number of a level of a is its index.
    numbers_b = _number_like_equal_levels(levels_a, levels_b)
    return index_of_run_a, np.array(numbers_b)[index_of_run_b]


def _number_like_equal_levels(levels_a: Sequence[Any], levels_b: Sequence[Any]) -> list[int]:
    """Return a number for each level of b: the index of the first equal level of a, or else a new, higher number.

    Two versions of accord can record the same level with different parameters. Levels x and y therefore count as equal
    if `common(x, y)` equals `common(y, x)`. This function omits the parameters of its first argument that the second
    one lacks, if they have their defaults.
    """
    numbers_b = list(range(len(levels_a), len(levels_a) + len(levels_b)))

    # It would be slow to compare all pairs of levels. But `common` looks only at which parameters its second argument
    # has, so one example can stand for a whole group of levels with the same parameters.
    for group_a, group_b in product(_group_by_form(levels_a), _group_by_form(levels_b)):
        example_a, example_b = levels_a[group_a[0]], levels_b[group_b[0]]
        reduced_a = [common(levels_a[index], example_b) for index in group_a]
        index_by_key_a = _find_first_indices(reduced_a, group_a)
        for index in group_b:
            key = _make_key(common(levels_b[index], example_a))
            if key in index_by_key_a:
                numbers_b[index] = min(numbers_b[index], index_by_key_a[key])
    return numbers_b


def _find_first_indices(levels: Sequence[Any], indices: Sequence[int]) -> dict[Hashable, int]:
    """Return the index of each level by the level's key. Among equal levels, the first one counts."""
    index_by_key: dict[Hashable, int] = {}
    for level, index in zip(levels, indices, strict=True):
        index_by_key.setdefault(_make_key(level), index)
    return index_by_key


def _group_by_form(levels: Sequence[Any]) -> list[list[int]]:
    """Return the indices of levels, in groups that have the same parameters and lists of the same lengths."""
    groups: dict[Hashable, list[int]] = {}
    for index, level in enumerate(levels):
        groups.setdefault(_make_key(level, values=False), []).append(index)
    return list(groups.values())


def _make_key(level: Any, *, values: bool = True) -> Hashable:
    """Return a level as a key of a dict. Without `values`, it has only the names of parameters and lengths of lists."""
    if isinstance(level, Mapping):
        return frozenset((name, _make_key(value, values=values)) for name, value in level.items())
    if isinstance(level, list):
        return tuple(_make_key(value, values=values) for value in level)
    return level if values else None


def without_paths(level: Any) -> Any:
    """Return a level without the paths of files whose checksum it has."""
    if isinstance(level, Mapping):
        # an object that reads files has their paths under these keys, and their checksums under "sha256"
        path_parameters = ("path", "profiles", "prompts") if level.get("sha256") else ()
        return {name: without_paths(value) for name, value in level.items() if name not in path_parameters}
    return [without_paths(value) for value in level] if isinstance(level, list) else level


def matching_places(runs: Sequence[pd.DataFrame], points: Sequence[Places]) -> list[Places]:
    """Return the places of the runs that match, for each frame."""
    # `points` has the number of each run's point. In the result, entry i of both arrays is the row of the same run.
    keys = []
    for frame, point in zip(runs, points, strict=True):
        key = pd.DataFrame({"point": point, "replicate": frame["replicate"].to_numpy()})
        # A design can have the same point twice. Its first occurrences then match, and so do its second ones.
        occurrence = key.groupby(["point", "replicate"]).cumcount()
        keys.append(key.assign(occurrence=occurrence, row=np.arange(len(key))))
    matching = keys[0].merge(keys[1], on=["point", "replicate", "occurrence"], suffixes=("_a", "_b"))
    return [matching["row_a"].to_numpy(), matching["row_b"].to_numpy()]
