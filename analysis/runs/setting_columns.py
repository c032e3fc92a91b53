"""The columns that identify a run: its model, its settings and its design point.

A *setting* is a field of the model's scenario, such as `network`, or a parameter of one, such as "network.n". A *design
point* is one combination of their values: two rules on three networks give six points, however often each is run. An
*outcome* is a column that a run records.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError
from ...experiments.user_code.loading import find_known_model
from ...models.agreement import AgreementModel
from ...models.shares import SHARE, has_traitor_share
from .frames import number_groups

__all__ = [
    "DesignPoints",
    "Row",
    "add_traitor_share",
    "explain_missing_columns",
    "find_design_points",
    "find_model_class",
    "get_field_name",
    "list_origin_columns",
    "list_rows",
    "list_settings",
]

Row = Mapping[Any, Any]
"""A row of the frame of runs, as a mapping from columns to values."""

_IDENTIFYING_COLUMNS = ("model", "run", "seed", "origin_of_seed", "replicate", "results_folder")
_NUMPY_SCALAR = np.number | np.bool_


def find_model_class(frame: pd.DataFrame) -> type[AgreementModel] | None:
    """Return the model class of the runs in a frame, from its column `model`.

    Returns
    -------
    type or None
        None if the frame has no column `model` or no rows. Also None for a user's own model that this process has not
        imported, because the analysis of results never imports user code.

    Raises
    ------
    InputError
        If the frame has runs of several models.
    """
    names = list(frame["model"].unique()) if "model" in frame.columns else []
    if len(names) > 1:
        raise InputError(
            f"the frame has runs of several models ({', '.join(map(str, names))})",
            f"select one model, for example with runs[runs['model'] == {names[0]!r}]",
        )
    return find_known_model(str(names[0])) if len(names) else None


@contextmanager
def explain_missing_columns(frame: pd.DataFrame, asker: str) -> Iterator[None]:
    """Turn a KeyError for a missing column into an InputError that suggests a fix, if the frame's model is unknown.

    Without the model, accord cannot add the columns of settings that kept their defaults. With it, the KeyError has
    another cause, and passes unchanged. `asker` names what needs the column, such as a measure.
    """
    try:
        yield
    except KeyError as error:
        if isinstance(error, InputError) or find_model_class(frame) is not None:
            raise
        name = frame["model"].iloc[0] if "model" in frame.columns else None
        fix = "keep the column `model`, which accord needs to add missing settings"
        if name:
            fix = f"import {name} first, so that accord knows the defaults"
        raise InputError(f"{asker} needs the column {error}, but the frame does not have it", fix) from None


def list_settings(
    kind: type[AgreementModel] | None, columns: Iterable[Any], but: Iterable[str] = ()
) -> list[Any]:
    """Return the columns with settings of the model class `kind`, except fields in `but`; none if it is unknown.

    >>> from accord.models import Averaging
    >>> list_settings(Averaging, ["model", "rule", "network.n", "replicate", "steps"])
    ['rule', 'network.n']
    """
    if kind is None:
        return []
    columns = list(columns)
    fields = set(kind.Scenario.model_fields) - set(but)
    candidates = [name for name in columns if get_field_name(name) in fields]
    outcomes = _find_outcome_columns(kind, columns)
    return [name for name in candidates if name not in outcomes]


def get_field_name(column: object) -> str:
    """Return the field to which a column belongs: "network" for both "network" and "network.n"."""
    return str(column).partition(".")[0]


def add_traitor_share(settings: Iterable[str]) -> set[str]:
    """Return the settings, and `traitor_share` if they include `traitors`, because both state the same number.

    >>> sorted(add_traitor_share(["rule", "traitors"]))
    ['rule', 'traitor_share', 'traitors']
    """
    names = set(settings)
    return names | {SHARE} if "traitors" in names else names


def _find_outcome_columns(model_class: type[AgreementModel], columns: list[Any]) -> set[Any]:
    """Return the columns of outcomes, including those that have the name of a setting.

    The position tells them apart: a sweep writes its settings before the column `replicate`, and outcomes after it.
    """
    if "replicate" not in columns:
        return set()
    later_columns = columns[columns.index("replicate") :]
    outcomes = {name for name in later_columns if name in model_class.outcomes}

    # traitors can be set by their number, or by their share in the column `SHARE`
    if SHARE in columns and has_traitor_share(model_class.Scenario):
        if SHARE in later_columns:  # the user's code reports a value of this name
            outcomes.add(SHARE)
        elif "traitors" in later_columns:  # the share was set, and the number follows from it
            outcomes.add("traitors")
    return outcomes


def list_origin_columns(columns: Iterable[Any], kind: type[AgreementModel] | None) -> list[Any]:
    """Return those columns that identify a run or are needed to repeat it, and `traitors` if a share decides it."""
    columns = list(columns)
    origin = [*list_settings(kind, columns), *(name for name in _IDENTIFYING_COLUMNS if name in columns)]
    if SHARE in origin and "traitors" in columns and "traitors" not in origin:
        origin.append("traitors")  # after `replicate`, it still counts as an outcome
    return origin


class DesignPoints(NamedTuple):
    """The distinct combinations of settings in a frame. Run i has the settings ``rows[point_of_run[i]]``."""

    point_of_run: NDArray[np.integer[Any]]
    rows: list[dict[Any, Any]]


def find_design_points(frame: pd.DataFrame, factors: Sequence[Any]) -> DesignPoints:
    """Group the runs by the columns `factors`, so that a caller can do its work once for each group.

    >>> find_design_points(pd.DataFrame({"rule": ["b", "a", "b"]}), ["rule"])
    DesignPoints(point_of_run=array([0, 1, 0]), rows=[{'rule': 'b'}, {'rule': 'a'}])
    """
    if not factors:
        return DesignPoints(np.zeros(len(frame), dtype=np.int64), [{}])
    columns = list(factors)
    if "results_folder" in frame.columns:  # the same file name can mean different files in two folders
        columns.append("results_folder")

    point_of_run = number_groups(frame, columns).to_numpy()
    _, first_runs = np.unique(point_of_run, return_index=True)

    rows: list[dict[Any, Any]] = [{} for _ in first_runs]
    for name in columns:
        cells = frame[name].array[first_runs].tolist()
        for row, cell in zip(rows, cells, strict=True):
            row[name] = _cell_to_python(cell)
    return DesignPoints(point_of_run, rows)


def list_rows(frame: pd.DataFrame) -> list[Row]:
    """Return ``frame.to_dict("records")``, which is slow for frames with many columns or with texts.

    >>> list_rows(pd.DataFrame({"rule": ["linear"], "f": pd.array([None], dtype="Int64"), "steps": 3}))
    [{'rule': 'linear', 'f': None, 'steps': 3}]
    """
    names = frame.columns.to_numpy().tolist()
    rows = frame.to_numpy(dtype=object).tolist()
    return [dict(zip(names, map(_cell_to_python, cells), strict=True)) for cells in rows]


def _cell_to_python(cell: Any) -> Any:
    if cell is pd.NA:
        return None
    return cell.item() if isinstance(cell, _NUMPY_SCALAR) else cell
