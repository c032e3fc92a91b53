"""The columns that identify a run: its model, its settings and its design point.

A *setting* is a field of the model's scenario, such as `network`, or a parameter of one, such as "network.n". A *design
point* is one combination of their values: two rules on three networks give six points, however often each is run. An
*outcome* is a column that a run records. `kind` is the class of the model.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError
from ...experiments.user_code.loading import find_known_model
from ...models.agreement import AgreementModel
from ...models.shares import SHARE, has_traitor_share
from .frames import group_numbers

__all__ = [
    "Row",
    "explain_missing_columns",
    "find_design_points",
    "list_origin_columns",
    "list_settings",
    "recorded_model",
]

Row = Mapping[Any, Any]
"""A row of the frame of runs, as a mapping from columns to values."""

_IDENTIFYING_COLUMNS = ("model", "run", "seed", "origin_of_seed", "replicate", "results_folder")


def recorded_model(frame: pd.DataFrame) -> type[AgreementModel] | None:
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
            f"the frame has runs of several models ({', '.join(map(str, names))}); select one model, "
            f"for example with runs[runs['model'] == {names[0]!r}]"
        )
    return find_known_model(str(names[0])) if len(names) else None


@contextmanager
def explain_missing_columns(frame: pd.DataFrame, asker: str) -> Iterator[None]:
    """Turn a KeyError for a missing column into an InputError that suggests a fix, if the frame's model is unknown."""
    try:
        yield
    except KeyError as error:
        if isinstance(error, InputError) or recorded_model(frame) is not None:
            raise
        name = frame["model"].iloc[0] if "model" in frame.columns else None
        fix = (
            f"import {name} first, so that accord knows the defaults"
            if name
            else "keep the column `model`, which accord needs to add missing settings"
        )
        raise InputError(f"{asker} needs the column {error}, but the frame does not have it; {fix}") from None


def list_settings(
    kind: type[AgreementModel] | None, columns: Iterable[Any], but: Iterable[str] = ()
) -> list[Any]:
    """Return those columns that contain settings of the model, except fields in `but`.

    The result is empty if the model is unknown. An outcome can have the name of a field, such as `f` in `Servers`. Its
    column follows `replicate`, while the columns of factors precede it.
    """
    if kind is None:
        return []
    columns = list(columns)
    fields = set(kind.Scenario.model_fields) - set(but)
    result_columns = columns[columns.index("replicate") :] if "replicate" in columns else []
    outcomes = {name for name in result_columns if name in kind.outcomes}
    if SHARE in columns and has_traitor_share(kind.Scenario):
        if SHARE in result_columns:  # a reporter of the user can have this name
            outcomes.add(SHARE)
        elif "traitors" in result_columns:  # the share is the factor, and the number follows from it
            outcomes.add("traitors")
    candidates = [name for name in columns if str(name).partition(".")[0] in fields]
    return [name for name in candidates if name not in outcomes]


def list_origin_columns(columns: Iterable[Any], kind: type[AgreementModel] | None) -> list[Any]:
    """Return those columns that identify a run or are needed to repeat it."""
    columns = list(columns)
    return [*list_settings(kind, columns), *(name for name in _IDENTIFYING_COLUMNS if name in columns)]


def find_design_points(
    frame: pd.DataFrame, factors: Sequence[Any]
) -> tuple[NDArray[np.integer[Any]], list[dict[Any, Any]]]:
    """Return the number of each run's design point, and the levels of the factors at each point.

    All replicates of a point have the same scenario, which is therefore built only once. The column `results_folder`
    counts as a factor, because levels can name files.

    For example, runs with the rules "b", "a", "b" give the numbers [0, 1, 0] and [{"rule": "b"}, {"rule": "a"}].
    """
    if not factors:
        return np.zeros(len(frame), dtype=np.int64), [{}]
    columns = [*factors, *(name for name in ("results_folder",) if name in frame.columns)]
    points = group_numbers(frame, columns).to_numpy()
    first_rows = np.unique(points, return_index=True)[1]
    cells_by_point = zip(
        *(map(_cell_to_python, frame[name].array[first_rows].tolist()) for name in columns), strict=True
    )
    return points, [dict(zip(columns, row, strict=True)) for row in cells_by_point]


def _cell_to_python(cell: Any) -> Any:
    if cell is pd.NA:
        return None
    return cell.item() if isinstance(cell, np.number | np.bool_) else cell
