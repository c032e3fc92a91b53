"""Revisions: a folder of another revision opens with a caution, but no sweep extends it or returns its runs.

`REVISION` rises when a release changes any run. The runs of two revisions therefore never share a folder.
"""

from collections.abc import Iterable, Mapping
from logging import getLogger
from pathlib import Path
from typing import Any

from ...core.cautions import Caution, CautionKind
from ...core.former_defaults import REVISION
from ...core.shell import format_shell_command
from ..folders.file_names import ADDED_RUNS
from ..folders.questions import QUESTION
from ..folders.refusal import CannotContinueError
from .manifest import peek_at_manifest

__all__ = [
    "OtherRevisionError",
    "advise_first_version",
    "build_revision_caution",
    "format_resume_advice",
    "get_revision",
    "has_other_revision",
    "name_first_version",
    "refuse_other_revision",
    "warn_of_other_revision",
]

_LOG = getLogger(__name__)
_warned: set[tuple[Path, Caution]] = set()


class OtherRevisionError(CannotContinueError):
    """A folder has runs of another revision."""


def get_revision(manifest: Mapping[str, Any]) -> int:
    """Return the revision of the runs in a folder."""
    revision = manifest.get("revision", 0)
    return revision if isinstance(revision, int) else 0  # a manifest can be of unknown origin


def has_other_revision(manifest: Mapping[str, Any]) -> bool:
    """Return whether today's version may compute some runs of a folder differently."""
    return get_revision(manifest) != REVISION


def name_first_version(manifest: Mapping[str, Any]) -> str:
    """Return the version that began a folder, with its commit if this is known. Several commits can share a version.

    >>> name_first_version({"sessions": [{"versions": {"accord": "0.9.0"}, "git": {"commit": "5daf2f5c91"}}]})
    'accord 0.9.0 (commit 5daf2f5c)'
    """
    try:
        first = manifest["sessions"][0]
        commit = f" (commit {first['git']['commit'][:8]})" if first.get("git") else ""
        return f"accord {first['versions']['accord']}{commit}"
    except LookupError, TypeError, AttributeError:
        return "an unknown version of accord"


def advise_first_version(manifest: Mapping[str, Any]) -> str:
    """Return the advice for a run that today's version cannot repeat."""
    return f"repeat the sweep in a new folder, or replay the run with {name_first_version(manifest)}"


def format_resume_advice(folder: Path) -> str:
    """Return the command that completes or repairs a folder, and the version that must run it if today's cannot."""
    command = format_shell_command("accord", "resume", folder)
    manifest = peek_at_manifest(folder)
    if manifest and has_other_revision(manifest):
        return f"{command} under {name_first_version(manifest)}"
    return command


def build_revision_caution(manifest: Mapping[str, Any], subject: str = "this folder") -> Caution:
    """Return the caution about a folder of another revision."""
    return Caution(
        f"{subject} was begun with {name_first_version(manifest)}, and today's version may compute some runs "
        "differently",
        CautionKind.OUTDATED_RUNS,
        fix="see CHANGELOG.md",
        caption="the runs come from another version of the software, and the present one may compute some of them "
        "differently (see its changelog)",
        plain="the runs come from another version of the software, and the present one may compute some of them "
        "differently",
    )


def warn_of_other_revision(folder: Path, manifest: Mapping[str, Any]) -> None:
    """Log the caution about another revision, once in a process for each folder, or for all sweeps of a question."""
    if not has_other_revision(manifest):
        return
    # the sweeps of a question lie one or two levels below it
    owner = next((parent for parent in folder.parents[:2] if (parent / QUESTION).is_file()), folder)
    if folder.name == ADDED_RUNS:
        owner = folder.parent
    key = owner.resolve(), build_revision_caution(manifest)
    if key not in _warned:
        _warned.add(key)
        _LOG.warning(build_revision_caution(manifest, str(owner)))


def refuse_other_revision(folder: Path, sweeps: Iterable[str] = (".",)) -> None:
    """Raise OtherRevisionError if one of these sweeps in a folder has another revision. The folder does not change."""
    for name in sweeps:
        manifest = peek_at_manifest(folder / name)
        if manifest and has_other_revision(manifest):
            age = "an older" if get_revision(manifest) < REVISION else "a newer"
            one_sweep = "them" if name == "." else "each of its sweeps, such as this one,"
            raise OtherRevisionError(
                f"{folder} has runs of {age} revision, which today's version may compute differently",
                f"read {one_sweep} with Result.open({str(folder / name)!r}), continue or finish them with "
                f"{name_first_version(manifest)}, which began them",
                folder,
            )
