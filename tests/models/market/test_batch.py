"""Markets that are simulated together equal single runs, to the last bit."""

from typing import Any

import numpy as np
import pytest
from accord.agents.market.traders import Asked
from accord.agents.market.traders.truthful import Truthful
from accord.core.compiled import is_fast
from accord.experiments.executors.block import Block, perform
from accord.experiments.plans.job import Job
from accord.experiments.storage.packet import Outcome, Packet, RunStatus, unpack
from accord.models import Market
from accord.models.market import batch
from accord.models.market.supply_demand import Schedules
from accord.models.market.valuations import Valuation
from accord.models.market.valuations.uniform import Uniform
from accord.models.seeds import Seed
from numpy.typing import NDArray

pytestmark = [pytest.mark.quick, pytest.mark.skipif(not is_fast(), reason="numba is not installed")]

SEEDS = [Seed(3, replicate) for replicate in range(4)]


def are_played_together(monkeypatch: pytest.MonkeyPatch, **parameters: Any) -> bool:
    """Compare runs together with single runs. Return whether they were simulated together."""
    played = []
    play = batch.simulate_runs
    monkeypatch.setattr(batch, "is_worthwhile", lambda *_: True)
    monkeypatch.setattr(batch, "simulate_runs", lambda *given: played.append(play(*given)) or played[-1])
    settings = {
        "valuation": "uniform(buyers=5, sellers=6, units=2)",
        "tick": 0.05,
        "periods": 2,
        "shouts": 60,
    }
    scenario = Market.Scenario(**(settings | parameters))
    record = ["steps"]
    together = Market.run_many(scenario, SEEDS, record)
    assert together == [Market(scenario, rng=seed, record=record).run().recorded() for seed in SEEDS]
    return any(each is not None for each in played)


@pytest.mark.parametrize(
    "parameters",
    [
        {},
        {"trader": "zip", "institution": "continuous-double-auction(clear=false)"},
        pytest.param({"trader": "zip", "sellers": "zip(nudge=5)"}, marks=pytest.mark.slow),
        {"valuation": "smith"},
        {"max_steps": 1},  # the run ends before the last period
        {"shouts": 1},  # no deals
        {"trader": "zero-intelligence(constrained=false)"},  # some traders make losses
    ],
    ids=str,
)
def test_runs_together_equal_single_runs(monkeypatch: pytest.MonkeyPatch, parameters: dict[str, Any]) -> None:
    assert are_played_together(monkeypatch, **parameters)


@pytest.mark.slow
def test_gjerstad_dickhaut_traders_leave_the_batch_and_keep_the_results_of_single_runs(monkeypatch):
    assert not are_played_together(monkeypatch, trader="zip", sellers="gjerstad-dickhaut")


class Own(Valuation):
    """Random values and costs, without the method `draw`."""

    @property
    def is_random(self) -> bool:
        return True

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        return Uniform(buyers=5, sellers=6, units=2).build(rng)


class Halved(Uniform):
    """Smaller values and costs than those of the inherited method `draw`."""

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        whole = super().build(rng)
        values, costs = (
            [[unit / 2 for unit in units] for units in side] for side in (whole.values, whole.costs)
        )
        return Schedules(values, costs, self.low, self.high)


@pytest.mark.parametrize("valuation", [Own(), Halved()])
def test_own_random_valuations_run_one_after_another(monkeypatch: pytest.MonkeyPatch, valuation: Any) -> None:
    assert not are_played_together(monkeypatch, valuation=valuation)


class Generous(Truthful):
    """Names the worst price that the market allows."""

    def prices(self, asked: Asked) -> NDArray[np.float64]:
        return np.where(asked.buys, asked.high, asked.low)


@pytest.mark.parametrize(
    "parameters",
    [
        {"trader": Generous()},
        {"traitors": 2, "conduct": "breach"},
        {"network": "ring(n=11)"},
        {"institution": "call-auction", "shouts": 200},
    ],
    ids=str,
)
def test_other_markets_run_one_after_another(
    monkeypatch: pytest.MonkeyPatch, parameters: dict[str, Any]
) -> None:
    assert not are_played_together(monkeypatch, **parameters)


