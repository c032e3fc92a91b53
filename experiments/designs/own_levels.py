"""Levels that name classes in the user's files, as in "rules/mine.py:Midrange"."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ..user_code.own_parts import import_and_rename_parts
from .labelled_levels import LabelledLevels, replace_values

__all__ = ["import_classes_and_rename_levels"]


def import_classes_and_rename_levels(levels: Any, folder: Path | None = None) -> Any:
    """Import the classes that a user has named in levels. Return the levels with the names that results have.

    `levels` is a level, or a list or mapping of levels. Other objects than texts are returned unchanged. Paths are
    relative to `folder`, by default the current one.

    Raises InputError if the file or the class does not exist, or if two files have the same name.
    """
    if ".py:" not in repr(levels):
        return levels
    if isinstance(levels, str):
        return import_and_rename_parts(levels, folder or Path())
    if isinstance(levels, Mapping):
        rename = partial(import_classes_and_rename_levels, folder=folder)
        return {rename(key): rename(value) for key, value in levels.items()}
    if isinstance(levels, LabelledLevels):
        return replace_values(levels, import_classes_and_rename_levels([*levels], folder))
    if isinstance(levels, list | tuple):
        return type(levels)(import_classes_and_rename_levels(level, folder) for level in levels)
    return levels
