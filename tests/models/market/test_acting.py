"""Acting agents in a market equal the built-in parts that they copy, and see nothing that is private."""

import copy
import pickle

import accord
import numpy as np
import pytest
from accord.agents import Buyer, Dealer, Seller, SettingWarning
from accord.agents.conducts.breach import Breach
from accord.agents.market.traders.shaded import Shaded
from accord.analysis.runs.reporter_names import find_reporters
from accord.models import Market, Schedules
from accord.models.market.institutions import institutions

pytestmark = pytest.mark.quick

PAIRS = {"network": "complete(n=22)", "institution": "call-auction(price_rule=pairs)", "periods": 4}
THEFT = PAIRS | {"traitors": 6, "escrow": False}
ONE_PAIR = PAIRS | {
    "valuation": Schedules(values=((10,),), costs=((4,),), low=0, high=10),
    "network": "complete(n=2)",
}


class Shader(Dealer):
    reporters = ("total", "price", "mood")

    def __init__(self, model, share=0.1):
        super().__init__(model)
        self.share, self.total, self.price, self.mood = share, 0.0, 1.5, "calm"
        self.turns, self.known, self.clocks = [], [], []

    def name_price(self, turn):
        self.turns.append(turn._replace(prices=list(turn.prices)))
        return turn.value + self.share * ((turn.low if turn.buys else turn.high) - turn.value)

    def remember_deal(self, deal):
        self.total += deal.gain
        self.known.append(deal)

    def step(self):
        self.clocks.append(self.model.steps)


class Grudger(Shader):
    def deals_with(self, partner):
        return not any(deal.cheated and deal.partner == partner for deal in self.known)


class Opportunist(accord.Traitor):
    def honours(self, deal):
        return deal.loot - deal.gain <= deal.gain * (10 - self.model.steps)


class Thief(accord.Traitor):
    def honours(self, deal):
        return False


class Learning(Shaded):
    learns = True


def own(base, **methods):
    return type("Mine", (base,), {"__module__": "mine", **methods})


def truthful(self, turn):
    return turn.value


def run(**settings):
    return Market(rng=1, **settings).run()


def test_a_calculating_buyer_steals_in_period_eight():
    settings = THEFT | ONE_PAIR | {"traitors": 1, "placement": "last", "periods": 10}
    model = run(trader="truthful", reputation="own", conduct=Opportunist, **settings)
    assert [deal.ending for deal in model.deals] == ["agreed"] * 7 + ["breached"]
    assert model.gains().tolist() == [7 * 3 - 4, 31]
    assert model.caught == {1: "settlement"}
    assert [(type(agent), agent.is_traitor) for agent in model.agents] == [
        (Seller, False),
        (Opportunist, True),
    ]


@pytest.mark.parametrize("institution", institutions)
def test_a_copy_of_shaded_makes_the_same_deals(institution):
    built_in = Learning(share=0.2) if institution == "continuous-double-auction" else Shaded(share=0.2)
    settings = {"institution": institution, "periods": 2}
    model = run(trader=Shader, **{"trader.share": 0.2}, **settings)
    assert model.deals
    assert model.deals == run(trader=built_in, **settings).deals
    assert model.agents.get("total") == pytest.approx(model.gains().tolist())
    assert model.party(0).clocks == [1, 2]


@pytest.mark.parametrize("conduct", ["breach(p=0.6)", "breach(rename=0)", "breach(lure=true)"])
def test_a_grudge_equals_the_rule_own(conduct):
    settings = THEFT | {"conduct": conduct, "periods": 8}
    model, built_in = run(trader=Grudger, **settings), run(trader="shaded", reputation="own", **settings)
    assert model.deals == built_in.deals
    assert model.community.names == built_in.community.names
    assert model.community.bans == built_in.community.bans == []
    is_renamed = max(deal.partner for agent in model.agents for deal in agent.known) >= 22
    assert is_renamed == ("rename" in conduct)


def test_an_agent_can_read_the_label_of_a_new_identity():
    labels = []

    def remember_deal(self, deal):
        if not self.is_traitor:
            labels.append(self.model.label(deal.partner))

    reader = own(Dealer, name_price=truthful, remember_deal=remember_deal)
    settings = {"valuation": ONE_PAIR["valuation"], "institution": "call-auction", "periods": 3}
    run(trader=reader, traitors=1, placement="last", conduct="breach(rename=0)", **settings)
    assert labels == ["seller 1", "newcomer 2", "newcomer 3"]


