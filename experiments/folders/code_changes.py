"""Code changes: decide whether the user's present code may continue a folder.

Repeated runs are the first check. A change can affect only other runs, so the checksums are the second. If they differ,
the folder continues only if all its runs can be repeated in time, and give the stored results. If the checksums are
equal, a differing repeat has another cause than an edit, and only leads to a warning.

A changed data file alone refuses nothing, because it can be an output of the user's script. The folder is refused if a
repeat differs as well. If the repeats cannot confirm all runs, the folder continues and keeps a caution.

Logs, caches and other values that the runs change have no stable checksum. Only repeated runs show whether they matter,
so all runs are then repeated if time permits. If accord cannot restore such a value, repeats would falsify the
user's records. They are then made only after an edit or with `overwrite`, and a note says so.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from logging import getLogger
from pathlib import Path
from typing import Any

import numpy as np

from ...core.cautions import Caution, CautionKind, Finding, issue_caution
from ...core.errors import SettingWarning, shorten_text
from ...core.parameters import is_of_accord
from ...core.user_line import warn_at_user_line
from ..designs.plan import Plan
from ..maintenance.growing import locate_points_in_larger_plan
from ..user_code import origins
from ..user_code.loading import make_address_absolute
from ..user_code.model_source import ModelSource, locate_source_copies
from ..user_code.origins import FILE, INPUT, LOADED, VALUE
from ..user_code.own_parts import collect_part_origins as origins_of_parts
from ..user_code.plan_fingerprints import describe_changed_builds
from ..user_code.provenance import get_command_and_platform
from ..user_code.repeats import Amount, Repeat, repeat_stored_runs
from .claiming import claim_folder
from .manifest import read_manifest_and_layout
from .manifest_keys import Manifest
from .refusal import ANOTHER_FOLDER, CannotContinueError
from .sessions import describe_changed_inputs

__all__ = [
    "check_user_code_unchanged",
    "list_edited_files",
    "record_confirmed_inputs",
    "warn_of_carried_state",
]

_LOG = getLogger(__name__)


@dataclass(frozen=True, kw_only=True)
class _Comparison:
    """What the checksums and the repeats say about a folder.

    `names` has the user's classes. `edits` and `values` name the code and the values that have changed.
    `is_comparable` is false if another version of accord or Python computed the stored checksums.
    """

    folder: Path
    manifest: Manifest
    identity: Mapping[str, Any]
    names: str
    is_comparable: bool
    edits: list[str]
    values: list[str]
    repeat: Repeat
    plan: Plan


def check_user_code_unchanged(
    folder: Path,
    plan: Plan,
    retry: Collection[str] = (),
    time_limit: float | None = None,
    *,
    overwrite: bool = False,
    is_quiet: bool = False,
) -> Repeat:
    """Refuse a folder whose runs come from other code of the user, and warn if this remains unclear.

    Finished runs with a status in `retry` do not count. Return the outcome of the repeated runs.
    With `overwrite`, an unexplained difference also refuses the folder, so that the caller starts afresh.

    If the sweep has a `time_limit`, a worker computes the repeats, so that a crash does not end this process. The limit
    is infinite for a sweep with workers but no limit. A worker starts slowly, so it is then used only after a change.
    """
    comparison = _compare_checksums_and_repeat_runs(folder, plan, retry, time_limit, overwrite=overwrite)
    if comparison is None:
        return Repeat()

    _log_lasting_repeats(comparison.repeat)
    _refuse_unconfirmed_code_changes(comparison)
    _refuse_changed_files(comparison, overwrite=overwrite)
    if overwrite and comparison.repeat.difference and not _list_reasons_repeat_may_differ(comparison):
        reason = f"{comparison.names} no longer gives the results in {folder}: {comparison.repeat.difference}"
        raise CannotContinueError(reason, ANOTHER_FOLDER, folder)

    _check_built_parts(comparison, time_limit, overwrite=overwrite)

    if not is_quiet:
        for caution in _list_warnings_about_resuming(comparison):
            warn_at_user_line(caution, SettingWarning)
        _log_unchecked_runs_and_values(comparison)
    return comparison.repeat


def record_confirmed_inputs(manifest: Manifest, plan: Plan, repeat: Repeat) -> None:
    """Give a manifest the present checksums of changed inputs, if all its runs have the same results with them."""
    if repeat.confirms_all:
        for name in repeat.changed_inputs:
            if checksum := plan.read_values().checksums.get(INPUT + name):
                manifest["identity"]["code"][INPUT + name] = checksum
            else:
                manifest["identity"]["code"].pop(INPUT + name, None)


def _compare_checksums_and_repeat_runs(
    folder: Path, plan: Plan, retry: Collection[str], time_limit: float | None, *, overwrite: bool
) -> _Comparison | None:
    """Compare the checksums, and repeat runs. Return None if the folder needs no check."""
    own = [key.removeprefix(LOADED) for key in plan.hash_code() if key.startswith(LOADED)]
    if str(folder) in plan.history.opened or (is_of_accord(plan.model) and not own):
        return None

    manifest, layout = read_manifest_and_layout(folder)
    places = locate_points_in_larger_plan(folder, plan)
    if places is None:
        claim_folder(folder, plan)  # refuses another sweep
        places = np.arange(len(layout.design))

    recorded = manifest["identity"]
    identity = plan.identity()
    has_own_code = any(text for key, text in recorded["code"].items() if key != "accord")
    if is_of_accord(plan.model) and not has_own_code:
        return None  # only the new levels have code of the user

    identities = [recorded, identity]
    is_comparable = origins.have_comparable_code_checksums(*identities) or not own
    edits = (
        origins.list_edited_user_code_names(identities)
        if is_comparable
        else list_edited_files(folder, manifest, plan.layout.model)
    )
    is_changed = bool(edits or origins.list_changed_names(identities, VALUE))
    inputs = origins.list_changed_inputs(recorded, identity)

    # a changed value can be a cache, which only a repeat shows, but a few repeats cannot excuse an edit
    amount: Amount = "few"
    if edits:
        amount = "all or none"
    elif is_changed or inputs or origins.list_names_without_full_checksum(recorded) or not is_comparable:
        amount = "all or few"
    limit = time_limit if is_changed else _drop_infinite_limit(time_limit)
    repeat = repeat_stored_runs(
        folder,
        plan,
        places,
        retry,
        limit,
        amount,
        insists=is_changed or overwrite,
        follows_edit=is_changed or bool(inputs),
        may_restart=overwrite and bool(inputs),
    )
    repeat.changed_inputs = inputs

    values = [name for name in origins.list_changed_names(identities, VALUE) if name not in repeat.changed]
    if repeat.difference and is_comparable:
        lost = origins.list_names_that_lost_a_checksum(recorded, identity)
        edits += [name for name in lost if name not in repeat.changed]
    return _Comparison(
        folder=folder,
        manifest=manifest,
        identity=identity,
        names=_name_user_classes(plan, own),
        is_comparable=is_comparable,
        edits=edits,
        values=values,
        repeat=repeat,
        plan=plan,
    )


def _refuse_unconfirmed_code_changes(comparison: _Comparison) -> None:
    """Refuse changed code or values, unless the repeats have confirmed all runs."""
    difference = comparison.repeat.difference
    # the checksums of values can also differ because Python has changed
    causes = comparison.edits
    if comparison.is_comparable or difference:
        causes = [*comparison.values, *comparison.edits]
    if not causes or comparison.repeat.confirms_all:
        return

    cause = causes[0]
    reason = f"{cause} has changed since the first runs in {comparison.folder}"
    reason += f" ({difference})" if difference else ", and this can affect their results"
    if cause.partition(".")[0] not in comparison.names:
        reason += f"; {comparison.names} uses it"

    if cause in comparison.values:
        remedy = "restore it"
    else:
        remedy = _advise_restoring_code(comparison.folder, comparison.manifest, comparison.is_comparable)
    raise CannotContinueError(reason, remedy, comparison.folder)


def _refuse_changed_files(comparison: _Comparison, *, overwrite: bool) -> None:
    """Refuse changed files if a repeat differs reproducibly; with `overwrite`, unless each level is confirmed."""
    repeat = comparison.repeat
    files = [name for name in repeat.doubtful_inputs if name.startswith(FILE)]
    if not files:
        return

    reason = f"{describe_changed_inputs(files)} in {comparison.folder}"
    remedy = "restore it" if len(files) == 1 else "restore them"
    if repeat.difference and not _list_reasons_repeat_may_differ(comparison):
        raise CannotContinueError(f"{reason} ({repeat.difference})", remedy, comparison.folder)
    if overwrite and (repeat.difference or not repeat.covers_levels):
        raise CannotContinueError(reason, remedy, comparison.folder)


def _check_built_parts(comparison: _Comparison, time_limit: float | None, *, overwrite: bool) -> None:
    """Note the user's parts that now build something else, which a few repeats can miss. `overwrite` refuses them."""
    repeat = comparison.repeat
    repeat.changed_builds = describe_changed_builds(comparison.manifest, comparison.plan, time_limit)
    if repeat.changed_builds and overwrite:
        reason = f"{describe_changed_inputs(repeat.changed_builds)} in {comparison.folder}"
        raise CannotContinueError(reason, ANOTHER_FOLDER, comparison.folder)


