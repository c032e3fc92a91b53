"""Chatterjee and Samuelson's traders: how much they shade."""

import numpy as np
import pytest
from accord.agents.bargaining.outcomes import Continuous, Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics.chatterjee_samuelson import ChatterjeeSamuelson
from accord.agents.bargaining.view import View
from accord.analysis.theory import bilateral_trade
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

SPACE = Space([Continuous(name="price", low=0, high=1, levels=1201)])
PRICES = SPACE.issues[0].quantities


def named(profile: Profile, k: float = 0.5) -> float:
    return float(PRICES[ChatterjeeSamuelson(k=k).bid(View(SPACE, profile, 0, 1))])


@pytest.mark.parametrize(("value", "price"), [(1.0, 0.75), (0.5, 5 / 12), (0.25, 0.25), (0.1, 0.1)])
def test_a_buyers_bid(value: float, price: float) -> None:
    assert named(Profile(value - PRICES)) == pytest.approx(price, abs=1e-9)


@pytest.mark.parametrize(("cost", "price"), [(0.0, 0.25), (0.5, 7 / 12), (0.75, 0.75), (0.9, 0.9)])
def test_a_sellers_ask(cost: float, price: float) -> None:
    assert named(Profile(PRICES - cost)) == pytest.approx(price, abs=1e-9)


@settings(deadline=None, max_examples=50)
@given(st.floats(0, 1), st.floats(0, 1))
def test_it_is_the_equilibrium_up_to_the_grid_and_nobody_loses(worth: float, k: float) -> None:
    buyer, seller = Profile(worth - PRICES), Profile(PRICES - worth)
    assert named(buyer, k) == pytest.approx(min(bilateral_trade.bid(worth, k), worth), abs=1 / 1200)
    assert named(seller, k) == pytest.approx(max(bilateral_trade.ask(worth, k), worth), abs=1 / 1200)
    assert named(buyer, k) <= worth + 1e-9
    assert named(seller, k) >= worth - 1e-9


def test_units_and_scale_do_not_matter() -> None:
    assert named(Profile(10 * (0.5 - PRICES))) == named(Profile(0.5 - PRICES))
    assert named(Profile(3 + 0.5 - PRICES, reservation=3)) == named(Profile(0.5 - PRICES))


def test_an_indifferent_party_proposes_any_outcome() -> None:
    assert 0 <= named(Profile([1.0] * 1201)) <= 1


@pytest.mark.parametrize(
    ("limit", "bid", "ask"),
    [
        (23, 23, 26),  # 0.3 / 1.8 + 0.4 = 0.567; a bid of 0.3 / 1.2 + 0.16 / 2.4 = 0.317 would be a loss
        (28, 27, 29),  # 0.8 / 1.2 + 0.16 / 2.4 = 0.733, and 0.8 / 1.8 + 0.4 = 0.844
        (50, 30, 30),
        (0, 20, 20),
    ],
)
def test_whole_prices_from_20_to_30(limit: int, bid: int, ask: int) -> None:
    space, prices, tactic = Space([Integer("price", 20, 30)]), np.arange(20, 31), ChatterjeeSamuelson(k=0.2)
    profiles = Profile(limit - prices + 2, reservation=2), Profile(prices - limit - 3, reservation=-3)
    assert [prices[tactic.bid(View(space, profile, 0, 1))] for profile in profiles] == [bid, ask]


@pytest.mark.parametrize(("third", "bid"), [(-1, 1), (0, 2)])
def test_an_unacceptable_price_is_replaced_if_utilities_are_not_linear(third: int, bid: int) -> None:
    # the party seems to gain nothing at 0.8, so it bids 0.8 / 1.5 + 1 / 12 = 0.617, rounded down to 2 / 4
    view = View(Space([Integer("price", 0, 4)]), Profile([8, third + 1, third, -1.5, -2]), 0, 1)
    assert ChatterjeeSamuelson().bid(view) == bid
