"""Stored files: copies of the user's files that runs read. Runs can be repeated even if a file changes or is deleted.

A run file contains its copies. A folder of results has them as ``files/CHECKSUM/NAME``. CHECKSUM is the beginning of
the SHA-256 checksum of the file, and NAME is the name of the file, changed if Windows does not allow it. Files that
are larger than `LIMIT` have only a checksum. A text file counts as unchanged if only its line ends differ, because git
converts them.
"""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path, PureWindowsPath
from typing import Any, Self

from ...core.errors import InputError
from ...core.text_form import texts_in_quotes, written
from ...core.whole_files import store_copy
from ...models.files import as_recorded, has_checksum, line_end_digests
from ...models.files.safe_names import file_name, with_same_suffix
from ..designs.design import Design
from ..user_code.file_checksums import collect_file_checksums, with_checksums
from ..user_code.file_paths import renamed, replace_paths, shorten_absolute_paths
from ..user_code.separators import unify_path

__all__ = ["LIMIT", "NO_FILES", "StoredFiles", "contents"]

LIMIT = 16 * 2**20
"""Largest size of a copy, in bytes. It suffices for any file of a bargain or a market, and for a million edges."""

_ABSOLUTE = re.compile(r"(?:[A-Za-z]:[/\\]|/[^/\n]+/)[^\n]+")
"""An absolute path of Windows or Unix. A text such as "/s", which has no folder, need not be a path."""

# Canonical settings are the JSON values with which a manifest records levels. In them, an object that reads a file has
# the form {"name": "file", "path": "a.csv", "sha256": "3fa9..."}.


