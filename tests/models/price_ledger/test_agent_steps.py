"""The steps of the built-in servers do the same as the turns that `Rounds` takes for nodes without agents."""

import pytest
from accord.agents.mechanisms import mechanisms
from accord.models import PriceLedger
from accord.models.dissemination.rounds import Rounds
from accord.models.price_ledger.agents import LedgerServer, LyingServer
from accord.models.price_ledger.setup import build_dissemination_task

SMALL = {"network": "watts-strogatz(n=9, k=4, p=0.3)", "witnesses": 4, "pairs": 2, "max_steps": 8, "rng": 3}


def describe_entries(rounds):
    return [
        (entry.price, dict(entry.votes), entry.memory, entry.outbox)
        for entries in rounds.entries.values()
        for entry in entries
    ]


@pytest.mark.parametrize("mechanism", mechanisms)
@pytest.mark.parametrize(
    "faults",
    [
        {"conduct": "equivocating"},
        {"conduct": "crash(at=2)", "head_start": False},
        {"conduct": "random", "channel": "loss(p=0.2)", "lies_use_channel": True, "resends": 1},
    ],
    ids=str,
)
def test_the_agents_and_the_rounds_follow_the_same_rules(mechanism, faults):
    model = PriceLedger(mechanism=mechanism, traitors=2, **faults, **SMALL)
    rounds = Rounds(build_dissemination_task(model, model.rounds.task.prices))

    while model.running:
        model.step()
        rounds.play_round(rounds.take_turn)
        assert describe_entries(model.rounds) == describe_entries(rounds)
        assert model.rounds.history.messages == rounds.history.messages
        assert model.rounds.history.is_tested == rounds.history.is_tested
        assert model.rounds.history.ending == rounds.history.ending
    assert rounds.history.messages > 0


def test_the_model_steps_the_servers_that_have_begun_and_not_crashed(monkeypatch):
    stepped = []
    for server_class in (LedgerServer, LyingServer):
        monkeypatch.setattr(server_class, "step", lambda server: stepped.append(server.node))
    model = PriceLedger(
        network="ring(n=4)", mechanism="averaging", conduct="{1: misreport, 2: crash(at=1)}", rng=1
    )

    nodes_by_round = []
    for _ in range(3):
        model.step()
        nodes_by_round.append(stepped.copy())
        stepped.clear()
    assert nodes_by_round == [[1], [0, 1, 2, 3], [0, 1, 3]]
