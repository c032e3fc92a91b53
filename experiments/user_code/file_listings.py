"""File listings: the folders whose entries the user's code has listed, as with `glob` or `os.listdir`.

A listing is recorded like a file. Its path is a pattern with stars, such as "data/*.csv", and its content is the names
that match. A new file can therefore refuse a folder although no run has opened it yet.
"""

import glob
import os
import re
import sys
from hashlib import sha256
from pathlib import Path
from traceback import walk_stack
from typing import Any

from ...core.code_owners import is_user_code

__all__ = [
    "LISTING_EVENTS",
    "find_listed_pattern",
    "hash_listing",
    "is_pattern",
    "is_present",
    "list_matches",
]

_FOLDER_EVENTS = ("os.listdir", "os.scandir")
LISTING_EVENTS = ("glob.glob/2", "pathlib.Path.glob", "pathlib.Path.rglob", *_FOLDER_EVENTS)

_LISTING_PACKAGES = ("glob", "os", "pathlib")
_FOLDER_LISTERS = (
    "iterdir",
    "walk",
    "_walk",
)  # other functions of these packages list a folder to match a pattern
_OTHER_WILDCARDS = re.compile(r"(?:\?|\[[^/\\]+?\])+")


def find_listed_pattern(event: str, arguments: tuple[Any, ...]) -> str:
    """Return the pattern that an audit event lists; empty unless the user's code itself has asked for it.

    A star replaces the other wildcards, so the pattern can match more names than the code has seen.
    """
    match event, arguments:
        case "glob.glob/2", (pattern, _, folder, None):
            pass
        case "pathlib.Path.glob", (folder, pattern):
            pass
        case "pathlib.Path.rglob", (folder, name):
            pattern = f"**/{name}"
        case "os.listdir" | "os.scandir", (folder,) if not isinstance(folder, int):
            pattern = "*"
        case _:  # the path begins at the descriptor of an unknown folder
            return ""

    if not _is_asked_by_user_code(event):
        return ""
    return str(Path(os.fsdecode(folder or ""), _OTHER_WILDCARDS.sub("*", os.fsdecode(pattern))))


def is_pattern(path: str | Path) -> bool:
    """Return whether a recorded path is that of a listing."""
    return "*" in str(path) and not os.path.isfile(path)  # noqa: PTH113  # it raises no error


def is_present(path: str | Path) -> bool:
    """Return whether a path is that of an existing file, or a pattern that matches something."""
    return os.path.isfile(path) or bool(list_matches(path))  # noqa: PTH113


def list_matches(pattern: str | Path) -> list[Path]:
    """Return the files and folders that match a pattern, except hidden ones; none if the path is no pattern."""
    if not is_pattern(pattern):
        return []
    only_stars = "*".join(map(glob.escape, str(pattern).split("*")))  # the name of a folder can have brackets
    return sorted(map(Path, glob.glob(only_stars, recursive=True)))  # noqa: PTH207


def hash_listing(matches: list[Path]) -> str:
    """Return a checksum that is the same in all copies of a project."""
    names = sorted(os.fsencode(match.name) for match in matches)
    return sha256(b"/".join(names)).hexdigest()[:16]


def _is_asked_by_user_code(event: str) -> bool:
    """Return False if a library lists a folder for its own purposes, as it does to find plugins."""
    for frame, _ in walk_stack(sys._getframe()):
        module_name = str(frame.f_globals.get("__name__"))
        if module_name.startswith(f"{__package__}."):  # the audit hook
            continue
        if module_name.partition(".")[0] not in _LISTING_PACKAGES:
            return is_user_code(module_name)
        if event in _FOLDER_EVENTS and frame.f_code.co_name not in _FOLDER_LISTERS:
            return False
    return False
