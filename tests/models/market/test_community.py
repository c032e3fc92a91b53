"""Refusals, bans and the plans of traitors, among five buyers and five sellers who all gain from every deal."""

import copy
import warnings
from itertools import combinations
from math import inf

import pytest
from accord.agents import Conduct, InputError, NoEffectWarning, Reputation
from accord.agents.reputation.rules.accusers import Accusers
from accord.agents.reputation.rules.own import Own
from accord.models import Market
from accord.models.market.institutions.call_auction import CallAuction
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick

INSTITUTIONS = ["call-auction(price_rule=pairs)", "continuous-double-auction", "posted-prices"]


def market(**settings):
    usual = {
        "valuation": Schedules(((10,),) * 5, ((4,),) * 5, 0, 20),
        "network": "complete(n=10)",
        "institution": "call-auction(price_rule=pairs)",
        "trader": "truthful",
        "periods": 40,
        "escrow": False,
        "traitors": 1,
        "conduct": "breach(lure=true)",
        "rng": 1,
    }
    return Market(**usual | settings)


def thefts(model):
    """Return the periods in which a deal was broken."""
    deals = model.frame_columns("deals")
    return deals["period"][deals["broken_by"] != ""].tolist()


@pytest.mark.slow
@pytest.mark.parametrize("institution", INSTITUTIONS)
@pytest.mark.parametrize(("rule", "cheated", "banned"), [("none", 40, 0), ("own", 5, 0), ("accusers", 3, 1)])
def test_a_thief_steals_until_the_rule_stops_it(institution, rule, cheated, banned):
    model = market(institution=institution, reputation=rule).run()
    row = model.outcome()
    assert (row["cheated"], row["banned_traitors"], row["banned_honest"]) == (cheated, banned, 0)
    assert model.party_columns()["banned"].sum() == banned
    assert all(each.status != "violated" for each in model.judge())


def test_the_frame_names_the_accusation_that_bans():
    model = market(reputation="accusers").run()
    frame = model.frame_columns("accusations")
    assert frame["step"].tolist() == [1, 2, 3]
    assert set(frame["accused"]) == {model.network.node_labels[model.traitors[0]]}
    assert frame["bans"].tolist() == [False, False, True]
    assert (frame["true"] & frame["counted"]).all()


@pytest.mark.parametrize(
    ("options", "rule", "periods"),
    [
        ("start=7", "own", [7, 8, 9, 10, 11]),
        ("prey=true", "accusers(quota=none)", [1, 2, 40]),
        ("rename=0", "accusers", list(range(1, 41))),
        ("rename=30", "accusers", [1, 2, 3, 34, 35, 36]),
    ],
)
def test_a_thief_chooses_its_time(options, rule, periods):
    assert thefts(market(conduct=f"breach(lure=true, {options})", reputation=rule).run()) == periods


def test_a_thief_breaks_only_large_deals():
    deals = market(trader="zero-intelligence", conduct="breach(above=7)").run()
    own = [each for each in deals.deals if deals.traitors[0] in each.parties]
    assert {(each.outcome >= 7, each.ending.value) for each in own} == {(True, "breached"), (False, "agreed")}


def test_a_thief_preys_on_those_without_accusations_left():
    def cheated(conduct):
        large = {"valuation": Schedules(((10,),) * 15, ((4,),) * 15, 0, 20), "network": "complete(n=30)"}
        return (
            market(**large, conduct=conduct, traitors=6, reputation="accusers(2, 1)")
            .run()
            .outcome()["cheated"]
        )

    assert cheated("breach(lure=true, prey=true)") > 1.3 * cheated("breach(lure=true)")


def test_shares_divide_the_roles():
    conduct = "breach(share=0.5, lure=true) + slander(share=0.5)"
    model = market(traitors=4, conduct=conduct, reputation="accusers(q=9)").run()
    thieves = {node for nodes in model.session.broken_by.values() for node in nodes}
    slanderers = {each.accuser for each in model.community.accusations if not each.is_true}
    assert [*sorted(thieves), *sorted(slanderers)] == model.traitors.tolist()


