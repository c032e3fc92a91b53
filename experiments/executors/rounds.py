"""Rounds: compute the same runs of a folder again and again, in this process or in one worker."""

from collections.abc import Generator, Mapping
from contextlib import ExitStack, closing
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from typing import Any

import numpy as np

from ...agents.language.asking import only_records
from ...core.errors import InputError
from ..designs.plan import Plan
from ..folders.manifest import files_in
from .block import Block, Job
from .in_process import in_process
from .packet import Packet, unpack

__all__ = ["NO_SERVER", "rounds"]

NO_SERVER = "a repeated run asks no server"
_UNTIL_EXIT = ExitStack()  # of a worker


def rounds(
    folder: Path, plan: Plan, runs: Mapping[int, int], time_limit: float | None
) -> Generator[list[Packet], None, None]:
    """Yield the packets of some runs, any number of times. Raises InputError if one of the runs fails.

    `runs` has the number in the folder for each number in the plan. With a `time_limit`, a worker computes the runs.
    """
    done, files = np.ones(plan.layout.total, dtype=np.bool_), files_in(str(folder))
    done[[*runs]] = False
    blocks = (
        Block(files.located(block.values), tuple(runs[run] for run in block.runs), block.seeds)
        for _ in count()
        for block in plan.blocks(done, 1)
    )
    if time_limit is None:
        packets = in_process(plan.job, blocks)
    else:
        from .processes import processes

        job, levels = _OfflineJob(plan.model, plan.record), [plan.constants, *plan.design.levels.values()]
        packets = processes(job, blocks, workers=1, time_limit=time_limit, levels=levels)
    with closing(packets):
        while True:
            found, missing = [], len(runs)
            while missing > 0:
                found.append(packet := next(packets))
                missing -= len(packet.runs)
                for error in filter(
                    None, unpack(packet.payload).runs["error"]
                ):  # it may need another machine
                    raise InputError(f"one of them now fails with {error}")
            yield found


@dataclass(frozen=True)
class _OfflineJob(Job):
    """A job whose worker asks no server, even if the user's code sends its own requests through accord."""

    def __reduce__(self) -> tuple[Any, ...]:
        return _offline, (Job(self.model, self.record),)


def _offline(job: Job) -> Job:
    _UNTIL_EXIT.enter_context(only_records(NO_SERVER))
    return job
