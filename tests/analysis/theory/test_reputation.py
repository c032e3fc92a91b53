"""The guarantees of reputation, against traitors that choose all their lies at random, and against the worst ones."""

from collections import Counter, defaultdict
from math import inf
from typing import ClassVar

import networkx as nx
import numpy as np
import pytest
from accord.agents.conducts import Conduct
from accord.agents.reputation.outlook import Plan
from accord.agents.reputation.rules.accusers import Accusers
from accord.agents.reputation.rules.own import Own
from accord.analysis.theory.reputation import bounds, gain_of_last_breach, most_cheated_by_experience
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.supply_demand import Schedules
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

INSTITUTIONS = [
    "call-auction(price_rule=pairs)",
    "continuous-double-auction",
    "continuous-double-auction(clear=false)",
    "posted-prices",
]


class Erratic(Conduct):
    """Tell each kind of lie with its own probability."""

    needs_luck: ClassVar[bool] = True

    picks: float
    lures: float
    misquotes: float
    breaks: float
    renames: float
    slanders: float
    conceals: float

    def quote(self, view):
        return np.where(view.luck < self.misquotes, view.low + view.luck * (view.high - view.low), view.own)

    def plan(self, outlook, plan):
        rng = outlook.rng
        picks, lures, renames = rng.random(3) < (self.picks, self.lures, self.renames)
        anybody = np.flatnonzero(
            rng.random(len(outlook.honest_partners)) < 0.5
        ).tolist()  # also those who refuse
        return Plan(anybody if picks else None, bool(lures), int(rng.integers(3)) if renames else None)

    def keeps(self, outlook, partner, price, luck):
        return luck >= self.breaks

    def accuses(self, outlook, true, listener):
        """Accuse partners, strangers, other traitors and itself, also twice and beyond the quota."""
        rng = outlook.rng
        anybody = rng.integers(len(outlook.honest_partners), size=3).tolist()
        false = [*outlook.dealt, *outlook.dealt, *anybody, *outlook.traitors, outlook.node]
        told = [each for each in true if rng.random() >= self.conceals]
        return (
            rng.permutation([*told, *(each for each in false if rng.random() < self.slanders)])
            .astype(int)
            .tolist()
        )


CHANCES = st.sampled_from([1, 0.7, 0.3, 0])
CONDUCTS = st.builds(
    Erratic,
    **dict.fromkeys(("lures", "breaks", "slanders"), CHANCES),
    **dict.fromkeys(("picks", "misquotes", "conceals"), st.sampled_from([0, 0.3, 1])),
    renames=st.sampled_from([0, 0, 0.05, 0.4]),
)
ACCUSERS = st.builds(Accusers, q=st.integers(1, 3), quota=st.sampled_from([1, 2, 3, None]))


@st.composite
def markets(draw, rules, most_units=1):
    buyers, sellers, seed = draw(st.integers(2, 7)), draw(st.integers(2, 7)), draw(st.integers(0, 10**6))
    network = nx.gnp_random_graph(buyers + sellers, draw(st.sampled_from([1, 0.7, 0.3])), seed=seed)
    units = draw(st.integers(1, most_units))
    nx.add_path(network, range(buyers + sellers))
    return Market(
        valuation=f"uniform({buyers}, {sellers}, units={units}, redraw={draw(st.booleans())})",
        network=network,
        institution=draw(st.sampled_from(INSTITUTIONS)),
        trader=draw(st.sampled_from(["truthful", "zero-intelligence"])),
        traitors=draw(st.integers(1, min(4, buyers + sellers - 2))),
        conduct=draw(CONDUCTS),
        reputation=draw(rules),
        escrow=draw(st.booleans()),
        accidents=draw(st.sampled_from([0, 0, 0.03, 0.2])),
        periods=12,
        shouts=30,
        rng=seed,
    )


