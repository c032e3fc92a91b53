"""Code changes: a folder continues only if the user's code, its values and its files are as its runs found them.

Checksums decide. A value or a file that the runs themselves change has no stable checksum, and
so refuses nothing.
"""

from collections.abc import Collection, Iterator
from logging import getLogger
from pathlib import Path
from typing import NamedTuple

from ...core.errors import InputError, SettingWarning, shorten_text
from ...core.parameters import is_of_accord
from ...core.shell import format_shell_command
from ...core.user_line import warn_at_user_line
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..folders.opened_files import OpenedFiles
from ..folders.refusal import CannotContinueError
from ..maintenance.claiming import claim_folder
from ..maintenance.growing import locate_points_in_larger_plan
from ..plans.plan import Plan
from ..storage.manifest import read_manifest_and_layout
from ..storage.packet import RunStatus
from ..storage.shards import read_run_numbers_and_statuses
from ..user_code import origins
from ..user_code.loading import make_address_absolute
from ..user_code.model_source import ModelSource, locate_source_copies
from ..user_code.origins import FILE, LOADED, VALUE
from ..user_code.own_parts import collect_part_origins as origins_of_parts
from .plan_fingerprints import list_changed_builds

__all__ = ["check_user_code_unchanged", "report_unchecked_code"]

_LOG = getLogger(__name__)


class _Change(NamedTuple):
    """A clause such as "RATE has changed", and the advice on how to undo the change."""

    clause: str
    remedy: str = "restore its earlier state"


def check_user_code_unchanged(
    folder: Path, plan: Plan, retry: Collection[str] = (), time_limit: float | None = None
) -> None:
    """Raise CannotContinueError if something of the user has changed since the runs in a folder.

    Runs with a status in `retry` do not count. A part that builds something, such as a network, may take `time_limit`
    seconds to do so. The folder does not change.
    """
    if not _needs_check(folder, plan):
        return

    manifest, layout = read_manifest_and_layout(folder)
    if locate_points_in_larger_plan(folder, plan) is None:
        claim_folder(folder, plan)  # refuses another sweep

    change = next(_find_changes(folder, manifest, plan, retry, time_limit), None)
    if change and _keeps_runs(folder, layout, retry):
        raise CannotContinueError(f"{change.clause} since the first runs in {folder}", change.remedy, folder)


def report_unchecked_code(folder: Path, plan: Plan) -> None:
    """Say what `check_user_code_unchanged` cannot compare."""
    if not _needs_check(folder, plan):
        return

    recorded = read_manifest_and_layout(folder)[0]["identity"]
    if not _can_compare_definitions(recorded["code"], plan):
        warn_at_user_line(
            f"{folder} continues, but another version of Python wrote it, so accord cannot compare the code in a "
            "script or a notebook; if you have changed this code, use overwrite=True",
            SettingWarning,
        )

    names = [name for name in origins.list_names_without_full_checksum(recorded) if not name.startswith(FILE)]
    if names:
        _LOG.warning(
            "accord cannot see whether you have changed %s since the first runs in %s, because there is no stable "
            "checksum; if you have, use overwrite=True",
            *(shorten_text(", ".join(names)), folder),
        )


def _needs_check(folder: Path, plan: Plan) -> bool:
    """Return whether a plan has code of the user, and has not opened the folder in an earlier round."""
    if str(folder) in plan.history.opened:
        return False
    return not is_of_accord(plan.model) or any(key.startswith(LOADED) for key in plan.hash_code())


def _can_compare_definitions(recorded_code: dict[str, object], plan: Plan) -> bool:
    """Return False if the checksums of the user's definitions belong to different versions of Python."""
    versions = {code.get(origins.BYTECODE) for code in (recorded_code, plan.hash_code())}
    return len(versions - {None}) < 2  # without definitions, there is no version


def _find_changes(
    folder: Path, manifest: Manifest, plan: Plan, retry: Collection[str], time_limit: float | None
) -> Iterator[_Change]:
    """Yield the changes. Parts that build something come last, because they run code of the user."""
    opened = OpenedFiles(folder, plan.read_values().code_files)
    if changes := opened.describe_changes(retry):
        yield from map(_Change, opened.describe_changes([*retry, RunStatus.FAILED]))
        resume = format_shell_command("accord", "resume", folder, "--retry", "failed")
        yield _Change(changes[0], f"only failed runs needed it, so repeat them with {resume}")

    # a named file may be corrected if only the runs to be repeated have read it
    needed_names = {FILE + Path(path).name for path in opened.list_inputs(retry)}
    correctable = {FILE + Path(path).name for path in opened.list_inputs()} - needed_names
    identities = [manifest["identity"], {"code": plan.hash_code()}]
    for name in (*origins.list_changed_inputs(*identities), *origins.list_changed_names(identities, VALUE)):
        if name not in correctable:
            yield _Change(f"{name} has changed")

    advice = _advise_restoring_code(folder, manifest)
    if _can_compare_definitions(manifest["identity"]["code"], plan):
        for name in origins.list_edited_user_code_names(identities):
            yield _Change(f"{name} has changed", advice)
        for name in origins.list_names_that_lost_a_checksum(*identities):
            if name not in correctable:
                yield _Change(f"{name} has changed")
    else:
        for file in _list_edited_files(folder, manifest, plan.layout.model):
            yield _Change(f"{file} has changed", f"{advice}, including its comments")

    for label in list_changed_builds(manifest, plan, time_limit):
        yield _Change(f"what {label} builds has changed")


def _keeps_runs(folder: Path, layout: Layout, retry: Collection[str]) -> bool:
    """Return whether a folder has runs that the present call will not compute again."""
    try:
        _, statuses = read_run_numbers_and_statuses(folder, layout)
    except InputError:  # a damaged shard does not show whether the others have runs
        return True
    return not set(statuses).issubset(retry)


def _list_edited_files(folder: Path, manifest: Manifest, model: str) -> list[str]:
    """Return the files with the user's code that differ from those which a manifest names."""
    sources = {name: part["source"] for name, part in manifest.get("parts", {}).items()}
    addresses = {
        name: make_address_absolute(part["address"], folder)
        for name, part in origins_of_parts([*sources], folder).items()
    }
    if ":" in model and not model.startswith("__main__:"):  # in a script, other code can change
        sources["model"] = manifest.get("source", {})
        addresses["model"] = model
    loaded = {name: ModelSource.of(address, loaded=True) for name, address in addresses.items()}

    files = []
    for name, source in loaded.items():
        file = source.find_changed_or_missing_file(sources[name])
        if file and file in source.files:
            files.append(file)
    return files


def _advise_restoring_code(folder: Path, manifest: Manifest) -> str:
    """Return how to restore the code of a folder."""
    sources = [manifest.get("source"), *(part["source"] for part in manifest.get("parts", {}).values())]
    places = dict.fromkeys(str(locate_source_copies(folder, source)) for source in sources if source)
    return f"restore that code from {' and '.join(places)}" if places else "restore that code"
