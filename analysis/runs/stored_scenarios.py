"""Stored scenarios: read the rows of a frame of runs as scenarios, and its cells as their fields.

A *scenario* is the object with all settings of a run. A frame stores them as numbers and texts, so the cell "ring(n=8)"
must become an object again. Runs with the same settings form a *design point*, and share a scenario. Below, `kind` is
the class of the model, and `info` is the declaration of a field.
"""

import json
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import Any

import numpy as np
import pandas as pd
from pydantic.fields import FieldInfo

from ...core.cautions import Caution
from ...core.errors import InputError
from ...core.fields import list_entry_names
from ...core.parameters import Parameters
from ...experiments.designs.factors import accepts_level, build_part
from ...experiments.designs.setting_cautions import SettingCautions
from ...experiments.folders.manifest import files_in
from ...experiments.user_code.stored_files import NO_FILES, StoredFiles
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from .setting_columns import Row, find_design_points, list_settings, recorded_model
from .stored_levels import build_from_cells, list_cell_levels

__all__ = [
    "UNKNOWN",
    "find_stored_files",
    "list_price_ranges",
    "list_setting_cautions",
    "read_field",
    "read_field_values",
    "read_scenario",
    "read_valid_scenario",
    "sample_scenarios",
]

_MAX_SAMPLED_POINTS = 1_000  # largest number of points that are searched for cautions and for price ranges


class _Unknown:
    """Placeholder for an object that accord does not know, such as a rule that was defined in a notebook."""


UNKNOWN = _Unknown()


def read_scenario(kind: type[AgreementModel], row: Row, *, exact: bool = True) -> Scenario:
    """Return the scenario of a row of the frame of runs, for a model class.

    If a file that the run read has changed since, the scenario reads the copy in the results folder. If there is no
    copy, `exact` decides whether to raise an InputError or to read the changed file.
    """
    files = find_stored_files(row)

    def build_from_levels(levels: dict[str, Any]) -> Scenario:
        levels_json = json.dumps(files.replace_changed_files_by_copies(levels, exact=exact), default=str)
        # Labels of Python objects contain "#". They skip the cache (`__wrapped__`), because the same label can
        # mean another object in another results folder.
        make: Callable[..., Scenario] = _build_scenario.__wrapped__ if "#" in levels_json else _build_scenario
        return make(kind, levels_json, tuple(files.checksums.values()))

    # a column "rivals.x" is empty if the rival strategy with this parameter did not play in the run
    rival_columns = [name for name in row if str(name).startswith("rivals.")]
    empty = [name for name in rival_columns if np.all(pd.isna(row[name]))]
    return build_from_cells(
        build_from_levels, row, [name for name in list_settings(kind, row) if name not in empty]
    )


@lru_cache(maxsize=4096)  # all replicates of a design point have the same scenario
def _build_scenario(kind: type[AgreementModel], levels_json: str, _checksums: tuple[str, ...]) -> Scenario:
    """Return a scenario. `_checksums` only renews the cache when the content of its files changes."""
    return kind.Scenario(**json.loads(levels_json))


def read_valid_scenario(kind: type[AgreementModel], row: Row) -> Scenario | None:
    """Return the scenario of a row, even if its files have changed; None if the row describes no valid one."""
    try:
        return read_scenario(kind, row, exact=False)
    except InputError:
        return None


def sample_scenarios(kind: type[AgreementModel], runs: pd.DataFrame) -> Iterator[Scenario]:
    """Yield the valid scenarios of the runs; of a large sweep, only a sample."""
    rows = find_design_points(runs, list_settings(kind, runs.columns))[1]
    for point in sorted(np.random.default_rng(0).permutation(len(rows))[:_MAX_SAMPLED_POINTS]):
        if (scenario := read_valid_scenario(kind, rows[point])) is not None:
            yield scenario


def list_setting_cautions(runs: pd.DataFrame) -> list[Caution]:
    """Return the cautions about the settings of the runs; empty if the model is unknown."""
    kind = recorded_model(runs)
    if kind is None:
        return []
    cautions = SettingCautions()
    for scenario in sample_scenarios(kind, runs):
        cautions.add(scenario)
    levels = {factor: runs[factor].unique() for factor in list_settings(kind, runs.columns)}
    return cautions.of_sweep(levels)


def list_price_ranges(runs: pd.DataFrame) -> list[str]:
    """Return the distinct price ranges and tick sizes that the runs permit; empty if the model is unknown."""
    kind = recorded_model(runs)
    scenarios = () if kind is None else sample_scenarios(kind, runs)
    return [*dict.fromkeys(clause for scenario in scenarios for clause in scenario.price_ranges())]


def read_field_values(runs: pd.DataFrame, field: str) -> list[Any]:
    """Return the value of a scenario field for each run, converted from the text in the frame.

    If the frame has no column for the field, the value is the default. The value is `UNKNOWN` if accord does not know
    the object, or if the model is unknown or has no such field.
    """
    kind = recorded_model(runs)
    info = None if kind is None else kind.Scenario.model_fields.get(field)
    if info is None:
        return [UNKNOWN] * len(runs)
    cells = (
        runs[field].tolist()
        if field in runs.columns
        else [info.get_default(call_default_factory=True)] * len(runs)
    )
    folders = runs["results_folder"].tolist() if "results_folder" in runs.columns else [None] * len(runs)
    keys = list(zip(cells, folders, strict=True))
    value_by_key = {
        (cell, folder): read_field(info, field, {field: cell, "results_folder": folder})
        for cell, folder in dict.fromkeys(keys)
    }
    return [value_by_key[key] for key in keys]


def read_field(info: FieldInfo, field: str, row: Row) -> Any:
    """Return the value of a field in a row; an object if the cell describes one."""
    if isinstance(row[field], Parameters):
        return row[field]
    readings = find_stored_files(row).replace_changed_files_by_copies(
        list_cell_levels(row, field), exact=False
    )
    level = readings[0]
    if len(readings) > 1:
        level = next((reading for reading in readings if accepts_level(info, reading)), level)
    value = build_part(info, level)
    # in a field with a catalogue of objects, a text remains only if no object could be built from it
    return UNKNOWN if isinstance(value, str) and list_entry_names(info) else value


def find_stored_files(row: Row) -> StoredFiles:
    """Return the user's files that the run of a row read."""
    folder = row.get("results_folder")
    return files_in(folder) if isinstance(folder, str) else NO_FILES
