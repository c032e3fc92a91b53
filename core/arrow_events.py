"""Audit events for pyarrow, whose compiled code opens files without telling Python.

The wrappers replace functions that pyarrow itself looks up at each call. They therefore also work after a user has
imported a writer by its name. Apart from the event, they change nothing.
"""

import os
import sys
from collections.abc import Callable
from functools import cache, wraps
from types import FrameType
from typing import Any

lazy from pyarrow import dataset, fs, lib, parquet, util

__all__ = ["ARROW_OPEN", "ARROW_READ", "announce_arrow_files", "announce_arrow_paths"]

ARROW_OPEN = "accord.arrow_open"
"""The event for a path that pyarrow is about to open, perhaps in order to write."""

ARROW_READ = "accord.arrow_read"
"""The event for a file or a folder that pyarrow is known only to read."""


def announce_arrow_files() -> None:
    """Let pyarrow raise an audit event before it can write a file. Call this only once."""
    announce_arrow_paths()
    parquet.ParquetWriter.__init__ = _announce_writer(parquet.ParquetWriter.__init__)
    dataset._filesystemdataset_write = _announce_writer(dataset._filesystemdataset_write)


@cache
def announce_arrow_paths() -> None:
    """Let pyarrow raise an audit event for each path that it reads or writes."""
    # CSV, Feather, IPC, ORC and plain streams all encode their path with this function, but so do their readers.
    encode = lib.encode_file_path

    @wraps(encode)
    def encode_path(path: Any) -> Any:
        sys.audit(ARROW_READ if _is_reader(sys._getframe(1)) else ARROW_OPEN, path)
        return encode(path)

    def stringify_path(path: Any) -> Any:  # of a Parquet file or a data set
        sys.audit(ARROW_READ if _is_reader(sys._getframe(2)) else ARROW_OPEN, path)
        return util._stringify_path(path)

    lib.encode_file_path = encode_path
    fs._stringify_path = stringify_path


def _announce_writer(write: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a function whose second argument is the path or the stream to which it writes."""

    @wraps(write)
    def write_file(first: Any, where: Any, *arguments: Any, **options: Any) -> Any:
        if isinstance(where, str | os.PathLike):
            sys.audit("open", where, "w", os.O_WRONLY)
        return write(first, where, *arguments, **options)

    return write_file


def _is_reader(caller: FrameType) -> bool:
    """Return whether a caller is known only to read. A direct call of compiled code does not show its purpose."""
    package = caller.f_globals.get("__name__", "").partition(".")[0]
    return package in ("accord", "pyarrow") and "write" not in caller.f_code.co_qualname.lower()
