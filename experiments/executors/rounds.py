"""Rounds: compute the same runs of a folder again and again, in this process or in one worker."""

from collections.abc import Generator, Mapping
from contextlib import closing
from itertools import count
from pathlib import Path

import numpy as np

from ...core.errors import InputError
from ..designs.plan import Plan
from ..folders.manifest import files_in
from .block import Block, Job
from .in_process import compute_in_process
from .packet import Packet, unpack
from .scheduling import split_into_blocks

__all__ = ["rounds"]


def rounds(
    folder: Path, plan: Plan, runs: Mapping[int, int], time_limit: float | None
) -> Generator[list[Packet], None, None]:
    """Yield the packets of some runs, any number of times. Raises InputError if one of the runs fails.

    `runs` has the number in the folder for each number in the plan. With a `time_limit`, a worker computes the runs.
    """
    done, files = np.ones(plan.layout.total, dtype=np.bool_), files_in(str(folder))
    done[[*runs]] = False
    blocks = (
        Block(
            files.replace_changed_files_by_copies(block.values),
            tuple(runs[run] for run in block.runs),
            block.seeds,
        )
        for _ in count()
        for block in split_into_blocks(plan, done, 1)
    )
    job = Job(plan.model, plan.record, is_repeat=True)
    if time_limit is None:
        packets = compute_in_process(job, blocks)
    else:
        from .processes import compute_in_workers

        levels = [*plan.design.levels.values()]
        packets = compute_in_workers(job, blocks, workers=1, time_limit=time_limit, levels=levels)
    with closing(packets):
        while True:
            found, missing = [], len(runs)
            while missing > 0:
                found.append(packet := next(packets))
                missing -= len(packet.runs)
                error = next(filter(None, unpack(packet.payload).runs["error"]), None)
                if error is not None:  # the run may need another machine
                    raise InputError(f"one of them now fails with {error}")
            yield found
