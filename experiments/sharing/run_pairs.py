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


Places = NDArray[np.integer[Any]]  # indices, such as row numbers or positions in a list of levels


def compared_settings(results: Sequence[Result]) -> list[str]:
    """Return the parameters that are factors, or whose recorded defaults differ."""
    fields = [_read_field_schemas(result) for result in results]
    shared = [name for name in fields[0] if name in fields[1]]
    changed = [name for name in shared if fields[0][name].get("default") != fields[1][name].get("default")]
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
    names = [name for name in result.factors if name.partition(".")[0] == field]
    factors = {name: _read_levels(result, name, named) for name in names}
    recorded = get_stored_files(result.folder, result.manifest).with_unix_checksums(factors)
    recorded = unify_paths(recorded)
    if not names:
        return [_read_default(result, field)], np.zeros(len(result.runs), dtype=np.intp)

    # `result.design` has each level once, but paired levels are recorded with their repetitions. The indices into
    # `recorded` therefore come from the design of the layout.
    point_of_run = result.runs["run"].to_numpy() // result.replicates
    indices = result._layout.design.find_level_indices(point_of_run)
    combinations, combination_of_run = np.unique(
        [indices[name] for name in names], axis=1, return_inverse=True
    )

    # Each combination of the factors makes one level of the parameter. Equal levels share a number.
    numbered_levels: dict[Hashable, tuple[int, Any]] = {}
    numbers = []
    for combination in combinations.T:
        settings = {name: recorded[name][index] for name, index in zip(names, combination, strict=True)}
        level = settings.pop(field) if field in settings else _read_default(result, field)
        if settings:  # the remaining factors, such as "network.n", set parameters of the level
            level = dict(level) if isinstance(level, Mapping) else {"name": level}
            level |= {name.partition(".")[2]: value for name, value in settings.items()}
        number, _ = numbered_levels.setdefault(_make_key(level), (len(numbered_levels), level))
        numbers.append(number)

    levels = [level for _, level in numbered_levels.values()]
    return levels, np.array(numbers, dtype=np.intp)[combination_of_run.ravel()]


def _read_levels(result: Result, factor: str, named: Container[str]) -> list[Any]:
    """Return the recorded levels of a factor, in the same form whether a class was given or named by its file."""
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


def with_defaults(result: Result, factors: Sequence[str]) -> "pd.DataFrame":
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

    # The number of a level of a is its index. A level of b gets a new number, unless it equals a level of a.
    numbers_b = list(range(len(levels_a), len(levels_a) + len(levels_b)))

    # Two versions of accord can record the same level with different parameters. `common(x, y)` therefore omits the
    # parameters of x that y lacks, if they have their defaults. Any level of a group can stand for y, because all of
    # them have the same parameters. A dict can thus find the equal levels of two groups.
    for group_a, group_b in product(_group_by_form(levels_a), _group_by_form(levels_b)):
        example_a, example_b = levels_a[group_a[0]], levels_b[group_b[0]]
        first_index = {_make_key(common(levels_a[index], example_b)): index for index in reversed(group_a)}
        for index in group_b:
            key = _make_key(common(levels_b[index], example_a))
            if key in first_index:
                numbers_b[index] = min(numbers_b[index], first_index[key])

    # For `common`, a parameter that is now derived equals the number that was its default in earlier versions. If a
    # has a level in both variants, prefer the one that is exactly equal.
    exact_index = {_make_key(level): index for index, level in reversed([*enumerate(levels_a)])}
    for index, level in enumerate(levels_b):
        key = _make_key(level)
        if key in exact_index:
            matched_level = levels_a[numbers_b[index]]
            if with_former_defaults(matched_level) == with_former_defaults(level):
                numbers_b[index] = exact_index[key]
    return index_of_run_a, np.array(numbers_b)[index_of_run_b]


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
        path_parameters = ("path", "profiles", "prompts") if level.get("sha256") else ()
        return {name: without_paths(value) for name, value in level.items() if name not in path_parameters}
    return [without_paths(value) for value in level] if isinstance(level, list) else level


def matching_places(runs: Sequence["pd.DataFrame"], points: Sequence[Places]) -> list[Places]:
    """Return the places of the runs that match, for each frame."""
    import pandas as pd

    keys = []
    for frame, point in zip(runs, points, strict=True):
        key = pd.DataFrame({"point": point, "replicate": frame["replicate"].to_numpy()})
        # a design can have the same point twice
        occurrence = key.groupby(["point", "replicate"]).cumcount()
        keys.append(key.assign(occurrence=occurrence, row=np.arange(len(key))))
    matching = keys[0].merge(keys[1], on=["point", "replicate", "occurrence"], suffixes=("_a", "_b"))
    return [matching["row_a"].to_numpy(), matching["row_b"].to_numpy()]
