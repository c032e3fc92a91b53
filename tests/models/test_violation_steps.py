"""A verdict has the step at which a violation began."""

import pytest
from accord import Negotiator, sweep
from accord.analysis.statistics.endings import read_outcome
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
        ("price-ledger", {"traitors": 1, "mechanism": "averaging"}, "Time to the verdict on agreement"),
        ("optimisation", {"algorithm": "gradient-descent"}, "Time to the verdict on agreement"),
    ],
)
def test_a_run_without_agreement_has_no_agreement_step(name, factors, title):
    runs = sweep(name, factors, replicates=2, seed=1, record=[]).runs
    assert "violated" in runs["agreement"].tolist()
    assert runs["agreement_step"].notna().tolist() == runs["agreement"].eq("held").tolist()
    assert name_result(runs, "agreement_step").words == title


@pytest.fixture(scope="module")
def conflicts():
    """Return a sweep whose first run agrees at step 4, and whose second run violates agreement."""
    return sweep("generals", protocol="paxos", traitors=[0, 1], replicates=1, seed=1, record=[])


@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
def test_the_step_of_a_conflict_has_its_own_column(conflicts):
    steps = conflicts.runs[["agreement_step", "agreement_violation_step"]].fillna(-1)
    violation = conflicts.replay(1).run().verdict["agreement"]
    assert violation.status == "violated"
    assert steps.to_numpy().tolist() == [[4, -1], [-1, violation.step]]


@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
@pytest.mark.parametrize("name", ["agreement_step", "agreement_violation_step"])
def test_summaries_separate_the_steps_that_old_folders_have_in_one_column(conflicts, name):
    old = conflicts.runs.copy()
    old["agreement_step"] = old["agreement_step"].fillna(old.pop("agreement_violation_step"))
    assert read_outcome(old, name).values.equals(read_outcome(conflicts.runs, name).values)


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
    }
