"""Trust matrices that users give: from Python or from a file, with checks of their rows and entries."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property, lru_cache
from hashlib import sha256
from io import BytesIO
from itertools import chain
from logging import getLogger
from pathlib import Path
from typing import Any, Final, Self
from zipfile import is_zipfile

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array, issparse

from ...core.errors import InputError
from ...core.fields import index_names
from .. import files
from ..spreadsheets import SUFFIXES as TABLES
from ..spreadsheets.decimals import is_amount, with_points
from ..spreadsheets.sheet import Sheet
from ..spreadsheets.sources import refuse_sheet
from ..spreadsheets.workbook import with_other_sheets
from .formats.columns import Asked
from .formats.data_frames import chosen_matrix, matrix_in_frame
from .formats.matrix import array_in, matrix_in
from .formats.recognition import suffix_by_content
from .formats.rows import rows_of
from .formats.text_matrix import matrix_in_text
from .names import places
from .network import Network
from .phrases import count

__all__ = ["SUFFIXES", "TrustMatrix", "digest", "of_frame", "read"]

SUFFIXES: Final = frozenset({*TABLES, ".mtx", ".npy", ".npz"})
# The largest size of a file in bytes, and what to use instead. The key "" stands for all formats here.
_LIMITS: Final = {"": (2**30, "a sparse matrix (.npz)")}
_LOG: Final = getLogger(__name__)
_MAX_ROUNDING_ERROR: Final = 0.1  # largest difference between one and the sum of a rounded row
_MAX_PARTIES_IN_TEXT: Final = 10  # largest number of parties for which the text form has all entries


class TrustMatrix:
    """A matrix whose entry (i, j) is the weight that party i gives to the opinion of party j.

    `entries` is dense or sparse, (n, n), and its rows sum to one. A row that misses this sum because it is rounded to
    two or more digits is divided by its sum. `labels` names the parties in the order of the rows. If it is None, the
    order of the nodes determines the rows. `notes` tell the user how the matrix was read.

    An InputError names the source `name` if the matrix is not square, an entry is not a finite number, or a row does
    not sum to one.
    """

    def __init__(
        self,
        entries: Any,
        name: str = "trust matrix",
        labels: Sequence[str] | None = None,
        notes: tuple[str, ...] = (),
    ) -> None:
        self.name = name
        self.labels = None if labels is None else tuple(labels)
        try:
            array: Any = entries if issparse(entries) else np.asarray(entries, dtype=np.float64)
            is_square = array.ndim == 2 and array.shape[0] == array.shape[1] > 0
            entries = csr_array(array, dtype=np.float64) if is_square else None
        except (TypeError, ValueError, OverflowError):
            raise InputError(f"{name}: a trust matrix needs one number for each pair of parties") from None
        if not is_square:
            raise InputError(
                f"{name}: a trust matrix must be square, but this one has the shape {array.shape}"
            )

        self.entries: Any = entries
        self.entries.sum_duplicates()
        self.entries.eliminate_zeros()

        sums: NDArray[np.float64] = self.entries.sum(axis=1)
        inexact_rows = np.flatnonzero(~(abs(sums - 1) <= 1e-9))  # the negation also finds sums that are NaN
        if len(inexact_rows):
            self.entries = self.entries.copy()  # the user's matrix stays as it is
            notes = (*notes, f"{count(len(inexact_rows), 'rounded row')} scaled to the sum one")
        for row in inexact_rows:
            values = self.entries.data[self.entries.indptr[row] : self.entries.indptr[row + 1]]
            if not abs(sums[row] - 1) <= _bound_rounding_error(values):
                raise InputError(
                    f"{name}: row {row} sums to {sums[row]:.10g}, but each row must sum to one; divide each row by its "
                    "sum"
                )
            values /= sums[row]

        self.notes = notes
        if notes:  # a model with a network of its own does not show the notes of the matrix
            _LOG.info("%s: %s", name, ", ".join(notes))

    @classmethod
    def of(cls, given: Any) -> Self | None:
        """Return the trust matrix that the value of a parameter stands for."""
        if given is None or isinstance(given, cls):
            return given
        if isinstance(given, str):
            raise InputError(
                f"{given!r:.60} is not a trust matrix; give the matrix itself, such as [[0.5, 0.5], [0.2, 0.8]], or "
                "the path of a file"
            )
        return cls(given)

    @property
    def n(self) -> int:
        """Number of parties."""
        return int(self.entries.shape[0])

    @cached_property
    def network(self) -> Network:
        """The directed network in which each party hears the parties whose opinions have a weight for it."""
        weights = self.entries.tocoo()
        is_off_diagonal = weights.row != weights.col
        return Network.from_edges(
            self.n,
            weights.col[is_off_diagonal],
            weights.row[is_off_diagonal],
            labels=self.labels,
            name=self.name,
            notes=self.notes,
            directed=True,
        )

    def ordered(self, network: Network) -> "TrustMatrix":
        """Return the matrix without names, with its rows and columns in the order of a network's nodes."""
        if self.labels is None:
            return self
        order = places(self.labels, network, f"weights={self.name}")
        return TrustMatrix(self.entries[order][:, order], self.name)

    def on(self, network: Network) -> NDArray[np.float64]:
        """Return the weights of a network's links, in the order of ``network.indices``.

        Raises InputError if the matrix does not have one row for each node, or if a party trusts a party that it does
        not hear.
        """
        if self.labels is not None:
            return self.ordered(network).on(network)
        if self.n != network.n:
            raise InputError(
                f"{self.name} has {self.n} rows, but {network.name} has {network.n} nodes; use one row for each node, "
                "or omit the network to use the links of the matrix"
            )
        trusted = self.network.heard
        is_heard = network.heard.astype(bool)
        unheard = (trusted - trusted.multiply(is_heard)).tocoo()
        unheard.eliminate_zeros()
        if unheard.nnz:
            hearer, heard = int(unheard.row[0]), int(unheard.col[0])
            hearer_label, heard_label = network.node_labels[hearer], network.node_labels[heard]
            raise InputError(
                f"{self.name}: entry ({hearer}, {heard}) is {self.entries[hearer, heard]:.6g}, but in {network.name} "
                f"{hearer_label} does not hear {heard_label}; set the entry to 0, add the arc "
                f"{heard_label}→{hearer_label}, or omit the network to use the links of the matrix"
            )
        return np.asarray(self.entries[network.rows, network.indices], dtype=np.float64)

    @cached_property
    def digest(self) -> str:
        """SHA-256 of the entries, in hexadecimal digits."""
        content = sha256()
        for array, dtype in (
            (self.entries.indptr, np.int64),
            (self.entries.indices, np.int64),
            (self.entries.data, np.float64),
        ):
            content.update(array.astype(dtype).tobytes())
        return content.hexdigest()

    def canonical(self) -> Any:
        """Return the entries of a small matrix, or the digest of a large one, as plain JSON values."""
        return self.entries.toarray().tolist() if self.n <= _MAX_PARTIES_IN_TEXT else f"matrix#{self.digest}"

    def __str__(self) -> str:
        """Return the text form. It has all entries of a small matrix, and only identifies a large one."""
        return str(self.canonical()) if self.n <= _MAX_PARTIES_IN_TEXT else f"matrix#{self.digest[:8]}"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, TrustMatrix) and self.digest == other.digest

    def __hash__(self) -> int:
        return hash(self.digest)


