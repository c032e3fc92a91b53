"""Read single settings from a frame of runs.

Each setting is a field of the model's `Scenario`, a pydantic class. The declaration of the field says how to read a
cell. For example, the text "ring(n=8)" in the column `network` becomes the object that builds this ring.
"""

from typing import Any

import pandas as pd
from pydantic.fields import FieldInfo

from ...core.fields import list_entry_names
from ...core.parameters import Parameters
from ...experiments.designs.factors import accepts_level, build_part
from ...experiments.storage.manifest import files_in
from ...experiments.stored_code.stored_files import NO_FILES, StoredFiles
from .setting_columns import Row, find_model_class
from .stored_levels import list_cell_levels

__all__ = ["UNKNOWN", "find_stored_files", "holds_objects", "read_field", "read_field_values"]


class _Unknown:
    """Placeholder for an object that accord does not know, such as a rule that was defined in a notebook."""


UNKNOWN = _Unknown()


def read_field_values(runs: pd.DataFrame, field: str) -> list[Any]:
    """Return the value of a scenario field for each run, converted from the text in the frame.

    If the frame has no column for the field, the value is the default. The value is `UNKNOWN` if accord does not know
    the object, or if the model is unknown or has no such field.
    """
    model_class = find_model_class(runs)
    info = None if model_class is None else model_class.Scenario.model_fields.get(field)
    if info is None:
        return [UNKNOWN] * len(runs)

    # read each distinct cell once for each results folder, because it can name a file that is stored there
    folders = runs["results_folder"].tolist() if "results_folder" in runs.columns else [None] * len(runs)
    if field not in runs.columns:
        default = info.get_default(call_default_factory=True)  # it can be a dict, and thus no key
        value_by_folder = {
            folder: read_field(info, field, {field: default, "results_folder": folder})
            for folder in dict.fromkeys(folders)
        }
        return [value_by_folder[folder] for folder in folders]

    cells = runs[field].tolist()
    keys = list(zip(cells, folders, strict=True))
    value_by_key = {
        (cell, folder): read_field(info, field, {field: cell, "results_folder": folder})
        for cell, folder in dict.fromkeys(keys)
    }
    return [value_by_key[key] for key in keys]


def read_field(info: FieldInfo, field: str, row: Row) -> Any:
    """Return the value of a field in a row; an object if the cell describes one."""
    if isinstance(row[field], Parameters):  # already an object
        return row[field]

    # a cell can have several readings, the most likely one first: "None" gives [None, "None"]
    readings = list_cell_levels(row, field)
    # If a reading names a file that has changed since the run, use the copy in the results folder.
    # With `exact=False`, a file without a copy keeps its path.
    readings = find_stored_files(row).replace_changed_files_by_copies(readings, exact=False)
    reading = _choose_reading(info, readings)

    value = build_part(info, reading)  # returns the text itself if it describes no known object
    return UNKNOWN if isinstance(value, str) and holds_objects(info) else value


def _choose_reading(info: FieldInfo, readings: list[Any]) -> Any:
    """Return the first reading that the field accepts, or else the most likely one."""
    if len(readings) > 1:
        for reading in readings:
            if accepts_level(info, reading):
                return reading
    return readings[0]


def holds_objects(info: FieldInfo) -> bool:
    """Return whether the values of a field are objects that users choose by name, such as networks or rules."""
    return bool(list_entry_names(info))


def find_stored_files(row: Row) -> StoredFiles:
    """Return the user's files that the run of a row read."""
    folder = row.get("results_folder")
    return files_in(folder) if isinstance(folder, str) else NO_FILES
