"""Edge lists that are square by chance, such as five rows with a source, a target and three further numbers.

Without a header, such a list has the same form as a matrix with a diagonal, so the user must say which one is meant.
"""

from typing import Final

import numpy as np

from ....core.errors import InputError
from ....core.text_form import written
from ...spreadsheets.decimals import is_amount
from ...spreadsheets.sheet import Sheet
from .columns import FRAME, Asked, advice
from .matrix_names import numbers_places
from .text_matrix import Found

__all__ = ["FIRST_MATRIX", "refuse_possible_list"]

FIRST_MATRIX: Final = "1"
"""The `weight` that chooses the matrix of a table, as it chooses the first matrix of a UCINET file."""

_MAX_LIST_WIDTH: Final = 20
_MAX_LOOP_SHARE: Final = 0.2


def refuse_possible_list(sheet: Sheet, found: Found, asked: Asked) -> None:
    """Raise an InputError if each row of a table, in which a matrix was `found`, could also be an edge."""
    matrix = found[0]
    if not isinstance(matrix, np.ndarray) or len(matrix) > _MAX_LIST_WIDTH:
        return
    if not matrix.diagonal().any() or (matrix == matrix.T).all() or not _could_be_edges(sheet.trimmed()):
        return

    as_matrix = "name its rows and columns"
    if sheet.file is not FRAME:
        parameters = {"path": sheet.file.as_posix(), **vars(asked), "weight": int(FIRST_MATRIX)}
        arguments = ", ".join(
            f"{key}={written(value)}" for key, value in parameters.items() if value is not None
        )
        as_matrix += f', or use network="file({arguments})",'
    as_list = advice(sheet.file, asked, source=sheet.left + 1, targets=[sheet.left + 2])
    raise InputError(
        "the table has no header, and could be an edge list or a matrix with a diagonal",
        f"use {as_list} if each row is an edge; {as_matrix} if it is a matrix",
        owners=[sheet.file],
    )


def _could_be_edges(sheet: Sheet) -> bool:
    """Return whether a table has no header, and its first two columns have whole numbers that are rarely equal."""
    first_row = sheet.rows[0]
    if min(map(len, sheet.rows)) < 3 or not all(map(is_amount, first_row)):
        return False
    if sheet.height > len(first_row) and numbers_places(first_row):  # a header such as 0, 1, 2, 3, 4
        return False
    pairs = [row[:2] for row in sheet.rows]
    if not all(end.removesuffix(".0").isdecimal() for pair in pairs for end in pair):
        return False
    n_loops = sum(source == target for source, target in pairs)
    n_nodes = len({end for pair in pairs for end in pair})
    return n_nodes > 2 and n_loops <= _MAX_LOOP_SHARE * len(pairs)