def _bound_rounding_error(row: NDArray[np.float64]) -> float:
    """Return by how much the sum of a row can change if its entries are rounded to two or more digits."""
    sufficient_digits = (digits for digits in range(2, 10) if (abs(row - row.round(digits)) < 1e-12).all())
    digits = next(sufficient_digits, 10)
    # Each entry can be wrong by half a unit of its last digit.
    return min(len(row) * 0.5 * 0.1**digits, _MAX_ROUNDING_ERROR) + 1e-12


def digest(path: str) -> str:
    """Return the SHA-256 of a file's bytes, in hexadecimal digits."""
    return files.digest(files.checked_path(path, _LIMITS, ""))


def read(path: str, sheet: str | None = None, where: str | None = None) -> TrustMatrix:
    """Read a trust matrix from a file.

    A table, which can be a `sheet` of a workbook, can have the names of the parties above and on the left. Other
    formats are Matrix Market (.mtx), and matrices saved with numpy.save or scipy.sparse.save_npz.
    `where` chooses the rows of one of several matrices. The columns that it names do not belong to the matrix.
    """
    return _read_cached_matrix(path, sheet, where, digest(path))


@lru_cache(maxsize=4)
def _read_cached_matrix(path: str, sheet: str | None, where: str | None, _checksum: str) -> TrustMatrix:
    """Return the matrix in a file. The checksum is only in the key of the cache, so a changed file is read again."""
    file = files.checked_path(path, _LIMITS, "")
    try:
        with with_other_sheets(file, sheet, "weights."):
            return TrustMatrix(*_read_arguments(file, path, sheet, where))
    except InputError:
        raise
    except Exception as error:  # the libraries raise many types of errors for malformed files
        raise InputError(
            f"{path}: not a valid {file.suffix} file of numbers ({' '.join(str(error).split()):.200})"
        ) from None


