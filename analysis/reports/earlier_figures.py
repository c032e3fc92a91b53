"""The figures that earlier reports of a sweep have left in a folder.

A new report links those that show the same runs. In the results folder, it removes those whose runs have changed. It
does neither with a figure that the user has made or edited.
"""

from hashlib import sha256
from pathlib import Path

from ...core.file_record import Entry
from ...core.files_in_use import retry_while_in_use
from ...experiments.result import Result
from ...experiments.storage.outputs import open_own_files

__all__ = ["hash_runs", "list_figures_of_runs", "remove_outdated_figures"]


def hash_runs(result: Result) -> str:
    """Return a checksum that changes if a sweep gains runs, or if their status changes. Selections do not count."""
    whole = result._find_whole()
    runs = whole.runs[["run", "model", *whole.factors, "replicate", "seed", "status"]]
    return sha256(runs.to_csv(index=False, lineterminator="\n").encode(errors="replace")).hexdigest()[:16]


def list_figures_of_runs(folder: Path, runs: str) -> list[str]:
    """Return the names of accord's own figures of the runs with this checksum."""
    paths = [path for path, entry in _find_own_figures(folder).items() if entry.runs == runs]
    return [path.stem for path in paths if path.suffix == ".png"]


def remove_outdated_figures(folder: Path, runs: str) -> None:
    """Remove accord's own figures of an earlier state of a results folder, whose runs now have this checksum."""
    for path, entry in _find_own_figures(folder).items():
        if entry.is_beside_runs and entry.runs != runs:
            retry_while_in_use(path.unlink, missing_ok=True)


def _find_own_figures(folder: Path) -> dict[Path, Entry]:
    own_files = open_own_files(folder)
    entries = {path: own_files.find_entry(f"figures/{path.name}") for path in folder.glob("figures/*")}
    return {path: entry for path, entry in entries.items() if entry is not None}
