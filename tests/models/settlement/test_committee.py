"""The servers that commit blocks: a quorum, or one server alone."""

from typing import Any

import numpy as np
import pytest
from accord.models import Servers, Settlement
from accord.models.settlement.committee import Committee

pytestmark = pytest.mark.quick


def committee(*, quorum: bool = True, patience: int = 50, rng: int = 1, **parameters: Any) -> Committee:
    scenario = Settlement.Scenario(**{"periods": 4, **parameters}).voting
    return Committee(Servers(scenario, rng=rng), quorum, patience, np.random.default_rng(1))


@pytest.mark.parametrize("protocol", ["pbft", "hotstuff", "raft"])
def test_honest_servers_commit_each_proposed_block(protocol: str) -> None:
    servers = committee(protocol=protocol)
    assert [servers.commit(block) for block in (70, 50, 60, 50)] == [70, 50, 60, 50]
    assert (servers.uncovered, servers.liars) == ("", frozenset())


def test_a_block_exists_before_the_servers_vote_on_it() -> None:
    servers = committee()
    servers.commit(70)
    assert [command.value for command in servers.servers.simulation.invoked] == [70]


def test_a_vote_that_takes_too_long_commits_nothing() -> None:
    assert committee(patience=1).commit(70) is None


def test_a_late_vote_does_not_count_for_the_next_block() -> None:
    servers = committee(patience=4)  # a vote takes five rounds
    assert [servers.commit(block) for block in (70, 50, 60)] == [None, None, None]
    entered = [command.value for command in servers.servers.ledger(0)]
    assert entered == [70, 50][: len(entered)]
    assert 70 in entered


@pytest.mark.parametrize("protocol", ["pbft", "hotstuff"])
def test_lying_servers_cannot_enter_another_block_under_a_byzantine_protocol(protocol: str) -> None:
    servers = committee(protocol=protocol, faulty_servers=1)
    assert [servers.commit(block, lies=[1, 2]) for block in (70, 50, 60)] == [70, 50, 60]


def test_a_lying_leader_can_enter_another_block_under_raft() -> None:
    entered = set()
    for rng in range(4):
        servers = committee(protocol="raft", faulty_servers=1, rng=rng)
        entered |= {servers.commit(70, lies=[30, 90]), servers.commit(70, lies=[31, 91])}
    assert entered & {30, 90}
    assert entered <= {70, None, 30, 90, 31, 91}


def test_one_lying_server_is_enough_if_no_quorum_is_needed() -> None:
    servers = committee(quorum=False, faulty_servers=3)
    entered = {servers.commit(70, lies=[30, 90]) for _ in range(40)}
    assert entered == {30, 70}
    assert "alone" in servers.uncovered


def test_a_convicted_server_commits_no_more_blocks() -> None:
    servers = committee(quorum=False, faulty_servers=3)
    for _ in range(100):
        if servers.commit(70, lies=[30]) == 30:
            assert servers.alone is not None
            servers.expel(servers.alone)
    assert {servers.commit(70, lies=[30]) for _ in range(40)} == {70}


def test_servers_that_crash_do_not_lie() -> None:
    assert committee(faulty_servers=1, server_conduct="crash").liars == frozenset()


def test_a_vote_of_four_servers_needs_five_rounds_and_29_messages() -> None:
    servers = committee(patience=5)
    assert (servers.commit(70), servers.may_lie, servers.proposals) == (70, False, [(70, None)])
    assert servers.messages == 1 + 3 + 3 * 3 + 4 * 3 + 4  # request, pre-prepare, prepare, commit, reply
    patient = committee()
    patient.commit(70)
    assert patient.servers.clock == servers.servers.clock


def test_a_server_alone_answers_and_sends_copies_until_all_are_expelled() -> None:
    servers = committee(quorum=False, servers=3)
    for server in (0, 2):
        servers.expel(server)
    assert [servers.commit(70, lies=[30]), servers.commit(50)] == [70, 50]
    servers.expel(1)
    assert servers.commit(60) is None
    assert servers.proposals == [(70, 1), (50, 1), (60, None)]
    assert (servers.messages, servers.uncovered) == (2 * (1 + 1 + 2), "")  # request, answer, copies