def of_frame(frame: Any, where: str | None = None) -> tuple[Any, Sequence[str] | None]:
    """Return the entries of a data frame and the names of the parties, which are None if the frame has no names.

    Raises InputError if the rows and the columns have different names.
    """
    frame = frame if where is None else chosen_matrix(frame, where)
    row_names, column_names = index_names(frame), index_names(frame.T)
    is_plain = frame.shape[0] == frame.shape[1] and all(dtype.kind in "biuf" for dtype in frame.dtypes)
    reading = None if is_plain else matrix_in_frame(frame)
    if reading is not None:
        entries, names, notes = reading
        if not issparse(entries):  # a sparse result has two modes, and is no trust matrix
            if notes:
                _LOG.info("trust matrix: %s", ", ".join(notes))
            return entries, names

    if row_names is None or column_names is None:
        return frame.to_numpy(), row_names or column_names
    if sorted(row_names) != sorted(column_names) or len({*row_names}) < len(row_names):
        raise InputError(
            "the rows and the columns of the trust matrix have different names, or a name occurs twice; use the same "
            "names for both"
        )
    return frame.to_numpy()[:, [column_names.index(name) for name in row_names]], row_names


def _read_arguments(file: Path, name: str, sheet: str | None, where: str | None) -> tuple[Any, ...]:
    """Return the arguments of `TrustMatrix` for the matrix in a file."""
    suffix = suffix_by_content(file) or file.suffix.lower()
    if suffix in (".npy", ".npz", ".mtx"):
        from scipy.io import mmread

        refuse_sheet(file, sheet)
        Asked(where=where).refuse(file, "no table")  # raises an error if the user gave a condition
        if suffix == ".mtx":
            return mmread(BytesIO(files.text(file).encode()), spmatrix=False), name
        matrix = matrix_in(file) if is_zipfile(file) else array_in(file)
        return matrix, name

    table = rows_of(file, sheet)
    if where is not None:
        header = None if all(map(is_amount, table.rows[0])) else table.rows[0]
        table = table.chosen(where, header, drop=True)

    # First try to read only numbers, and then a matrix with the names of the parties.
    not_square: NDArray[np.float64] | None = None
    for reading in _vary_separators(table):
        numbers = _parse_numbers(reading)
        if numbers is None:
            continue
        if numbers.shape[0] == numbers.shape[1]:
            return numbers, name, None, table.notes
        if not_square is None:
            not_square = numbers

    with_names = matrix_in_text(table, is_square=True)
    if with_names is not None:
        entries, labels, notes = with_names
        return entries, name, labels, notes
    if not_square is None:
        raise InputError(
            f"{file}: not a valid matrix of numbers; write one row on each line, such as 0.5 0.5"
        )
    return not_square, name  # `TrustMatrix` explains the mistake


def _vary_separators(table: Sheet) -> Iterator[Sheet]:
    """Yield a table, and then its forms with other separators. Only a square result shows what a comma means."""
    yield table
    for signs in ("[;,]", ";"):
        yield replace(table, text=re.sub(f"{signs}|#.*", " ", table.text), separator=None)


def _parse_numbers(table: Sheet) -> NDArray[np.float64] | None:
    """Return the entries of a table that has only numbers; None for other tables."""
    if not all(map(is_amount, chain(*table.rows[:2]))):
        return None
    rows = [row for _, row in table.numbered_rows()]
    with suppress(ValueError):
        return np.array(rows, dtype=np.float64, ndmin=2)
    if len({*map(len, rows)}) == 1:
        with suppress(ValueError):
            return np.array(with_points(chain(*rows)), dtype=np.float64).reshape(len(rows), -1)
    return None
