"""The recorded answers of a results folder: find damage, pack them, and combine those of several folders.

The manifest has the number of answers at the end of the last session. It shows if whole records have disappeared.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ...agents.language.answer_files import ANSWERS, PACKED, PROMPT_SET, AnswerFiles, content_of
from ...agents.language.prompts import SETS
from ...core.errors import InputError
from ...core.shell import format_shell_command

__all__ = ["check_same_answers", "find_lost_answers", "packed"]


def find_lost_answers(folder: Path, manifest: Mapping[str, Any]) -> list[tuple[str, str, int]]:
    """Return each file that has lost answers, the problem ("damaged" or "missing"), and the number of answers."""
    damaged: Counter[str] = Counter()
    keys = set()
    for name, line in AnswerFiles(folder).lines():
        if line is None:
            damaged[name] += 1
        else:
            keys.add(line.partition(b" ")[0])

    lost = [(f"{ANSWERS}/{name}", "damaged", number) for name, number in damaged.items()]
    listed = manifest.get("answers")
    if not lost and isinstance(listed, int) and listed > len(keys):
        name = f"{ANSWERS}/{PACKED}"
        return [(name, "damaged" if (folder / name).exists() else "missing", listed - len(keys))]
    return lost


def packed(folder: Path, others: Sequence[Path] = ()) -> dict[str, int]:
    """Pack the intact answers of a folder, with those of other folders. Return the entry for the manifest, if any.

    The caller has the lock of the folder.
    """
    if not any((source / ANSWERS).is_dir() for source in (folder, *others)):
        return {}
    return {"answers": AnswerFiles(folder).pack(map(AnswerFiles, others))}


def check_same_answers(folders: Sequence[Path]) -> None:
    """Raise InputError if two folders have different answers to one request, or different default prompts.

    The first folder is the whole sweep.
    """
    _check_same_prompts(folders)
    seen: dict[str, tuple[Path, int]] = {}
    for folder in folders:
        for key, line in AnswerFiles(folder).intact():
            content = content_of(line)
            other, earlier = seen.setdefault(key, (folder, content))
            if earlier != content:
                raise InputError(
                    f"{other} and {folder} have different answers to the request {key[:12]}, so one folder cannot "
                    f"repeat the runs of both; merge without {folder}, and compute its runs with "
                    f"{format_shell_command('accord', 'resume', folders[0])}"
                )


def _check_same_prompts(folders: Sequence[Path]) -> None:
    """Raise InputError if one folder has an earlier set of prompts as its default, and another used a later set."""
    earliest = min(folders, key=lambda folder: AnswerFiles(folder).edition)
    known = SETS[: AnswerFiles(earliest).edition]
    for folder in folders:
        answers = AnswerFiles(folder)
        if answers.edition <= len(known):
            continue
        sets = {(answers.find(key) or {}).get(PROMPT_SET) for key, _ in answers.intact()}
        if sets - {*known, ""}:  # the speaker of a user names no set
            raise InputError(
                f"{earliest} has answers to the {known[-1]} set of prompts, and {folder} to another set, so their "
                f"runs are not comparable; merge without {folder}, and compute its runs with "
                f"{format_shell_command('accord', 'resume', folders[0])}"
            )
