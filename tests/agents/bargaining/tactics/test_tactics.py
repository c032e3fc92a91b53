"""What all tactics share: answers, votes, and what they tell a session about themselves."""

from collections.abc import Callable
from typing import Any

import pytest
from accord.agents.bargaining.tactics import Tactic, tactics
from accord.agents.bargaining.tactics.stubborn import Stubborn
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.bargaining.view import Answer, View
from accord.core.errors import InputError

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("later", "refusal"), [(0.8, 10), (1.2, Answer.LEAVE)])
def test_an_offer_is_judged_by_the_reservation_value_of_its_round(
    see: Callable[..., View], later: float, refusal: object
) -> None:
    view = see(reservation=later)._replace(answering=see(reservation=0.6).profile)
    answers = [Stubborn(accept="constant(level=0)").respond(view, offer) for offer in (None, 5, 6, 7)]
    assert answers == [refusal, refusal, Answer.ACCEPT, Answer.ACCEPT]


def test_a_party_votes_for_every_text_that_is_no_loss(see: Callable[..., View]) -> None:
    assert [Stubborn().approves(see(), text, 4) for text in (3, 4, 5)] == [False, True, True]


def test_a_trade_off_includes_both_ends_of_its_range_despite_rounding(see: Callable[..., View]) -> None:
    tactic = TimeDependent(beta=1, trade_off=0.1)  # 0.7 + 0.1 is slightly less than 0.8
    assert [tactic.bid(see(heard, round=3)) for heard in ([6, 6, 7], [9, 9, 8], [9, 9, 7])] == [7, 8, 7]


@pytest.mark.parametrize(
    "method", ["bid", "aspiration", "respond", "answer", "least", "begin_session", "end_session", "approves"]
)
def test_a_method_of_a_derived_class_switches_off_the_shortcuts_that_would_skip_it(method: str) -> None:
    tactic = type("Derived", (TimeDependent,), {method: lambda *_: 0})()
    assert tactic.follows_session == method.endswith("session")
    assert tactic.keeps_to_plan == (method.endswith("session") or method == "approves")
    assert not tactic.only_responds


def test_a_tactic_needs_bid_or_respond(see: Callable[..., View]) -> None:
    tactic: Any = type("Leaving", (Tactic,), {"respond": lambda *_: Answer.LEAVE})()
    assert (tactic.only_responds, tactic.speaks, tactic.say(see(), 3)) == (True, False, (Answer.LEAVE, ""))
    with pytest.raises(InputError, match="has no bid"):
        tactic.bid(see())
    with pytest.raises(TypeError, match="abstract"):
        type("Empty", (Tactic,), {})()


def test_the_tactics_that_need_more_than_their_own_preferences() -> None:
    assert {name for name in tactics if tactics[name].needs_rivals} == {"equilibrium", "zeuthen"}
    assert {name for name in tactics if tactics[name].needs_discounting} == {"equilibrium"}
    assert {name for name in tactics if tactics[name].needs_price} == {"chatterjee-samuelson"}
