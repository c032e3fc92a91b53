"""Acting agents in a negotiation equal the built-in parts that they copy, and learn how each session ended."""

import copy
import pickle

import accord
import mesa
import numpy as np
import pytest
from accord.agents import NoEffectWarning
from accord.models import Negotiation

pytestmark = pytest.mark.quick

SHOP = {
    "network": "star(n=6)",
    "roles": "{0: seller, '*': buyer}",
    "deadline": 12,
    "domain": "trade(cost=20)",
}
LINEAR = "time-dependent(beta=1)"


def concede(self, turn):
    mine = turn.asking(turn.best * (1 - turn.time))
    return "accept" if turn.gain(turn.offer) >= turn.gain(mine) else mine


class Conceder(accord.Negotiator):
    reporters = ("total",)
    answer_offer = concede

    def __init__(self, model):
        super().__init__(model)
        self.total, self.known = 0.0, []

    def remember_deal(self, deal):
        self.total += deal.gain
        self.known.append(deal)


class Thief(accord.Traitor):
    def honours(self, deal):
        assert (deal.ending, deal.loot) == ("agreed", 0)
        return self.model.steps == 0


def own(base, **methods):
    return type("Mine", (base,), {"__module__": "mine", **methods})


def run(tactic, **settings):
    return Negotiation(tactic=tactic, rivals=tactic, rng=1, **SHOP | settings).run()


@pytest.mark.parametrize("capacity", [None, 2])
@pytest.mark.parametrize("traitors", [0, 2])
def test_a_copy_of_time_dependent_equals_it(capacity, traitors):
    settings = {"capacity": capacity, "traitors": traitors, "conduct": "bluff"}
    model = run(Conceder, **settings)
    assert model.outcome()["deals"]
    assert model.deals == run(LINEAR, **settings).deals


@pytest.mark.parametrize("traitors", [2, 5])
def test_a_traitor_that_never_honours_equals_breach(traitors):
    thieves, built_in = (run(LINEAR, traitors=traitors, conduct=conduct) for conduct in (Thief, "breach"))
    np.testing.assert_equal(thieves.outcome(), built_in.outcome())


def test_the_offers_of_a_traitor_replace_those_of_its_honest_class():
    quitter = own(accord.Traitor, answer_offer=lambda self, turn: "leave")
    model = run(Conceder, traitors=1, placement="last", conduct=quitter)
    assert [deal.parties for deal in model.deals if deal.outcome is None] == [(5, 0)]


@pytest.mark.parametrize(
    "settings",
    [{"capacity": 2}, {"capacity": 1, "deadline": 2}, {"domain": "pie(discount=0.9)", "roles": None}],
)
def test_each_session_is_remembered_once_with_its_real_gain(settings):
    model = run(Conceder, traitors=3, conduct="breach(p=0.5)", **settings)
    assert model.agents.get("total") == pytest.approx(model.gains().tolist())
    for agent in model.agents:
        assert sorted(deal.ending for deal in agent.known) == sorted(
            deal.ending.value for deal in model.deals if agent.node in deal.parties
        )


def test_only_the_victim_of_a_breach_is_cheated():
    model = run(Conceder, traitors=1, placement="last", conduct="breach")
    assert [(agent.node, deal.partner) for agent in model.agents for deal in agent.known if deal.cheated] == [
        (0, 5)
    ]


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        ({"network": "ring(n=5)"}, "would be .* in one session and .* in another"),
        ({"network": "complete(n=3)", "domain": "random(parties=3)"}, "needs sessions of two parties"),
        ({"procedure": "monotonic-concession"}, "needs alternating offers"),
        (
            {"tactic": own(accord.Negotiator, answer_offer=lambda self, turn: self.model.tables)},
            "cannot read",
        ),
        ({"tactic": own(accord.Negotiator, answer_offers=concede)}, "name it answer_offer"),
        ({"tactic.accept": "next"}, "accept"),
    ],
)
def test_a_mistake_is_refused_with_its_fix(settings, told):
    with pytest.raises(accord.InputError, match=told):
        Negotiation(**{"tactic": Conceder} | settings).run()


@pytest.mark.parametrize("hook", ["step", "deals_with", "name_price", "bid"])
def test_a_hook_that_negotiations_do_not_call_is_named(hook):
    with pytest.warns(NoEffectWarning, match=f"Mine.{hook} has no effect"):
        Negotiation(tactic=own(Conceder, **{hook: lambda self: None}))


def test_copies_and_replays_give_equal_deals():
    settings = SHOP | {"tactic": Conceder, "rivals": Conceder, "capacity": 2, "traitors": 2, "conduct": Thief}
    model = Negotiation(rng=1, **settings)
    model.step()
    copies = [copy.deepcopy(model), pickle.loads(pickle.dumps(model))]
    assert [other.run().deals for other in copies] == [model.run().deals] * 2
    assert [other.outcome()["total"] for other in copies] == [
        pytest.approx(model.outcome()["honest_gain"])
    ] * 2
    result = accord.sweep("negotiation", settings, seed=1, record=["parties"], progress=False)
    assert result.replay(0).run().deals == model.deals
    assert result.parties.groupby("step")["total"].count().tolist() == [0, 8]


def test_negotiators_of_a_plain_model_never_repeat_an_id():
    model = mesa.Model(rng=1)
    first, second = accord.Negotiator(model), accord.Negotiator(model)
    first.remove()
    assert [second.unique_id, accord.Negotiator(model).unique_id] == [2, 3]
