"""Time-dependent tactics against the curves of Faratin, Sierra and Jennings (1998), section 4.1."""

from collections.abc import Callable
from typing import Any

import numpy as np
import pytest
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.bargaining.view import Answer, View
from accord.analysis.theory.concession import exponential, polynomial
from accord.core.errors import InputError
from accord.models import Negotiation

pytestmark = pytest.mark.quick

QUARTERS = np.array([0.25, 0.5, 0.75])


@pytest.mark.parametrize(
    ("beta", "conceded"),
    [
        (0.2, [0.00098, 0.03125, 0.23730]),
        (0.25, [0.00391, 0.0625, 0.31641]),  # aspiration_type=4 or "boulware" in NegMAS, e=0.25 in Genius
        (0.5, [0.0625, 0.25, 0.5625]),
        (1, [0.25, 0.5, 0.75]),
        (2, [0.5, 0.70711, 0.86603]),
        (5, [0.75786, 0.87055, 0.94409]),
    ],
)
def test_polynomial_curves(beta: float, conceded: list[float]) -> None:
    tactic = TimeDependent(beta=beta)
    assert tactic.conceded(QUARTERS) == pytest.approx(conceded, abs=5e-6)
    assert tactic.conceded(QUARTERS) == pytest.approx(polynomial(QUARTERS, beta), rel=1e-14)
    assert (tactic.conceded(0.0), tactic.conceded(1.0)) == (0, 1)
    assert TimeDependent(beta=beta, k=0.1).conceded(QUARTERS) == pytest.approx(
        polynomial(QUARTERS, beta, k=0.1), rel=1e-14
    )


def test_exponential_curves() -> None:
    tactic = TimeDependent(beta=1, k=0.1, form="exponential")
    assert tactic.conceded(QUARTERS) == pytest.approx([0.17783, 0.31623, 0.56234], abs=5e-6)
    assert (tactic.conceded(0.0), tactic.conceded(1.0)) == (pytest.approx(0.1), 1)
    assert tactic.but(beta=3).conceded(QUARTERS) == pytest.approx(exponential(QUARTERS, 3, k=0.1), rel=1e-14)


@pytest.mark.parametrize(
    ("parameters", "seen", "bid"),
    [
        ({"beta": 1}, {"round": 0}, 10),
        ({"beta": 1}, {"round": 3}, 7),
        ({"beta": 1}, {"round": 10}, 0),
        ({"beta": 1}, {"round": 3, "deadline": 40}, 10),  # aspires to .925: the nearest above is the best
        ({"beta": 1}, {"round": 5, "reservation": 0.4}, 7),  # half of the way from 1 to .4
        ({"beta": 1}, {"round": 10, "reservation": 0.35}, 4),
        ({"beta": 1, "k": 0.5}, {"round": 0}, 5),
        ({"beta": 0.2}, {"round": 5}, 10),  # Boulware: .96875
        ({"beta": 5}, {"round": 5}, 2),  # Conceder: .12945
        ({"beta": 1, "k": 0.1, "form": "exponential"}, {"round": 5}, 7),  # .68377
        ({"beta": 1}, {"round": 99, "deadline": None}, 10),  # no deadline: it is never late
    ],
)
def test_plays(see: Callable[..., View], parameters: dict[str, Any], seen: dict[str, Any], bid: int) -> None:
    assert TimeDependent(**parameters).bid(see(**seen)) == bid


@pytest.mark.parametrize(
    ("reservation", "beta", "bids"),
    [
        (0, 1, [10, 20, 30, 40]),
        (0, 0.25, [0, 1, 6, 20]),
        (0.7, 1, [6, 12, 18, 24]),
        (0.7, 0.25, [0, 0, 3, 12]),
    ],
)
def test_with_the_worst_outcome_as_floor_it_bids_as_negmas(
    reservation: float, beta: float, bids: list[int]
) -> None:
    # the offers of AspirationNegotiator in NegMAS 0.16.0 with n_steps=4, whose times are (step + 1) / 5
    profile = Profile(1 - np.arange(51) / 100, reservation)
    plan = TimeDependent(beta=beta, floor="worst").plan(profile, np.arange(1, 5) / 5)
    assert plan is not None
    assert plan.tolist() == bids


