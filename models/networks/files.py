"""Read networks from files. The beginning or the suffix of a file determines its format. All others are tables.

`docs/files.md` describes all formats.

Each error message has one line. It names the file and, if possible, the line in the file.
"""

from dataclasses import replace
from functools import lru_cache
from importlib import import_module
from pathlib import Path
from typing import Final

from ...core.errors import InputError
from .. import files
from ..files import unpacking
from ..spreadsheets.sources import refuse_encoding
from .formats.checks import without_errors
from .formats.columns import Asked
from .formats.matrix import ARRAY_BYTES
from .formats.recognition import GRAPHS, TABLES, suffix_by_content
from .network import Network

__all__ = ["SUFFIXES", "checked_path", "digest", "read"]

_GRAPH_BYTES: Final = 512 * 2**20  # a reader needs up to ten times as much memory as the file has bytes

_READERS: Final = GRAPHS | TABLES
_LIMITS: Final = {
    **dict.fromkeys(GRAPHS, (_GRAPH_BYTES, "an edge list, a table or a matrix")),
    **dict.fromkeys(TABLES, (ARRAY_BYTES, "a part of it")),
}
SUFFIXES: Final = frozenset({*_READERS, *unpacking.SUFFIXES})


def read(
    path: str,
    *,
    weight: str | None = "weight",
    directed: bool | None = None,
    asked: Asked | None = None,
    encoding: str | None = None,
) -> Network:
    """Read a network from a file. `Edges.network` explains the parameters.

    The networks of the last four files are cached until these files change. Raises InputError if the file is missing,
    unreadable, empty, malformed or too large, or does not contain a network.
    """
    file = checked_path(path)
    refuse_encoding(file, encoding)
    try:
        with files.use_encoding(encoding):
            return _read(path, weight, directed, asked or Asked(), encoding, files.digest(file))
    except MemoryError:
        raise InputError(
            f"{path}: the file is too large for this machine's memory", "use a part of it"
        ) from None


@lru_cache(maxsize=4)
def _read(
    path: str, weight: str | None, directed: bool | None, asked: Asked, _encoding: str | None, _checksum: str
) -> Network:
    file = Path(path).expanduser()
    suffix = _format(path, file)
    kind = "table" if asked.ends and suffix == ".adjlist" else _READERS[suffix]
    reader = import_module(f"{__package__}.formats.{kind}")
    if kind in ("table", "neighbours"):
        return without_errors(replace(reader.read(file, weight, directed, asked), name=path))
    asked.refuse(path, f"a {suffix} file and no table")
    network: Network = reader.read(file, weight, directed)
    return replace(network, name=path)


def digest(path: str) -> str:
    """Return the SHA-256 of a file's bytes, in hexadecimal digits."""
    return files.digest(checked_path(path))


def checked_path(path: str) -> Path:
    """Return the path of a file. The file must exist, be readable, have a known format and not be too large."""
    suffix = _suffix(path)
    # first check whether this process may read the file, because its beginning can show the format
    file = files.checked_path(path, _LIMITS, suffix)
    return files.checked_path(path, _LIMITS, _format(path, file))


def _format(path: str, file: Path) -> str:
    """Return the suffix that is usual for the format of a file."""
    return suffix_by_content(file) or _suffix(path)


def _suffix(path: str) -> str:
    """Return the suffix of a path without that of its compression. A file with an unknown suffix is a table."""
    file = Path(path)
    file = file.with_suffix("") if file.suffix.lower() in unpacking.SUFFIXES else file
    return file.suffix.lower() if file.suffix.lower() in _READERS else ".txt"
