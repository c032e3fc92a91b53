"""The store: a folder with the results of a sweep. It has a manifest, a journal and Parquet shards.

Only one process writes to the folder at a time. Finished runs are appended to the journal immediately, so a crash or a
kill does not lose them. When the journal is large enough, and at the end, the store converts it to a shard. A shard has
one file for each recorded frame, and the file of runs is written last. When this file exists, the shard is valid, and
readers ignore the journal with the same number. No run is therefore counted twice.
"""

import errno
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import asdict, replace
from itertools import count
from logging import getLogger
from pathlib import Path
from typing import Any, Self

import numpy as np

from ...agents.language.records import Answer, Records
from ...core.cautions import Caution
from ...core.errors import InputError, SettingWarning, shorten_text
from ...core.files_in_use import FileInUseError, find_file_in_use, retry_while_in_use
from ...core.user_line import warn_at_user_line
from ...models.agreement import AgreementModel
from ..designs.parts import Needed, Part
from ..display import serialise_choices
from ..folders.file_names import (
    MANIFEST,
    journal_file,
    list_added_sweeps,
    list_renamed_folders,
    shard_file,
    shard_files,
)
from ..folders.journal import Journal
from ..folders.kills import Terminated
from ..folders.locking import Lock
from ..folders.manifest_keys import Manifest, Session
from ..folders.opened_files import OpenedFiles
from ..folders.sessions import list_sessions_with_their_runs, now
from ..maintenance.answers import find_lost_answers, packed
from ..maintenance.claiming import claim_folder
from ..maintenance.growing import grow
from ..maintenance.mending import mend
from ..maintenance.retyped_levels import check_levels_mean_the_same
from ..plans.plan import Plan
from ..storage.manifest import get_stored_files, read_manifest_and_layout, restore_manifest, write_manifest
from ..storage.packet import Packet
from ..storage.revisions import refuse_other_revision
from ..storage.rewriting import SHARD_RUNS, compact, complete, forget_runs
from ..storage.shards import read_run_numbers_and_statuses, write_shards
from ..stored_code.fingerprints import FINGERPRINTS
from ..stored_code.given_classes import collect_given_classes, read_given_classes
from ..stored_code.stored_files import contents
from ..user_code.file_accesses import clear_file_caches
from ..user_code.model_source import ModelSource
from ..user_code.own_parts import collect_part_origins, store_parts
from ..user_code.provenance import (
    fingerprint_accord_code,
    get_command_and_platform,
    git,
    read_package_versions,
)
from .code_changes import check_user_code_unchanged, report_unchecked_code
from .plan_fingerprints import take_fingerprints
from .run_effects import RunEffects
from .stored_cautions import serialise_plan_cautions

__all__ = ["StorageError", "Store"]

_SHARD_BYTES = 16 * 2**20
_SHARD_RUNS = SHARD_RUNS
_TRAITOR_PARAMETERS = frozenset({"conduct", "placement", "traitors"})


class StorageError(InputError, OSError):
    """Results could not be written to the folder. All results that were written before can still be read."""


_BESIDE_STUDY = ("answer", "preview", "expected_cautions")


