"""Yard-sale exchange (Chakraborti 2002)."""

import numpy as np
from accord.agents.exchange.exchanges import TradingPairs
from accord.agents.exchange.exchanges.yard_sale import YardSale
from accord.models import Exchange
from accord.models.seeds import Seed


def test_a_fair_coin_moves_a_share_of_the_smaller_holding() -> None:
    one, luck = np.ones(4), np.array([0.0, 0.499, 0.5, 0.9])
    pairs = TradingPairs(np.array([[8.0, 80, 80, 0]]), np.array([[80.0, 8, 8, 80]]), one, one, one, luck)
    assert YardSale(0.25).transfer(pairs).tolist() == [[2, 2, -2, 0]]


def test_the_chance_to_win_everything_is_the_initial_share() -> None:
    # Wealth is a martingale. The bound is 4 standard errors, so correct code fails with probability 1e-4.
    scenario = Exchange.Scenario(
        exchange="yard-sale(stake=0.5)",
        network="complete(n=2)",
        endowment="given(amounts=[1, 3])",
        max_steps=200,
    )
    records = Exchange.run_many(scenario, [Seed(1, k) for k in range(300)], ["parties"])
    wealth = np.array([each.parties["wealth"][-2:] for each in records])
    assert wealth.min(axis=1).max() < 0.01
    assert abs((wealth[:, 0] > 2).mean() - 0.25) < 0.1
    assert Exchange(scenario, rng=1).dues().tolist() == [0, 0]