def test_clearing_allows_for_refusals():
    model = market(
        valuation=Schedules(((10,),), ((4,),), 0, 20), network="complete(n=2)", reputation="own"
    ).run()
    assert (len(model.deals), model.judge()[1].status) == (1, "held")


def test_a_rule_of_a_user_is_one_class_with_a_state_for_each_run():
    class Once(Reputation):
        def begin(self, n, secret):
            self._met = set()

        def hear(self, deal, broken_by):
            self._met.add((deal.buyer, deal.seller))

        def accepts(self, party, partner):
            return (party, partner) not in self._met

    rule = Once()
    for institution in INSTITUTIONS:
        pairs = [
            each.parties
            for each in market(reputation=rule, institution=institution, conduct="breach").run().deals
        ]
        assert len(pairs) == len(set(pairs)) == 25


def test_a_copy_continues_on_its_own():
    model = market(reputation="accusers", conduct="breach(lure=true, start=3)")
    model.step()
    assert thefts(copy.deepcopy(model).run()) == [3, 4, 5] == thefts(model.run())


def test_no_institution_can_ignore_a_refusal():
    class Deaf(CallAuction):
        def trade(self, session):
            for buyer in session.buys.nonzero()[0]:
                for seller in session.opposite[buyer]:
                    if session.left(buyer) and session.left(seller):
                        session.deal(buyer, seller, 700, makers=(buyer,))

    with pytest.raises(InputError, match=r"session\.reach"):
        market(institution=Deaf(), reputation="own").run()


def test_a_choice_of_partners_is_not_ignored_without_a_network():
    class Picky(Conduct):
        def plan(self, outlook, plan):
            return plan._replace(partners=[0])

    with pytest.raises(InputError, match="needs a network"):
        market(network=None, conduct=Picky(), escrow=True).run()


TRIO = {
    "valuation": Schedules(((10,), (9,), (8,)), ((4, 4, 4), (15,)), 0, 20, labels=tuple("abcde")),
    "network": [*combinations("abcde", 2)],
    "placement": "given(nodes=[d])",
    "periods": 4,
}


def test_a_traitor_knows_its_name_its_partners_and_its_breaches():
    seen = {}

    class Spy(Conduct):
        def plan(self, outlook, plan):
            seen[outlook.period] = outlook
            return plan._replace(
                partners=[1, 2], away=1 if outlook.period == 2 and outlook.name == 3 else None
            )

        def keeps(self, outlook, partner, price, luck):
            return (partner, price) != (1, 6.5)

    model = market(**TRIO, conduct=Spy(), reputation="own").run()
    # It cheats b at (9 + 4) / 2, leaves in period 2, and returns in period 3 as the stranger 5.
    known = {period: (view.name, view.willing, view.has_broken, view.dealt) for period, view in seen.items()}
    assert known == {
        1: (3, [0, 1, 2], False, [1, 2]),
        2: (3, [0, 2], True, []),
        3: (5, [0, 1, 2], False, [1, 2]),
        4: (5, [0, 2], True, [2]),
    }
    assert (model.outcome()["traitor_names"], model.outcome()["stolen"]) == (2, 13)


def test_each_neighbour_hears_its_own_accusations():
    class Gossip(Conduct):
        def accuses(self, outlook, true, listener):
            return {(2, 0): [4], (3, 1): [0, 0]}.get((outlook.period, listener), [])

    model = market(**TRIO, conduct=Gossip(), reputation="accusers(q=1, record=false)", escrow=True).run()
    rows = zip(*model.frame_columns("accusations").values(), strict=True)
    assert list(rows) == [
        (2, "d", "e", "a", False, True, True),
        (3, "d", "a", "b", False, True, True),
        (3, "d", "a", "b", False, False, False),
    ]
    assert model.party_columns()["banned"].tolist() == [True, False, False, False, True]
    assert (model.outcome()["banned_honest"], model.outcome()["banned_traitors"]) == (2, 0)
    found = model.verdict["innocence"]
    assert (found.status, found.step, found.witnesses) == ("violated", 2, (4,))
    assert ("false" in found.reason, "accidents" in found.reason) == (True, False)


