"""Repeats: compute some stored runs again, to see whether the code that is loaded now gives their results.

The repeats run in this process or in a worker, and afterwards the user's logs and counters have their earlier
contents. They never ask a language model, and they stop before they change a file or start a program. Runs are not
repeated at all if the store has seen them write a file that the code names, because the guard misses some writers.
If runs change a value that accord cannot restore, they are repeated only if the caller insists.
"""

from collections.abc import Collection, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from time import perf_counter
from typing import Any, Literal

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError, shorten_text
from ...core.generator_states import STATE_COLUMNS
from ...core.side_effects import SideEffectError
from ..designs.plan import Plan
from ..executors.block import isolate_repeat
from ..executors.interrupting import interrupted_after
from ..executors.packet import CAUTIONS_COLUMN, Packet
from ..executors.rounds import rounds
from ..folders.layout import Layout
from ..folders.manifest import has_means, read_manifest_and_layout
from ..folders.shard_tables import Tables, tables_of
from ..folders.shards import read_run_numbers_and_statuses, read_table
from .origins import INCOMPLETE, VALUE, list_names_without_full_checksum
from .table_differences import find_difference

__all__ = ["Repeat", "chosen_runs", "find_unrestorable_values", "guard_runs", "repeat_stored_runs"]

Numbers = NDArray[np.int64]
Amount = Literal["few", "all or few", "all or none"]

_FEW, _MOST = 4, 500  # runs
_SECONDS = 0.4  # for all repeated runs, according to their stored times
_LONGEST = 2.0  # seconds of the only repeated run, if none is shorter than `_SECONDS`
_STOP = 6.0  # seconds after which the repeats are interrupted, because edited code may never end
_TRIES = 12  # two repeats of a coin toss often agree by chance


@dataclass
class Repeat:
    """The outcome of repeating stored runs.

    `left_out` says why no run was compared. `is_complete` is true if all runs were repeated. `difference` describes a
    result of the stored run `run` that differs, and `is_reproducible` is false if the repeats also differ from each
    other. `changed` has the names of the user's values that the repeats changed. `lasting` names those
    that accord cannot restore, and `is_withheld` is true if they have prevented the repeats. `has_run` is true if
    any repeat has started.
    """

    left_out: str = ""
    is_complete: bool = False
    difference: str = ""
    run: int = -1
    is_reproducible: bool = True
    changed: set[str] = field(default_factory=set)
    lasting: set[str] = field(default_factory=set)
    is_withheld: bool = False
    has_run: bool = False

    @property
    def confirms_all(self) -> bool:
        """Whether all runs were repeated, and gave the stored results."""
        return self.is_complete and not self.difference


def find_unrestorable_values(manifest: Mapping[str, Any], plan: Plan) -> set[str]:
    """Return the names of the user's values in which a repeat of a folder's runs could leave a trace."""
    values = plan.read_values()
    if "unrestorable" in manifest:
        names = [name for name in manifest["unrestorable"] if f"{VALUE}{name}" in values.checksums]
    else:  # earlier versions recorded only which values the runs change
        code = manifest["identity"]["code"]
        changed = [key.removeprefix(VALUE) for key, checksum in code.items() if checksum == INCOMPLETE]
        names = [*filter(values.has_unrestorable_part, changed)]
    return {*names, *values.outlets, *values.errors}


def repeat_stored_runs(
    folder: Path,
    plan: Plan,
    places: Numbers,
    retry: Collection[str],
    limit: float | None,
    amount: Amount,
    *,
    insists: bool = False,
) -> Repeat:
    """Repeat successful runs of a folder from different settings; in a worker if they have a time `limit`.

    `places` has the number that each point of the folder has in the plan. Runs with a status in `retry` do not count.
    If there is no time for all runs, the `amount` "all or few" repeats a few, and "all or none" repeats none.
    Runs whose changes cannot be undone are repeated only with `insists`.
    """
    manifest, layout = read_manifest_and_layout(folder)
    found = Repeat(lasting=find_unrestorable_values(manifest, plan))
    try:
        runs = chosen_runs(folder, plan, places, every=amount != "few", insists=True)
        statuses = read_run_numbers_and_statuses(folder, layout)[1]
        found.is_complete = len(runs) == sum(status not in retry for status in statuses)
        if not runs or (amount == "all or none" and not found.is_complete):
            return Repeat("they use a language model") if "ok" in statuses and not runs else found
        if found.lasting and not insists:
            return Repeat(left_out=_explain_lasting(found.lasting), lasting=found.lasting, is_withheld=True)

        frames = ("runs", *(detail.replace("trajectories", "parties") for detail in plan.record))
        stored = {frame: read_table(folder, frame, layout, np.array([*runs.values()])) for frame in frames}
        packets = rounds(folder, plan, runs, limit and min(limit, _STOP))
        tries = 0 if amount == "all or none" else _TRIES  # after an edit, any difference is decisive
        if found.lasting:  # every try leaves a trace
            tries = min(tries, 1)
        found.has_run = True
        with _limit_and_undo(plan, found), closing(packets):
            _compare(found, stored, layout, packets, manifest, tries)
    except InputError as error:
        return Repeat(
            left_out=_explain_stop(error), changed=found.changed, lasting=found.lasting, has_run=found.has_run
        )
    return found


