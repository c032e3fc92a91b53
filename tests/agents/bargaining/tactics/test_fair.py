"""The tactic `fair` against the preferences of Fehr and Schmidt (1999), and the probabilities of logit choice."""

from collections.abc import Callable
from math import exp

import numpy as np
import pytest
from accord.agents.bargaining.tactics.fair import Fair
from accord.agents.bargaining.view import Answer, View
from accord.core.errors import InputError
from accord.models import Negotiation

pytestmark = pytest.mark.quick

See = Callable[..., View]


def knowing(view: View, rivals: int = 1) -> View:
    return view._replace(rivals=(), rival_utilities=[view.rivals[0].utilities] * rivals)


@pytest.mark.parametrize("rivals", [1, 2])
@pytest.mark.parametrize(("guilt", "offer"), [(0.4, 10), (0.6, 5)])
def test_a_dictator_shares_if_its_guilt_exceeds_a_half(
    see: See, guilt: float, offer: int, rivals: int
) -> None:
    assert Fair(guilt=guilt, noise=0).respond(knowing(see(luck=0.9), rivals), None) == offer


def test_offers_have_the_probabilities_of_logit_choice(see: See) -> None:
    tactic = Fair(envy=2, guilt=0.25, noise=0.5)
    offers = [tactic.respond(knowing(see(reservation=0.3, luck=k / 1000)), None) for k in range(1000)]
    felt = [-0.5, 0, 0.5, 0.55, 0.6, 0.65, 0.7, 0.75]
    weights = np.array([0, 0, 0, *(exp(2 * utility) for utility in felt)])
    assert np.bincount(offers) / 1000 == pytest.approx(weights / weights.sum(), abs=0.0011)


@pytest.mark.parametrize(("number", "reservation", "least"), [(0, 0, 5), (5, 0, 4), (6, 0, 3), (10, 0.4, 4)])
def test_the_tolerance_grows_with_time(see: See, number: int, reservation: float, least: int) -> None:
    tactic, view = Fair(guilt=0.8, noise=0), knowing(see(round=number, reservation=reservation))
    assert min(offer for offer in range(11) if tactic.respond(view, offer) is Answer.ACCEPT) == least


def test_votes_follow_the_felt_utility(see: See) -> None:
    assert [Fair(guilt=0.8).approves(knowing(see()), text, 6) for text in (4, 5, 7)] == [False, True, False]


def test_it_leaves_without_an_acceptable_outcome(see: See) -> None:
    assert Fair().respond(knowing(see(reservation=2)), 10) is Answer.LEAVE


def test_the_unit_of_utility_does_not_matter() -> None:
    setting = {"tactic": "fair", "rivals": "fair", "information": "utilities", "rng": 3}
    small, large = (Negotiation(domain=f"pie(size={size})", **setting).run() for size in (1, 64))
    assert small.deals == large.deals


def test_it_needs_the_utilities_of_the_other_party() -> None:
    with pytest.raises(InputError, match="rivals=fair needs the other party's utilities; use information="):
        Negotiation(rivals="fair")


@pytest.mark.parametrize(
    ("conduct", "gain"), [("extreme(side=low)", 6), ("stubborn(value=6)", 6), ("stubborn(value=7)", 7)]
)
def test_a_traitor_does_not_reject_an_offer_and_then_ask_for_less(conduct: str, gain: int) -> None:
    opening = {"domain": "trade(value=80, cost=30)", "tactic": "time-dependent(beta=1, k=0.45)"}  # it bids 36
    liar = {"rivals": "fair", "information": "utilities", "traitors": 1, "placement": "seller"}
    model = Negotiation(**opening, **liar, conduct=conduct, deadline=20, rng=1).run()
    assert (model.gains()[1], model.deals[0].round) == (gain, gain - 6)