@pytest.mark.parametrize("accused", [-1, 5])
def test_only_traders_can_be_accused(accused):
    class Wild(Conduct):
        def accuses(self, outlook, true, listener):
            return [accused]

    with pytest.raises(InputError, match="from 0 to 4"):
        market(**TRIO, conduct=Wild(), reputation="accusers", escrow=True).run()


def test_traitors_do_not_accuse_each_other_and_a_victim_accuses_once():
    valuation = Schedules(((10, 10), (9,)), ((4, 4, 4),), 0, 20, labels=tuple("abc"))
    thieves = {"traitors": 2, "placement": "given(nodes=[b, c])", "conduct": "breach", "periods": 1}
    model = market(
        valuation=valuation, network=[("a", "c"), ("b", "c")], reputation="accusers", **thieves
    ).run()
    frame = model.frame_columns("accusations")
    assert (*frame["accuser"], *frame["accused"], model.outcome()["cheated"]) == ("a", "c", 2)


def test_accidents_can_ban_honest_traders():
    model = market(traitors=0, conduct="honest", accidents=1, reputation="accusers(q=1)", periods=2).run()
    found = model.verdict["innocence"]
    assert (found.status, found.step, model.outcome()["banned_honest"]) == ("violated", 1, 10)
    assert ("false" in found.reason, "accidents" in found.reason) == (False, True)


@pytest.mark.parametrize(
    ("bound", "expected"),
    [
        (2, ("violated", 1, False)),
        (3, ("violated", 2, False)),
        (11, ("violated", 4, False)),
        (12, ("held", None, False)),
        (inf, ("held", None, True)),
    ],
)
def test_the_first_theft_beyond_the_bound_violates_containment(bound, expected):
    class Trusting(Reputation):
        def accepts(self, party, partner):
            return True

        def most_cheated(self, traitors, accidents):
            return bound

    # three thefts in each period
    verdict = market(**TRIO, conduct="breach", reputation=Trusting()).run().verdict
    found = verdict["containment"]
    assert (found.status, found.step, found.vacuous) == expected
    assert verdict["innocence"].vacuous


class Complaints(Reputation):
    """One accusation shuts a trader out, and the rule announces no ban."""

    def begin(self, n, secret):
        self._accused = set()

    def take(self, accusation):
        self._accused.add(accusation.accused)
        return True

    def accepts(self, party, partner):
        return partner not in self._accused


class Blacklist(Complaints):
    """All traders learn of each failure without an accusation."""

    take = Reputation.take

    def hear(self, deal, broken_by):
        self._accused.update(broken_by)


@pytest.mark.parametrize("periods", [2, 3])
def test_refusals_after_a_false_accusation_are_a_ban(periods):
    model = market(reputation=Complaints(), conduct="slander", periods=periods, escrow=True).run()
    accusations = model.community.accusations
    slandered = sorted({complaint.accused for complaint in accusations if complaint.period < periods})
    assert (model.outcome()["banned_honest"], model.outcome()["banned_traitors"]) == (len(slandered), 0)
    assert model.party_columns()["banned"].nonzero()[0].tolist() == slandered
    assert model.frame_columns("accusations")["bans"].sum() == len(slandered) > 0
    found = model.verdict["innocence"]
    assert (found.status, found.step) == ("violated", 1)
    assert "false accusations banned" in str(model.verdict)


def test_a_rule_can_ban_without_accusations():
    row = market(reputation=Blacklist(), periods=3).run().outcome()
    assert (row["cheated"], row["banned_traitors"], row["banned_honest"]) == (1, 1, 0)
    settings = {"reputation": Blacklist(), "traitors": 0, "accidents": 0.2}
    model = market(**settings, periods=2).run()
    assert model.outcome()["banned_honest"] == market(**settings, periods=1).run().outcome()["mishaps"] > 0
    assert "the reputation system banned an honest trader" in str(model.verdict)


