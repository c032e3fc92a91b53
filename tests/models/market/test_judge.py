"""What a market's deals say of it, deals among them that could not have been made."""

from typing import Any

import numpy as np
import pytest
from accord.models import Market
from accord.models.deals.deal import Deal, Ending
from accord.models.market.institutions import Institution
from accord.models.market.judge import PROPERTIES, Account, judge, prices, select_honoured_deals
from accord.models.market.session import Session
from accord.models.market.supply_demand import Schedules
from accord.models.seeds import Seed
from accord.models.verdict import Judgement

pytestmark = pytest.mark.quick


def market(**parameters: Any) -> Market:
    return Market(**{"rng": 1, **parameters}).run()


def judgement(account: Account, name: str) -> Judgement:
    return dict(zip((each.name for each in PROPERTIES), judge(account), strict=True))[name]


def account(*deals: tuple[int, int, float], lies: str = "", **changes: Any) -> Account:
    """Return the account of one period of Smith's market with these deals alone; the first buyer may lie."""
    liar = {"traitors": 1, "placement": "first", "conduct": lies} if lies else {}
    session: Session = Market(rng=Seed(1), **liar).session
    session.open()
    for buyer, seller, price in deals:
        session.deal(buyer, seller, round(price / session.tick), makers=[buyer])
    return Account(
        **{
            "session": session,
            "periods": [session.deals],
            "planned": 1,
            "running": False,
            "tolerance": 0.05,
            "constrained": [True] * 22,
            "traitors": frozenset(),
            **changes,
        }
    )


def test_one_deal_of_many() -> None:
    found = account((0, 11, 2.0), (1, 12, 2.5))
    assert [each.status for each in judge(found)] == ["inconclusive"] * 2 + ["held"] * 6
    assert judgement(found, "agreement").reason == "prices differ by 0.5; a common price is not guaranteed"
    buyer, seller = judgement(found, "clearing").witnesses
    assert found.session.worths[buyer][0] > found.session.worths[seller][0]
    assert [units for _, _, units in found.entries()] == [((0, 0), (11, 0)), ((1, 0), (12, 0))]


def test_prices_are_one_within_the_tolerance() -> None:
    deals = (0, 11, 2.0), (1, 12, 2.1)
    assert judgement(account(*deals), "agreement").status == "held"
    assert judgement(account(*deals, tolerance=0.04), "agreement").status == "inconclusive"
    assert judgement(account(deals[0]), "agreement").vacuous


def test_prices_can_differ_by_exactly_the_tolerance() -> None:
    deals = (0, 11, 2.34), (1, 12, 2.46)
    assert 2.46 - 2.34 > 0.05 * 2.4
    assert judgement(account(*deals), "agreement").status == "held"


def test_a_broken_deal_uses_up_the_units() -> None:
    units = Schedules(values=[[5, 1]], costs=[[2, 4]], low=0, high=10)
    model = market(
        valuation=units,
        institution="call-auction",
        trader="truthful",
        periods=1,
        traitors=1,
        conduct="breach",
    )
    assert [deal.ending for deal in model.deals] == ["breached"]
    assert model.verdict["clearing"].status == "held"  # the next units are worth 1 and cost 4


def test_nothing_is_owed_of_a_market_that_is_open_or_idle() -> None:
    for name in ("agreement", "clearing"):
        found = judgement(account((0, 11, 2.0), running=True), name)
        assert (found.status, found.reason) == ("inconclusive", "the market is still open")
    idle = account()
    found = judgement(idle, "agreement")
    assert (found.status, found.reason) == ("inconclusive", "the last period had no honoured deals")
    assert judgement(idle, "validity").vacuous
    assert judgement(idle, "budget").vacuous
    assert judgement(idle, "rationality").vacuous
    assert judgement(account(planned=2), "termination").status == "inconclusive"
    assert judgement(account(periods=[]), "termination").vacuous


def test_claims_bind_constrained_traders() -> None:
    # the first buyer's unit is worth 3.25
    deal = (0, 11, 3.5)
    told = judgement(account(deal), "validity").reason
    assert told == "at the price 3.5, a party would make a loss if its claims were true"
    assert judgement(account(deal, constrained=[False] + [True] * 21), "validity").status == "held"
    # it says what its conduct says
    assert judgement(account(deal, lies="stubborn"), "validity").status == "held"
    assert judgement(account(deal, lies="misreport(factor=1)"), "validity").status == "violated"