def test_single_runs_show_deals_that_are_not_valid(monkeypatch: pytest.MonkeyPatch) -> None:
    # the traders then quote prices that their strategy does not permit
    monkeypatch.setattr(
        "accord.agents.market.traders.zero_intelligence.ZeroIntelligence.is_constrained", True
    )
    assert not are_played_together(monkeypatch, trader="zero-intelligence(constrained=false)")
    scenario = Market.Scenario(trader="zero-intelligence(constrained=false)")
    assert {each.run["validity"] for each in Market.run_many(scenario, SEEDS)} == {"violated"}


@pytest.mark.parametrize("record", [(), ("steps",)])
@pytest.mark.parametrize("parameters", [{}, {"trader": "zip", "periods": 3}, {"shouts": 1}])
def test_a_sweep_stores_the_columns_exactly_like_the_records_of_single_runs(
    monkeypatch: pytest.MonkeyPatch, parameters: Any, record: Any
) -> None:
    monkeypatch.setattr(batch, "is_worthwhile", lambda *_: True)
    monkeypatch.setattr(Market, "run_many", None)  # fails if the sweep asks for records
    scenario = Market.Scenario(**{"valuation": "uniform", "periods": 1, "shouts": 40, **parameters})
    packet = perform(Job(Market, record), Block(scenario, (4, 5, 7, 8), tuple(SEEDS)))
    assert packet is not None
    timed = zip(packet.runs, unpack(packet.payload).runs["seconds"], SEEDS, strict=True)
    alone = [
        Outcome(run, RunStatus.OK, seconds, Market(scenario, rng=seed, record=record).run().recorded())
        for run, seconds, seed in timed
    ]
    assert packet.runs == (4, 5, 7, 8)
    assert packet == Packet.of(alone)


@pytest.mark.parametrize(
    "parameters",
    [
        # deals at the lowest and at the highest price, and at the limits of both sides
        {"valuation": Schedules(((3, 2), (3,)), ((1, 1), (2, 3)), 1, 3), "tick": 1, "trader": "truthful"},
        {"valuation": "uniform(buyers=1, units=4, low=-20)", "periods": 11, "shouts": 9, "tolerance": 0.4},
        {"trader": "zero-intelligence(constrained=false)", "sellers": "zero-intelligence", "shouts": 9},
        {"sellers": "zero-intelligence(constrained=false)", "shouts": 9},
        {"trader": "truthful", "sellers": "zip", "shouts": 20},
    ],
)
def test_awkward_runs_together_equal_single_runs(monkeypatch: pytest.MonkeyPatch, parameters: Any) -> None:
    assert are_played_together(monkeypatch, **parameters)


@pytest.mark.parametrize("side", ["trader", "sellers"])
def test_invalid_deals_of_one_side_are_found(monkeypatch: pytest.MonkeyPatch, side: str) -> None:
    monkeypatch.setattr(
        "accord.agents.market.traders.zero_intelligence.ZeroIntelligence.is_constrained", True
    )
    strategies = {"trader": "zero-intelligence", "sellers": "zero-intelligence"}
    assert not are_played_together(monkeypatch, **strategies | {side: "zero-intelligence(constrained=false)"})


@pytest.mark.parametrize("seed", [Seed(2**64, 1), Seed(2**64 - 1, 2**32 - 1), Seed(5, 2**32)])
def test_seeds_at_the_limits_of_a_batch(monkeypatch: pytest.MonkeyPatch, seed: Seed) -> None:
    scenario = Market.Scenario(valuation="uniform", periods=1)
    monkeypatch.setattr(batch, "is_worthwhile", lambda *_: True)
    assert Market.run_many(scenario, [Seed(1), seed])[1] == Market(scenario, rng=seed).run().recorded()
