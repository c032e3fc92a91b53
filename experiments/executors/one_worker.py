"""Compute blocks in the current process, except for those that may end it.

A run that kills the current process leaves no row, so the next call would die on it again. The folder only shows that a
session was killed, as it also does after a power cut. Blocks are computed in order, so the *suspect* is the first
missing one. A worker process computes this block, and its runs count as crashed only if they end this worker, too. If
they are sound, the sweep continues in the current process. Otherwise, it stays in a worker, because other runs are
likely to crash as well.
"""

from collections.abc import Callable, Collection, Generator, Iterable, Iterator
from contextlib import closing
from itertools import chain, islice
from logging import getLogger

from ...core.errors import InputError, shorten_text
from ..folders.kills import count_recent_kills
from ..plans.job import Job
from ..plans.plan import Plan
from ..recording.store import Store
from ..storage.packet import Packet, RunStatus
from .block import Block
from .in_process import compute_in_process
lazy from .processes import compute_in_workers

__all__ = ["compute_with_one_worker"]


def compute_with_one_worker(
    store: Store,
    job: Job,
    split_missing_runs: Callable[[], Iterator[Block]],
    waiting: Iterable[Block],
    *,
    threads: int,
    is_retry: bool,
) -> Generator[Packet]:
    """Yield the packets of the missing runs. The caller must store each packet before it asks for the next one.

    `split_missing_runs` returns the blocks that the store still lacks. `waiting` and `threads` are as in
    `compute_in_process`. With `is_retry`, some missing runs had finished before, so the suspect can be in any block.
    """
    kills = count_recent_kills(store.manifest["sessions"][:-1])
    # the counts of the manifest still include the runs that this session repeats
    has_crashes = RunStatus.CRASHED in store.counts or RunStatus.CRASHED in store.manifest.get("counts", {})
    needs_worker = has_crashes or (kills > 0 and is_retry)

    try:
        if kills and not needs_worker:
            needs_worker = yield from _try_suspect(store.plan, job, split_missing_runs())
        if needs_worker:
            yield from _compute_in_worker(store.plan, job, split_missing_runs())
    except InputError as obstacle:
        blocks = _postpone_suspects(split_missing_runs(), kills, obstacle)
    else:
        blocks = split_missing_runs()
    yield from compute_in_process(job, blocks, waiting, threads)


def _try_suspect(plan: Plan, job: Job, blocks: Iterator[Block]) -> Generator[Packet, None, bool]:
    """Yield the packets of the first block from a worker process, and return whether the block has ended a worker.

    A run that raises an error stays missing, because it may need the current process, as a breakpoint does.
    """
    statuses: list[tuple[str, ...]] = []
    with closing(_compute_in_worker(plan, job, islice(blocks, 1))) as packets:
        for packet in packets:
            statuses.append(packet.statuses)
            if RunStatus.FAILED not in packet.statuses:
                yield packet

    # a batch is split if one of its runs fails, or if it ends its worker, perhaps only because of its size
    has_batch_crashed = len(statuses) > 1 and (RunStatus.FAILED,) not in statuses
    return has_batch_crashed or (RunStatus.CRASHED,) in statuses


def _compute_in_worker(plan: Plan, job: Job, blocks: Iterator[Block]) -> Generator[Packet]:
    """Yield packets from one worker process. Raise InputError if it cannot compute the runs as this process would."""
    first = next(blocks, None)
    if first is None:
        return
    for speaker in chain.from_iterable(plan.points.speakers.values()):
        if not speaker.in_threads:
            raise InputError(f"{speaker} can only answer in the main process")

    levels = [*plan.design.levels.values()]
    yield from compute_in_workers(
        job, chain([first], blocks), workers=1, time_limit=None, levels=levels, report=_refuse_differing
    )


def _refuse_differing(names: Collection[str]) -> None:
    if names:
        raise InputError(
            f"a worker process would have other values of {shorten_text(', '.join(sorted(names)))}"
        )


def _postpone_suspects(blocks: Iterator[Block], kills: int, obstacle: InputError) -> Iterator[Block]:
    """Yield the blocks, but one suspect for each kill at the end, so that the other runs can finish first."""
    suspects = list(islice(blocks, kills))
    yield from blocks
    if suspects and kills > 1:
        getLogger(__name__).warning(
            "this sweep was killed %d times; if run %d ends its process, accord cannot record the crash, because %s",
            *(kills, suspects[0].runs[0], obstacle.sentence),  # its fix is to use one worker
        )
    yield from reversed(suspects)
