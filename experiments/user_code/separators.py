r"""Separators: the same script names a file data/edges.csv on Linux, and data\edges.csv on Windows.

Folders record paths as the user gave them. Comparisons of settings use the forms from this module.
"""

import re
from collections.abc import Container, Iterable, Iterator, Mapping
from pathlib import PurePath
from typing import Any

from ...core.permissions import is_existing_permitted_file
from ...core.text_form import is_path_parameter

__all__ = [
    "SEPARATOR",
    "build_folder_pattern",
    "find_path_objects",
    "unify_label",
    "unify_path",
    "unify_paths",
]

SEPARATOR = r"(?:/|\\\\?)"
"""The pattern of a separator. Python doubles a backslash in quotes, as in the message of a FileNotFoundError."""

_OBJECT = re.compile(r"(.*) #[0-9a-f]{16}")  # the text and the checksum with which an object is recorded


def unify_path(path: str) -> str:
    """Return a path with forward slashes."""
    return path.replace("\\", "/")


def unify_paths(settings: Any, objects: Container[str] = (), *, is_path: bool = False) -> Any:
    r"""Return recorded settings with forward slashes in their paths. Other strings keep their backslashes.

    A string is a path if it belongs to a parameter such as `network.path`, or if it names a file. `objects` has the
    paths that the user gave as `Path`. They lose the checksum of this object, whose class depends on the system.

    >>> unify_paths({"network.path": [r"data\a.csv"], "tactic.role": [r"yes\no"]})
    {'network.path': ['data/a.csv'], 'tactic.role': ['yes\\no']}
    """
    if isinstance(settings, Mapping):
        unified = {}
        for name, value in settings.items():
            # in a user's model, a parameter called `path` can mean anything
            belongs_to_part = "." in name or "name" in settings
            unified[name] = unify_paths(value, objects, is_path=belongs_to_part and is_path_parameter(name))
        return unified
    if isinstance(settings, list):
        return [unify_paths(value, objects, is_path=is_path) for value in settings]
    if not isinstance(settings, str):
        return settings

    path = unify_path(settings)
    found = _OBJECT.fullmatch(path)
    if found and found[1] in objects:
        return f"Path({found[1]!r})"
    if path != settings and (is_path or is_existing_permitted_file(path)):
        return path
    return settings


def find_path_objects(levels: Iterable[Any]) -> Iterator[str]:
    """Yield each `Path` among some levels, with forward slashes."""
    for level in levels:
        if isinstance(level, PurePath):
            yield unify_path(str(level))
        elif isinstance(level, list | tuple):
            yield from find_path_objects(level)
        elif isinstance(level, dict):
            yield from find_path_objects(level.values())


def unify_label(label: Any) -> str:
    r"""Return the label of a level with forward slashes, and without the quotes that a backslash requires.

    >>> unify_label(r"file(path='data\\a.csv')")
    'file(path=data/a.csv)'
    """
    return re.sub(r"\\+", "/", str(label)).replace("'", "")


def build_folder_pattern(folder: str) -> re.Pattern[str]:
    """Return a pattern that finds a folder with any separators, including the one that follows it."""
    return re.compile("".join(re.escape(name) + SEPARATOR for name in unify_path(folder).split("/")))
