"""Refusal: the error for a folder that a sweep or a search cannot continue."""

from pathlib import Path

from ...core.errors import InputError

__all__ = ["ANOTHER_FOLDER", "CannotContinueError"]

ANOTHER_FOLDER = "give another folder for the argument `out`"


class CannotContinueError(InputError):
    """New runs do not fit the contents of a folder. `overwriting.continued_or_afresh` handles this error.

    `reason` says what has changed, and `remedy` what the user can do. Neither names the option `overwrite`, because
    some callers, such as `resume`, do not have it. `path` is the folder, or a file in it.
    """

    def __init__(self, reason: str, remedy: str = "", path: Path | None = None) -> None:
        super().__init__(f"{reason}; {remedy}" if remedy else reason)
        self.reason = reason
        self.remedy = remedy
        self.path = path