@dataclass(frozen=True)
class StoredFiles:
    """The user's files that some runs read.

    The copies are in the subfolder ``files`` of `folder`. `checksums` has the SHA-256 checksum of each file, by its
    path in the settings of the runs.
    """

    folder: Path
    checksums: Mapping[str, str]

    @classmethod
    def of(cls, folder: Path, factors: Any, sums: Mapping[str, str] | None = None) -> Self:
        """Return the files of runs, from the canonical form of their factors."""
        # `sums` has the checksum of each file by its path, if the caller already knows them
        return cls(folder, sums or collect_file_checksums(factors))

    @classmethod
    def named_in(cls, texts: Iterable[str]) -> Self:
        """Return the files whose absolute paths are in some texts, such as levels. Their checksums are unknown.

        >>> StoredFiles.named_in(["file(path='/data/a.csv')", "/data/b.csv", "karate"]).names
        {'/data/a.csv': 'a.csv', '/data/b.csv': 'b.csv'}
        """
        candidates = (candidate for text in texts for candidate in (text, *texts_in_quotes(text)))
        return cls(Path(), {path: "" for path in candidates if _ABSOLUTE.fullmatch(path)})

    def copy(self, path: str) -> Path:
        """Return the path at which the copy of a file is stored, if there is one."""
        copy = self.folder / self.place(path)
        # Earlier versions stored a copy under its original name, even if Windows does not allow this name.
        old_copy = copy.parent / Path(path).name
        with suppress(OSError):  # this system can refuse the name too
            if old_copy != copy and old_copy.is_file():
                return old_copy
        return copy

    def place(self, path: str, taken: Iterable[str] = ()) -> str:
        r"""Return the path of a new copy, relative to the folder. Its name differs from the names in `taken`.

        The path and the checksum can come from another system, or be of unknown origin.

        >>> StoredFiles(Path(), {r"data\net.csv": "3fa9"}).place(r"data\net.csv")
        'files/3fa9/net.csv'
        """
        name = with_same_suffix(PureWindowsPath(path).name, taken)
        return f"files/{file_name(self.checksums[path][:16])}/{name}"

    @property
    def without_copy(self) -> list[str]:
        """The paths of the files of which no intact copy is stored."""
        checksums = self.checksums
        return [path for path in checksums if not has_checksum(str(self.copy(path)), checksums[path])]

    def store(self, contents: Mapping[str, bytes]) -> None:
        """Write the copies that are missing or damaged. `contents` has the content of each file, by path.

        Raises InputError if the content of a file does not have the recorded checksum.
        """
        for path, current_content in contents.items():
            # restore the line ends with which the file has its checksum; None if it differs in more than these
            content = as_recorded(current_content, self.checksums.get(path))
            if content is None:
                raise InputError(
                    f"the content of {path} does not have the recorded SHA-256 checksum; do not change the file while "
                    "it is stored"
                )
            copy = self.copy(path)
            if not has_checksum(str(copy), self.checksums[path]):
                store_copy(copy, content)

    def replace_changed_files_by_copies(self, settings: Any, *, exact: bool = True) -> Any:
        """Return settings in which copies replace the files that have changed or are missing.

        `settings` is a text, an object, or a list or mapping of settings. If such a file has no copy, `exact` raises
        InputError. Without `exact`, the settings keep its path.
        """
        if not self.checksums:
            return settings
        # Settings can name a file by its recorded path, or by its shorter name in frames.
        path_by_name = {path: path for path in self.checksums}
        path_by_name |= {name: path for path, name in self.names.items()}
        # If a file is missing, a tab in its name is read back as a backslash and a "t". Accept this spelling too,
        # which is the `repr` of the name without its quotes.
        path_by_escaped_name = {repr(name)[1:-1]: path for name, path in path_by_name.items()}
        path_by_name = path_by_escaped_name | path_by_name

        def locate(name: str) -> str:
            return self._choose_file_or_copy(path_by_name[name], exact) if name in path_by_name else name

        return replace_paths(settings, locate)

    def restore_original_paths(self, settings: Any) -> Any:
        """Return settings with the original paths and checksums instead of those of copies.

        This reverses `replace_changed_files_by_copies`.
        """
        path_by_copy = {str(self.copy(path)): path for path in self.checksums}
        if not path_by_copy:
            return settings
        restored = replace_paths(settings, lambda path: path_by_copy.get(path, path))
        return self.with_recorded_checksums(restored)

    def with_recorded_checksums(self, settings: Any) -> Any:
        """Return canonical settings with the recorded checksums of those files that only have other line ends."""
        return with_checksums(settings, self.recorded_checksum) if self.checksums else settings

    def find_recorded_path(self, path: str) -> str:
        """Return a path with the separators with which it was recorded; unchanged if it was not recorded."""
        return path if path in self.checksums else self._by_unified_path.get(unify_path(path), path)

    @cached_property
    def _by_unified_path(self) -> dict[str, str]:
        """The recorded paths, by their form that is the same with the separators of Windows and of Unix."""
        return {unify_path(path): path for path in self.checksums}

    def recorded_checksum(self, path: str, found: str) -> str:
        """Return the recorded checksum of a file if only its line ends have changed, and otherwise `found`."""
        path = self.find_recorded_path(path)
        recorded = self.checksums.get(path, found)
        is_same_content = found == recorded or found in self._compute_line_end_checksums(path)
        return recorded if is_same_content else found

    def with_unix_checksums(self, settings: Any) -> Any:
        """Return recorded settings with checksums that do not depend on the line ends of the files."""
        unix_by_recorded = {}
        for path, recorded in self.checksums.items():
            if digests := self._compute_line_end_checksums(path):
                unix_checksum, _ = digests
                unix_by_recorded[recorded] = unix_checksum
        if not unix_by_recorded:
            return settings
        return with_checksums(settings, lambda _, checksum: unix_by_recorded.get(checksum, checksum))

    def intact(self, path: str) -> Path | None:
        """Return the copy of a file, or else the file itself, if it has the recorded content."""
        candidates = self.copy(path), Path(path).expanduser(), Path(unify_path(path)).expanduser()
        return next((file for file in candidates if has_checksum(str(file), self.checksums[path])), None)

    def _compute_line_end_checksums(self, path: str) -> tuple[str, ...]:
        """Return the checksums of a file with the line ends of Unix and of Windows; none without an intact version."""
        file = self.intact(path) if path in self.checksums else None
        return () if file is None else line_end_digests(file)

    @cached_property
    def names(self) -> dict[str, str]:
        """The name of each absolute path in frames and reports. It distinguishes files with the same name.

        >>> StoredFiles(Path(), {"/data/a.csv": "3fa9"}).names
        {'/data/a.csv': 'a.csv'}
        >>> StoredFiles(Path(), {"/data/2024/a.csv": "3fa9", "/data/2025/a.csv": "0b11"}).names
        {'/data/2024/a.csv': '2024/a.csv', '/data/2025/a.csv': '2025/a.csv'}
        """
        return shorten_absolute_paths(self.checksums)

    def is_named_in(self, text: str) -> bool:
        """Return whether a text contains the absolute path of one of the files, with or without quotes."""
        # `written` gives a path the quotes and escapes that it has in the text of a level
        return any(path in text or written(path) in text for path in self.names)

    def shown(self, content: Any) -> Any:
        """Return a text, or JSON values with texts, with the `names` of files instead of absolute paths."""
        return renamed(self.original_text(content), self.names)

    def name_levels_without_absolute_paths(self, design: Design) -> dict[str, str]:
        """Return the text in frames of each level whose own text has an absolute path."""
        names = self.name_all_paths(design)
        if not names:
            return {}
        texts = _collect_texts(design)
        shown_by_text = {text: renamed(self.original_text(text), names) for text in texts}
        return {text: shown for text, shown in shown_by_text.items() if shown != text}

    def name_all_paths(self, design: Design) -> dict[str, str]:
        """Return the `names` of the files, and those of the other absolute paths in the levels."""
        return self.names | self.name_other_paths(design)

    def name_other_paths(self, design: Design) -> dict[str, str]:
        """Return a short name for each absolute path in the levels that is no stored file, but a plain text.

        The user's model can have such a parameter, and open the file itself.
        """
        texts = {self.original_text(text) for text in _collect_texts(design)}
        other_paths = self.named_in(texts).checksums.keys() - self.checksums.keys()
        return shorten_absolute_paths(other_paths, taken={*texts, *self.names.values()})

    def original_text(self, content: Any) -> Any:
        """Return a text, or JSON values with texts, in which the original paths replace the paths of the copies."""
        return renamed(content, {str(self.copy(path)): path for path in self.checksums})

    def _choose_file_or_copy(self, path: str, exact: bool) -> str:
        """Return the path of a file if it is unchanged, and otherwise that of its copy."""
        if has_checksum(path, self.checksums[path]):
            return path
        copy = self.copy(path)
        if has_checksum(str(copy), self.checksums[path]):
            return str(copy)
        if exact:
            raise InputError(
                f"{path} has changed or is missing, and no copy of it was stored",
                f"restore the file with the SHA-256 checksum {self.checksums[path]}",
            )
        return path


NO_FILES = StoredFiles(Path(), {})
"""For runs that read no files of the user."""


def _collect_texts(design: Design) -> set[str]:
    """Return the texts of the levels that can contain a path."""
    all_levels = (level for levels in design.levels.values() for level in levels)
    return {str(level) for level in all_levels if not isinstance(level, int | float)}


def contents(paths: Iterable[str]) -> dict[str, bytes]:
    """Return the content of each file that is not larger than `LIMIT`, by path."""
    files = {path: Path(path).expanduser() for path in paths}
    return {path: file.read_bytes() for path, file in files.items() if file.stat().st_size <= LIMIT}
