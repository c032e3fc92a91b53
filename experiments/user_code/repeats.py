"""Repeats: compute some stored runs again, to see whether the code that is loaded now gives their results.

The repeats run in this process or in a worker, and afterwards the user's logs and counters have their earlier
contents. They never ask a language model, and they stop before they change a file or start a program. Runs are not
repeated at all if the store has seen them write a file that the code names, because the guard misses some writers.
If runs change a value that accord cannot restore, they are repeated only if the caller insists.
"""

from collections.abc import Collection, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from time import perf_counter
from typing import Literal

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError, shorten_text
from ...core.generator_states import STATE_COLUMNS
from ...core.side_effects import SideEffectError
from ..designs.design import Design
from ..designs.plan import Plan
from ..executors.interrupting import interrupted_after
from ..executors.packet import CAUTIONS_COLUMN, Packet
from ..executors.rounds import rounds
from ..folders.layout import Layout
from ..folders.manifest import read_manifest_and_layout
from ..folders.manifest_keys import Manifest
from ..folders.shard_tables import Tables, tables_of
from ..folders.shards import read_run_numbers_and_statuses, read_table
from .origins import FILE, INCOMPLETE, VALUE, list_names_without_full_checksum
from .provenance import fingerprint_accord_code
from .repeat_order import count_levels, cover_levels
from .table_differences import find_difference

__all__ = ["Repeat", "find_unrestorable_values", "repeat_stored_runs"]

Numbers = NDArray[np.int64]
Amount = Literal["few", "all or few", "all or none"]

_FEW, _MOST = 4, 500  # runs
_SECONDS = 0.4  # for all repeated runs, according to their stored times
_LONGEST = 2.0  # seconds of the only repeated run, if it is longer than `_SECONDS`
_BEFORE_NEW_RUNS = 10.0  # seconds for all repeated runs, if the runs to be computed take at least as long
_STOP = 6.0  # seconds after which the repeats are interrupted, because edited code may never end
_TRIES = 12  # two repeats of a coin toss often agree by chance


