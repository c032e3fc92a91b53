"""Runs that are simulated together equal single runs, to the last bit."""

from typing import Any

import numpy as np
import pytest
from accord.agents.exchange.exchanges import TradingPairs
from accord.agents.exchange.exchanges._base import Units
from accord.agents.exchange.exchanges.coin import Coin
from accord.models import Exchange
from accord.models.exchange import batch
from accord.models.exchange.pairs import Pairs
from accord.models.networks import network
from accord.models.seeds import Seed

SEEDS = [Seed(3, replicate) for replicate in range(5)]


def together_and_alone(
    monkeypatch: pytest.MonkeyPatch, record: list[str], **parameters: Any
) -> tuple[Any, Any]:
    scenario = Exchange.Scenario(**parameters)
    done = []
    play = batch.play
    monkeypatch.setattr(batch, "play", lambda *given: done.append(play(*given)) or done[-1])
    together = Exchange.run_many(scenario, SEEDS, record)
    assert done, "the runs were simulated together"
    return together, [Exchange(scenario, rng=seed, record=record).run().recorded() for seed in SEEDS]


@pytest.mark.heavy_except("complete(n=2)-0-coin")
@pytest.mark.parametrize("rule", ["coin", "split"])
@pytest.mark.parametrize(
    ("graph", "traitors"),
    [
        ("complete(n=2)", 0),  # a traitor would leave one honest party
        ("complete(n=21)", 0),
        ("complete(n=21)", 1),
        ("erdos-renyi(n=12, p=0.4)", 0),
        ("erdos-renyi(n=12, p=0.4)", 1),
    ],
)
def test_runs_together_equal_single_runs(
    rule: str, graph: str, traitors: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    endowment = "equal(amount=3)" if rule == "coin" else "uniform(low=2, high=9)"
    settings = {"traitors": traitors, "conduct": "breach(p=0.5)"} if traitors else {}
    parameters = {"exchange": rule, "network": graph, "endowment": endowment, "max_steps": 60, **settings}
    for record in ([], ["steps", "parties"]):
        together, alone = together_and_alone(monkeypatch, record, **parameters)
        assert together == alone


class Forger(Coin):
    """Give a coin that does not exist."""

    takes_arrays = True

    def transfer(self, meeting: TradingPairs) -> Units:
        return np.ones_like(meeting.first)


def test_single_runs_show_what_went_wrong(monkeypatch: pytest.MonkeyPatch) -> None:
    together, alone = together_and_alone(
        monkeypatch, [], exchange=Forger(), endowment="equal(amount=1)", max_steps=9
    )
    assert together == alone
    assert {each.run["conservation"] for each in together} == {"violated"}


@pytest.mark.parametrize("name", ["complete(n=2)", "complete(n=9)", "ring(n=9)"])
def test_the_pairs_of_several_steps_are_those_of_single_steps(name: str) -> None:
    pairs = Pairs(network(name))
    one, many = np.random.default_rng(1), np.random.default_rng(1)
    single = [pairs.draw(one, 7) for _ in range(20)]
    first, second = pairs.draw(many, 7, steps=20)
    assert first.tolist() == [each[0][0].tolist() for each in single]
    assert second.tolist() == [each[1][0].tolist() for each in single]


@pytest.mark.parametrize(
    "settings",
    [
        {"exchange": "split", "debt": 3},
        {"exchange": "coin", "endowment": "equal(amount=4e14)"},
        {"exchange": "savings", "tax": 0.03, "debt": 0.7},
        {"exchange": "yard-sale", "tax": 0.2, "traitors": 2, "conduct": "breach(p=0.5)"},
    ],
)
def test_debt_tax_and_rounded_sums_equal_single_runs(
    settings: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    # The totals of random endowments are on both sides of 64, so runs have units of different sizes.
    together, alone = together_and_alone(
        monkeypatch, ["steps", "parties"], network="ring(n=11)", max_steps=55, **settings
    )
    assert together == alone
