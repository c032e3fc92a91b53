"""What a ban does to quotes, who counts as banned, and thieves that drain their victims."""

import pytest
from accord.agents.market.traders import Trader
from accord.agents.market.traders.truthful import Truthful
from accord.models import Market

pytestmark = pytest.mark.quick

THIEVES = {"network": "complete(n=22)", "traitors": 2, "placement": "seller", "periods": 5, "shouts": 80}
CALLS = {"institution": "call-auction(price_rule=pairs)", "trader": "truthful"}


class Listener(Trader):
    """Quote the truth, and note who is heard in each period."""

    def mind(self, seats, rng):
        return ListeningMind()


class ListeningMind:
    prices = Truthful().prices

    def __init__(self):
        self.speakers = []

    def period_begins(self, period):
        self.speakers.append(set())

    def hear(self, shout):
        self.speakers[-1].add(shout.party)


@pytest.mark.slow
@pytest.mark.parametrize("conduct", ["breach", "breach(rename=9)"])
@pytest.mark.parametrize("institution", ["continuous-double-auction", "posted-prices"])
def test_nobody_hears_a_trader_after_its_ban(conduct, institution):
    settings = THIEVES | {"shouts": 200, "institution": institution, "conduct": conduct}
    market = Market(**settings, trader=Listener(), reputation="accusers(q=1)", rng=2).run()
    (mind,) = market.session.population.all
    assert market.community.bans
    for period, _, thief in market.community.bans:
        assert thief in mind.speakers[period - 1]
        assert not any(thief in speakers for speakers in mind.speakers[period:])


@pytest.mark.parametrize("reputation", ["own", "accusers(q=1, record=false)"])
def test_a_trader_that_waits_for_a_new_name_without_a_public_ban_is_still_heard(reputation):
    settings = THIEVES | {"network": "ring(n=22)", "shouts": 200, "conduct": "breach(rename=9, lure=true)"}
    market = Market(**settings, trader=Listener(), reputation=reputation, rng=2).run()
    (mind,) = market.session.population.all
    assert market.outcome()["traitor_names"] > 2
    assert set(market.traitors.tolist()) <= mind.speakers[-1]


def test_nobody_bans_itself():
    """On a ring, only the accused hears both of its neighbours."""
    gossip = {"network": "ring(n=22)", "reputation": "accusers(q=2, record=false)", "accidents": 0.3}
    values = "uniform(buyers=11, sellers=11, redraw=true)"
    market = Market(**gossip, **CALLS, valuation=values, periods=30, rng=1).run()
    assert any(node in tally.banned for node, tally in market.community.rule.tallies.items())
    assert market.outcome()["banned_honest"] == 0
    assert not market.party_columns()["banned"].any()
    assert market.verdict["innocence"].status == "held"


DRAINED = {"valuation": "uniform(redraw=true)", "network": "complete(n=20)", "periods": 12, **CALLS}


@pytest.mark.parametrize("seed", [1, 2])
def test_traitors_outside_the_share_of_thieves_act_like_honest_traders(seed):
    """Both markets have the same two thieves."""
    settings = DRAINED | {"reputation": "accusers", "gang": False, "placement": "first", "rng": seed}
    half = Market(**settings, traitors=4, conduct="breach(share=0.5, drain=true, lure=true)").run()
    whole = Market(**settings, traitors=2, conduct="breach(drain=true, lure=true)").run()
    assert half.deals == whole.deals
    assert any({2, 3} & set(deal.parties) for deal in half.deals)


def test_a_draining_thief_steals_in_every_period_under_new_names():
    """A new name has no accusers, so the thief is always safe."""
    thief = {"traitors": 1, "conduct": "breach(lure=true, drain=true, rename=0)", "escrow": False}
    market = Market(**DRAINED, **thief, reputation="accusers(q=2)", rng=1).run()
    assert market.outcome()["cheated"] == 12
