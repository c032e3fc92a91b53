"""Stored levels: the values for which the cells of a frame stand. All analysis reads the cells of factors here.

A *level* is a value that a sweep gave to a factor. Each cell holds exactly one level, usually as it is. But a cell such
as "None" or "[1, 2]" has two *readings*: the Python value and the text. The manifest of the results folder can tell
which was meant. Otherwise, the readings are tried in turn.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import islice, product
from pathlib import Path
from typing import Any, TypeVar

from ...core.errors import InputError
from ...experiments.designs.levels import list_possible_levels_of_cell
from ...experiments.folders.file_names import MANIFEST
from ...experiments.folders.manifest import read_manifest_and_layout

__all__ = ["build_from_cells", "list_cell_levels"]

T = TypeVar("T")

_MAX_READINGS = 64  # largest number of ways to read a row


def list_cell_levels(row: Mapping[Any, Any], column: str) -> list[Any]:
    """Return the levels for which a cell can stand, the most likely one first.

    If the row names its results folder, the manifest says whether the level was a text.

    >>> list_cell_levels({"deadline": "None"}, "deadline")
    [None, 'None']
    """
    readings = list_possible_levels_of_cell(row[column])
    folder = row.get("results_folder")
    if len(readings) > 1 and isinstance(folder, str):
        with suppress(OSError):  # the folder can have moved
            modified = (Path(folder) / MANIFEST).stat().st_mtime_ns
            if row[column] in _read_text_levels(folder, modified).get(column, ()):
                return [row[column]]
    return readings


def build_from_cells(
    make: Callable[[dict[str, Any]], T], row: Mapping[Any, Any], columns: Sequence[str]
) -> T:
    """Return ``make({column: level, ...})`` for a row. If this raises InputError, try the other readings."""
    readings_by_column = [list_cell_levels(row, column) for column in columns]
    first, *others = islice(product(*readings_by_column), _MAX_READINGS)
    try:
        return make(dict(zip(columns, first, strict=True)))
    except InputError:
        for levels in others:
            with suppress(InputError):
                return make(dict(zip(columns, levels, strict=True)))
        raise  # the error of the most likely reading


@lru_cache(maxsize=16)
def _read_text_levels(folder: str, _modified: int) -> dict[str, set[str]]:
    """Return the levels of each factor that are texts. The time of the last change only renews the cache."""
    manifest, _ = read_manifest_and_layout(Path(folder))
    texts_by_factor = {}
    for factor, levels in manifest["identity"]["factors"].items():
        texts_by_factor[factor] = {level for level in levels if isinstance(level, str)}
    return texts_by_factor