def test_a_traitor_may_lose() -> None:
    found = judgement(account((0, 11, 3.5)), "rationality")
    assert (found.status, found.step, found.witnesses) == ("violated", 1, (0,))
    assert judgement(account((0, 11, 3.5), traitors=frozenset([0])), "rationality").status == "held"


def test_only_deals_that_were_kept_have_prices() -> None:
    deals = [Deal((0, 11), 2.0, 0, Ending.AGREED), Deal((1, 12), 3.0, 1, Ending.BREACHED)]
    assert select_honoured_deals(deals) == deals[:1]
    assert np.array_equal(prices(deals), [2.0])


def test_the_unconstrained_lose() -> None:
    model = market(trader="zero-intelligence(constrained=false)", shouts=500)
    assert model.verdict.violated == ("rationality",)
    (loser,) = model.verdict["rationality"].witnesses
    assert any(loser in deal.parties for deal in model.deals)


def tampered(deal: Deal) -> Market:
    model = Market(institution="call-auction", trader="truthful", periods=1, rng=1).run()
    model.deals[0] = deal
    return model


@pytest.mark.parametrize(
    ("deal", "violated"),
    [
        (Deal((0, 1), 2.0, 0, Ending.AGREED), "validity"),  # two buyers
        (Deal((12, 0), 2.0, 0, Ending.AGREED), "validity"),  # the wrong way round
        (Deal((0, 11), 9.0, 0, Ending.AGREED), "validity"),  # nobody can name it
        (Deal((1, 11), 2.0, 0, Ending.AGREED), "validity"),  # who had no more units
        (Deal((0, 11), 3.5, 0, Ending.AGREED), "rationality"),  # worth 3.25 to the buyer
        (Deal((0, 11), 2.01, 0, Ending.AGREED), "budget"),
        (Deal((0, 11), 2.0, 0, Ending.BREACHED), "budget"),
    ],
)
def test_verdict_sees_what_is_wrong(deal: Deal, violated: str) -> None:
    assert violated in tampered(deal).verdict.violated


def test_a_loss_from_a_wrong_signal_is_neither_held_nor_violated() -> None:
    cursed = Schedules(((4,),), ((1,),), 0, 10, signals=((9,),))
    model = market(valuation=cursed, institution="first-price", trader="truthful", periods=1)
    assert model.gains().tolist() == [-5, 8]
    assert (model.verdict.rationality, model.verdict.violated) == ("inconclusive", ())


@pytest.mark.parametrize(("risky", "status"), [(False, "violated"), (True, "inconclusive")])
def test_a_payment_without_a_unit_is_a_loss_within_the_budget(risky: bool, status: str) -> None:
    found = account((0, 11, 2.0), risky=risky)
    found.session.pay(1, 11, 50)
    assert (judgement(found, "budget").status, judgement(found, "rationality").status) == ("held", status)


def scripted(*periods: list[tuple[int, int, float]], **settings: Any) -> Market:
    """Run a market that makes these deals. The buyers are 0 and 1, the sellers 2 to 4, and the tick is 0.5."""

    class Script(Institution):
        def trade(self, session: Session) -> None:
            for buyer, seller, price in periods[session.period - 1]:
                session.deal(buyer, seller, price / 0.5, makers=[buyer])

    schedules = Schedules(((9, 6), (4,)), ((2, 5.5), (7,), (3.5,)), 1, 10, labels=tuple("abcde"))
    return market(valuation=schedules, institution=Script(), periods=len(periods), tick=0.5, **settings)


FREE = {"trader": "zero-intelligence(constrained=false)"}
PATH = {"network": [("c", "a"), ("a", "d"), ("d", "b"), ("b", "e")]}


@pytest.mark.parametrize(
    ("deals", "settings", "invalid", "loser"),
    [
        ([(0, 2, 9), (0, 2, 5.5)], {}, None, None),  # at the value, and at the cost
        ([(0, 2, 9), (0, 2, 6.5)], {}, (0, 2), 0),
        ([(0, 2, 2), (0, 2, 5)], {}, (0, 2), 2),
        ([(1, 2, 3.5)], {"tax": 1.5}, None, None),
        ([(1, 2, 3)], {"tax": 1.5}, (1, 2), 2),
        ([(1, 2, 4)], {"tax": 1.5}, None, None),
        ([(0, 2, 10)], FREE, None, 0),
        ([(0, 2, 10.5)], FREE, (0, 2), 0),
        ([(0, 2, 1)], FREE, None, 2),
        ([(0, 2, 0.5)], FREE, (0, 2), 2),
        ([(1, 2, 3)], PATH, (1, 2), None),
    ],
)
def test_the_limits_of_valid_and_rational_deals(deals: Any, settings: Any, invalid: Any, loser: Any) -> None:
    verdict = scripted([(0, 2, 5)], deals, [], **settings).verdict
    for name, witnesses in (("validity", invalid), ("rationality", None if loser is None else (loser,))):
        expected = ("violated", 2, witnesses) if witnesses else ("held", None, ())
        assert (verdict[name].status, verdict[name].step, verdict[name].witnesses) == expected
        assert not verdict[name].vacuous
    assert (verdict.budget, verdict["budget"].vacuous, verdict["termination"].step) == ("held", False, 3)


