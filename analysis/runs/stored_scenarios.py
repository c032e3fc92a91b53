"""Read the rows of a frame of runs as scenarios.

A scenario is the object with all settings of a run. A frame stores these settings as numbers and texts, so a cell such
as "ring(n=8)" must become an object again. The value for which a cell stands is called a *level*.
"""

import json
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

import numpy as np
import pandas as pd

from ...core.calls import identify_call
from ...core.cautions import Caution
from ...core.errors import InputError
from ...core.parameters import is_of_accord
from ...experiments.designs.setting_cautions import SettingCautions
from ...experiments.designs.typed_values import has_lost_types
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from .setting_columns import Row, find_design_points, find_model_class, list_settings
from .stored_fields import UNKNOWN, find_stored_files, read_field
from .stored_levels import build_from_cells, find_former_settings_of_row

__all__ = [
    "have_one_network_size",
    "list_price_ranges",
    "list_setting_cautions",
    "read_partial_scenario",
    "read_scenario",
    "read_valid_scenario",
    "sample_scenarios",
    "sample_settings",
]

_USER_CLASS_PARAMETERS = ("conduct", "mechanism", "rule", "protocol", "tactic", "rivals", "trader", "sellers")
"""The parameters whose value can be a user's class."""

_MAX_SAMPLE_SIZE = 1_000  # largest number of scenarios that are searched for cautions and for price ranges


def read_scenario(kind: type[AgreementModel], row: Row, *, exact: bool = True) -> Scenario:
    """Return the scenario of a row of the frame of runs, for the model class `kind`.

    If a file that the run read has changed since, the scenario reads the copy in the results folder. If there is no
    copy, this raises InputError. With ``exact=False``, the scenario reads the changed file instead.

    >>> from accord.models import Averaging
    >>> print(read_scenario(Averaging, {"network": "ring", "network.n": 8}).network)
    ring(n=8)
    """
    files = find_stored_files(row)
    former_settings = find_former_settings_of_row(row)

    def build_from_levels(levels: dict[str, Any]) -> Scenario:
        levels = files.replace_changed_files_by_copies(levels | former_settings, exact=exact)
        if any(map(has_lost_types, levels.values())):
            return kind.Scenario(**levels)
        levels_json = json.dumps(levels, default=str)
        # An object without a text form has a label such as "ndarray(50, 2)#1f3a9c0e". The same label can mean another
        # object in another results folder, so its scenario must not be cached.
        if "#" in levels_json:
            return kind.Scenario(**json.loads(levels_json))
        checksums = tuple(files.checksums.values())
        has_user_code = ".py:" in levels_json or not is_of_accord(kind)
        call_id = identify_call() if has_user_code else ""
        return _build_cached_scenario(kind, levels_json, checksums, call_id)  # type: ignore[arg-type]  # classes are hashable

    columns = [name for name in list_settings(kind, row) if not _belongs_to_absent_rival(row, name)]
    # a cell such as "None" can stand for a value or a string, so this tries the possible levels until they are valid
    return build_from_cells(build_from_levels, row, columns)


def _belongs_to_absent_rival(row: Row, column: str) -> bool:
    """Return whether a column such as "rivals.beta" is empty, because no rival in this run has the parameter."""
    return str(column).startswith("rivals.") and bool(np.all(pd.isna(row[column])))


@lru_cache(maxsize=4096)  # many runs differ only in their seeds, and share a scenario
def _build_cached_scenario(
    model_class: type[AgreementModel], levels_json: str, _checksums: tuple[str, ...], _call_id: str
) -> Scenario:
    """Return a scenario. The last two arguments only renew the cache, for changed files and for the user's code."""
    return model_class.Scenario(**json.loads(levels_json))


def read_valid_scenario(kind: type[AgreementModel], row: Row) -> Scenario | None:
    """Return the scenario of a row, even if its files have changed; None if the row describes no valid one."""
    try:
        return read_scenario(kind, row, exact=False)
    except InputError:
        return None


def read_partial_scenario(model: type[AgreementModel], row: Row) -> tuple[Scenario | None, list[str]]:
    """Return the scenario of a run, and the unknown parameters that had to be replaced by their defaults."""
    scenario = read_valid_scenario(model, row)
    if scenario is not None:
        return scenario, []

    fields = model.Scenario.model_fields
    candidates = [name for name in _USER_CLASS_PARAMETERS if name in row]
    unknown = [name for name in candidates if read_field(fields[name], name, row) is UNKNOWN]
    # if "rule" is unknown, its parameters such as "rule.f" are removed too
    known = {name: level for name, level in row.items() if name.partition(".")[0] not in unknown}
    return read_valid_scenario(model, known), unknown


def sample_settings(kind: type[AgreementModel], runs: pd.DataFrame) -> list[Row]:
    """Return a row for each setting of the runs; of a large sweep, only a sample."""
    distinct_rows = find_design_points(runs, list_settings(kind, runs.columns)).rows
    shuffled = np.random.default_rng(0).permutation(len(distinct_rows))
    return [distinct_rows[position] for position in sorted(shuffled[:_MAX_SAMPLE_SIZE])]


def sample_scenarios(kind: type[AgreementModel], runs: pd.DataFrame) -> Iterator[Scenario]:
    """Yield the valid scenarios of the runs; of a large sweep, only a sample."""
    for row in sample_settings(kind, runs):
        scenario = read_valid_scenario(kind, row)
        if scenario is not None:
            yield scenario


def list_setting_cautions(runs: pd.DataFrame) -> list[Caution]:
    """Return the cautions about the settings of the runs; empty if the model is unknown."""
    model_class = find_model_class(runs)
    if model_class is None:
        return []
    # a setting without effect in one scenario can matter in another, so the scenarios are judged together
    collector = SettingCautions(model_class)
    for scenario in sample_scenarios(model_class, runs):
        collector.add(scenario)
    levels = {factor: runs[factor].unique() for factor in list_settings(model_class, runs.columns)}
    return collector.of_sweep(levels)


def have_one_network_size(runs: pd.DataFrame) -> bool:
    """Return whether the networks of all runs are known to have the same number of nodes."""
    if "nodes" in runs.columns:
        return runs["nodes"].nunique() == 1
    model_class = find_model_class(runs)
    if model_class is None:
        return False
    return len({scenario.count_parties() for scenario in sample_scenarios(model_class, runs)}) == 1


def list_price_ranges(runs: pd.DataFrame) -> list[str]:
    """Return the distinct price ranges and tick sizes that the runs permit; empty if the model is unknown."""
    model_class = find_model_class(runs)
    if model_class is None:
        return []
    ranges: list[str] = []
    for scenario in sample_scenarios(model_class, runs):
        ranges.extend(scenario.price_ranges())
    return list(dict.fromkeys(ranges))