@dataclass
class Repeat:
    """The outcome of repeating stored runs.

    `left_out` says why no run was compared. `is_complete` is true if all runs were repeated. `difference` describes a
    result of the stored run `run` that differs, and `is_reproducible` is false if the repeats also differ from each
    other. `changed` has the names of the user's values that the repeats changed. `lasting` names those
    that accord cannot restore, and `is_withheld` is true if they have prevented the repeats. `has_run` is true if
    any repeat has started, `covers_levels` if a run of each level was compared, and `precedes_new_runs` if the folder
    is about to gain runs. `changed_inputs` names the files and environment variables that differ from the stored ones.
    `changed_builds` names what the user's parts now build differently.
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
    covers_levels: bool = False
    precedes_new_runs: bool = False
    changed_inputs: list[str] = field(default_factory=list)
    changed_builds: list[str] = field(default_factory=list)

    @property
    def confirms_all(self) -> bool:
        """Whether all runs were repeated, and gave the stored results."""
        return self.is_complete and not self.difference

    @property
    def doubtful_inputs(self) -> list[str]:
        """The changed inputs, unless the repeats have shown that they affect no stored run."""
        return [] if self.confirms_all else self.changed_inputs


def find_unrestorable_values(manifest: Manifest, plan: Plan) -> set[str]:
    """Return the names of the user's values in which a repeat of a folder's runs could leave a trace."""
    values = plan.read_values()
    if "unrestorable" in manifest:
        names = [name for name in manifest["unrestorable"] if f"{VALUE}{name}" in values.checksums]
    else:  # the manifest may still say which values the runs change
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
    follows_edit: bool = False,
    may_restart: bool = False,
) -> Repeat:
    """Repeat successful runs of a folder from different settings; in a worker if they have a time `limit`.

    `places` has the number that each point of the folder has in the plan. Runs with a status in `retry` do not count.
    If there is no time for all runs, the `amount` "all or few" repeats a few, and "all or none" repeats none.
    Runs whose changes cannot be undone are repeated only with `insists`. With `follows_edit`, the cautions of the runs
    count as results. With `may_restart`, the caller may compute all runs again, which justifies longer repeats.
    """
    manifest, layout = read_manifest_and_layout(folder)
    found = Repeat(lasting=find_unrestorable_values(manifest, plan))
    try:
        numbers, statuses = read_run_numbers_and_statuses(folder, layout)
        kept = numbers[np.array([status not in retry for status in statuses], dtype=bool)]
        wanted = int(plan.layout.wanted.sum())
        new_runs = wanted if may_restart else wanted - len(kept)
        runs = _choose_runs(folder, plan, places, every=amount != "few", new_runs=new_runs)
        found.is_complete = len(runs) == len(kept)
        found.precedes_new_runs = wanted > len(kept)
        if not runs or (amount == "all or none" and not found.is_complete):
            return Repeat("they use a language model") if "ok" in statuses and not runs else found
        if found.lasting and not insists:
            return Repeat(left_out=_explain_lasting(found.lasting), lasting=found.lasting, is_withheld=True)

        frames = ("runs", *(detail.replace("trajectories", "parties") for detail in plan.record))
        stored = {frame: read_table(folder, frame, layout, np.array([*runs.values()])) for frame in frames}
        stop = max(_STOP, 3 * sum(stored["runs"]["seconds"].to_pylist()))  # a difference needs a second try
        packets = rounds(folder, plan, runs, limit and min(limit, stop))
        tries = 0 if amount == "all or none" else _TRIES  # after an edit, any difference is decisive
        if found.lasting:  # every try leaves a trace
            tries = min(tries, 1)
        found.has_run = True
        with _limit_and_undo(plan, found, stop), closing(packets):
            _compare(found, stored, layout, packets, manifest, tries, follows_edit=follows_edit)
    except InputError as error:
        return Repeat(
            left_out=_explain_stop(error), changed=found.changed, lasting=found.lasting, has_run=found.has_run
        )

    points = places[kept // layout.replicates]
    repeated_levels = count_levels(plan.design, np.array([*runs]) // plan.replicates)
    found.covers_levels = repeated_levels == count_levels(plan.design, points[points >= 0])
    return found


def _explain_lasting(names: Collection[str]) -> str:
    return f"it could not undo what they do to {shorten_text(', '.join(sorted(names)))}"


def _explain_stop(error: InputError) -> str:
    """Return why the repeats have ended early, as the end of a sentence about the runs."""
    action = SideEffectError.find_action(str(error))
    return f"they {action}" if action else str(error).partition("; ")[0]


@contextmanager
def _limit_and_undo(plan: Plan, found: Repeat, seconds: float) -> Iterator[None]:
    """Raise InputError if the block takes too long.

    Afterwards, the user's values have their earlier contents where possible, and `found` names the changed ones.
    """
    restore = (before := plan.read_values()).snapshot()
    try:
        with interrupted_after(seconds, "they now take too long"):
            yield
    finally:
        later = plan.search_code()
        found.changed |= before.changes(later)
        restore(found.changed)
        found.lasting |= before.find_lasting_changes(later) | before.errors.keys()


def _choose_runs(folder: Path, plan: Plan, places: Numbers, *, every: bool, new_runs: int) -> dict[int, int]:
    """Return successful runs without speakers: the number in the folder for each number in the plan.

    Points with a negative number in `places` are left out. Raises InputError if the runs must not be repeated.
    The repeats may take as long as the `new_runs` that follow them, whose time is estimated from the slowest run.
    """
    manifest, layout = read_manifest_and_layout(folder)
    if not len(table := read_table(folder, "runs", layout, None, ("run", "status", "seconds"))):
        return {}
    runs, statuses, seconds = (table[name].to_numpy() for name in ("run", "status", "seconds"))
    points = places[runs // layout.replicates]
    usable = (statuses == "ok") & (points >= 0) & ~np.isin(points, [*plan.points.speakers])
    new_work = new_runs * seconds[usable].max(initial=0)
    budget = max(_SECONDS, min(new_work, _BEFORE_NEW_RUNS))
    chosen = _choose_places(np.where(usable, seconds, np.inf), points, plan.design, budget, every=every)
    written = [
        name for name in list_names_without_full_checksum(manifest["identity"]) if name.startswith(FILE)
    ]
    if usable.any() and (written or not chosen):
        raise InputError(f"they write {written[0]}" if written else "they take too long")
    return {int(points[k] * plan.replicates + runs[k] % layout.replicates): int(runs[k]) for k in chosen}


def _choose_places(
    seconds: NDArray[np.float64], points: Numbers, design: Design, budget: float, *, every: bool
) -> list[int]:
    """Return the places of the runs to repeat: all, one of each setting, or as many levels as the budget allows."""
    usable = np.flatnonzero(seconds <= max(budget, _LONGEST))
    if not len(usable):
        return []
    if every and len(usable) <= _MOST and seconds[usable].sum() <= budget:
        return [*usable]

    _, first_of_points = np.unique(points[usable], return_index=True)
    candidates = np.union1d(usable[first_of_points], usable[-1:])
    if len(candidates) <= _MOST // 5 and seconds[candidates].sum() <= budget:
        return [*candidates]

    queue = candidates[cover_levels(design, points[candidates])]
    if len(queue) > _MOST // 5:  # in a sample, each point has its own levels
        queue = queue[np.unique(np.linspace(0, len(queue) - 1, _FEW).round().astype(int))]
    queue = np.append(queue, candidates[0])  # the first run reveals a state that carries over between runs
    in_time = queue[seconds[queue].cumsum() <= budget]
    return sorted({queue[0], *in_time})


def _list_ignored_columns(manifest: Manifest, layout: Layout, *, follows_edit: bool) -> set[str]:
    """Return the columns in which a repeat may differ from its stored run."""
    ignored = {"seconds", "traceback", *STATE_COLUMNS.values(), *layout.design.levels}

    # an edit can remove the cause of a caution, but other versions of accord word their cautions differently
    is_same_version = manifest["identity"]["code"]["accord"] == fingerprint_accord_code()
    if not (follows_edit and is_same_version):
        ignored.add(CAUTIONS_COLUMN)
    return ignored


def _compare(
    found: Repeat,
    stored: Tables,
    layout: Layout,
    repeats: Iterator[list[Packet]],
    manifest: Manifest,
    tries: int,
    *,
    follows_edit: bool,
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

    first = results()
    ignored = _list_ignored_columns(manifest, layout, follows_edit=follows_edit)
    end = perf_counter() + _SECONDS
    found.run, found.difference = find_difference(stored, first, ignored)
    for number in range(tries):
        if found.difference and found.is_reproducible and (number == 0 or perf_counter() < end):
            found.is_reproducible = not find_difference(first, results(), ignored)[1]
