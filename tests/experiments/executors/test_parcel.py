"""Parcels: blocks with the same values share one pickle, and no two blocks share objects."""

import pickle
from pathlib import Path
from typing import Any

from accord.experiments.executors.block import Block, perform
from accord.experiments.executors.parcel import parcels
from accord.experiments.plans.job import Job
from accord.experiments.storage.packet import unpack
from accord.models import Negotiation
from accord.models.seeds import Seed


def unpacked(values: Any, runs: int) -> list[Block]:
    """Return blocks with one run each, as a worker gets them."""
    packed = list(parcels(Block(values, (run,), (Seed(1, run),)) for run in range(runs)))
    assert all(each.values is packed[0].values for each in packed)
    return [Block(pickle.loads(each.values), each.runs, each.seeds) for each in packed]


def outcomes(job: Job, block: Block) -> str:
    """Return the outcomes of a block as text, in which NaN equals NaN."""
    packet = perform(job, block)
    assert packet is not None
    assert set(packet.statuses) == {"ok"}
    return repr(unpack(packet.payload).outcomes)


def test_each_block_gets_copies_of_the_values_and_leaves_the_same_record() -> None:
    values = {"domain": "random(levels=3)", "domain.opposition": 0.3, "rivals": "micro", "deadline": 5}
    job, scenario = Job(Negotiation, ()), Negotiation.Scenario(**values)
    blocks = unpacked(scenario, 3)
    assert [each.values for each in blocks] == [scenario] * 3
    assert len({id(each.values.rivals) for each in blocks}) == 3, "a tactic can have a state"
    plain = [Block(values, block.runs, block.seeds) for block in blocks]
    assert [outcomes(job, block) for block in blocks] == [outcomes(job, block) for block in plain]


def test_a_file_that_disappears_fails_the_run_not_the_worker(tmp_path: Path) -> None:
    path = tmp_path / "mine.toml"
    Negotiation(domain="pie(steps=3)").bargains[0].save(path)
    job = Job(Negotiation, ())
    first, second = unpacked({"domain": str(path)}, 2)
    good = perform(job, first)
    path.unlink()
    bad = perform(job, second)
    assert [each and each.statuses for each in (good, bad)] == [("ok",), ("failed",)]
