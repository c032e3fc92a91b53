"""Compute blocks one after the other in the current process."""

from collections.abc import Generator, Iterable
from contextlib import closing
from functools import partial

from ...models.seeds import defer_restoring_generators
from ..plans.job import Job
from ..storage.packet import Packet
from .block import Block, perform
from .native_threads import limit_native_threads
from .threads import in_threads

__all__ = ["compute_in_process"]


def compute_in_process(
    job: Job, blocks: Iterable[Block], waiting: Iterable[Block] = (), threads: int = 1
) -> Generator[Packet]:
    """Yield the packets of the blocks, in the order of the blocks.

    The blocks in `waiting` follow in any order. Each has one run with speakers, and `threads` of them run at once.

    Linear algebra uses one thread, as in worker processes. With more threads, the order of summation could change, and
    this could change the last bits of the results.
    """
    with limit_native_threads(), defer_restoring_generators():
        for block in blocks:
            packet = perform(job, block)
            if packet is not None:
                yield packet
                continue
            for single in block.split():
                alone = perform(job, single)
                assert alone is not None  # `perform` returns None only for blocks of several runs
                yield alone
        with closing(in_threads(partial(perform, job), waiting, threads)) as packets:
            yield from filter(None, packets)
