"""The parameters of the model `Servers`: it accepts exactly the protocols for ledgers."""

import pytest
from accord.agents.messages.protocols import Problem, protocols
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
    ],
)
@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
def test_a_selective_client_is_idle_if_it_reaches_a_lasting_leader(settings, is_idle):
    scenario = ServersScenario(**{"liars": 1, "client_conduct": "selective"} | settings)
    assert any("ask only server 0" in sentence for sentence in scenario.idle_settings()) is is_idle
