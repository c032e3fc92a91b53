"""Batches: many runs of a lockstep protocol, simulated together on arrays.

In a lockstep protocol, parties send one value to all others in rounds of fixed length. The event queue handles each
message separately. A batch is much faster, but is possible only under two conditions: every message takes exactly one
round, and every traitor acts as a set of copies of an honest party. A batch and the queue give equal
results in every column.
"""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from ...agents.messages.batch import Batch, Playable
from ...agents.messages.machine import Value
from .channels import Row
from .channels.constant import Constant
from .schedulers.earliest import Earliest
from .setup import MessageSetup
from .simulation import Decision
lazy from .scenario import MessageScenario

__all__ = ["BatchResult", "simulate_batches"]

_MAX_ARRAY_SIZE = 20_000_000  # maximal number of array entries, so that a batch fits in memory


@dataclass(frozen=True)
class BatchResult:
    """The results of one run of a batch. They replace the run's `Simulation`.

    Parameters
    ----------
    decisions, sent, own, bytes, events
        These have the same values as in a finished `Simulation`.
    claims
        The values that lying parties can have sent.
    steps
        For each round: the range of the honest decisions, the number of these decisions, and the number of messages so
        far.
    """

    decisions: list[list[Decision]]
    sent: list[int]
    own: int
    bytes: int
    events: int
    steps: list[tuple[float, int, int]]
    claims: frozenset[Value] = frozenset()
    accusations: tuple[tuple[float, int, int, str], ...] = ()
    trace: None = None
    cut: bool = False


def simulate_batches(setups: Sequence[MessageSetup]) -> list[BatchResult | None]:
    """Simulate runs of one scenario as batches. Return None for each run that needs the event queue."""
    results: list[BatchResult | None] = [None] * len(setups)
    machine = setups[0].machine(setups[0].seat(0))
    if not isinstance(machine, Playable) or not _runs_in_lockstep(setups[0].scenario):
        return results

    all_copies = [setup.honest_copies() for setup in setups]
    suitable = [(place, copies) for place, copies in enumerate(all_copies) if copies is not None]

    batch_size = max(1, _MAX_ARRAY_SIZE // machine.load)
    for start in range(0, len(suitable), batch_size):
        group = suitable[start : start + batch_size]
        batch = Batch([copies for _, copies in group])
        machine.play(batch)
        for run, (place, _) in enumerate(group):
            results[place] = _extract_result(batch, run, setups[place])
    return results


def _runs_in_lockstep(scenario: MessageScenario) -> bool:
    row = Row.of(scenario.channel)
    return (
        all(type(stage) is Constant for stage in row.stages)
        and row.worst() == scenario.pace == 1
        and type(scenario.scheduler) is Earliest
        and not (scenario.traitors and scenario.conduct.adaptive)
    )


def _extract_result(batch: Batch, run: int, setup: MessageSetup) -> BatchResult:
    """Return what the event queue would have recorded in one run of a batch."""
    honest = [node for node in range(batch.n) if node not in setup.traitors]
    truthful = {node for node in setup.traitors if setup.puppet(node, setup.traitors).is_truthful}
    has_lies = any(batch.sent[run, node] for node in setup.traitors if node not in truthful)

    decisions: list[list[Decision]] = [[] for _ in range(batch.n)]
    for node in sorted({*honest, *truthful}):  # the decisions of liars do not count
        value = float(batch.decisions[run, node])
        decision = int(value) if value.is_integer() else value
        decisions[node] = [Decision(float(batch.times[run, node]), decision, int(batch.rounds[run, node]))]

    return BatchResult(
        decisions=decisions,
        sent=batch.sent[run].tolist(),
        own=int(batch.own[run]),
        bytes=int(batch.bytes[run]),
        events=int(batch.events[run]),
        steps=_extract_steps(batch, run, honest),
        claims=frozenset(setup.values) if has_lies else frozenset(),
    )


def _extract_steps(batch: Batch, run: int, honest: list[int]) -> list[tuple[float, int, int]]:
    """Return the rows of `BatchResult.steps` for one run of a batch."""
    values = batch.decisions[run, honest]
    times = batch.times[run, honest]

    steps = []
    for time in range(1, batch.time + 1):
        decided = values[times <= time]
        disagreement = float(np.ptp(decided)) if len(decided) else 0.0
        # at the end of a round, the messages of the next round have already been sent
        messages = batch.spoken[min(time, batch.time - 1)]
        steps.append((disagreement, len(decided), int(messages[run])))
    return steps
