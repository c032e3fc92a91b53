"""Equilibrium play against Rubinstein (1982) and Stahl (1972), on pies that are cut in steps."""

from collections.abc import Callable
from fractions import Fraction
from math import ceil
from typing import Any

import numpy as np
import pytest
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics.equilibrium import Equilibrium
from accord.agents.bargaining.view import Answer, View
from accord.analysis.theory.bargaining import rubinstein, stahl
from accord.core.errors import InputError
from accord.models import Negotiation
from accord.models.deals.deal import Ending
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

PAIRS = [(0.9, 0.8), (0.8, 0.9), (0.9, 0.9), (0.99, 0.99), (0.5, 0.5)]
STEPS = 100_000


def play(
    discounts: tuple[float, float], deadline: int | None, reservation: tuple[float, float] = (0, 0)
) -> Negotiation:
    """Return a pie's division by two who play the equilibrium."""
    return Negotiation(
        domain={"name": "pie", "steps": STEPS, "discount": discounts, "reservation": reservation},
        tactic="equilibrium",
        rivals="equilibrium",
        information="complete",
        deadline=deadline,
        max_steps=deadline or 1000,
    ).run()


@pytest.mark.slow
@pytest.mark.parametrize("discounts", PAIRS)
@pytest.mark.parametrize("deadline", [None, 1, 2, 3, 4, 10, 100, 100_000])
def test_immediate_agreement_on_what_theory_says(
    discounts: tuple[float, float], deadline: int | None
) -> None:
    own, other = discounts
    (deal,) = play(discounts, deadline).deals
    expected = rubinstein(own, other) if deadline is None else stahl(deadline, own, other)
    error = (1 + other) / STEPS / (1 - own * other)  # a step in each round, passed on to the round before
    assert deal.outcome / STEPS == pytest.approx(expected, abs=error)
    assert (deal.round, deal.ending) == (0, Ending.AGREED)


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        # the rival would get everything in the second round, with probability 0.5 and the discount factor 0.9
        ({"deadline": 2, "break_off": 0.5, "discount": 0.9}, 1 - 0.5 * 0.9),
        ({"deadline": None, "break_off": 0.1, "discount": 1}, rubinstein(0.9, 0.9)),
        ({"deadline": 3, "break_off": 0.2, "discount": 0.5}, stahl(3, 0.4, 0.4)),
    ],
)
def test_a_risk_makes_parties_less_patient(settings: dict[str, Any], expected: float) -> None:
    pie = {"name": "pie", "steps": 1000, "discount": settings.pop("discount")}
    equilibrium = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"}
    (deal,) = Negotiation(domain=pie, rng=1, **equilibrium, **settings).run().deals
    assert deal.outcome / 1000 == pytest.approx(expected, abs=0.01)


def test_patient_parties_without_a_deadline_are_refused() -> None:
    with pytest.raises(InputError, match="without a cost of waiting, every division is an equilibrium"):
        play((1, 1), None)


def test_no_deal_counts_with_the_risk() -> None:
    # the rival gets 0.4 with probability 0.5, and otherwise half of its offer in the last round
    (deal,) = (
        Negotiation(
            domain={"name": "pie", "steps": 1000, "discount": 0.5, "reservation": [0, 0.4]},
            tactic="equilibrium",
            rivals="equilibrium",
            information="complete",
            deadline=2,
            break_off=0.5,
            rng=1,
        )
        .run()
        .deals
    )
    assert deal.outcome / 1000 == pytest.approx(1 - (0.5 * 0.4 + 0.5 * 0.5 * 1), abs=0.002)


@pytest.mark.slow
@settings(deadline=None, max_examples=40)
@given(
    st.integers(1, 300),
    st.tuples(st.floats(0.1, 1), st.floats(0.1, 0.99)),
    st.tuples(st.floats(0.3, 2), st.floats(0.3, 2)),
    st.none() | st.integers(1, 40),
)
def test_agreement_is_immediate_however_the_pie_is_cut_and_liked(
    steps: int, discounts: tuple[float, float], powers: tuple[float, float], deadline: int | None
) -> None:
    pie = {"name": "pie", "steps": steps, "discount": discounts, "powers": powers}
    play = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"}
    (deal,) = Negotiation(domain=pie, deadline=deadline, **play).run().deals
    assert (deal.round, deal.ending) == (0, Ending.AGREED)