def test_a_rule_is_asked_only_about_periods_that_take_place():
    class Timetable(Reputation):
        def begin(self, n, secret):
            self._excluded = [3, 3]

        def close(self, period):
            del self._excluded[0]

        def accepts(self, party, partner):
            return partner != self._excluded[0]

    model = market(reputation=Timetable(), traitors=0, escrow=True, periods=2).run()  # it does not warn
    assert model.party_columns()["banned"].nonzero()[0].tolist() == [3]


def test_a_refusal_after_a_deal_with_a_blameless_partner_is_no_ban():
    class Once(Blacklist):
        def hear(self, deal, broken_by):
            self._accused.add((deal.buyer, deal.seller))

        def accepts(self, party, partner):
            return (party, partner) not in self._accused

    assert market(reputation=Once(), periods=6).run().outcome()["banned_honest"] == 0


@pytest.mark.slow
@pytest.mark.parametrize("conduct", ["slander + breach(p=0.3)", "breach(rename=0)"])
@pytest.mark.parametrize(
    "rule", [Own(), Accusers(q=2), Accusers(q=2, record=False), Accusers(q=1, forget=2)], ids=str
)
def test_the_refusals_of_a_derived_rule_give_the_bans_of_the_original(rule, conduct):
    derived = type("Derived", (type(rule),), {})(**dict(rule))
    settings = {"conduct": conduct, "traitors": 3, "accidents": 0.1, "periods": 8}
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", NoEffectWarning)  # of slander without accusations
        first, second = (market(reputation=chosen, **settings).run() for chosen in (rule, derived))
    assert first.community.bans == second.community.bans
    assert first.community.banned == second.community.banned
    assert first.community.accusations == second.community.accusations


def test_a_single_slanderer_does_the_same_with_and_without_a_gang():
    settings = {
        "reputation": "accusers(q=1, record=false)",
        "conduct": "slander",
        "placement": "given(nodes=[0])",
    }
    member, stranger = (market(**settings, gang=gang, periods=3, escrow=True).run() for gang in (True, False))
    assert stranger.community.accusations == member.community.accusations
    assert sum(complaint.counted for complaint in stranger.community.accusations) == 9 * 2


@pytest.mark.parametrize(("gang", "stories"), [(True, 0), (False, 3 * 2 * 2)])
def test_slanderers_lie_to_each_other_only_without_a_gang(gang, stories):
    settings = {"reputation": "accusers(record=false)", "conduct": "slander", "traitors": 3}
    model = market(**settings, gang=gang, periods=2, escrow=True).run()
    assert sum(complaint.listener in model.traitors for complaint in model.community.accusations) == stories


def test_a_thief_without_a_gang_does_not_recognise_its_robber_under_a_new_name():
    pair = {"valuation": Schedules(((10,),), ((4,),), 0, 20), "network": "complete(n=2)", "traitors": 2}
    conduct = {"buyer": "breach(rename=0)", "seller": "breach(lure=true)"}
    model = market(**pair, conduct=conduct, reputation="own", gang=False, periods=3).run()
    assert thefts(model) == [1, 2, 3]


@pytest.mark.parametrize("base", [Blacklist, Complaints])
def test_a_ban_that_close_returns_counts_in_the_last_period(base):
    class Announced(base):
        def close(self, period):
            return [(None, name) for name in self._accused]

    model = market(reputation=Announced(), periods=1).run()
    assert (model.outcome()["banned_traitors"], model.outcome()["banned_honest"]) == (1, 0)
    assert model.party_columns()["banned"].nonzero()[0].tolist() == model.traitors.tolist()
    unlucky = market(reputation=Announced(), periods=1, traitors=0, accidents=1).run()
    assert (unlucky.outcome()["banned_honest"], unlucky.verdict["innocence"].status) == (10, "violated")
