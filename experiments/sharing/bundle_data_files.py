"""The data files of the user's code in an archive. It has only their checksums, so its readers must supply them."""

import os
from collections.abc import Iterable
from pathlib import Path

from ..folders.file_readings import MISSING, WRITTEN, Reading, format_readings, load_readings
from ..result import Result
from ..user_code.file_paths import shorten_absolute_paths
from ..user_code.origins import list_data_files

__all__ = ["format_opened_files", "list_omitted_data_files"]


def format_opened_files(folder: Path) -> bytes:
    """Return a folder's record of opened files, with the paths at which readers can put them; empty if it has none."""
    readings = []
    for reading, public_path in _name_inputs(folder).items():
        is_below_code = not reading.portable_path.startswith(os.pardir)
        readings.append(
            reading._replace(paths=(public_path,), beside=reading.beside if is_below_code else ())
        )
    return format_readings(readings, folder)


def list_omitted_data_files(results: Iterable[Result]) -> list[str]:
    """Return the known data files of the user's code that an archive does not contain."""
    omitted: set[str] = set()
    for result in results:
        manifest = result.manifest
        inputs = _name_inputs(result.folder)
        opened = {path for reading, path in inputs.items() if reading.checksum != MISSING}
        known_paths = (*manifest.get("files", ()), *manifest.get("source", ()), *opened)
        known_names = {Path(path).name for path in known_paths}
        omitted |= opened | (set(list_data_files(manifest["identity"])) - known_names)
    return sorted(omitted)


def _name_inputs(folder: Path) -> dict[Reading, str]:
    """Return the readings of inputs, each with a relative path that shows none of the author's other folders."""
    readings = load_readings(folder)
    outputs = {reading.locate() for reading in readings if reading.checksum == WRITTEN}
    inputs = [reading for reading in readings if reading.locate() not in outputs]

    short_paths = shorten_absolute_paths({reading.paths[0] for reading in inputs if _is_distant(reading)})
    return {reading: short_paths.get(reading.paths[0], reading.shown_path) for reading in inputs}


def _is_distant(reading: Reading) -> bool:
    """Return whether the code gave an absolute path that leads out of the working directory."""
    is_outside = Path(reading.shown_path).is_absolute() or reading.shown_path.startswith(os.pardir)
    return is_outside and Path(reading.paths[0]).is_absolute()