@pytest.mark.parametrize(
    ("seen", "offer", "answer"),
    [
        ({"deadline": 1}, None, 10),  # the last word: everything
        ({"deadline": 1, "round": 1}, 0, Answer.ACCEPT),  # no word left: takes nothing
        ({"deadline": 2}, None, 5),  # the rival would get all in the next round, half of that is .5
        ({"deadline": 2, "round": 1, "reservation": 0.5}, 2, 10),  # waiting is as good as leaving
        ({"deadline": 1, "reservation": 0.6}, None, 10),  # the rival accepts its reservation value
        ({"deadline": 3}, None, 7),  # .75, down to a tenth
        ({"deadline": 3, "round": 1}, 2, 5),  # by waiting it gets .25
        ({"deadline": 3, "round": 1}, 3, Answer.ACCEPT),
        ({"deadline": 1, "round": 1, "reservation": 0.4}, 3, 10),
        ({"deadline": 1, "round": 1, "reservation": 0.4}, 4, Answer.ACCEPT),
        ({"deadline": 3, "round": 1, "reservation": 0.4}, 3, Answer.LEAVE),  # its next offer is worth .5 * .7
    ],
)
def test_plays(see: Callable[..., View], seen: dict[str, float], offer: int | None, answer: object) -> None:
    assert Equilibrium().respond(see(discount=0.5, **seen), offer) == answer


def test_outside_options_bind_only_where_they_are_better_than_waiting() -> None:
    # waiting is worth .9 * .5263 = .474 to the rival: .3 changes nothing, .6 is what it gets
    assert play((0.9, 0.9), None, (0, 0.3)).deals == play((0.9, 0.9), None).deals
    assert play((0.9, 0.9), None, (0, 0.6)).deals[0].outcome / STEPS == pytest.approx(0.4, abs=1 / STEPS)


@pytest.mark.slow
def test_where_nothing_suits_both_there_is_no_deal() -> None:
    for deadline in (1, 2, 7):
        hasty, patient = (play(discounts, deadline, (0.6, 0.6)) for discounts in ((0.9, 0.9), (1, 1)))
        assert hasty.deals[0].ending == Ending.LEFT
        assert hasty.outcome()["utility"] == 0.6  # no deal loses value, too
        assert patient.deals[0].ending == Ending.DEADLINE
        assert {offer.outcome for offer in patient.tables[0].offers} <= {0, STEPS}  # each the best for itself


def test_without_a_cost_of_waiting_the_last_proposer_gets_everything() -> None:
    assert play((1, 1), 4).deals[0].outcome == 0
    assert play((1, 1), 5).deals[0].outcome / STEPS == 1
    assert play((1, 1), 1_000_001).deals[0].outcome / STEPS == 1


@pytest.mark.parametrize("discounts", [("0.7", "0.5"), ("0.9", "0.7"), ("0.6", "0.9"), ("1", "1")])
@pytest.mark.parametrize(
    ("steps", "no_deal", "risk"),
    [(10, (0, 0), "0"), (10, (4, 6), "0"), (50, (0, 0), "0"), (50, (7, 3), "0.2")],
)
def test_offers_are_those_of_exact_numbers(
    see: Callable[..., View], discounts: tuple[str, str], steps: int, no_deal: tuple[int, int], risk: str
) -> None:
    def needed(party: int, later: int) -> int:  # steps of the pie
        waiting = Fraction(risk) * no_deal[party] + (1 - Fraction(risk)) * Fraction(discounts[party]) * later
        return max(ceil(waiting), no_deal[party])

    keeps = [(steps - no_deal[1], steps - no_deal[0])]  # what each party keeps if 1, 2, ... rounds remain
    for _ in range(39):
        own, other = keeps[-1]
        keeps.append((steps - needed(1, other), steps - needed(0, own)))
    shares = np.arange(steps + 1) / steps
    profile = Profile(shares, no_deal[0] / steps, float(discounts[0]))
    rival = Profile(1 - shares, no_deal[1] / steps, float(discounts[1]))
    view = see(round=3)._replace(profile=profile, rivals=(rival, profile), break_off=float(risk))
    offers = [Equilibrium().bid(view._replace(deadline=deadline)) for deadline in (*range(3, 44), None)]
    assert offers == [own for own, _ in (keeps[0], *keeps, keeps[-1])]


def test_waiting_is_worth_the_next_offer_or_no_deal(see: Callable[..., View]) -> None:
    view = see(deadline=4, discount=0.9, reservation=0.3)._replace(break_off=0.2)
    least = [Equilibrium().least(view._replace(round=number), 7) for number in (3, 4, 5)]
    assert least == pytest.approx([0.2 * 0.3 + 0.8 * 0.9 * 0.7, 0.3, 0.3])
