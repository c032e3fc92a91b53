"""A verdict has the step at which a violation began."""

import pytest
from accord import Negotiator, sweep
from accord.analysis.vocabulary.results import name_result
from accord.models import Negotiation, models


@pytest.mark.parametrize(
    ("name", "judged", "factors"),
    [
        ("chain", "validity", {"attack": "selfish", "share": 0.48, "max_steps": 200}),
        ("ledgers", "agreement", {"ledger": "raft", "liars": 0.2, "max_steps": 5}),
        ("sampling", "agreement", {"voters": 40, "k": 3, "alpha": 3, "beta": 2, "split": 0.5}),
        ("matching", "balance", {"matching": "replacement(rounds=9)", "traitors": 1, "conduct": "random"}),
    ],
)
def test_a_violation_has_the_step_at_which_it_began(name, judged, factors):
    result = sweep(name, factors, replicates=2, seed=1, record=[])
    finished = result.replay(result.runs[judged].tolist().index("violated")).run()
    model = type(finished)(finished.scenario, rng=finished.seed)
    began = 1
    while model.clock < finished.clock:
        model.step()
        if judged not in model.verdict.violated:
            began = model.clock + 1
    assert finished.verdict[judged].step == began


def test_a_losing_deal_has_its_own_step():
    class Late(Negotiator):
        def answer_offer(self, turn):
            return "accept" if self.node == 1 and self.model.clock > 2 else turn.asking(turn.best)

    model = Negotiation(network="ring(n=6)", domain="trade", tactic=Late, rivals=Late, deadline=9, rng=1)
    while model.running and "validity" not in model.verdict.violated:
        model.step()
    began = model.clock
    assert model.run().verdict["validity"].step == began < model.clock


@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
@pytest.mark.parametrize(
    ("name", "factors", "title"),
    [
        (
            "biased-averaging",
            {"controller": ["proportional", "integral"]},
            "Time to the verdict on agreement",
        ),
        ("coalition", {}, "Time to the verdict on agreement"),
        ("swarm", {"robots": 6, "sight": [0.01, 2], "behaviour": "rendezvous"}, "Time to agreement"),
        ("optimisation", {"algorithm": "gradient-descent"}, "Time to the verdict on agreement"),
    ],
)
def test_a_run_without_agreement_has_no_agreement_step(name, factors, title):
    runs = sweep(name, factors, replicates=2, seed=1, record=[]).runs
    assert "violated" in runs["agreement"].tolist()
    assert runs["agreement_step"].notna().tolist() == runs["agreement"].eq("held").tolist()
    assert name_result(runs, "agreement_step").words == title


def test_only_a_conflict_between_decisions_has_a_date():
    dated = {
        name
        for name, model in models.items()
        for judged in model.properties
        if judged.name == "agreement" and judged.dates_violation
    }
    assert dated == {
        *("chain", "deadlock", "disks", "generals", "ledgers", "locks"),
        *("price-ledger", "sampling", "servers", "shards", "treaty", "two-generals"),
        *("market", "negotiation"),  # they guarantee no agreement, and so never violate it
    }
