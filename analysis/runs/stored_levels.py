"""Stored levels: the values for which the cells of a frame stand. All analysis reads the cells of factors here.

A *level* is a value that a sweep gave to a factor. Each cell holds exactly one level, usually as it is. But a cell such
as "None" or "[1, 2]" has two *readings*: the Python value and the text. The manifest of the results folder can tell
which was meant, and also whether "ring" was typed as ``ring(n=20)``. Otherwise, the readings are tried in turn.
"""

from collections.abc import Callable, Hashable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from itertools import islice, product
from pathlib import Path
from typing import Any

import numpy as np

from ...core.errors import InputError, SettingWarning
from ...core.user_line import warn_at_user_line
from ...experiments.designs.level_forms import level_to_label, list_possible_levels_of_cell
from ...experiments.folders.file_names import MANIFEST
from ...experiments.folders.manifest_keys import Manifest
from ...experiments.folders.restored_levels import list_ambiguous_factors, restore_typed_level
from ...experiments.storage.manifest import get_stored_files, read_manifest_and_layout
from ...experiments.user_code.file_paths import renamed
from .python_networks import prefer_own_networks

__all__ = ["build_from_cells", "find_former_settings_of_row", "list_cell_levels", "warn_of_lost_types"]


_MAX_READINGS = 64  # largest number of ways to read a row


def list_cell_levels(row: Mapping[Any, Any], column: str) -> list[Any]:
    """Return the levels for which a cell can stand, the most likely one first.

    If the row names its results folder, the manifest says how the level was typed. A network that was made in Python
    remains a text, and the caller must build it before reading the next row.

    >>> list_cell_levels({"deadline": "None"}, "deadline")
    [None, 'None']
    """
    prefer_own_networks(row, column)
    return _read_typed_levels(row, column, lambda _: None) or list_possible_levels_of_cell(row[column])


def warn_of_lost_types(row: Mapping[Any, Any]) -> None:
    """Warn if a level of a row was a value of the user's class, and this class is not imported."""
    for column in row:
        losses: list[str] = []
        _read_typed_levels(row, column, losses.append)
        for loss in losses:
            warn_at_user_line(f"{column}: {loss}", SettingWarning)


def _read_typed_levels(row: Mapping[Any, Any], column: str, report_loss: Callable[[str], None]) -> list[Any]:
    """Return a list with the level that the folder gives for a cell; empty if the cell must speak for itself."""
    folder = row.get("results_folder")
    if not isinstance(folder, str):
        return []

    with suppress(OSError, InputError):  # the folder can have moved, and a level can need a missing class
        modified = (Path(folder) / MANIFEST).stat().st_mtime_ns
        manifest, places = _locate_doubtful_cells(folder, modified)
        place = places.get(column, {}).get(row[column]) if isinstance(row[column], Hashable) else None
        if place is not None:
            return [restore_typed_level(manifest, column, place, report_loss=report_loss)]
    return []


def find_former_settings_of_row(row: Mapping[Any, Any]) -> dict[str, Any]:
    """Return the former defaults that the run of a row needs, but that no column has."""
    folder = row.get("results_folder")
    if isinstance(folder, str):
        with suppress(OSError, InputError):  # the folder can have moved
            modified = (Path(folder) / MANIFEST).stat().st_mtime_ns
            factors, by_cells = _index_former_settings(folder, modified)
            return by_cells.get(tuple(str(row.get(factor)) for factor in factors), {})
    return {}


@lru_cache(maxsize=16)
def _index_former_settings(
    folder: str, _modified: int
) -> tuple[list[str], dict[tuple[str, ...], dict[str, Any]]]:
    """Return the factors of a folder, and the former defaults of each point by the texts of its cells."""
    manifest, layout = read_manifest_and_layout(Path(folder))
    by_point = manifest["plan"].get("former_settings")
    if not by_point:
        return [], {}

    factors = [*layout.design.levels]
    names = get_stored_files(Path(folder), manifest).name_levels_without_absolute_paths(layout.design)
    by_cells = {}
    for shown in (layout, replace(layout, names=names)):  # reports hide absolute paths
        columns = shown.settings_of(np.arange(0, layout.total, layout.replicates, dtype=np.int64))
        for point, settings in enumerate(by_point):
            by_cells[tuple(str(columns[factor][point].as_py()) for factor in factors)] = settings
    return factors, by_cells


def build_from_cells[T](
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
def _locate_doubtful_cells(folder: str, _modified: int) -> tuple[Manifest, dict[str, dict[Any, int]]]:
    """Return the manifest, and for each factor the places of the levels that their cells alone do not show.

    The time of the last change only renews the cache.
    """
    manifest, layout = read_manifest_and_layout(Path(folder))
    ambiguous = list_ambiguous_factors(manifest)
    files = get_stored_files(Path(folder), manifest)
    short_texts = files.name_levels_without_absolute_paths(layout.design)
    other_paths = files.name_other_paths(layout.design)
    places: dict[str, dict[Any, int]] = {}
    for factor, labels in manifest["plan"]["factors"].items():
        places[factor] = {}
        contents = manifest["identity"]["factors"][factor]
        for place, (label, content) in enumerate(zip(labels, contents, strict=False)):
            is_text = isinstance(content, str) and content == label
            if is_text or factor in ambiguous:
                cell = level_to_label(label)
                is_text_column = layout.columns["runs"][factor].dtype == "str"
                places[factor].setdefault(str(cell) if is_text_column else cell, place)
            # Reports hide the folders of a path, but the user's model needs them to open the file.
            if renamed(label, other_paths) != label:
                places[factor][short_texts[str(label)]] = place
    return manifest, places
