"""Refusal: the error for a folder that a sweep or a search cannot continue."""

from pathlib import Path

from ...core.errors import InputError

__all__ = ["ANOTHER_FOLDER", "CannotContinueError"]

ANOTHER_FOLDER = "give another folder for the argument `out`"


class CannotContinueError(InputError):
    """New runs do not fit the contents of a folder. `continue_or_restart_folder` handles this error.

    `sentence` says what has changed, and `fix` what the user can do. Neither names the option `overwrite`, because
    some callers, such as `resume`, do not have it. `path` is the folder, or a file in it. If the fix already
    advises another folder, `has_other_folder` is true.
    """

    def __init__(
        self, sentence: str, fix: str = "", path: Path | None = None, *, has_other_folder: bool = False
    ) -> None:
        super().__init__(sentence, fix)
        self.basic_fix = fix  # a sweep completes the fix, and a search around it does so again
        self.path = path
        self.has_other_folder = has_other_folder or fix == ANOTHER_FOLDER
