"""Votes without faults take as long as in the event queue, and need as many messages as the formulas say."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.theory import message_cost
from accord.models import Servers
from accord.models.chains.votes import PROTOCOLS, Votes


def entered(protocol: str, n: int, service: float, blocks: int = 3) -> tuple[float, float]:
    """Return the mean time for a block, and the mean number of messages."""
    votes, time = Votes(1 - np.eye(n), service), 0.0
    for _ in range(blocks):
        time = PROTOCOLS[protocol](votes, time)
    return time / blocks, votes.messages / blocks


@pytest.mark.parametrize(("protocol", "rounds"), [("raft", 4), ("pbft", 5), ("hotstuff", 9)])
def test_rounds_and_messages_are_known(protocol: str, rounds: int) -> None:
    formula: Any = getattr(message_cost, protocol)
    for n in (4, 7, 100):
        assert entered(protocol, n, service=0) == (rounds, formula(n))


@pytest.mark.parametrize(("protocol", "n"), [("pbft", 4), ("pbft", 16), ("pbft", 30), ("hotstuff", 16)])
def test_times_equal_those_of_the_event_queue(protocol: str, n: int) -> None:
    model = Servers(
        network=f"complete(n={n})", protocol=protocol, clients=1, commands=3, reads=0, service=0.01, rng=1
    )
    # under HotStuff, the leader of the event queue handles a vote of its own earlier
    tolerance = 0.011 if protocol == "hotstuff" else 1e-9
    assert entered(protocol, n, service=0.01)[0] == pytest.approx(
        model.run().outcome()["latency"], abs=tolerance
    )


def test_a_busy_server_answers_later() -> None:
    votes = Votes(1 - np.eye(4), service=0.5)
    sent = np.array([0, 0, 0, 0.0])
    # each server handles three messages, from time 1 on; its own message counts at once
    assert votes.gather(sent, slice(None), 3).tolist() == [2] * 4
    assert votes.gather(sent + 1, slice(1), 4).tolist() == [4]  # it first handles the third message
