"""The texts that stand for objects, such as networks, in a frame of runs.

A sweep over the size of a ring stores "ring" in the column `network`, and 8 in the column "network.n". Neither cell
describes the network alone, so this module merges them into the text "ring(n=8)". Here, `network` is a *field* of the
model's scenario.

An object can read a user's file. The results folder keeps copies of such files (`StoredFiles`), so that the object can
be built again after the original has changed. Its text must still name the original, and not the copy.
"""

from collections.abc import Collection
from typing import Any

import pandas as pd
from pydantic.fields import FieldInfo

from ...core.errors import InputError
from ...core.parameters import Parameters
from ...core.text_form import written
from ...experiments.designs.factors import build_part
from ...experiments.stored_code.stored_files import StoredFiles
from ...models.agreement import AgreementModel
from ...models.networks.topologies.given import Given
from .setting_columns import Row, find_design_points, find_model_class, get_field_name, list_settings
from .stored_fields import find_stored_files, read_field
from .stored_levels import build_from_cells

__all__ = ["merge_object_texts", "value_to_cell"]


def merge_object_texts(frame: pd.DataFrame, fields: Collection[str] | None = None) -> pd.DataFrame:
    """Return a frame of runs in which the texts of objects contain the values of columns such as "network.n".

    With `fields`, only the texts of these fields change. If accord cannot read an object, its text stays, and a missing
    column stays missing.

    >>> runs = pd.DataFrame({"model": "averaging", "network": "ring", "network.n": [8, 9]})
    >>> merge_object_texts(runs)["network"].tolist()
    ['ring(n=8)', 'ring(n=9)']
    """
    model_class = find_model_class(frame)
    if model_class is None:
        return frame

    settings = list_settings(model_class, frame.columns)
    parameter_columns = [name for name in settings if "." in str(name)]  # such as "network.n"
    for field in dict.fromkeys(map(get_field_name, parameter_columns)):
        if fields is None or field in fields:
            field_columns = [name for name in settings if get_field_name(name) == field]
            frame = _merge_field(model_class, frame, field, field_columns)
    return frame


def _merge_field(
    model_class: type[AgreementModel], frame: pd.DataFrame, field: str, columns: list[str]
) -> pd.DataFrame:
    """Return the frame with merged texts for one field, from its `columns`, such as "network" and "network.n"."""
    points = find_design_points(frame, columns)  # the distinct combinations of these cells
    text_by_point = [_merge_text(model_class, field, row) for row in points.rows]
    is_new_column = field not in columns
    if is_new_column and None in text_by_point:  # None stands for an object that could not be built
        return frame

    text_by_run = pd.Series(text_by_point, dtype=object).take(points.point_of_run).set_axis(frame.index)
    return frame.assign(**{field: text_by_run})


def _merge_text(model_class: type[AgreementModel], field: str, row: Row) -> Any:
    """Build the object of a row such as ``{"network": "ring", "network.n": 8}``, and return its text.

    If the object cannot be built, return the field's cell as it is, or None if the row has no such cell.
    """
    declaration = model_class.Scenario.model_fields[field]
    files = find_stored_files(row)

    def build_object(levels: dict[str, Any]) -> Parameters:
        levels = files.replace_changed_files_by_copies(levels, exact=False)
        description = model_class.Scenario.merge_dotted_parameters(levels)[field]
        built = build_part(declaration, description)
        if not isinstance(built, Parameters):  # the base class of networks, rules and all such objects
            raise InputError(f"the levels describe no {field}")
        return built

    columns = [name for name in row if name != "results_folder"]  # this cell only locates the files
    try:
        # converts cells such as "None" to their values, and calls `build_object` with these
        merged = build_from_cells(build_object, row, columns)
    except InputError:
        return row.get(field)
    return _match_paths_to_row(_format_object(merged, row), row, files)


def value_to_cell(info: FieldInfo, field: str, value: Any, row: Row) -> Any:
    """Return a value as it is written in frames: objects as texts. Keep the row's text if it means the same object."""
    if not isinstance(value, Parameters):
        return value
    if isinstance(row.get(field), str) and read_field(info, field, row) == value:
        return row[field]
    return _match_paths_to_row(_format_object(value, row), row, find_stored_files(row))


def _format_object(value: Parameters, row: Row) -> str:
    """Return a text that gives the same object again, even together with the row's columns such as "network.reverse".

    The usual label of a graph from Python identifies its links after a change of directions, so the column would
    reverse them a second time. Such a graph keeps its original label, followed by the change.
    """
    if not isinstance(value, Given):
        return str(value)
    swept = [name for name in ("reverse", "undirected") if f"network.{name}" in row]
    changes = [name for name in swept if getattr(value, name)]
    if not changes:
        return str(value)

    original_label = str(value.but(reverse=False, undirected=None))
    settings = ", ".join(f"{name}={written(getattr(value, name))}" for name in changes)
    return f"{original_label.removesuffix(')')}, {settings})"


def _match_paths_to_row(text: str, row: Row, files: StoredFiles) -> str:
    """Return the text of an object, with absolute paths of files only if the row has them too."""
    has_paths = any(files.is_named_in(str(cell)) for cell in row.values())
    if has_paths:
        return str(files.original_text(text))  # as in "/data/links.csv"
    return str(files.shown(text))  # as in "links.csv"
