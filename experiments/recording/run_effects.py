"""Run effects: what the runs of one session do to the user's values and files.

A value or a file that the runs change is no input. The manifest marks it as unstable, so that it refuses no later call.
"""

import os
from pathlib import Path

from ...core.cautions import Caution, CautionKind
from ...core.errors import shorten_text
from ..folders.manifest_keys import Manifest
from ..folders.opened_files import OpenedFiles
from ..plans.plan import Plan
from ..storage.packet import Packet, RunStatus
from ..stored_code.stored_files import StoredFiles
from ..user_code.origins import INCOMPLETE, VALUE
from ..user_code.read_values import NamedFile, ReadValues

__all__ = ["RunEffects"]


class RunEffects:
    """Compares the user's values and files before and after runs, and records the files that they open.

    `before` has the values before the first run. `given_files` are those among the settings, of which the folder has
    checksums and copies already.
    """

    def __init__(self, plan: Plan, before: ReadValues, opened: OpenedFiles, given_files: StoredFiles) -> None:
        self._plan = plan
        self._opened = opened
        self._before = before
        # the first run may create a table that later runs change
        self._after_first_packet: ReadValues | None = None
        self._changed_values: set[str] = set()
        self._written_files: set[NamedFile] = set()
        originals = [Path(path).expanduser() for path in given_files.checksums]
        copies = [given_files.copy(path) for path in given_files.checksums]
        self._given_places = {os.path.realpath(path) for path in originals + copies}

    def add_packet(self, packet: Packet) -> None:
        """Note the effects of finished runs. Call this before they are stored."""
        self._changed_values.update(packet.changed_values)
        if packet.opened:
            self._add_opened_files(packet)
        if self._after_first_packet is None:
            self._after_first_packet = self.compare_with_present()

    def compare_with_present(self) -> ReadValues:
        """Note which of the user's values and named files have changed, and return their present state."""
        before = self._before
        present = self._plan.search_code() if before.checksums else before
        for earlier in (before, self._after_first_packet or before):
            self._changed_values |= earlier.changes(present)

        # A file that has changed or appeared is the output of a compiled writer, unless runs were seen to only read it.
        inputs = self._opened.places - self._opened.outputs
        self._written_files |= {file for file in before.files ^ present.files if file.place not in inputs}
        return present

    def mark_unstable(self, manifest: Manifest) -> bool:
        """Remove the checksums of all that the runs have changed from a manifest. Return whether this changes it."""
        if not self._changed_values and not self._written_files:
            return False

        entries_before = dict(manifest["identity"]["code"])
        for origin in (manifest["identity"], *manifest["sessions"]):
            code = origin["code"]
            code |= {f"{VALUE}{name}": INCOMPLETE for name in self._changed_values}
            for file in self._written_files:  # another file with the same name keeps its checksum
                others = [
                    checksum for checksum in code.get(file.key, "").split() if checksum != file.checksum
                ]
                code[file.key] = " ".join(others) or INCOMPLETE
        return manifest["identity"]["code"] != entries_before

    def list_cautions(self, *, has_several_runs: bool) -> list[Caution]:
        """Return the cautions about values that the runs share, and about inputs that have changed under them."""
        cautions = []
        if self._changed_values and has_several_runs:
            names = shorten_text(", ".join(sorted(self._changed_values)))
            cautions.append(
                Caution(
                    f"the runs change {names}; if later runs read {names}, results depend on the number of workers",
                    CautionKind.SHARED_STATE,
                    fix="create this state in __init__, use functools.cache for a cache, and result.runs for a log",
                    caption=f"the runs change {names}",
                    plain="the runs change values that they share, so one run can affect later ones",
                )
            )
        if edited := self._opened.list_edited_inputs():
            cautions.append(
                Caution(
                    f"the file {Path(edited[0]).name} changed during the sweep",
                    CautionKind.DIFFERING_REPEAT,
                    consequence="the runs may have read different data",
                    fix="repeat the sweep with overwrite=True",
                    plain="an input file changed while the runs were made",
                )
            )
        return cautions

    def _add_opened_files(self, packet: Packet) -> None:
        opened = packet.opened.items()
        accesses = {
            path: access for path, access in opened if os.path.realpath(path) not in self._given_places
        }
        # through a cache, a file that a failed run has read can reach successful ones
        reaches_results = RunStatus.OK in packet.statuses or bool(self._before.cached_functions)
        self._opened.add_accesses(accesses, RunStatus.OK if reaches_results else packet.statuses[0])
        self._written_files |= {file for file in self._before.files if file.place in self._opened.outputs}