def _explain_lasting(names: Collection[str]) -> str:
    return f"it could not undo what they do to {shorten_text(', '.join(sorted(names)))}"


def _explain_stop(error: InputError) -> str:
    """Return why the repeats have ended early, as the end of a sentence about the runs."""
    action = SideEffectError.find_action(str(error))
    return f"they {action}" if action else str(error).partition("; ")[0]


@contextmanager
def guard_runs(plan: Plan, changed: set[str]) -> Iterator[None]:
    """Guard runs that the caller makes itself, as `repeat_stored_runs` does.

    An InputError says why they were stopped.
    """
    try:
        with _limit_and_undo(plan, Repeat(changed=changed)), isolate_repeat():
            yield
    except SideEffectError as error:
        raise InputError(_explain_stop(error)) from None


@contextmanager
def _limit_and_undo(plan: Plan, found: Repeat) -> Iterator[None]:
    """Raise InputError if the block takes too long.

    Afterwards, the user's values have their earlier contents where possible, and `found` names the changed ones.
    """
    restore = (before := plan.read_values()).snapshot()
    try:
        with interrupted_after(_STOP, "they now take too long"):
            yield
    finally:
        later = plan.search_code()
        found.changed |= before.changes(later)
        restore(found.changed)
        found.lasting |= before.find_lasting_changes(later) | before.errors.keys()


def chosen_runs(
    folder: Path, plan: Plan, places: Numbers, *, every: bool = False, few: int = _FEW, insists: bool = False
) -> dict[int, int]:
    """Return successful runs without speakers: the number in the folder for each number in the plan.

    Points with a negative number in `places` are left out. Raises InputError if the runs must not be repeated.
    With `insists`, a value that accord cannot restore is no obstacle.
    """
    manifest, layout = read_manifest_and_layout(folder)
    if not len(table := read_table(folder, "runs", layout, None, ("run", "status", "seconds"))):
        return {}
    runs, statuses, seconds = (table[name].to_numpy() for name in ("run", "status", "seconds"))
    points = places[runs // layout.replicates]
    usable = (statuses == "ok") & (points >= 0) & ~np.isin(points, [*plan.points.speakers])
    chosen = _choose_places(np.where(usable, seconds, np.inf), points, few, every=every)
    written = [
        name
        for name in list_names_without_full_checksum(manifest["identity"])
        if name.startswith("the file ")
    ]
    if usable.any() and (written or not chosen):
        raise InputError(f"they write {written[0]}" if written else "they take too long")
    lasting = set() if insists or not chosen else find_unrestorable_values(manifest, plan)
    if lasting:
        raise InputError(_explain_lasting(lasting))
    return {int(points[k] * plan.replicates + runs[k] % layout.replicates): int(runs[k]) for k in chosen}


def _choose_places(seconds: NDArray[np.float64], points: Numbers, few: int, *, every: bool) -> list[int]:
    """Return the places of the runs to repeat. A few runs include the first and the last one."""
    short = np.flatnonzero(seconds <= _SECONDS)
    if every and len(short) <= _MOST and 0 < seconds[short].sum() <= _SECONDS:
        return [*short]
    if not len(short):
        return [int(seconds.argmin())] if seconds.min() <= _LONGEST else []
    among = np.union1d(short[np.unique(points[short], return_index=True)[1]], short[-1:])
    if len(among) <= _MOST // 5 and seconds[among].sum() <= _SECONDS:  # one run of each setting
        return [*among]
    spread = np.unique(among[np.linspace(0, len(among) - 1, few).round().astype(int)])
    return [*spread[seconds[spread].cumsum() <= _SECONDS]]


def _compare(
    found: Repeat,
    stored: Tables,
    layout: Layout,
    repeats: Iterator[list[Packet]],
    manifest: Mapping[str, Any],
    tries: int,
) -> None:
    """Compare the stored tables with the packets of a repeat, and note the outcome.

    If they differ, up to `tries` further repeats show whether the repeats also differ from each other.
    """

    def results() -> Tables:
        packets = next(repeats)
        found.changed.update(*(packet.carried for packet in packets))
        found.lasting.update(*(packet.lasting for packet in packets))
        tables = tables_of([packet.payload for packet in packets], layout, [*stored])
        return {frame: table.sort_by("run") if len(table) else table for frame, table in tables.items()}

    first, ignored = (
        results(),
        {"seconds", "traceback", CAUTIONS_COLUMN, *STATE_COLUMNS.values(), *layout.design.levels},
    )
    if "mesa-seeds" not in manifest.get("corrections", ()):  # the column had another meaning
        ignored.add("model_seed")
    added = () if has_means(manifest) else {*first["runs"].column_names} - layout.columns["runs"].keys()
    end = perf_counter() + _SECONDS
    found.run, found.difference = find_difference(stored, first, ignored, added)
    for number in range(tries):
        if found.difference and found.is_reproducible and (number == 0 or perf_counter() < end):
            found.is_reproducible = not find_difference(first, results(), ignored)[1]
