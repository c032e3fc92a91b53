"""Paths that name the same folder after a change of the working directory."""

from contextlib import suppress
from pathlib import Path
from typing import Any

__all__ = ["KeptPath"]


class KeptPath:
    """An attribute with a path, or None. The path has the form in which it was given, as long as this form is right.

    In another working directory, the attribute has the absolute path.
    """

    def __set_name__(self, kind: type, name: str) -> None:
        self._name = f"_{name}_paths"

    def __set__(self, owner: object, path: Path | None) -> None:
        vars(owner)[self._name] = path and (Path(path), Path(path).absolute())

    def __get__(self, owner: object, kind: type | None = None) -> Any:
        if owner is None or vars(owner)[self._name] is None:  # a dataclass asks its class for the default
            return None
        given, absolute = vars(owner)[self._name]
        with suppress(OSError):  # the working directory may have been deleted
            if given.absolute() == absolute:
                return given
        return absolute