def _list_warnings_about_resuming(comparison: _Comparison) -> list[str]:
    """Return the warnings about a folder that continues."""
    cautions: list[str] = []
    if inputs := comparison.repeat.doubtful_inputs:
        change = describe_changed_inputs(inputs)
        text = f"{change} in {comparison.folder}; if the runs read this input, use another folder"
        cautions.append(Caution(text, CautionKind.DIFFERING_REPEAT))
    elif comparison.repeat.changed_builds and not comparison.repeat.difference:
        change = describe_changed_inputs(comparison.repeat.changed_builds)
        text = f"{change} in {comparison.folder}, so new runs would not fit them; use another folder"
        cautions.append(Caution(text, CautionKind.DIFFERING_REPEAT))

    uncompared = (
        "another version of accord or Python wrote it, so accord cannot compare the checksums of "
        f"{', '.join([comparison.names, *comparison.values])}; if you have changed this code, use another folder"
    )
    if comparison.repeat.difference:
        explanations = _list_reasons_repeat_may_differ(comparison)
        if not comparison.is_comparable:
            explanations.append(uncompared)
        text = _describe_differing_repeat(comparison.folder, comparison.repeat, explanations)
        cautions.append(Caution(text, CautionKind.DIFFERING_REPEAT))
    elif not comparison.is_comparable and not comparison.repeat.is_complete:
        cautions.append(f"{comparison.folder} continues, but {uncompared}")
    return cautions


