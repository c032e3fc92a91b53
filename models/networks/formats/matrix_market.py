"""Matrix Market files (.mtx), as SuiteSparse, Network Repository and scipy write them.

Network Repository also has files without the first line, and lists of edges with this suffix. Both are read.

References
----------
.. [1] R. F. Boisvert, R. Pozo and K. A. Remington, "The Matrix Market exchange formats: Initial design", NISTIR 5935,
   1996.
"""

import re
from io import BytesIO
from pathlib import Path
from typing import Any

lazy from scipy.io import mmread
lazy from scipy.sparse import tril, triu

from ....core.errors import InputError
from ... import files
from ..network import Network, require_room
from . import table
from .edges import of_matrix

__all__ = ["read"]


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read the network of a matrix. `of_matrix` explains the parameters.

    Raises InputError if the file is not a valid matrix, or is larger than a network can be.
    """
    text = files.text(file)
    banner = re.match(r"%+\s*MatrixMarket\s+(matrix\s+(coordinate|array)\s.*)", text, re.IGNORECASE)
    sizes = re.search(r"^[ \t]*(\d+)[ \t]+(\d+)(?:[ \t]+(\d+))?[ \t]*$", text, re.MULTILINE)
    body = text[sizes.end() :].strip() if sizes else ""
    entries = body.count("\n") + 1
    if banner is None and (sizes is None or sizes[3] is None or int(sizes[3]) != entries):
        return table.read(file, weight, directed)
    if sizes is None:
        raise InputError(
            f"{file}: the size of the matrix is missing", "write the numbers of rows, columns and entries"
        )
    rows, columns = int(sizes[1]), int(sizes[2])
    require_room(str(file), max(rows, columns), 0)
    expected = int(sizes[3]) if sizes[3] else None
    if expected is not None and expected != entries and body:
        raise InputError(
            f"{file}: the first line of numbers announces {expected} entries, but the file has {entries}",
            "correct it",
        )
    if expected is None and rows * columns > 2 * len(body) + 2:
        raise InputError(
            f"{file}: a matrix with {rows} rows and {columns} columns needs more entries", "add them"
        )
    kind = "real" if len(body[:1000].split("\n")[0].split()) > 2 else "pattern"
    first = f"%%MatrixMarket {banner[1] if banner else f'matrix coordinate {kind} general'}\n"
    try:
        matrix: Any = mmread(BytesIO(f"{first}{sizes.group().strip()}\n{body}\n".encode()), spmatrix=False)
    except (ValueError, OverflowError, TypeError) as error:
        raise InputError(
            f"{file}: not a valid matrix ({' '.join(str(error).split()):.200})",
            "write it with scipy.io.mmwrite",
        ) from None
    if banner is None and directed is None:  # each edge of an undirected network occurs once
        directed = bool(triu(matrix, 1).nnz and tril(matrix, -1).nnz)
        matrix = matrix if directed else matrix + matrix.T
    return of_matrix(file, matrix, weight, directed)
