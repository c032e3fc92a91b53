"""Plots and printed summaries lead with the result that answers the question, and frames keep their order."""

import accord
import pytest
from accord.analysis.runs.headlines import find_headlines
from accord.models import Averaging

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")

AUCTION = {"institution": "second-price", "valuation": "private-values", "periods": 1}
PIE = {"domain": "pie(discount=0.9)", "tactic": "equilibrium", "deadline": 5, "information": "complete"}


@pytest.mark.heavy_except(
    "averaging-factors0-steps-tolerated",
    "chain-factors13-stale-stale",
    "ledgers-factors8-safe-throughput",
    "negotiation-factors5-first_party_gain-total_gain",
)
@pytest.mark.parametrize(
    ("model", "factors", "lead", "first_column"),
    [
        ("averaging", {"network": "ring(n=6)"}, "steps", "tolerated"),
        ("averaging", {"max_steps": 2}, "tolerated", "tolerated"),
        ("averaging", {"network": "ring(n=6)", "traitors": 1}, "final_error", "final_error"),
        ("market", AUCTION, "revenue", "efficiency"),
        ("market", {"periods": 1}, "efficiency", "efficiency"),
        ("negotiation", PIE | {"rivals": "equilibrium"}, "first_party_gain", "total_gain"),
        ("negotiation", PIE | {"rivals": "time-dependent"}, "total_gain", "total_gain"),
        ("ledgers", {"network": "ring(n=10)", "liars": 0.3}, "live", "throughput"),
        ("ledgers", {"ledger": "raft", "liars": 0.3}, "safe", "throughput"),
        ("ledgers", {"liars": 0}, "throughput", "throughput"),
        ("dispatch", {"traitors": 1, "conduct": "breach"}, "mismatch", "excess_cost"),
        ("dispatch", {"traitors": 1, "conduct": "misreport"}, "excess_cost", "excess_cost"),
        ("chain", {"attack": "double-spend", "max_steps": 30}, "double_spent", "stale"),
        ("chain", {"max_steps": 30}, "stale", "stale"),
        ("swarm", {"behaviour": "formation", "robots": 9, "max_steps": 5}, "final_disagreement", "order"),
        ("swarm", {"behaviour": "rendezvous", "robots": 9, "max_steps": 5}, "final_disagreement", "order"),
        ("swarm", {"robots": 9, "max_steps": 5}, "order", "order"),
    ],
)
def test_the_lead_is_printed_first_but_keeps_its_column(model, factors, lead, first_column):
    summary = accord.sweep(model, factors, seed=1, workers=1).summary()
    results = [name for name in summary.columns if f"{name}_low" in summary.columns]
    assert results[0] == first_column
    assert next(word for word in str(summary).split() if word in results) == lead


def test_the_plot_draws_the_lead():
    result = accord.sweep("averaging", network=["ring(n=6)", "complete(n=6)"], workers=1)
    assert result.plot().ax.get_ylabel() == "Time to convergence (steps)"


def test_results_of_traitors_are_appended():
    market = accord.sweep("market", traitors=2, conduct="bluff", periods=1, workers=1)
    assert find_headlines(market).names == ("efficiency", "honest_gain", "price", "traitor_gain")
    assert list(accord.sweep("ledgers", workers=1).summary().columns[-6::3]) == ["safe", "live"]


def test_a_subclass_keeps_its_own_first_headline():
    class Spread(Averaging):
        headlines = ("final_sd", "steps")

    assert find_headlines(accord.sweep(Spread, network="ring(n=6)", workers=1)).names[0] == "final_sd"


def test_steps_lead_although_opinions_overshoot():
    result = accord.sweep(
        "averaging", network="star(n=16)", rule="momentum", weights="best-constant", replicates=5, workers=1
    )
    assert "violated" in set(result.runs["validity"])
    assert find_headlines(result).names[0] == "steps"