def _log_lasting_repeats(repeat: Repeat) -> None:
    """Say if repeats may have left traces in the user's values."""
    if repeat.has_run and repeat.lasting:
        _LOG.warning(
            "accord has repeated stored runs to check their results, and cannot undo what they did to %s",
            shorten_text(", ".join(sorted(repeat.lasting))),
        )


def _log_unchecked_runs_and_values(comparison: _Comparison) -> None:
    """Say which runs and values the check has left out."""
    repeat = comparison.repeat
    changing = {*origins.list_names_without_full_checksum(comparison.manifest["identity"]), *repeat.changed}
    unchecked = sorted(name for name in changing if not name.startswith(FILE))
    if repeat.is_withheld:
        _LOG.warning(
            "accord repeated no runs of %s because %s; it has not checked whether you have changed %s or a file with "
            "a computed path, or whether runs depend on earlier ones; after such a change, use another folder",
            comparison.folder,
            repeat.left_out,
            shorten_text(", ".join(sorted({*unchecked, *repeat.lasting}))),
        )
        return

    if repeat.left_out:
        _LOG.warning(
            "accord compared only the checksums of %s, and repeated no runs of %s because %s",
            *(comparison.names, comparison.folder, repeat.left_out),
        )
    elif repeat.has_run and repeat.precedes_new_runs and not repeat.covers_levels:
        _LOG.warning(
            "accord could not repeat a run of each level in %s; if you have changed a file with a computed name, "
            "use another folder",
            comparison.folder,
        )
    if unchecked and not repeat.confirms_all:
        _LOG.warning(
            "accord cannot see whether you have changed %s, because there is no stable checksum and repeats have "
            "not confirmed all runs of %s; if you have, use another folder",
            *(shorten_text(", ".join(unchecked)), comparison.folder),
        )