def failures(market):
    """Run a market. Return each failure as the period, the name that failed, and the name of its partner."""
    found = []
    while market.running:
        first = len(market.deals)
        market.step()
        names = market.community.names
        for place, deal in enumerate(market.deals[first:], first):
            broken = market.session.broken_by.get(place, ())
            found += [(market.clock, names[node], names[sum(deal.parties) - node]) for node in broken]
    return found


def honest(market):
    return set(range(market.network.n)) - set(market.traitors.tolist())


# All lies ---------------------------------------------------------------------------------------


@pytest.mark.heavy
@settings(max_examples=40, deadline=None)
@given(markets(st.sampled_from(["own", "accusers", "accusers(record=false, forget=1)"]), most_units=3))
def test_a_name_cheats_each_neighbour_in_at_most_one_period(market):
    good, periods = honest(market), defaultdict(set)
    for period, name, victim in failures(market):
        if victim in good:
            periods[name, victim].add(period)
    assert all(len(each) == 1 for each in periods.values())
    outcome, partners = market.outcome(), max(map(len, market.session.opposite))
    units = market.scenario.valuation.units
    assert outcome["cheated"] <= most_cheated_by_experience(outcome["traitor_names"], partners, units)


@pytest.mark.heavy
@settings(max_examples=100, deadline=None)
@given(markets(ACCUSERS))
def test_bans_of_honest_traders_and_broken_deals_stay_within_the_bounds(market):
    good, failed = honest(market), failures(market)
    names = len(market.community.nodes) - len(good)
    accidents = sum(name in good for _, name, _ in failed)
    cheated = sum(name not in good and victim in good for _, name, victim in failed)
    banned = len(market.community.banned & good)
    most = bounds(market.scenario.reputation, names, accidents)
    assert banned <= most.banned
    assert cheated <= most.cheated
    columns = [market.outcome()[each] for each in ("traitor_names", "mishaps", "cheated", "banned_honest")]
    assert columns == [names, accidents, cheated, banned]
    judged = {each.name: found.status for each, found in zip(market.properties, market.judge(), strict=True)}
    assert {judged[each] for each in ("containment", "validity", "budget")} == {"held"}
    assert judged["innocence"] == ("violated" if banned else "held")
    # random lies seldom come near the bounds, so the steps of the proof are checked too
    counted = [each for each in market.community.accusations if each.counted]
    for node, made in Counter(each.accuser for each in counted).items():
        assert made <= (market.scenario.reputation.quota or inf) * market.community.nodes.count(node)
    for each in counted:
        assert {each.accuser, each.accused} in [set(deal.parties) for deal in market.period(each.period)]
    for ban in (each for each in market.community.accusations if each.bans and each.accused in good):
        assert all(ban.accused not in deal.parties for deal in market.deals[market.closes[ban.period - 1] :])


@pytest.mark.heavy
@settings(max_examples=25, deadline=None)
@given(markets(st.builds(Accusers, q=st.integers(1, 4), quota=st.none(), record=st.just(False))))
def test_gossip_without_a_quota_drops_the_worst_ratings(market):
    community, dropped = market.community, market.scenario.reputation.q - 1
    ratings, failed = defaultdict(dict), set()  # a rating is -1; all others are good
    while market.running:
        deals, told = len(market.deals), len(community.accusations)
        market.step()
        names = community.names
        for place, deal in enumerate(market.deals[deals:], deals):
            broken = market.session.broken_by.get(place, ())
            failed |= {(sum(deal.parties) - node, names[node]) for node in broken}
        for each in community.accusations[told:]:
            if each.accuser != each.accused:
                ratings[each.listener, names[each.accused]][names[each.accuser]] = -1
        for node in honest(market):
            for name in names:
                shuns = -1 in sorted(ratings[node, name].values())[dropped:] or (node, name) in failed
                assert community.rule.accepts(node, name) != shuns


# The bounds are reached -------------------------------------------------------------------------


class Scripted(Conduct):
    """Deal with one chosen trader in each period. Then break the deal, or honour it and accuse the trader."""

    victims: tuple[tuple[int | None, ...], ...]  # by traitor and period
    steals: bool

    def plan(self, outlook, plan):
        return Plan([self.victims[outlook.traitors.index(outlook.node)][outlook.period - 1]], lures=True)

    def keeps(self, outlook, partner, price, luck):
        return not self.steals

    def accuses(self, outlook, true, listener):
        return () if self.steals else outlook.dealt


