"""What the results of opinion models mean: the step of agreement, the bytes, the worst placement and `tolerated`."""

import accord
import pytest
from accord.analysis.vocabulary.results import name_result
from accord.models import Averaging, Vectors

COMMON = {"replicates": 2, "seed": 1, "workers": 1, "progress": False}
BOUNDS = {
    "network": "complete(n=20)",
    "initial": "ramp",
    "rule": "hegselmann-krause",
    "rule.epsilon": [0.1, 0.4],
}


def test_only_runs_that_agree_have_an_agreement_step():
    result = accord.sweep("averaging", BOUNDS, **COMMON)
    runs = result.runs
    assert runs["agreement"].tolist() == ["violated", "violated", "held", "held"]
    assert runs["agreement_step"].isna().tolist() == [True, True, False, False]
    assert runs["agreement_step"].dropna().tolist() == runs["steps"].tolist()[2:]
    assert name_result(runs, "agreement_step").words == "Time to agreement"
    # the verdict of a single run still says when it failed
    assert result.replay(0).run().verdict["agreement"].step == runs["steps"][0]


def test_other_violations_keep_their_step():
    runs = accord.sweep("averaging", {"traitors": 1, "conduct": "extreme", "max_steps": 200}, **COMMON).runs
    assert runs["average_step"].tolist() == [1, 1]


@pytest.mark.parametrize(
    ("kind", "settings", "size"),
    [
        (Averaging, {"rule": "push-sum"}, 16),
        (Averaging, {"rule": "pairwise-gossip"}, 8),
        (Vectors, {"rule": "push-sum", "dimensions": 3}, 32),
        (Vectors, {"rule": "linear", "dimensions": 3}, 24),
    ],
)
def test_a_message_of_push_sum_also_has_a_mass(kind, settings, size):
    outcome = kind(**settings, max_steps=5, rng=1).run().outcome()
    assert outcome["bytes"] == size * outcome["messages"] > 0


def test_push_sum_sends_no_message_when_a_party_chooses_itself():
    model = Averaging(network="ring(n=1000)", rule="push-sum", max_steps=30, rng=1).run()
    # the standard deviation is 0.003, so correct code fails with a probability below 1e-6
    assert model.outcome()["messages"] / 30_000 == pytest.approx(2 / 3, abs=0.015)


@pytest.mark.parametrize("kind", [Averaging, Vectors])
def test_the_worst_stubborn_traitor_shifts_a_consensus_most(kind):
    # both extremes occur twice, so no traitor violates validity
    settings = {
        "network": "path(n=6)",
        "initial": [0.2, 0.2, 1, 1, 0.3, 0.2],
        "rule": "linear",
        "tolerance": 0.01,
    }
    model = kind(**settings, traitors=1, placement="worst(draws=15)", rng=1)
    assert model.traitors.tolist() in ([2], [3])


def test_a_summary_says_that_tolerated_traitors_can_shift_the_consensus():
    factors = {"network": "petersen", "initial": "ramp", "traitors": [0, 1], "conduct": "stubborn(value=0.8)"}
    linear = accord.sweep("averaging", factors, **COMMON)
    assert "towards their own values, as they did in 2 runs" in " ".join(str(linear.summary()).split())
    assert "consensus" not in str(linear.summary("steps"))
    resilient = accord.sweep("averaging", factors | {"rule": "w-msr"}, **COMMON)
    assert "consensus" not in str(resilient.summary())
