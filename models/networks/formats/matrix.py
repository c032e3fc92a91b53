"""Adjacency matrices in binary files: numpy's .npy and .npz, and scipy's sparse .npz.

Pickled objects are never loaded.
"""

import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

import numpy as np
lazy from scipy.sparse import load_npz

from ....core.errors import InputError
from ..network import Network, require_room
from .edges import of_matrix
from .stacks import refuse_stack_in_array

__all__ = ["ARRAY_BYTES", "array_in", "matrix_in", "read"]

ARRAY_BYTES: Final = 4 * 2**30
"""Maximum size of a file with an array, a table or a list of edges, in bytes."""


def read(file: Path, weight: str | None = "weight", directed: bool | None = None) -> Network:
    """Read the network of an adjacency matrix that was saved with numpy or with scipy.sparse.save_npz.

    `of_matrix` explains the parameters.
    """
    with file.open("rb") as stream:
        is_archive = stream.read(2) == b"PK"  # an .npz file is a ZIP archive
    matrix = matrix_in(file) if is_archive else array_in(file)
    refuse_stack_in_array(file, matrix)
    return of_matrix(file, matrix, weight, directed)


def array_in(file: Path) -> Any:
    """Return an array that was saved with numpy.save. Pickled objects are never loaded."""
    with _refuse_invalid_content(file):
        return np.load(file, mmap_mode="r", allow_pickle=False)


def matrix_in(file: Path) -> Any:
    """Return a matrix that was saved with scipy.sparse.save_npz or numpy.savez. Pickled objects are never loaded."""
    with _refuse_invalid_content(file):
        with zipfile.ZipFile(file) as archive:
            unpacked_bytes = sum(member.file_size for member in archive.infolist())
        with np.load(file, allow_pickle=False) as arrays:
            names = arrays.files
            shape = arrays["shape"] if "shape" in names else ()
    if unpacked_bytes > ARRAY_BYTES:
        raise InputError(
            f"{file}: the unpacked size of {unpacked_bytes:.2g} bytes exceeds the limit of {ARRAY_BYTES:.2g}",
            "use a smaller matrix",
        )
    if "format" in names:  # scipy stores the format of a sparse matrix as an array with this name
        require_room(str(file), nodes=max(shape, default=0), edges=0)
        with _refuse_invalid_content(file):
            matrix: Any = load_npz(file)
            if hasattr(matrix, "check_format"):  # an invalid index could read memory outside the arrays
                matrix.check_format(full_check=True)
            return matrix
    if len(names) == 1:
        with _refuse_invalid_content(file), np.load(file, allow_pickle=False) as arrays:
            return arrays[names[0]]
    raise InputError(
        f"{file}: the file has {len(names)} arrays ({', '.join(names)})", "save only the adjacency matrix"
    )


@contextmanager
def _refuse_invalid_content(file: Path) -> Iterator[None]:
    """Turn the errors of loading a file into an InputError of one line."""
    try:
        yield
    except (OSError, EOFError, KeyError, ValueError, TypeError, zipfile.BadZipFile, zlib.error) as error:
        reason = " ".join(str(error).split())
        raise InputError(
            f"{file}: not a valid {file.suffix} file of numbers ({reason:.200})",
            "write it with numpy.save or scipy.sparse.save_npz",
        ) from None