def sold_by_traitors(
    conduct, rule, sellers, buyers=6, periods=8, institution="call-auction(price_rule=pairs)"
):
    """Return the outcome of a market in which the buyers are honest, and are the first nodes."""
    network = nx.complete_bipartite_graph(buyers, sellers)
    nx.set_node_attributes(
        network, {node: "buyer" if node < buyers else "seller" for node in network}, "role"
    )
    market = Market(
        valuation=Schedules(((8,),) * buyers, ((2,),) * sellers, 0, 10),
        network=network,
        roles="role",
        institution=institution,
        trader="truthful",
        traitors=sellers,
        placement=f"given(nodes={list(range(buyers, buyers + sellers))})",
        conduct=conduct,
        reputation=rule,
        escrow=False,
        periods=periods,
        rng=1,
    )
    return market.run().outcome()


@pytest.mark.parametrize("institution", INSTITUTIONS)
def test_thieves_reach_the_bounds_without_a_quota(institution):
    quorum = Accusers(q=3, quota=None)
    own, banned = (sold_by_traitors("breach", each, 2, institution=institution) for each in ("own", quorum))
    assert own["cheated"] == most_cheated_by_experience(traitors=2, partners=6) == 12
    assert banned["cheated"] == bounds(quorum, 2).cheated == 6


@pytest.mark.slow
@pytest.mark.parametrize("institution", INSTITUTIONS)
def test_slanderers_reach_the_bound_on_bans(institution):
    rule, conduct = Accusers(q=3, quota=2), Scripted(((0, 1, 2, 3), (1, 0, 3, 2), (2, 2, 0, 1)), steals=False)
    wasted = sold_by_traitors(conduct, rule, 3, periods=4, institution=institution)
    conduct = Scripted(((0, 1, None), (None, 0, 1), (1, None, 0)), steals=False)
    agreed = sold_by_traitors(conduct, rule, 3, periods=3, institution=institution)
    assert wasted["banned_honest"] < agreed["banned_honest"] == bounds(rule, 3).banned == 2


def test_thieves_reach_the_bound_of_a_quota_that_they_cannot_fill():
    rule = Accusers(q=2, quota=3)
    assert sold_by_traitors("breach", rule, 1)["cheated"] == bounds(rule, 1).cheated == 2


def test_thieves_who_use_up_quotas_exceed_the_bound_without_a_quota():
    rule = Accusers(q=2, quota=1)
    conduct = Scripted(((0, 1, 2, None, None), (1, 0, None, 2, 3)), steals=True)
    cheated = sold_by_traitors(conduct, rule, 2, periods=5)["cheated"]
    assert bounds(rule.but(quota=None), 2).cheated < cheated == 7 < bounds(rule, 2).cheated


# The last breach, and the assumptions -----------------------------------------------------------


@pytest.mark.parametrize("start", [1, 7, 8])
def test_the_breach_that_brings_a_ban_pays_only_near_the_end(start):
    rule = Accusers(q=1)
    thief, fair = (sold_by_traitors(each, rule, 1, buyers=2) for each in (f"breach({start=})", "breach(p=0)"))
    expected = gain_of_last_breach(loot=2, gain=3, remaining=8 - start)  # the price is 5
    assert thief["traitor_gain"] - fair["traitor_gain"] == expected


def test_there_are_no_bounds_without_the_assumptions():
    class Derived(Accusers): ...

    for rule in (Own(), Accusers(record=False), Accusers(forget=5), Derived()):
        assert np.isnan(bounds(rule, 2)).all()
    assert np.isnan(bounds(Accusers(), 2, units=2)).all()


def test_negative_counts_are_refused():
    with pytest.raises(InputError, match="use accidents >= 0"):
        bounds(Accusers(), 1, accidents=-1)