@pytest.mark.parametrize(
    ("deals", "settings", "left"),
    [
        ([(0, 2, 5), (1, 4, 4)], {}, (0, 2)),  # 6 - 5.5 is exactly one tick
        ([(0, 2, 5), (1, 4, 4)], PATH, (0, 2)),
        ([(0, 2, 5), (0, 2, 6)], PATH, (1, 4)),
        ([(0, 2, 5), (1, 4, 4)], {"tax": 0.5}, ()),
        ([(0, 2, 5), (1, 4, 4)], {"tax": 0.5, **PATH}, ()),
        ([(0, 2, 6)], {"floor": 6}, (0, 4)),
        ([(0, 2, 7)], {"floor": 6.5}, ()),
        ([(0, 2, 3)], {"ceiling": 3.5}, (0, 4)),
        ([(0, 2, 3)], {"ceiling": 3}, ()),
    ],
)
def test_clearing_names_the_pair_that_could_still_gain(
    deals: Any, settings: Any, left: tuple[int, ...]
) -> None:
    found = scripted([], deals, **settings).verdict["clearing"]
    assert (found.witnesses, found.step, found.vacuous) == (left, None if left else 2, False)


@pytest.mark.parametrize(("tolerance", "status"), [(0.4, "held"), (0.3999, "inconclusive")])
def test_two_deals_test_the_agreement(tolerance: float, status: str) -> None:
    found = scripted([], [(0, 2, 6), (1, 4, 4)], tolerance=tolerance).verdict["agreement"]  # 2 is 0.4 of 5
    assert (found.status, found.vacuous) == (status, False)
    assert scripted([(0, 2, 6)], []).verdict["agreement"].vacuous


@pytest.mark.parametrize(
    ("ticks", "traitors", "status"), [(0, [], "held"), (1, [], "violated"), (1, [1], "held")]
)
def test_one_tick_without_a_unit_is_a_loss(ticks: int, traitors: list[int], status: str) -> None:
    found = account((0, 11, 2.0), traitors=frozenset(traitors))
    found.session.pay(1, 11, ticks)
    assert judgement(found, "rationality").status == status


@pytest.mark.parametrize("ledger", ["money", "goods"])
def test_the_budget_names_the_accounts_that_are_wrong(ledger: str) -> None:
    model = scripted([(0, 2, 5)], tax=1)
    getattr(model.session, ledger)[1] += 1
    getattr(model.session, ledger)[3] -= 1
    assert model.judge()[3].witnesses == (1, 3)


def test_the_budget_counts_the_tax() -> None:
    model = scripted([(0, 2, 5)], tax=1)
    model.session.accounts.taxes += 1
    assert model.judge()[3].status == "violated"


def test_a_deal_after_a_broken_one_is_judged() -> None:
    thief = {"traitors": 1, "placement": "last", "conduct": "breach", **FREE}
    found = scripted([(0, 4, 10), (1, 2, 4.5)], **thief).verdict["rationality"]
    assert (found.status, found.witnesses) == ("violated", (1,))


@pytest.mark.parametrize("network", [None, "complete(n=4)"])
@pytest.mark.parametrize("unit", [1, 100])
def test_a_missed_gain_of_one_tick_counts_in_any_unit_of_money(unit, network):
    """2.01 - 2.00 is less than 0.01 in floating point."""
    units = Schedules(((300 / unit,), (201 / unit,)), ((10 / unit,), (200 / unit,)), 0, 400 / unit)
    auction = "call-auction(price_rule=competitive)"
    market = Market(
        valuation=units, tick=1 / unit, trader="shaded", institution=auction, network=network, rng=1
    )
    assert market.run().verdict["clearing"].status == "inconclusive"
