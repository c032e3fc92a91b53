"""accord replaces only the files that it wrote. This rule covers every output whose name the user did not choose.

A file is accord's *own* if the record of its folder has its present checksum. Anything else in the place of a new file
is an *obstacle*: a file of the user, a file that was edited, a folder, or a link. In a results folder, the obstacles
move to a subfolder such as ``set-aside-1``. Any other folder belongs to the user, whose paper may need these files
where they are. There, accord refuses to write anything.
"""

import os
from collections.abc import Mapping, Sequence
from logging import getLogger
from pathlib import Path
from typing import Final

from .errors import InputError
from .file_record import Entry, FileRecord, hash_content
from .files_in_use import retry_while_in_use
from .whole_files import replace_file

__all__ = ["ASIDE", "OwnFiles"]

ASIDE: Final = "set-aside"

_LOG = getLogger(__name__)
_MAX_NAMED_FILES = 3


class OwnFiles:
    """The files that accord writes to a folder. Their names are relative to it, such as "tables/means.csv".

    Parameters
    ----------
    folder
        The folder, which need not exist yet.
    results
        The resolved path of the results folder that is or contains `folder`, if there is one. It keeps the record.
    """

    def __init__(self, folder: Path, results: Path | None = None) -> None:
        self.folder = folder
        self._is_in_results = results is not None
        self._record = FileRecord(results or folder)
        self._prefix = Path() if results is None else folder.resolve().relative_to(results)

    def find_entry(self, name: str) -> Entry | None:
        """Return the record's entry for a file; None unless the file is accord's own."""
        return self._record.find_entry(self._name_in_record(name))

    def check_files(self, contents: Mapping[str, bytes | None]) -> None:
        """Raise InputError if `write_files` would refuse these files. A content that is not yet known is None."""
        obstacles = [] if self._is_in_results else self._find_obstacles(contents)
        if obstacles:
            paths = _list_names([str(self.folder / name) for name in obstacles])
            them = "it" if len(obstacles) == 1 else "them"
            raise InputError(
                f"accord does not replace {paths}, which it did not write, or which you have edited",
                f"move or rename {them}, or choose another folder for the output",
            )

    def write_files(
        self, contents: Mapping[str, bytes], runs: str = "", *, is_beside_runs: bool = False
    ) -> None:
        """Write and record files, or raise InputError and write none. `Entry` explains the further arguments."""
        self.check_files(contents)
        self.folder.mkdir(parents=True, exist_ok=True)
        obstacles = self._find_obstacles(contents)
        if obstacles:
            self._move_aside(obstacles)

        self._record.add_entries(
            Entry(self._name_in_record(name), hash_content(content), runs, is_beside_runs)
            for name, content in contents.items()
        )
        for name, content in contents.items():
            _write_file(self.folder / name, content)

    def _name_in_record(self, name: str) -> str:
        return (self._prefix / name).as_posix()

    def _find_obstacles(self, contents: Mapping[str, bytes | None]) -> list[str]:
        obstacles = {self._find_obstacle(name, content) for name, content in contents.items()}
        return sorted(name for name in obstacles if name is not None)

    def _find_obstacle(self, name: str, content: bytes | None) -> str | None:
        """Return the name of what is in the place of a new file, or of its subfolder."""
        for subfolder in Path(name).parents[:-1]:
            if os.path.lexists(self.folder / subfolder) and not (self.folder / subfolder).is_dir():
                return subfolder.as_posix()
        if not os.path.lexists(self.folder / name) or self.find_entry(name):
            return None
        # nothing is lost if the file already has the new content
        if content is not None and self._record.hash_file(self._name_in_record(name)) == hash_content(
            content
        ):
            return None
        return name

    def _move_aside(self, names: Sequence[str]) -> None:
        aside = _choose_folder_aside(self._record.folder, [self._name_in_record(name) for name in names])
        moved = []
        try:
            for name in names:
                place = aside / self._name_in_record(name)
                place.parent.mkdir(parents=True, exist_ok=True)
                retry_while_in_use((self.folder / name).rename, place)
                moved.append(name)
        finally:  # the user must also learn of the files that moved before an error
            if moved:
                _LOG.warning(
                    "accord has moved %s to %s, because it replaces only its own recorded and unedited files",
                    _list_names(moved),
                    aside.relative_to(Path.cwd()) if aside.is_relative_to(Path.cwd()) else aside,
                )


def _choose_folder_aside(results: Path, names: Sequence[str]) -> Path:
    """Return the first of the subfolders ``set-aside-1``, ``set-aside-2`` and so on in which these names are free."""
    number = 1
    while not all(_is_free(results, Path(f"{ASIDE}-{number}", name)) for name in names):
        number += 1
    return results / f"{ASIDE}-{number}"


def _is_free(folder: Path, name: Path) -> bool:
    """Return whether a path in a folder is unused, and no file or link is on the way to it."""
    way = [folder / subfolder for subfolder in name.parents[:-1]]
    is_blocked = any(step.is_symlink() or step.is_file() for step in way)
    return not is_blocked and not os.path.lexists(folder / name)


def _write_file(path: Path, content: bytes) -> None:
    """Write a file in one step, because half of a file would look edited."""
    path.parent.mkdir(parents=True, exist_ok=True)
    replace_file(path, lambda file: file.write(content), synced=False)


def _list_names(names: Sequence[str]) -> str:
    listed = ", ".join(names[:_MAX_NAMED_FILES])
    omitted = len(names) - _MAX_NAMED_FILES
    return f"{listed} and {omitted:,} more" if omitted > 0 else listed
