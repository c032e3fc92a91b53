"""The minds: each request goes to the strategy of its trader."""

from contextlib import nullcontext
from typing import Any, ClassVar

import numpy as np
import pytest
from accord.agents.market.traders import Asked, Seats, traders
from accord.agents.market.traders.truthful import Truthful
from accord.models import Market
from accord.models.market.minds import TraderPopulation

pytestmark = pytest.mark.quick


def minds(*types: int) -> TraderPopulation:
    strategies = [traders.choose(each) for each in ("truthful", "zero-intelligence", "truthful", "zip")]
    seats = Seats(np.array([True, True, False, False]), 0, 100)
    return TraderPopulation(strategies, np.array(types), seats, np.random.default_rng(1))


def test_each_trader_quotes_by_its_strategy() -> None:
    prices = minds(0, 1, 1, 2).prices(np.array([3, 0, 1, 2]), np.full(4, 60.0), np.full(4, 0.5))
    assert prices.tolist() == [60, 60, 30, 80]


def test_only_different_strategies_in_use_have_minds() -> None:
    assert (len(minds(0, 2, 0, 2).all), minds(0, 2, 0, 2).learns, minds(0, 0, 0, 3).learns) == (
        1,
        False,
        True,
    )


def test_a_side_with_two_strategies_has_no_compiled_form() -> None:
    assert minds(0, 1, 1, 1).compile_strategies() is None


def test_a_mind_that_takes_arrays_gets_empty_ones_without_requests() -> None:
    sizes = []

    class Counting(Truthful):
        takes_arrays = True

        def prices(self, asked: Asked) -> Any:
            sizes.append({len(asked.parties), len(asked.buys), len(asked.limits), len(asked.luck)})
            return asked.limits + 1

    seats = Seats(np.array([True, False, False]), 0, 100)
    both = TraderPopulation([Counting(), Truthful()], np.array([0, 1, 1]), seats, np.random.default_rng(1))
    asked = [(1, 40), (1, 40), (1, 50), (1, 30), (0, 60), (0, 60)]
    assert [both.price(party, limit, 0.5) for party, limit in asked] == [40, 40, 50, 30, 61, 61]
    assert sizes == [{0}] * 4 + [{1}] * 2


@pytest.mark.parametrize("is_learning", [True, False])
def test_only_a_strategy_that_learns_hears_deals(is_learning) -> None:
    heard = []

    class Listening(Truthful):
        learns: ClassVar[bool] = is_learning

        def hear(self, shout) -> None:
            heard.append(shout)

    with (
        nullcontext()
        if is_learning
        else pytest.warns(UserWarning, match="Listening.hear .* set learns = True")
    ):
        Market(institution="call-auction", trader=Listening(), periods=1, rng=1).run()
    assert len(heard) == (12 if is_learning else 0)  # Smith's market has 6 deals, each with two makers
