"""The checksums of the user's files in canonical settings."""

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from types import NoneType
from typing import Any

from ...models.files import line_end_digests

__all__ = ["collect_file_checksums", "line_end_variants", "with_checksums"]

_SCALARS = (str, int, float, NoneType)


def collect_file_checksums(settings: Any) -> dict[str, str]:
    """Return the checksums of the files in canonical settings, by path.

    An object that reads a file has the keys `path` and `sha256` in its canonical form.

    >>> collect_file_checksums({"network": [{"name": "file", "path": "a.csv", "sha256": "3fa9"}]})
    {'a.csv': '3fa9'}
    """
    checksums: dict[str, str] = {}
    values: Iterable[Any] = ()
    if isinstance(settings, list | tuple):
        values = settings
    elif isinstance(settings, Mapping):
        if "sha256" in settings:
            checksums.update(_list_own_files(settings))
        values = settings.values()
    for value in values:
        if not isinstance(value, _SCALARS):  # this saves a call for most values
            checksums |= collect_file_checksums(value)
    return checksums


def line_end_variants(settings: Any) -> list[Any]:
    """Return canonical settings as they are, and as they were if all files had the line ends of Unix or of Windows."""
    unix_checksums: dict[str, str] = {}
    windows_checksums: dict[str, str] = {}
    for path in collect_file_checksums(settings):
        unix_checksums[path], windows_checksums[path] = line_end_digests(Path(path).expanduser())
    with_unix_line_ends = with_checksums(settings, lambda path, _: unix_checksums[path])
    with_windows_line_ends = with_checksums(settings, lambda path, _: windows_checksums[path])
    return [settings, with_unix_line_ends, with_windows_line_ends]


def with_checksums(settings: Any, replace: Callable[[str, str], str]) -> Any:
    """Return canonical settings with other checksums. `replace` gets the path and the checksum of each file."""
    if isinstance(settings, list):
        return [with_checksums(value, replace) for value in settings]
    if not isinstance(settings, Mapping):
        return settings
    new = {key: with_checksums(value, replace) for key, value in settings.items()}
    checksums = [replace(path, checksum) for path, checksum in _list_own_files(settings)]
    if checksums:
        is_single_checksum = isinstance(settings["sha256"], str)
        new["sha256"] = checksums[0] if is_single_checksum else checksums
    return new


def _list_own_files(part: Mapping[str, Any]) -> list[tuple[str, str]]:
    """Return the path and the checksum of each file that an object reads itself, from its canonical form.

    The main file is under "path", or under "prompts" for a language model. A domain can have more files, under
    "profiles". The entry "sha256" is one checksum, or a list in the order of these files.
    """
    checksums: Any = part.get("sha256") or ()
    if isinstance(checksums, str):
        checksums = [checksums]
    main_path = part.get("path", part.get("prompts"))
    profile_paths = part.get("profiles") or ()
    pairs = zip([main_path, *profile_paths], checksums, strict=False)
    return [(path, checksum) for path, checksum in pairs if isinstance(path, str)]