class Store:
    """A folder of results that is open for writing. `time_limit` and `workers` are those of the sweep.

    Attributes
    ----------
    folder : Path
    plan : Plan
    done : (total,) bool array
        True for each finished run.
    counts : dict
        Number of finished runs by status.
    files : StoredFiles
        The user's files that the runs read.
    cautions : list of Caution
        The cautions that concern all runs of this session. They are written when the store closes.
    """

    def __init__(
        self,
        folder: Path,
        plan: Plan,
        study: Mapping[str, Any] | None = None,
        retry: Collection[str] = (),
        time_limit: float | None = None,
        workers: int = 1,
    ) -> None:
        self._workers = workers
        self._time_limit = time_limit
        self.folder = folder
        self._layout = plan.layout
        # the run of this session that has shown the model's features
        self._run_of_features: int | None = None
        self._is_terminated = False
        self.cautions: list[Caution] = []
        self.counts: dict[str, int] = {}

        with self._writing():
            folder.mkdir(parents=True, exist_ok=True)
            self._lock = Lock(folder)
        try:
            self._recover_folder()
            refuse_other_revision(folder)  # an interrupted merge shows its manifest only now
            with plan.search_code_once() as values:
                self._values = values
                has_manifest = (folder / MANIFEST).exists()
                with self._writing():
                    if has_manifest:
                        check_levels_mean_the_same(folder, plan)
                        check_user_code_unchanged(folder, plan, retry, time_limit)
                        report_unchecked_code(folder, plan)
                    has_grown = has_manifest and grow(folder, plan)

                self._manifest = claim_folder(folder, plan)
                self.plan = plan
                self._note_unchecked_code(plan)
                self._record_plan(plan, study)

                self.done = np.zeros(self._layout.total, dtype=bool)
                if has_manifest:
                    self._drop_runs_to_repeat(retry, is_mended=has_grown)
                self._start_session()
                self._record_columns()
                self._record_fingerprints()
                self._write_manifest_and_copies()
            with self._writing():
                opened = OpenedFiles(folder, values.code_files)
                opened.keep_statuses(self.counts)
                self._effects = RunEffects(plan, values, opened, self.files)
                self._open_journal()
        except BaseException:
            self._lock.release()
            raise

    @property
    def has_user_code(self) -> bool:
        """Whether the runs execute code of the user."""
        return bool(self._values.checksums)

    @property
    def manifest(self) -> Manifest:
        """The manifest, whose last session is this one."""
        return self._manifest

    def clear_file_caches(self, *, keeps_recent: bool) -> None:
        """Let the next runs read the user's present files, if caches have kept them from earlier sweeps."""
        clear_file_caches(self._values.cached_functions, keeps_recent=keeps_recent)

    def append(self, packet: Packet) -> None:
        """Write finished runs to the journal. After this call, a kill does not lose them."""
        with self._writing():
            self._effects.add_packet(packet)
            has_new_marks = self._effects.mark_unstable(self._manifest)
            has_new_features = self._note_features(packet)
            if has_new_marks or has_new_features:  # later sessions and readers need them, even after a kill
                write_manifest(self.folder, self._manifest)
            self._journal.append(packet.payload)
            self._count(packet.runs, packet.statuses)
            self._waiting += len(packet.runs)
            if self._journal.size > _SHARD_BYTES or self._waiting >= _SHARD_RUNS:
                self._roll()

    def add_answers(self, answers: Mapping[str, Answer], records: Records | None) -> None:
        """Record answers that have arrived before the folder was open."""
        with self._writing():
            for key, answer in answers.items():
                assert records is not None
                records.add(key, answer)

    def log_unknown_features(self) -> None:
        """Say if neither the model's class nor its runs have shown its features."""
        if self._manifest["plan"].get("has") is None and self.counts.get("ok") and self.plan.job.side_by_side:
            getLogger(__name__).warning(
                "accord cannot find the features of %s, which some measures need, because it has its own run_many; "
                'declare them in the class, as in has = ("network", "opinions")',
                self.plan.model.__name__,
            )

    def close(self) -> None:
        """Convert the journal to a shard, and write the counts to the manifest."""
        try:
            with self._writing():
                if self._journal.size:
                    self._roll()
                self._journal.close()
                self._session["finished"] = None if self._is_terminated else now("microseconds")
                if self.cautions:
                    self._session["cautions"] = [caution.to_json() for caution in self.cautions]
                self._manifest["sessions"] = list_sessions_with_their_runs(
                    self._manifest, np.flatnonzero(self.done)
                )
                self._manifest["counts"] = self.counts
                if not find_lost_answers(self.folder, self._manifest):  # the next session repairs new damage
                    self._pack_answers()
                write_manifest(self.folder, self._manifest)
                if not self._journal.size:
                    retry_while_in_use(self._journal.path.unlink, missing_ok=True)
                compact(self.folder, self._layout)
        finally:
            self._journal.close()
            self._lock.release()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> None:
        self._is_terminated = isinstance(error, Terminated)
        if not isinstance(error, StorageError):
            try:
                self._note_run_effects(is_finished=error is None)
            finally:
                self.close()
            return
        with suppress(StorageError):  # the first StorageError already describes the problem
            self.close()

    def _note_features(self, packet: Packet) -> bool:
        """Give the manifest the features of the first successful run. Return whether this changes it."""
        if packet.features is None:
            return False
        plan = self._manifest["plan"]
        is_earlier_run = self._run_of_features is not None and packet.runs[0] < self._run_of_features
        if plan.get("has") is not None and not is_earlier_run:
            return False

        self._run_of_features = packet.runs[0]
        features_before = plan.get("has")
        plan["has"] = sorted(packet.features)
        return plan["has"] != features_before

    def _recover_folder(self) -> None:
        """Complete an interrupted replacement of shards, and restore a lost or damaged manifest."""
        with self._writing():
            complete(self.folder)
            restore_manifest(self.folder)

    def _note_unchecked_code(self, plan: Plan) -> None:
        """Say once in each sweep which of the user's code accord cannot examine, or differs from its file."""
        if str(self.folder) in plan.history.opened:
            return

        self._log_search_errors()
        for file in sorted(self._values.edited):
            warn_at_user_line(
                f"{file} has changed since Python loaded it, so the runs use the loaded code, which differs "
                "from this file and its copy in the results; use importlib.reload on this module and then on "
                "those that import from it, or restart Python",
                SettingWarning,
            )
        plan.history.opened.add(str(self.folder))

    def _record_plan(self, plan: Plan, study: Mapping[str, Any] | None) -> None:
        """Add the study to the manifest, and those parts of the plan that affect no run."""
        if study is not None:
            self._manifest["study"] = {name: study[name] for name in study if name not in _BESIDE_STUDY}
            self._manifest["study_answer"] = study.get("answer")
            self._manifest["study_preview"] = study.get("preview")
            self._manifest["study_expected_cautions"] = study.get("expected_cautions")
        if plan.origin.wording:
            self._manifest["wording"] = dict(plan.origin.wording)
        if plan.origin.asks_for_attacks:
            self._manifest["asks_for_attacks"] = True
            self._manifest["later_attacks"] = list(plan.origin.later_attacks)
        if plan.origin.variants:
            self._manifest["variants"] = plan.origin.variants
        # a resumed plan no longer knows which of its values the user has typed
        if "cautions" not in self._manifest:
            self._manifest["cautions"] = serialise_plan_cautions(plan)

        if isinstance(plan.part, Part):
            self._manifest["part"] = str(plan.part)
            if not self._manifest["sessions"] and list_renamed_folders(self.folder):
                self._manifest["replaces_part"] = True
        self._manifest.pop("needed", None)
        if isinstance(plan.part, Needed):
            self._manifest["needed"] = plan.part.replicates
        if plan.until is not None:
            self._manifest["until"] = asdict(plan.until)

    def _drop_runs_to_repeat(self, retry: Collection[str], *, is_mended: bool) -> None:
        """Remove the damaged runs from the folder, and those with a status in `retry`."""
        with self._writing():
            if not is_mended:
                mend(self.folder, self._manifest, self._layout)
            forget_runs(self.folder, retry, self._layout)
            if retry:
                self._forget_added_runs(retry)
            self._pack_answers()  # without the damaged ones, whose runs are among the forgotten

    def _forget_added_runs(self, statuses: Collection[str]) -> None:
        """Remove such runs from those that `Result.tolerance` has added, so that its next call repeats them."""
        for name in list_added_sweeps(self.folder):
            _, layout = read_manifest_and_layout(self.folder / name)
            forget_runs(self.folder / name, statuses, layout)

    def _start_session(self) -> None:
        """Count the runs of earlier sessions, and add this session to the manifest."""
        runs, statuses = read_run_numbers_and_statuses(self.folder, self._layout)
        self._count(runs, statuses)
        identity = self._manifest["identity"]
        if not len(runs):  # no run has read the recorded inputs
            identity["code"] = {**self.plan.hash_code(), "accord": identity["code"]["accord"]}

        caller = get_command_and_platform()
        self._session: Session = {
            "started": now("microseconds"),
            "finished": None,
            "found": int(self.done.sum()),
            "command": caller["command"],
            "platform": caller["platform"],
            "git": git(),
            "versions": read_package_versions(),
            "code": {**identity["code"], "accord": fingerprint_accord_code()},
            "workers": self._workers,
            "time_limit": self._time_limit,
        }
        self._manifest["sessions"] = [*list_sessions_with_their_runs(self._manifest, runs), self._session]

    def _record_columns(self) -> None:
        """Record the columns of this version if it computes any runs. A revision can gain columns."""
        if not self.done[self._layout.wanted].all():
            for frame, columns in self._layout.described.items():
                self._manifest["plan"]["columns"][frame].update(columns)

    def _record_fingerprints(self) -> None:
        """Record what the user's parts build in this session, if it computes any runs."""
        if self.plan.points.builders and not self.done[self._layout.wanted].all():
            self._session[FINGERPRINTS] = take_fingerprints(self.plan, self._time_limit)

    def record_choices(self) -> None:
        """Store the assumptions of a user's model for readers without its class. This reads the stored inputs."""
        if ":" not in self._layout.model or not _may_have_assumptions(self.plan):
            return
        choices = {}
        with suppress(Exception):  # the user's validators can raise any error for the text of an object
            choices = serialise_choices(self.folder, self._layout)
        if choices != self._manifest.get("choices", {}):
            self._manifest["choices"] = choices
            with self._writing():
                write_manifest(self.folder, self._manifest)

    def _write_manifest_and_copies(self) -> None:
        """Write the manifest with the origins of the user's code, and then copies of the user's files and code."""
        sources = []
        if ":" in self._layout.model:
            source = ModelSource.of(self._layout.model, loaded=True)
            self._manifest["source"] = source.checksums
            sources.append(source)
        parts = collect_part_origins(self._manifest["identity"]["factors"], self.folder)
        if parts:
            self._manifest["parts"] = parts
        classes = collect_given_classes(self.plan.model, self.plan.design.levels)
        # a restored plan lacks the classes of values that it could not load, but the next session may find them
        has_value_classes = any(given.form == "value" for given in read_given_classes(self._manifest))
        keeps_entry = self.plan.origin.is_restored and has_value_classes
        if not keeps_entry and (classes or "classes" in self._manifest):
            self._manifest["classes"] = [given.to_json(self.folder) for given, _ in classes]
        sources += [source for _, source in classes]

        for source in sources:
            source.remember()
        with self._writing():
            write_manifest(self.folder, self._manifest)
            self._copy_input_files()
            store_parts(parts, self.folder)
            for source in sources:
                source.store(self.folder)

    def _copy_input_files(self) -> None:
        self.files = get_stored_files(self.folder, self._manifest)
        names = self.files.name_levels_without_absolute_paths(self._layout.design)
        self._layout = replace(self._layout, names=names)
        self.files.store(contents(self.files.without_copy))

    def _log_search_errors(self) -> None:
        failed = [f"{name} ({error})" for name, error in sorted(self._values.errors.items())]
        if failed:
            getLogger(__name__).warning(
                "accord could not examine %s, so this part of your code is not checked for changes, or for state "
                "that carries over between runs",
                shorten_text(", ".join(failed)),
            )

    def _note_run_effects(self, *, is_finished: bool) -> None:
        """Note what the runs have done to the user's values and files, also an unfinished run."""
        has_new_runs = self.done.sum() > self._session["found"]
        # the values were compared after the first run, so a sweep of one run needs no second comparison
        has_later_runs = has_new_runs and self._layout.total > 1
        if has_later_runs or not is_finished:
            self._effects.compare_with_present()
            self._effects.mark_unstable(self._manifest)
        if has_new_runs:
            self.cautions += self._effects.list_cautions(has_several_runs=self.done.sum() > 1)

    def _pack_answers(self) -> None:
        self._manifest.pop("answers", None)
        if entry := packed(self.folder):
            self._manifest["answers"] = entry["answers"]

    def _count(self, runs: Any, statuses: Any) -> None:
        self.done[list(runs)] = True
        for status in statuses:
            self.counts[status] = self.counts.get(status, 0) + 1

    def _open_journal(self) -> None:
        """Open a journal that a killed session has left, or one for the next shard. Delete those of existing shards."""
        files = shard_files(self.folder)
        finished = {number for number, names in files.items() if shard_file("runs", number) in names}
        waiting = {number for number, names in files.items() if journal_file(number) in names}
        for number in waiting & finished:
            retry_while_in_use((self.folder / journal_file(number)).unlink)

        free = next(number for number in count() if number not in finished)
        self._number = min(waiting - finished, default=free)
        self._journal = Journal(self.folder / journal_file(self._number))
        self._waiting = 0

    def _roll(self) -> None:
        write_shards(self.folder, self._number, self._layout)
        self._journal.close()
        self._open_journal()

    @contextmanager
    def _writing(self) -> Iterator[None]:
        """Convert an OSError to a StorageError with a message in one line."""
        try:
            yield
        except OSError as error:
            if isinstance(error, StorageError):
                raise
            kept = (
                f"; the {int(self.done.sum())} finished runs in this folder are safe"
                if hasattr(self, "done")
                else ""
            )
            if path := find_file_in_use(error):
                raise StorageError(f"{FileInUseError.of(path)}{kept}") from error
            raise StorageError(f"{self.folder}: {_trouble(error)}{kept}") from error


def _may_have_assumptions(plan: Plan) -> bool:
    """Return whether a sweep has declared choices, traitors, or several points, between which a default can vary."""
    declares_choices = plan.model.reported_assumptions is not AgreementModel.reported_assumptions
    is_plain_mesa = hasattr(plan.model, "mesa_class") and not declares_choices
    has_traitors = not _TRAITOR_PARAMETERS.isdisjoint(plan.model.Scenario.model_fields)
    return not is_plain_mesa or has_traitors or len(plan.design) > 1


def _trouble(error: OSError) -> str:
    if error.errno in (errno.ENOSPC, errno.EDQUOT):
        return "the disk is full; free some space, then repeat the call to continue"
    if error.errno in (errno.EACCES, errno.EPERM, errno.EROFS):
        return "the folder is not writable; change its permissions, or give another folder for the argument `out`"
    if error.errno in (errno.EEXIST, errno.ENOTDIR):
        return "this path, or a part of it, is a file; give another folder for the argument `out`"
    return (
        f"the folder is not writable ({error.strerror or error}); give another folder for the argument `out`"
    )