def warn_of_carried_state(
    folder: Path, plan: Plan, names: Collection[str], time_limit: float | None, *, is_noted: bool = False
) -> Repeat:
    """Warn if the runs in a folder may depend on the values that they have changed. Return the outcome of the repeats.

    With `is_noted`, the user already knows that accord withholds the repeats.
    """
    repeat = repeat_stored_runs(
        folder, plan, np.arange(len(plan.design)), (), _drop_infinite_limit(time_limit), "few"
    )
    _log_lasting_repeats(repeat)
    if repeat.is_withheld:
        if not is_noted:
            _LOG.warning(
                "accord repeated no runs because %s; it has not checked whether later runs read what earlier ones "
                "leave in %s, in which case results depend on the number of workers",
                *(repeat.left_out, shorten_text(", ".join(sorted({*names, *repeat.lasting})))),
            )
    elif names and (repeat.difference or repeat.left_out):
        changing = ", ".join(sorted(names))
        effect = ", and repeated runs give different results" if repeat.difference else ""
        issue_caution(
            Finding(
                f"the runs change {changing}{effect}; if later runs read {changing}, results depend on the number of "
                "workers; create this state in __init__, or use functools.cache for a cache",
                plain="the runs change values that they share, so one run can affect later ones",
            ),
            CautionKind.SHARED_STATE,
        )
    return repeat


def _drop_infinite_limit(time_limit: float | None) -> float | None:
    return None if time_limit == np.inf else time_limit


def _describe_differing_repeat(folder: Path, repeat: Repeat, explanations: list[str]) -> str:
    """Return the warning about a repeat that differs although no edit was found."""
    causes = (
        "usual causes are a changed data file, a loop over a set of strings (whose order differs between processes, "
        "so sort it), or a clock"
    )
    start = f"{folder} continues, but a repeated run gives different results ({repeat.difference})"
    if explanations:
        return "; ".join([start, *explanations, f"other {causes}"])
    return (
        f"{start}; accord found no edit of your code, and the {causes}; to compute all runs again, use another folder "
        "or overwrite=True"
    )


def _list_reasons_repeat_may_differ(comparison: _Comparison) -> list[str]:
    """Return the known reasons, other than an edit, why a repeat can differ from its stored run."""
    manifest = comparison.manifest
    repeat = comparison.repeat
    explanations = []
    carried = manifest.get("carried")
    if carried:
        explanations.append(f"{', '.join(carried)} carries over between runs; create this state in __init__")
    elif not repeat.is_reproducible:
        explanations.append(
            f"{comparison.names} is not reproducible, so accord cannot see whether it has changed; "
            "draw all random numbers from self.random or self.rng, and do not use the time or a state that "
            "outlasts a run"
        )

    identity = comparison.identity
    here = {"versions": identity["versions"], "code": {"accord": identity["code"]["accord"]}}
    for session in manifest["sessions"]:
        ranges = session.get("runs", [[0, np.inf]])
        if repeat.run >= 0 and not any(first <= repeat.run <= last for first, last in ranges):
            continue

        code = session.get("code", manifest["identity"]["code"])
        there = {**session, "code": {"accord": code["accord"]}}
        then, now = origins.describe_differing_versions([there, here])
        if then == now:
            then = session.get("platform")
            now = get_command_and_platform()["platform"]
        if then != now:
            explanations.append(
                f"the run was made with {then} and repeated with {now}, which can explain this; "
                "for results of one version, use another folder"
            )
            break
    return explanations


def _name_user_classes(plan: Plan, own: Collection[str]) -> str:
    """Return the name of the user's model, or those of the user's classes and functions in the levels."""
    if not is_of_accord(plan.model):
        return plan.model.__name__
    levels = [level for values in plan.design.levels.values() for level in values]
    kinds = {getattr(level, "agent_class", type(level)).__name__ for level in levels}
    outer = {name.partition(".")[0] for name in own}
    return shorten_text(" or ".join(sorted(outer & kinds or outer)))


def list_edited_files(folder: Path, manifest: Manifest, model: str) -> list[str]:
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


def _advise_restoring_code(folder: Path, manifest: Manifest, is_comparable: bool) -> str:
    """Return how to restore the code of a folder."""
    sources = [manifest.get("source"), *(part["source"] for part in manifest.get("parts", {}).values())]
    places = dict.fromkeys(str(locate_source_copies(folder, source)) for source in sources if source)

    advice = "restore that code"
    if not is_comparable:
        advice += " (including comments)"
    if places:
        advice += f" from {' and '.join(places)}"
    return advice
