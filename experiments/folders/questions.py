"""Folders of questions: `attack`, `incentives`, `fit` and `threshold` store their sweeps in subfolders of a folder."""

import json
import re
from pathlib import Path
from typing import Any, Final

from .file_names import MANIFEST, MANIFEST_COPY, shard_files
from .refusal import CannotContinueError

__all__ = [
    "GAME_FOLDER",
    "QUESTION",
    "SWEEP",
    "is_question",
    "list_all_sweeps",
    "read_search_file",
    "sweeps_in",
]

QUESTION: Final = "search.json"
"""The file with the question."""

SWEEP: Final = re.compile(
    r"rounds/\d+(?:-deadlocks)?(?:-decided|-[0-9a-f]{8})?|catalogue|search/\d+-\d+(?:-deadlocks)?"
    r"|(?:selection|check|curve)(?:-\d+)*(?:-decided)?(?:-ties)?(?:-deadlocks)?"
)
"""The path of a sweep in the folder of a question. Other names, such as those of copies, do not belong to it.

Only searches of revision 0 have the endings "-deadlocks", "-decided" and "-ties".
"""

_GAME_STAGES: Final = ("table", "replies", "reply_checks", "regrets")

GAME_FOLDER: Final = re.compile(rf"(?:{'|'.join(_GAME_STAGES)}|proposals)/[0-9a-f]{{8}}")
"""The path of a sweep of a game that `incentives` has played, or of the strategies that it has proposed there."""


def is_question(folder: Path) -> bool:
    """Return whether a folder has the many sweeps of a question, even if it has lost the file with the question."""
    if (folder / MANIFEST).exists():
        return False
    return (folder / QUESTION).exists() or any(
        (folder / first / MANIFEST).exists() for first in sweeps_in(folder)
    )


def sweeps_in(folder: Path) -> list[str]:
    """Return the paths of the sweeps in the folder of a question, relative to it. Empty folders do not count."""
    paths = [path for pattern in ("*", "rounds/*", "search/*") for path in folder.glob(pattern)]
    names = {path.relative_to(folder).as_posix(): path for path in paths}
    return sorted(name for name, path in names.items() if SWEEP.fullmatch(name) and _has_results(path))


def list_all_sweeps(folder: Path) -> list[str]:
    """Return the paths of `sweeps_in`, and those of the sweeps of the games that `incentives` has played."""
    games = sorted(path for stage in _GAME_STAGES for path in folder.glob(f"{stage}/*") if path.is_dir())
    return [
        *sweeps_in(folder),
        *(path.relative_to(folder).as_posix() for path in games if _has_results(path)),
    ]


def _has_results(folder: Path) -> bool:
    return (folder / MANIFEST).exists() or (folder / MANIFEST_COPY).exists() or bool(shard_files(folder))


def read_search_file(path: Path) -> Any:
    """Return the content of a JSON file of a search. A damaged file raises InputError."""
    try:
        return json.loads(path.read_text(encoding="utf-8"))
    except ValueError, RecursionError:
        raise CannotContinueError(
            f"{path} is damaged", "delete this file, and repeat the search to write it again", path
        ) from None
