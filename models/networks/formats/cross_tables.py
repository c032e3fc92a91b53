"""Recognise a cross table with integer ids that was read as something else, and warn of it.

A cross table lacks the parties who name nobody or whom nobody names. Its sides then have different ids, so it can
resemble an edge list, a network with two modes, or a matrix with numbered rows.
"""

from collections.abc import Sequence
from pathlib import Path

import numpy as np
from scipy.sparse import issparse
lazy import pandas as pd

from ....core.errors import SettingWarning
from ....core.user_line import warn_at_user_line
from ..frame_axes import could_be_positions, list_ids, warn_of_partial_ids
from .columns import FRAME
from .edges import as_numbers
from .matrix_gaps import is_word
lazy from .text_matrix import Found

__all__ = ["is_misread_cross_table", "warn_of_ignored_index", "warn_of_shared_ids"]


def is_misread_cross_table(rows: Sequence[Sequence[str]], reading: Found | None) -> bool:
    """Return whether a table has sorted integer ids on both sides, but the word in its corner becomes a node."""
    corner, *above = rows[0]
    left = [row[0] for row in rows[1:]]
    if not is_word(corner) or len(above) < 2 or not all(map(str.isdecimal, [*above, *left])):
        return False
    if any(side != sorted(set(side), key=int) for side in (above, left)):
        return False
    if reading is None:  # the table becomes an edge list, which rarely has 0 in most rows
        rows_with_zeros = [row for row in rows[1:] if _has_missing_link(row[1:])]
        return len(rows_with_zeros) > len(left) / 2
    _, names, _ = reading
    return corner in (names or ())


def _has_missing_link(entries: Sequence[str]) -> bool:
    """Return whether one of the entries is empty or 0."""
    return "" in entries or 0 in as_numbers(entries)


def warn_of_ignored_index(frame: pd.DataFrame, found: Found | None) -> None:
    """Warn if a table was read without its index, although both of its axes could have the integer ids of nodes."""
    rows, columns = list_ids(frame.index), list_ids(frame.columns)
    lacks_labels = all(isinstance(axis, pd.RangeIndex) and could_be_positions(axis) for axis in frame.axes)
    if rows == columns or lacks_labels or not all(map(str.isdecimal, columns)):
        return
    share_ids = not set(rows).isdisjoint(columns)
    if found is not None and issparse(found[0]):
        if share_ids:
            warn_of_shared_ids(FRAME)
        return

    if found is None:  # the table becomes an edge list, which rarely has 0 in most rows
        has_zeros = (frame.isna() | frame.isin([0])).any(axis=1).mean() > 0.5
        is_doubtful = bool(has_zeros) and not any(map(could_be_positions, frame.axes))
    elif could_be_positions(frame.index):
        # Ids only above the columns are common. A cross table would rarely have a zero diagonal.
        matrix = found[0]
        is_from_header = all(isinstance(label, str) for label in frame.columns)
        is_adjacency = not matrix.diagonal().any() and (is_from_header or np.array_equal(matrix, matrix.T))
        is_doubtful = share_ids and not is_adjacency
    else:
        is_doubtful = True
    if is_doubtful:
        warn_of_partial_ids(str(FRAME))


def warn_of_shared_ids(file: Path) -> None:
    """Warn that a table was read as two modes, although some ids are on both of its sides."""
    warn_at_user_line(
        f"{file}: the table is read as a two-mode network, so rows and columns with equal ids become different nodes; "
        "give an edge list if they are the same parties, and otherwise give the columns other ids",
        SettingWarning,
    )
