"""A tactic that is written as a `Negotiator` meets the same traitors as the built-in one, and so has the same runs."""

from typing import Any

import accord
import mesa
import numpy as np
import pytest
from accord.agents.bargaining.tactics import Tactic
from accord.agents.conducts import Conduct, View, conducts
from accord.models import Negotiation

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")

BUILT_IN = "time-dependent(beta=2)"


def alters_honest_bid(conduct: Conduct) -> bool:
    """Return whether a conduct derives its demand from the honest bid, which a `Negotiator` hides when it accepts."""
    if not conduct.works_on("opinions"):
        return False
    low, middle, high = np.zeros(2), np.full(2, 0.3), np.ones(2)
    bids = np.array([0.4, 0.7])
    known = {"opening": high, "low": low, "high": high, "honest_low": low, "honest_high": high}
    demands = conduct.quote(
        View(step=3, own=bids, listener=middle, honest_mean=middle, turn=low, luck=middle, **known)
    )
    return len(np.unique(demands)) > 1 and not np.array_equal(demands, bids)


ON_DEALS = [name for name, kind in conducts.items() if kind.works_on("deals")]
CONDUCTS = [
    *(name for name in ON_DEALS if not alters_honest_bid(conducts.choose(name))),
    *("stubborn(value=0.8)", "stubborn(value=0.15)", "extreme(side=low)", "drift(rate=-0.02)"),
    *("crash(at=7)", "stubborn(value=0.7) + crash(at=18)", "stubborn(value=0.3) + bluff(share=0.6)"),
]


def answer_as_conceder(turn: Any) -> Any:
    mine = turn.asking(turn.best * (1 - turn.time**0.5))
    return "accept" if turn.gain(turn.offer) >= turn.gain(mine) else mine


class Conceder(accord.Negotiator):
    def answer_offer(self, turn: Any) -> Any:
        return answer_as_conceder(turn)


class ConcedingAgent(mesa.Agent):
    def answer_offer(self, turn: Any) -> Any:
        return answer_as_conceder(turn)


class RespondingConceder(Tactic):
    def respond(self, view: Any, offer: int | None) -> Any:
        profile = view.profile
        if not profile.acceptable.size:
            return super().respond(view, offer)
        wanted = profile.at(1 - view.time**0.5) - profile.rounding
        return self.answer(view, offer, int(profile.above(max(wanted, profile.reservation))))


def negotiate(tactic: Any, conduct: Any, **settings: Any) -> Negotiation:
    given = {"domain": "pie(steps=40, reservation=[0.1, 0.2])", "traitors": 1, "deadline": 24, "rng": 3}
    return Negotiation(**given | settings, tactic=tactic, rivals=tactic, conduct=conduct).run()


def describe_run(model: Negotiation) -> Any:
    return [table.offers for table in model.tables], model.deals, model.caught, model.verdict


SETTINGS = {
    "first": {"placement": "first"},
    "last": {"placement": "last"},
    "ring": {"network": "ring(n=5)", "traitors": 2},
    "competition": {"network": "path(n=4)", "capacity": 1, "traitors": 2},
    "issues": {"domain": "random(levels=4, reservation=0.2)"},
    "impatience": {"domain": "pie(steps=40, discount=0.9, reservation=[0.1, 0.2])", "discounting": "deals"},
}
ONLY_FOR_TACTICS = {
    "three-parties": {"network": "complete(n=3)", "domain": "random(parties=3, levels=3)"},
    "monotonic-concession": {"procedure": "monotonic-concession"},
    "sealed-offers": {"procedure": "sealed-offers", "domain": "trade"},
}


@pytest.mark.parametrize("conduct", CONDUCTS)
@pytest.mark.parametrize("settings", SETTINGS.values(), ids=SETTINGS)
def test_a_negotiator_has_the_runs_of_the_built_in_tactic(conduct: str, settings: dict[str, Any]) -> None:
    expected = describe_run(negotiate(BUILT_IN, conduct, **settings))
    assert describe_run(negotiate(Conceder, conduct, **settings)) == expected


@pytest.mark.parametrize("settings", [{}, *ONLY_FOR_TACTICS.values()], ids=["pair", *ONLY_FOR_TACTICS])
def test_a_tactic_without_bid_has_the_runs_of_the_built_in_one(settings: dict[str, Any]) -> None:
    for conduct in CONDUCTS:
        expected = describe_run(negotiate(BUILT_IN, conduct, **settings))
        assert describe_run(negotiate(RespondingConceder(), conduct, **settings)) == expected, conduct


