"""Equilibrium bids: the published formulas, and no bidder gains from another bid, also at the ends of the range."""

import numpy as np
import pytest
from accord.agents.market.beliefs import Common, Format, Private
from accord.analysis.theory.auctions import all_pay_bid, first_price_bid
from scipy.integrate import solve_ivp

pytestmark = pytest.mark.quick


def test_private_values_of_the_textbook() -> None:
    values, beliefs = np.linspace(0, 1, 11), Private(5, 0, 1)
    assert beliefs.bids(Format.FIRST_PRICE, values) == pytest.approx(first_price_bid(values, 5))
    assert beliefs.bids(Format.ALL_PAY, values) == pytest.approx(all_pay_bid(values, 5))
    for auction in (Format.SECOND_PRICE, Format.ENGLISH, Format.UNIFORM_PRICE):
        assert beliefs.bids(auction, values).tolist() == values.tolist()


def test_a_reserve_price_raises_bids() -> None:
    # Riley and Samuelson 1981: two bidders bid (v^2 + r^2) / 2v
    bids = Private(2, 0, 1, reserve=0.5).bids(Format.FIRST_PRICE, np.array([0.4, 0.5, 1]))
    assert bids == pytest.approx([np.nan, 0.5, 0.625], nan_ok=True)


@pytest.mark.parametrize("auction", [Format.FIRST_PRICE, Format.ALL_PAY])
@pytest.mark.parametrize(
    ("n", "low", "reserve"), [(2, 0, 0), (4, 20, 0), (4, 20, 10), (3, 20, 45), (300, 0, 5)]
)
def test_no_bidder_gains_from_the_bid_of_another_value(
    auction: Format, n: int, low: int, reserve: int
) -> None:
    values = np.linspace(low, 100, 401)
    bids = Private(n, low, 100, reserve=reserve).bids(auction, values)
    chance = np.linspace(0, 1, 401) ** (n - 1)
    gains = np.nan_to_num(values[:, None] * chance - (bids if auction is Format.ALL_PAY else bids * chance))
    assert gains.diagonal() == pytest.approx(np.maximum(gains.max(axis=1), 0), abs=1e-9)
    # a bidder who stays away would also lose with the lowest bid, which wins only if all others stay away
    away = np.isnan(bids)
    if away.any():
        assert values[away][-1] * (chance[away][-1] if auction is Format.ALL_PAY else 1) < reserve


def test_the_formulas_of_kagel_and_levin() -> None:
    beliefs, signals = Common(4, 25, 225, 12), np.array([37.0, 50, 213])
    extra = 24 / 5 * np.exp(-4 / 24 * (signals - 37))
    assert beliefs.bids(Format.FIRST_PRICE, signals) == pytest.approx(signals - 12 + extra)
    assert beliefs.bids(Format.SECOND_PRICE, signals) == pytest.approx(signals - 6)
    assert beliefs.bids(Format.ENGLISH, signals) == pytest.approx(signals)


@pytest.mark.slow
@pytest.mark.parametrize("auction", [Format.FIRST_PRICE, Format.SECOND_PRICE])
@pytest.mark.parametrize(("n", "high"), [(2, 100), (5, 100), (3, 40)])
def test_no_bidder_gains_from_the_bid_of_another_signal(auction: Format, n: int, high: int) -> None:
    signals = np.linspace(10, high + 10, 20 * high + 1)
    bids = Common(n, 20, high, 10).bids(auction, signals)
    assert (np.diff(bids) > 0).all()
    for signal in (12, 22, 29, 31, high - 12, high - 8, high, high + 8):
        least, most = max(20, signal - 10), min(high, signal + 10)
        value = least + (most - least) * (np.arange(200)[:, None] + 0.5) / 200
        chance = np.clip((signals - value + 10) / 20, 0, 1) ** (n - 1)  # that the others have lower signals
        if auction is Format.FIRST_PRICE:
            gains = ((value - bids) * chance).mean(axis=0)
        else:
            paid = (bids[1:] + bids[:-1]) / 2
            gains = np.r_[0, ((value - paid) * np.diff(chance)).mean(axis=0).cumsum()]
        # near the ends, several bids are equally good, so compare the gains and not the bids
        own = 20 * (signal - 10)
        assert (gains.max() - gains[own]) / chance[:, own].mean() < 1e-4  # in money for each won auction


def test_the_first_exit_reveals_the_lowest_signal() -> None:
    beliefs = Common(4, 20, 100, 10)
    lowest, own = np.array([50.0, 14, 95]), np.array([60.0, 25, 108])
    exits = beliefs.bids(Format.ENGLISH, lowest)
    assert exits.tolist() == [50, 22, 92.5]
    # the middle of the values that both signals allow: [50, 60], [20, 24] and [98, 100]
    assert beliefs.later_bids(own, exits) == pytest.approx([55, 22, 99])


def test_values_and_signals_at_and_beyond_the_ends() -> None:
    private, values = Private(3, 20, 100), np.array([10.0, 20, 100, 130])
    assert private.bids(Format.FIRST_PRICE, values) == pytest.approx([10, 20, 100 - 80 / 3, 100 - 80 / 3])
    assert private.bids(Format.ALL_PAY, values) == pytest.approx([0, 0, 100 - 80 / 3, 100 - 80 / 3])
    assert Private(3, 20, 100, reserve=11.25).least_bidder(Format.FIRST_PRICE) == 11.25
    assert Private(3, 20, 100, reserve=2.5).least_bidder(Format.ALL_PAY) == pytest.approx(40)  # 40 (1/4)^2
    common, signals = Common(3, 20, 100, 10), np.array([0.0, 10, 16, 110, 120])
    assert common.bids(Format.SECOND_PRICE, signals) == pytest.approx([20, 20, 22, 100, 100])  # 20 + 6 / 3
    assert common.bids(Format.FIRST_PRICE, signals[:3]) == pytest.approx([20, 20, 21.5])  # 20 + 6 / 4
    assert common.later_bids(signals[[0, 4]], np.array([20.0, 100])) == pytest.approx([20, 100])


def test_the_highest_signals_follow_the_differential_equation_of_milgrom_and_weber() -> None:
    def slope(signal: float, bid: float) -> float:
        least = (signal + 10 - 45) / 20  # the least probability that another signal is lower
        tied = signal + 10 - 20 * 3 / 4 * (1 - least**4) / (1 - least**3)
        return (tied - bid) * 4 / 20 * (1 - least**3) / (1 - least**4)

    signals = np.array([35, 35.5, 41, 48, 54.9])
    start = 35 - 10 + 20 / 5 * np.exp(-4 / 20 * (35 - 30))  # Kagel and Levin 1986
    exact = solve_ivp(slope, (35, 54.9), [start], t_eval=signals, rtol=1e-10, atol=1e-10).y[0]
    assert Common(4, 20, 45, 10).bids(Format.FIRST_PRICE, signals) == pytest.approx(exact, abs=1e-5)