def test_a_traitor_knows_who_refuses_it():
    willing = []

    def plan(self, outlook, plan):
        willing.append(outlook.willing)
        return plan

    settings = THEFT | ONE_PAIR | {"traitors": 1, "placement": "last", "periods": 3}
    run(trader=Grudger, conduct=own(Breach, plan=plan)(), **settings)
    assert willing == [[0], [], []]


def test_a_refusal_without_a_reason_is_a_ban():
    snob = own(Dealer, name_price=truthful, deals_with=lambda self, partner: partner != 3)
    model = run(trader=snob, **PAIRS)
    assert model.community.banned == {3}
    assert model.outcome()["banned_honest"] == 1
    assert not any(3 in deal.parties for deal in model.deals)


@pytest.mark.parametrize("reputation", Market.Scenario.choices("reputation"))
def test_an_agent_that_refuses_nobody_changes_no_result(reputation):
    open_minded = own(Dealer, name_price=truthful, deals_with=lambda self, partner: True)
    settings = THEFT | {"conduct": "breach(p=0.5)", "reputation": reputation}
    np.testing.assert_equal(
        run(trader=open_minded, **settings).outcome(), run(trader="truthful", **settings).outcome()
    )


@pytest.mark.parametrize(
    "settings",
    [{}, THEFT | {"reputation": "accusers"}, {"institution": "all-pay", "trader": "zero-intelligence"}],
)
def test_a_traitor_that_never_honours_equals_breach(settings):
    settings = {"traitors": 6} | settings
    np.testing.assert_equal(
        run(conduct=Thief, **settings).outcome(), run(conduct="breach", **settings).outcome()
    )


@pytest.mark.parametrize("settings", [THEFT, {"traitors": 6, "institution": "all-pay"}])
def test_the_remembered_gains_sum_to_the_gains(settings):
    model = run(trader=Shader, conduct="breach(p=0.5) + bluff", tax=0.1, accidents=0.2, **settings)
    assert model.breached
    assert model.agents.get("total") == pytest.approx(model.gains().tolist())


def test_a_buyer_knows_only_its_signal_of_a_common_value():
    model = run(trader=Shader, valuation="common-values", institution="first-price", periods=1)
    (deal,) = model.deals
    winner = model.party(deal.parties[0])
    assert winner.total == pytest.approx(winner.turns[0].value - deal.outcome, abs=0.01)
    assert winner.total != pytest.approx(model.gains()[winner.node], abs=0.01)


def test_a_turn_has_the_standing_quote_and_the_prices_that_were_heard():
    model = run(trader=Shader, **ONE_PAIR | {"institution": "continuous-double-auction", "periods": 2})
    turns = [turn for agent in model.agents for turn in agent.turns]
    assert {(turn.buys, turn.best) for turn in turns} - {(True, None), (False, None)} <= {
        (True, 4.6),
        (False, 9),
    }
    assert any(turn.best for turn in turns)
    assert all(turn.prices == [deal.outcome for deal in model.deals[: turn.period - 1]] for turn in turns)
    ring = run(trader=Shader, **PAIRS | {"network": "ring(n=22)"})
    for agent in ring.agents:
        near = {agent.node, *ring.neighbours(agent.node)}
        heard = [deal.outcome for deal in ring.deals[: ring.closes[-2]] if near & {*deal.parties}]
        assert agent.turns[-1].prices == heard


def test_only_a_traitor_may_bid_more_than_its_value():
    def bold(self, turn):
        return turn.high if turn.buys else turn.low

    settings = {"institution": "first-price", "periods": 1}
    traitors = run(trader="truthful", traitors=5, conduct=own(accord.Traitor, name_price=bold), **settings)
    honest = run(trader=own(Buyer, name_price=bold), sellers="truthful", **settings)
    assert (traitors.verdict["validity"].status, honest.verdict["validity"].status) == ("held", "violated")


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        (
            {"trader": own(Dealer, name_price=lambda self, turn: self.model.schedules)},
            "cannot read model.schedules",
        ),
        (
            {"trader": own(Dealer, name_price=lambda self, turn: self.neighbours)},
            "cannot read its neighbours",
        ),
        ({"trader": own(Dealer, name_price=lambda self, turn: "3")}, "returned '3'; return a number"),
        ({"trader": own(Dealer, name_prize=truthful)}, "name it name_price"),
        (
            {"trader": own(Dealer, name_price=truthful, honours=truthful)},
            "derive a conduct from accord.Traitor",
        ),
        ({"trader": own(accord.Negotiator, name_price=truthful)}, "derives from accord.Buyer or Seller"),
        ({"trader": own(Buyer, name_price=truthful)}, "market: Mine is for one side of the market"),
        ({"mix": {own(Seller, name_price=truthful): 0.5}}, "for one side of the market"),
        ({"trader": {0: Shader, "*": Grudger}}, "traders={NAME: CLASS}"),
        ({"trader": Grudger}, "Grudger.deals_with needs a network"),
        ({"trader": Grudger, "institution": "english"}, "does not let traders refuse"),
        ({"conduct": own(accord.Traitor, honors=truthful)}, "name it honours"),
        ({"conduct": own(accord.Traitor, honors=truthful, step=truthful)}, "name it honours"),
        ({"conduct": own(accord.Traitor, honours=lambda self, deal: None)}, "return True or False"),
    ],
)
def test_a_mistake_is_refused_with_its_fix(settings, told):
    with pytest.raises(accord.InputError, match=told):
        run(traitors=6, **settings)


