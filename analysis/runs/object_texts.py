"""The texts that stand for objects, such as networks, in a frame of runs.

A stored text can be incomplete in two ways. A parameter can have its own column, such as "network.n", which *merging*
writes into the text. And a text omits defaults, which *spelling out* adds if other objects have other values.

For example, merging turns "ring" and n = 8 into "ring(n=8)". Next to "harary(k=2)", spelling out turns "harary" into
"harary(k=3)". Below, `kind` is the class of the model, and `info` is the declaration of a field of its scenario.
"""

from collections.abc import Collection, Iterable
from typing import Any

import pandas as pd
from pydantic.fields import FieldInfo

from ...core.errors import InputError
from ...core.fields import list_entry_names
from ...core.parameters import Parameters, get_public_name, list_changed_parameters, spelled
from ...experiments.designs.factors import build_part
from ...experiments.user_code.stored_files import StoredFiles
from ...models.agreement import AgreementModel
from .setting_columns import Row, find_design_points, list_settings, recorded_model
from .stored_levels import build_from_cells
from .stored_scenarios import find_stored_files, read_field

__all__ = ["merge_object_texts", "spell_out_objects", "spell_out_texts", "value_to_cell"]


def merge_object_texts(frame: pd.DataFrame, fields: Collection[str] | None = None) -> pd.DataFrame:
    """Return a frame of runs in which the texts of objects contain the values of columns such as "network.n".

    Other fields of the scenario do not get a column, unlike in `scenarios.described`. With `fields`, only the texts of
    these fields change. If accord cannot read an object, its text stays, and a missing column stays missing.

    >>> runs = pd.DataFrame({"model": "averaging", "network": "ring", "network.n": [8, 9]})
    >>> merge_object_texts(runs)["network"].tolist()
    ['ring(n=8)', 'ring(n=9)']
    """
    model_class = recorded_model(frame)
    if model_class is None:
        return frame

    columns = list_settings(model_class, frame.columns)
    fields_to_merge = dict.fromkeys(str(name).partition(".")[0] for name in columns if "." in str(name))
    for field in fields_to_merge:
        if fields is not None and field not in fields:
            continue
        field_columns = [name for name in columns if str(name).partition(".")[0] == field]
        points, rows = find_design_points(frame, field_columns)
        texts = [_merge_text(model_class, field, row) for row in rows]
        if field in field_columns or None not in texts:
            column = pd.Series(texts, dtype=object).take(points).set_axis(frame.index)
            frame = frame.assign(**{field: column})
    return frame


def _merge_text(model_class: type[AgreementModel], field: str, row: Row) -> Any:
    """Return the text of an object, from a row with the column of the object and the columns of its parameters."""
    info = model_class.Scenario.model_fields[field]
    files = find_stored_files(row)

    def build_from_levels(levels: dict[str, Any]) -> Parameters:
        levels = files.replace_changed_files_by_copies(levels, exact=False)
        fields = model_class.Scenario.merge_dotted_parameters(levels)
        built = build_part(info, fields[field])
        if not isinstance(built, Parameters):
            raise InputError(f"the levels describe no {field}")
        return built

    try:
        merged = build_from_cells(build_from_levels, row, [name for name in row if name != "results_folder"])
    except InputError:
        return row.get(field)
    return _match_paths_to_row(str(merged), row, files)


def value_to_cell(info: FieldInfo, field: str, value: Any, row: Row) -> Any:
    """Return a value as it is written in frames: objects as texts. Keep the row's text if it means the same object."""
    if not isinstance(value, Parameters):
        return value
    if isinstance(row.get(field), str) and read_field(info, field, row) == value:
        return row[field]
    return _match_paths_to_row(str(value), row, find_stored_files(row))


def _match_paths_to_row(text: str, row: Row, files: StoredFiles) -> str:
    """Return the text of an object, with absolute paths of files only if the row has them too."""
    has_paths = any(files.is_named_in(str(cell)) for cell in row.values())
    return str(files.original_text(text) if has_paths else files.shown(text))


def spell_out_texts(kind: type[AgreementModel] | None, field: str, texts: Iterable[Any]) -> dict[Any, Any]:
    """Map the text of each object to a text that shows every parameter that varies among the objects.

    >>> from accord.models import Averaging
    >>> spell_out_texts(Averaging, "network", ["harary(k=2, n=12)", "harary(n=12)"])
    {'harary(k=2, n=12)': 'harary(k=2, n=12)', 'harary(n=12)': 'harary(k=3, n=12)'}
    """
    distinct_texts = dict.fromkeys(texts)
    info = None if kind is None else kind.Scenario.model_fields.get(field)
    if info is None or not list_entry_names(info):  # the field has no catalogue of objects
        return {text: text for text in distinct_texts}

    objects = {text: read_field(info, field, {field: text}) for text in distinct_texts}
    parameters_to_show: dict[str, set[str]] = {}
    for value in objects.values():
        if not isinstance(value, Parameters):
            continue
        for part in value.joined:  # "exponential + loss" has two parts
            parameters_to_show.setdefault(get_public_name(type(part)), set()).update(
                list_changed_parameters(part)
            )
    return {
        text: spelled(value, parameters_to_show) if isinstance(value, Parameters) else text
        for text, value in objects.items()
    }


def spell_out_objects(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a frame in which the texts of objects show every parameter that varies among the objects of a column."""
    model_class = recorded_model(frame)
    if model_class is None:
        return frame

    changed_columns = {}
    for name, info in model_class.Scenario.model_fields.items():
        if name not in frame.columns or not list_entry_names(info):
            continue
        full_texts = spell_out_texts(model_class, name, frame[name].unique())
        # write the column only if its dtype or a text can change
        if frame[name].dtype.name != "str" or list(full_texts.keys()) != list(full_texts.values()):
            changed_columns[name] = frame[name].map(full_texts)
    return frame.assign(**changed_columns)
