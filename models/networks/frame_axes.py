"""The labels of a matrix in a DataFrame, which decide which column belongs to which row.

pandas numbers an axis from 0 if it gets no labels. An unnamed axis 0, 1, ... can therefore hold either ids or mere
positions, and accord warns if this makes a difference. `pandas.crosstab` and `pivot` name both axes, so their labels
are always ids.
"""

import re
from typing import Any

lazy import pandas as pd

from ...core.errors import InputError, SettingWarning
from ...core.frame_types import AnyIndex, AnySeries
from ...core.user_line import warn_at_user_line

__all__ = [
    "align_columns",
    "check_cross_table",
    "could_be_positions",
    "list_ids",
    "restore_leading_zeros",
    "warn_of_partial_ids",
    "warn_of_unclear_order",
]

_ID = re.compile(r"[0-9]{1,19}")  # pandas reads longer numbers as strings or floats


def list_ids(axis: AnyIndex) -> list[str]:
    """Return the labels of an axis as strings. pandas turns the id 1 into 1.0 if a column has gaps; this is undone."""
    return [str(label).removesuffix(".0") for label in axis]


def could_be_positions(axis: AnyIndex) -> bool:
    """Return whether an axis has no name and counts from 0."""
    return axis.name is None and list_ids(axis) == [*map(str, range(len(axis)))]


def restore_leading_zeros(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a matrix whose rows have the ids of its columns. `read_csv` turns 01 into 1, except in the header."""
    texts = [label for label in frame.columns if isinstance(label, str)]
    padded = list(filter(_ID.fullmatch, texts))
    spelling = {int(label): label for label in padded}
    has_zeros = any(str(number) != label for number, label in spelling.items())
    if not has_zeros or len(padded) != len(frame):
        return frame

    def has_same_ids(labels: AnyIndex | AnySeries) -> bool:
        return labels.dtype.kind in "iu" and sorted(labels) == sorted(spelling)

    first_name = frame.columns[0]
    indexed = frame
    if first_name not in padded and has_same_ids(frame.iloc[:, 0]):  # the file was read without index_col
        index_name = None if first_name == "Unnamed: 0" else first_name
        indexed = frame.set_index(first_name).rename_axis(index=index_name)
    if not has_same_ids(indexed.index):
        return frame
    restored = indexed.rename(index=spelling)
    if list(restored.index) == padded or not could_be_positions(indexed.index):
        return restored

    # The file may have had ids only in its header. Its rows then follow the columns, unless the diagonal disagrees.
    is_by_label = _has_self_loops(frame[padded]) and not _has_self_loops(restored[restored.index])
    warn_of_unclear_order("by label" if is_by_label else "by position")
    return restored if is_by_label else frame


def _has_self_loops(frame: pd.DataFrame) -> bool:
    """Return whether the diagonal of a frame has a number other than 0."""
    diagonal = pd.Series(frame.to_numpy().diagonal())
    return bool(pd.to_numeric(diagonal, errors="coerce").fillna(0).any())


def align_columns(matrix: Any, *, prefers_labels: bool = True) -> Any:
    """Return a DataFrame with its columns in the order of its rows, if both have the same labels.

    Any other matrix is returned as it is. `prefers_labels` decides if one axis could hold mere positions.
    Raises InputError for a square cross table whose axes share only some ids.
    """
    if not hasattr(matrix, "iloc") or matrix.ndim != 2:
        return matrix
    matrix = restore_leading_zeros(matrix)
    check_cross_table(matrix)
    rows, columns = list_ids(matrix.index), list_ids(matrix.columns)
    if rows == columns or sorted(rows) != sorted(columns) or len(set(rows)) < len(rows):
        return matrix

    positions = {label: position for position, label in enumerate(columns)}
    aligned = matrix.iloc[:, [positions[label] for label in rows]]
    if not any(map(could_be_positions, matrix.axes)):
        return aligned

    # If a file has ids only in its header, read_csv leaves them as strings, and numbers the rows itself.
    has_only_header = could_be_positions(matrix.index) and set(matrix.index) != set(matrix.columns)
    has_empty_diagonal = aligned.isna().to_numpy().diagonal().all()
    is_by_label = prefers_labels and (has_empty_diagonal or not has_only_header or not _is_numeric(matrix))
    warn_of_unclear_order("by label" if is_by_label else "by position")
    return aligned if is_by_label else matrix


def _is_numeric(frame: pd.DataFrame) -> bool:
    return all(dtype.kind in "biuf" for dtype in frame.dtypes)


def warn_of_unclear_order(reading: str) -> None:
    """Warn that the axes have the same numbers in different orders. `reading` is "by label" or "by position"."""
    warn_at_user_line(
        f"the rows and columns of the matrix have the same numbers in different orders, and are matched {reading}; "
        "use frame.rename_axis(index='id', columns='id') if both are ids, or give both axes the same labels in the "
        "same order if each row belongs to the column at its position",
        SettingWarning,
    )


def warn_of_partial_ids(source: str) -> None:
    """Warn that a table could be a cross table, which lacks the parties who name nobody or whom nobody names."""
    warn_at_user_line(
        f"{source}: the rows and columns seem to have different ids, so the table is not read by label; if it is a "
        "matrix, give both sides the same ids, with zeros in any added rows and columns",
        SettingWarning,
    )


def check_cross_table(frame: pd.DataFrame) -> None:
    """Raise InputError if a square table of numbers has two named axes that share some integer ids, but not all."""
    if frame.shape[0] != frame.shape[1] or frame.index.name is None or frame.columns.name is None:
        return
    rows, columns = set(list_ids(frame.index)), set(list_ids(frame.columns))
    are_integers = all(map(str.isdecimal, rows | columns))
    if are_integers and _is_numeric(frame) and rows != columns and not rows.isdisjoint(columns):
        unmatched = ", ".join(sorted(rows ^ columns, key=int))
        raise InputError(
            f"a matrix needs the same names above and on the left, but these are on one side only: {unmatched:.80}",
            "give both axes the same ids, as in frame.reindex(index=ids, columns=ids, fill_value=0)",
        )