def strike_bargain(kind: type, liar: int, conduct: Any) -> Any:
    model = mesa.Model(rng=3)
    pair = kind(model), kind(model)
    if kind is mesa.Agent:
        pair[0].tactic = pair[1].tactic = BUILT_IN
    pair[liar].conduct = conduct
    sale = accord.bargain(*pair, value=0.9, cost=0.05, prices=(0, 1), steps=40, deadline=24)
    return sale.price, sale.ending


@pytest.mark.parametrize("conduct", CONDUCTS)
@pytest.mark.parametrize("liar", [0, 1], ids=["buyer", "seller"])
def test_own_agents_strike_the_bargains_of_the_built_in_tactic(conduct: str, liar: int) -> None:
    assert strike_bargain(ConcedingAgent, liar, conduct) == strike_bargain(mesa.Agent, liar, conduct)


def test_a_stubborn_seller_gets_its_demand_in_a_bargain() -> None:
    assert strike_bargain(ConcedingAgent, 1, "stubborn(value=0.64)") == (pytest.approx(0.7), "agreed")


class Pushover(accord.Negotiator):
    def answer_offer(self, turn: Any) -> Any:
        return "accept" if turn.offer else turn.asking(turn.best)


class Quitter(accord.Negotiator):
    def answer_offer(self, turn: Any) -> Any:
        return "leave"


class Unyielding(Conduct):
    def quote(self, view: Any) -> Any:
        return view.high


class Demanding(Conduct):
    """Ask for `more` than the honest tactic."""

    more: float = 0.0

    def quote(self, view: Any) -> Any:
        return view.own + self.more


def test_only_a_conduct_that_alters_the_honest_bid_is_left_out_of_the_comparison() -> None:
    assert alters_honest_bid(Demanding(more=0.1))
    assert not alters_honest_bid(Demanding())
    assert {"bluff", "colluding", "drift", "equivocating", "plausible", "random", "silent"} <= set(CONDUCTS)


LENIENT = [
    *("time-dependent(accept=constant(level=0.2))", "time-dependent(accept=time(after=0.3))"),
    *("time-dependent(accept=combined(after=0.5))", "time-dependent(accept=next(plus=0.3))"),
    *("stubborn(accept=constant(level=0.2))", "micro", "fair", "equilibrium", Pushover),
]
STRICT = ["time-dependent(accept=constant(level=0.95))", "stubborn(accept=time)", Quitter]


def face_linear_rival(tactic: Any, conduct: Any, opening: float = 0.0, **settings: Any) -> Negotiation:
    """Let the second party answer a rival whose offers rise steadily from the share `opening` of a pie of 100."""
    given = {"domain": "pie(size=100, steps=100)", "information": "complete", "deadline": 100, "rng": 1}
    liar = {"traitors": 1, "placement": "last", "conduct": conduct}
    rival = f"time-dependent(beta=1, k={opening})"
    return Negotiation(**given | liar | settings, tactic=rival, rivals=tactic).run()


@pytest.mark.parametrize("tactic", LENIENT, ids=str)
def test_a_traitor_accepts_nothing_below_its_demand(tactic: Any) -> None:
    assert face_linear_rival(tactic, "stubborn(value=83)").gains().tolist() == [17, 83]


@pytest.mark.parametrize("conduct", ["stubborn", Unyielding()], ids=str)
@pytest.mark.parametrize("tactic", LENIENT, ids=str)
def test_a_demand_binds_even_if_it_equals_the_honest_bid(tactic: Any, conduct: Any) -> None:
    (deal,) = face_linear_rival(tactic, conduct, domain="pie(size=100, steps=100, reservation=[5, 0])").deals
    assert deal.outcome is None


@pytest.mark.parametrize("tactic", STRICT, ids=str)
def test_a_traitor_accepts_an_offer_that_meets_its_demand(tactic: Any) -> None:
    model = face_linear_rival(tactic, "stubborn(value=23)", opening=0.3)
    assert (model.gains().tolist(), model.deals[0].round) == ([70, 30], 0)


def test_a_negotiator_can_leave_if_its_demand_is_not_met() -> None:
    assert face_linear_rival(Quitter, "stubborn(value=31)", opening=0.3).deals[0].ending == "left"


@pytest.mark.parametrize("tactic", [*LENIENT, *STRICT], ids=str)
def test_a_conduct_that_repeats_the_honest_demands_changes_no_answer(tactic: Any) -> None:
    honest = face_linear_rival(tactic, "honest")
    assert face_linear_rival(tactic, Demanding()).deals == honest.deals


def test_a_markup_is_added_to_the_worst_offer_that_a_negotiator_would_have_accepted() -> None:
    assert face_linear_rival(Pushover, Demanding(more=12), opening=0.3).gains().tolist() == [58, 42]