@pytest.mark.parametrize("is_played", [False, True])
@pytest.mark.parametrize(("floor", "asked"), [("reservation", 0.6), ("worst", 0.8)])
def test_the_floor_sets_the_pace(floor: str, asked: float, is_played: bool) -> None:
    own = np.linspace(1, 0.5, 51)  # at time 0.4, Genius wants 0.5 + (1 - 0.5) (1 - 0.4)
    tactic = f"time-dependent(beta=1, floor={floor})"
    model = Negotiation(
        domain=np.stack([own, 1 - own], axis=1), tactic=tactic, rivals="stubborn", deadline=100
    )
    if is_played:
        model.step()
    assert own[model.run().tables[0].mine[0][20]] == pytest.approx(asked)


def test_takes_what_it_is_about_to_ask_for(see: Callable[..., View]) -> None:
    tactic = TimeDependent(beta=1)
    assert tactic.respond(see(round=4), 6) is Answer.ACCEPT
    assert tactic.respond(see(round=4), 5) == 6
    assert tactic.respond(see(), None) == 10
    assert tactic.respond(see(reservation=1.1), 10) is Answer.LEAVE


def test_two_linear_conceders_meet_at_three_quarters_of_the_time() -> None:
    # a seller from 25 to 15, a buyer from 10 to 20: 17.5 at t/T = 3/4; the seller gets what is above 10, the
    # buyer what is below 25
    price, linear = "pie(size=15, steps=1500, reservation=5)", TimeDependent(beta=1)
    (deal,) = Negotiation(domain=price, tactic=linear, rivals=linear, deadline=1000).run().deals
    assert (deal.round, deal.outcome) == (pytest.approx(750, abs=1), pytest.approx(750, abs=1))


def test_with_a_trade_off_it_offers_what_the_rival_has_asked_for(see: Callable[..., View]) -> None:
    tactic = TimeDependent(beta=1, trade_off=0.2)  # half-way through everything from .5 to .7 will do
    assert [tactic.bid(see(heard, round=5)) for heard in ([6], [1, 7, 7, 6], [4])] == [6, 7, 7]
    assert tactic.bid(see([3], round=0)) == 10


@pytest.mark.slow
def test_trading_off_finds_better_deals_for_both() -> None:
    # 20 paired draws, every table with a deal; sign test: 15 or more of 20 by chance has p = 0.02
    def welfare(trade_off: float) -> list[float]:
        tactic = TimeDependent(beta=1, trade_off=trade_off)
        settings = {"domain": "random(opposition=0.2)", "tactic": tactic, "rivals": tactic}
        return [Negotiation(rng=seed, **settings).run().outcome()["welfare"] for seed in range(20)]

    assert np.sum(np.array(welfare(0.15)) > np.array(welfare(0.0))) >= 15


def test_invalid_input_is_refused() -> None:
    with pytest.raises(InputError, match="beta=0 must be greater than 0"):
        TimeDependent(beta=0)
    with pytest.raises(InputError, match="k=0 is not possible with form=exponential"):
        TimeDependent(form="exponential")


@pytest.mark.parametrize("steps", [10, 20, 100])
def test_rounding_errors_do_not_raise_the_demand(steps: int) -> None:
    profile = Profile(np.arange(steps + 1) / steps)
    # the party concedes one step in each round, although 1 - 0.7 is slightly more than 0.3
    plan = TimeDependent(beta=1).plan(profile, np.arange(steps + 1) / steps)
    assert plan is not None
    assert plan.tolist() == [*range(steps, -1, -1)]


@pytest.mark.parametrize(
    ("floor", "reservation", "wanted"), [("reservation", -2, 7), ("worst", -2, 9), ("worst", 5, 9.8)]
)
def test_utilities_from_3_to_13(
    see: Callable[..., View], floor: str, reservation: float, wanted: float
) -> None:
    tactic = TimeDependent(beta=0.5, k=0.2, floor=floor)  # it has conceded 0.2 + 0.8 / 4 of the way from 13
    view = see(round=5)._replace(profile=Profile(np.arange(3, 14), reservation))
    assert tactic.aspiration(view) == pytest.approx(wanted)
    assert tactic.but(trade_off=1).plan(view.profile, QUARTERS) is None
