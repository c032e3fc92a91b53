"""The recorded answers of a results folder: find damage, pack them, and combine those of several folders.

The manifest has the number of answers at the end of the last session. It shows if whole records have disappeared.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from pathlib import Path

from ...agents.language.answer_files import ANSWERS, PACKED, PROMPT_SET, AnswerFiles, content_of
from ...agents.language.prompts import SETS
from ...core.errors import InputError
from ...core.shell import format_shell_command
from ..folders.manifest_keys import Manifest
from ..folders.other_programs import paths_in

__all__ = ["check_same_answers", "copy_answers", "find_lost_answers", "list_answer_folders", "packed"]

# Searches of revision 0 add these words to the names of some sweeps.
_STAGE_SUFFIX = re.compile(r"-(decided|ties|deadlocks)")


def find_lost_answers(folder: Path, manifest: Manifest | None) -> list[tuple[str, str, int]]:
    """Return each file that has lost answers, the problem ("damaged" or "missing"), and the number of answers."""
    damaged_counts: Counter[str] = Counter()
    intact_keys = set()
    for name, line in AnswerFiles(folder).lines():
        if line is None:  # the record is damaged
            damaged_counts[name] += 1
        else:
            key, _, _ = line.partition(b" ")  # a line begins with its key, the checksum of its request
            intact_keys.add(key)
    if damaged_counts:
        return [(f"{ANSWERS}/{name}", "damaged", count) for name, count in damaged_counts.items()]

    # Whole records may have disappeared. Their loss is ascribed to the file into which a session packs all answers.
    expected_count = None if manifest is None else manifest.get("answers")
    if isinstance(expected_count, int) and expected_count > len(intact_keys):
        packed_name = f"{ANSWERS}/{PACKED}"
        problem = "damaged" if (folder / packed_name).exists() else "missing"
        return [(packed_name, problem, expected_count - len(intact_keys))]
    return []


def packed(folder: Path, others: Sequence[Path] = ()) -> dict[str, int]:
    """Pack the intact answers of a folder, with those of other folders. Return the entry for the manifest, if any.

    The caller has the lock of the folder.
    """
    if not any((source / ANSWERS).is_dir() for source in (folder, *others)):
        return {}
    return {"answers": AnswerFiles(folder).pack(map(AnswerFiles, others))}


def list_answer_folders(folder: Path) -> list[Path]:
    """Return the folders with intact answers: the given one, its parts, and the sweeps of its search."""
    owners = (path.parent for path in paths_in(folder) if path.name == ANSWERS and path.is_dir())
    return sorted(owner for owner in owners if any(AnswerFiles(owner).intact()))


def copy_answers(old: Path, new: Path, *, is_search: bool) -> None:
    """Copy all recorded answers in a folder to the places where a new sweep or search will look for them."""
    sources_by_target = defaultdict(list)
    for source in list_answer_folders(old):
        stage = _STAGE_SUFFIX.sub("", source.relative_to(old).as_posix())
        sources_by_target[new / stage if is_search else new].append(source)
    for target, sources in sources_by_target.items():
        packed(target, sources)


def check_same_answers(folders: Sequence[Path]) -> None:
    """Raise InputError if two folders have different answers to one request, or different default prompts.

    The first folder is the whole sweep.
    """
    _check_same_prompts(folders)
    # by request: the first folder, and the hash of its answer
    first_answers: dict[str, tuple[Path, int]] = {}
    for folder in folders:
        for key, line in AnswerFiles(folder).intact():
            answer_hash = content_of(line)
            if key not in first_answers:
                first_answers[key] = folder, answer_hash
            first_folder, first_hash = first_answers[key]
            if first_hash != answer_hash:
                raise InputError(
                    f"{first_folder} and {folder} have different answers to the request {key[:12]}, so one folder "
                    f"cannot repeat the runs of both",
                    f"merge without {folder}, and compute its runs with "
                    f"{format_shell_command('accord', 'resume', folders[0])}",
                )


def _check_same_prompts(folders: Sequence[Path]) -> None:
    """Raise InputError if one folder has an earlier set of prompts as its default, and another used a later set."""
    # `SETS` names accord's sets of prompts, the oldest first. The edition of a folder is the number of its default set,
    # counted from 1. No folder may have used a later set than the default of the earliest folder.
    earliest = min(folders, key=lambda folder: AnswerFiles(folder).edition)
    allowed_sets = SETS[: AnswerFiles(earliest).edition]
    for folder in folders:
        answers = AnswerFiles(folder)
        if answers.edition <= len(allowed_sets):
            continue
        records = (answers.find(key) or {} for key, _ in answers.intact())
        used_sets = {record.get(PROMPT_SET) for record in records}
        # If the user's own code wrote a prompt, the name of its set is empty.
        forbidden_sets = used_sets - {*allowed_sets, ""}
        if forbidden_sets:
            raise InputError(
                f"{earliest} has answers to the {allowed_sets[-1]} set of prompts, and {folder} to another set, so "
                f"their runs are not comparable",
                f"merge without {folder}, and compute its runs with "
                f"{format_shell_command('accord', 'resume', folders[0])}",
            )
