"""The parameters of the model `Servers`: it accepts exactly the protocols for ledgers."""

import pickle
from typing import Annotated

import pytest
from accord.agents.conducts import Conduct
from accord.agents.conducts.silent import Silent
from accord.agents.messages.protocols import Problem, Protocol, protocols
from accord.models.stores.ledgers.scenario import ServersScenario


def test_all_protocols_for_ledgers_are_accepted_and_no_others() -> None:
    ledgers = {name for name, protocol in protocols.items() if protocol.problem is Problem.LEDGER}
    assert set(ServersScenario.choices("protocol")) == ledgers
    assert {"raft", "pbft", "hotstuff"} <= ledgers


@pytest.mark.parametrize(
    ("settings", "is_idle"),
    [
        ({}, True),
        ({"client_conduct": "selective(nodes=[1, 2])"}, True),
        ({"client_conduct": "selective(nodes=[0])"}, False),
        ({"client_conduct": "selective(share=0.95)"}, False),
        ({"protocol": "raft(initial_election=true)"}, False),
        ({"channel": "constant(delay=9)"}, False),
        ({"channel": "leader-partition"}, False),
        ({"traitors": 1}, False),
        ({"protocol": "pbft"}, True),
        ({"protocol": "pbft", "rate": 900}, False),
        ({"protocol": "hotstuff"}, False),
    ],
)
@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
def test_a_selective_client_is_idle_if_it_reaches_a_lasting_leader(settings, is_idle):
    scenario = ServersScenario(**{"protocol": "raft", "liars": 1, "client_conduct": "selective"} | settings)
    assert any("ask only server 0" in sentence for sentence in scenario.idle_settings()) is is_idle


class Mute(Conduct):
    """A user's conduct, which may lie unless it declares milder faults."""

    def puppet(self, role):
        return Silent().puppet(role)


@pytest.mark.parametrize(
    ("settings", "protocol"),
    [
        ({}, "pbft"),
        ({"traitors": 1}, "pbft"),
        ({"traitors": 1, "conduct": "honest"}, "pbft"),
        ({"traitors": 0, "conduct": "crash"}, "raft"),
        ({"traitors": 1, "conduct": "silent"}, "raft"),
        ({"traitors": 1, "conduct": "delaying + crash(recover=3, loses=disk)"}, "raft"),
        ({"traitors": 1, "conduct": "crash + stale"}, "pbft"),
        ({"traitors": 1, "conduct": Mute()}, "pbft"),
        ({"conduct": {1: "crash", 3: "silent"}}, "raft"),
        ({"conduct": {1: "crash", 3: "forging"}}, "pbft"),
        ({"protocol.patience": 33}, "pbft(patience=33)"),
        ({"protocol.patience": 33, "conduct": {1: "crash"}}, "raft(patience=33)"),
        ({"protocol": "raft", "traitors": 1}, "raft"),
    ],
)
def test_the_protocol_follows_the_conduct(settings, protocol):
    assert str(ServersScenario(**settings).protocol) == protocol


def test_a_subclass_keeps_its_own_protocol():
    class Own(ServersScenario):
        protocol: Annotated[Protocol, *protocols.choice] = "hotstuff"

    assert str(Own(conduct="crash").protocol) == "hotstuff"


def test_only_an_old_pickle_keeps_its_protocol_in_copies():
    scenario = ServersScenario(conduct="crash")
    assert str(pickle.loads(pickle.dumps(scenario)).but(conduct="forging").protocol) == "pbft"
    del scenario._defaults["protocol"]
    assert str(pickle.loads(pickle.dumps(scenario)).but(conduct="forging").protocol) == "raft"