@pytest.mark.parametrize(
    ("methods", "told"),
    [
        ({"name_price": lambda self, turn: None}, "never returned a price"),
        ({"name_price": truthful, "answer_offer": truthful}, "Mine.answer_offer has no effect"),
        ({"name_price": truthful, "hear": truthful}, "Mine.hear has no effect.*move the code"),
        ({"name_price": truthful, "step": lambda self: setattr(self, "model", 3)}, "Mine sets model"),
        (
            {"name_price": truthful, "step": lambda self: setattr(self, "deals_with", [])},
            "Mine sets deals_with",
        ),
        ({"name_price": truthful, "node": 3}, "Mine sets node"),
    ],
)
def test_a_run_and_a_sweep_warn_once(methods, told):
    settings = {"trader": own(Dealer, **methods), "institution": "call-auction", "periods": 2}
    for start in (
        lambda: run(**settings),
        lambda: accord.sweep("market", settings, replicates=2, progress=False),
    ):
        with pytest.warns(SettingWarning, match=told) as seen:
            start()
        assert len(seen) == 1


@pytest.mark.heavy
def test_copies_workers_and_replays_give_equal_deals():
    settings = THEFT | {"mix": {Grudger: 0.5}, "traders": {"0": Shader}, "conduct": Thief}
    model = Market(rng=1, **settings)
    model.step()
    copies = [copy.deepcopy(model), pickle.loads(pickle.dumps(model))]
    assert [other.run().deals for other in copies] == [model.run().deals] * 2
    factors = {name: [level] for name, level in settings.items()}
    result = accord.sweep(
        "market", factors, replicates=4, seed=1, workers=2, record=["parties"], progress=False
    )
    assert result.runs["honest_gain"][0] == model.outcome()["honest_gain"]
    assert result.replay(0).run().deals == model.deals
    assert {*find_reporters(result)} == {"total", "price_reported"}  # the names in `runs`
    assert set(result.parties["mood"].dropna()) == {"calm"}


@pytest.mark.slow
def test_the_mean_of_a_reporter_among_honest_traders_is_a_result():
    runs = accord.sweep("market", {"trader": Shader, "traitors": [0, 4]}, replicates=2, progress=False).runs
    assert runs["total"].tolist() == pytest.approx(runs["honest_gain"].tolist())
    assert set(runs["price_reported"]) == {1.5}
    assert "mood" not in runs


@pytest.mark.filterwarnings("ignore:.*(escrow|price_rule)")
@pytest.mark.parametrize("settings", [{}, {"tax": 0.1}, {"escrow": False}, {"network": "ring"}])
def test_agents_hear_the_same_if_a_call_auction_makes_its_deals_one_by_one(settings, monkeypatch):
    heard = []

    class Listener(Dealer):
        def name_price(self, turn):
            self.prices = turn.prices
            return turn.value

        def remember_deal(self, deal):
            heard.append((self.node, deal, [*self.prices]))

    def run():
        heard.clear()
        valuation = "uniform(buyers=4, sellers=6, units=3)"
        market = Market(
            valuation=valuation, institution="call-auction", trader=Listener, periods=2, rng=1, **settings
        )
        return market.run().deals, market.gains().tolist(), [*heard]

    def one_by_one(session, matches):
        for buyer, seller, price in matches:
            session.deal(buyer, seller, price, makers=(buyer, seller))

    together = run()
    monkeypatch.setattr("accord.models.market.session.Session.deal_all", one_by_one)
    assert len(heard) > 8
    assert run() == together
