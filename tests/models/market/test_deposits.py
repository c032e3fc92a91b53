"""Deposits, the lies that evade them, and thieves who are strangers."""

from typing import Any

import numpy as np
import pytest
from accord import Traitor
from accord.agents import Conduct
from accord.core.errors import InputError
from accord.models import Market

pytestmark = pytest.mark.quick

MARKET: dict[str, Any] = {
    "valuation": "uniform(buyers=6, sellers=6, low=0.75, high=3.25, redraw=true)",
    "network": "complete(n=12)",
    "institution": "call-auction(price_rule=pairs)",
    "trader": "truthful",
    "periods": 12,
    "escrow": False,
}


def run(rule: str, conduct: Any, traitors: int = 1, **settings: Any) -> Any:
    return Market(**MARKET, reputation=rule, conduct=conduct, traitors=traitors, rng=3, **settings).run()


@pytest.mark.parametrize(
    ("forfeit", "lost", "paid"), [("ban", 1, 0), ("accusation", 3, 0), ("accuser", 3, 3)]
)
def test_a_thief_loses_deposits_and_money_is_conserved(forfeit: str, lost: int, paid: int) -> None:
    free = run("accusers", "breach(lure=true)", placement="last")
    market = run(f"accusers(deposit=1.3, forfeit={forfeit})", "breach(lure=true)", placement="last")
    change = market.gains() - free.gains()
    assert change[market.traitors] == pytest.approx(-1.3 * lost)
    assert sorted(change[market.honest]) == pytest.approx([0] * (11 - paid) + [1.3] * paid)
    assert market.party_columns()["money"].sum() == pytest.approx(1.3 * (paid - lost))
    assert market.verdict.budget == "held"
    assert market.outcome()["revenue"] == free.outcome()["revenue"]
    market.session.accounts.fines[0] += 1
    assert market.judge()[3].status == "violated"


@pytest.mark.parametrize(("q", "wait"), [(3, 0), (1, 1)])
def test_each_name_loses_one_deposit_by_its_ban_or_its_end(q: int, wait: int) -> None:
    market = run(f"accusers(q={q}, deposit=2)", f"breach(rename={wait}, lure=true)")
    names = market.outcome()["traitor_names"]
    assert names > 2
    assert sum(market.session.accounts.fines) == 200 * (names - 1 + len(market.community.banned))


def test_a_deposit_needs_the_record() -> None:
    with pytest.raises(InputError, match="use record=true"):
        run("accusers(deposit=1, record=false)", "breach")


def test_a_careful_thief_stays_below_the_ban() -> None:
    outcome = run("accusers(q=3)", "breach(careful=true, lure=true)").outcome()
    assert (outcome["cheated"], outcome["banned_traitors"]) == (2, 0)


def test_defenceless_victims_cannot_accuse_their_thief() -> None:
    market = run("accusers(q=5, quota=1)", "breach(defenceless=true, lure=true)", accidents=0.1)
    assert market.outcome()["cheated"] > 0
    assert not market.outcome()["banned_traitors"]
    greedy = run("accusers(q=5, quota=1)", "breach(lure=true)", accidents=0.1)
    accused = [
        sum(told.counted for told in model.community.accusations if told.accused in model.traitors)
        for model in (market, greedy)
    ]
    assert accused == [1, 5]  # the one accusation follows an accident


def test_a_quiet_slanderer_bids_honestly_and_collects_deposits() -> None:
    market = run("accusers(deposit=2, forfeit=accuser)", "slander(quiet=true, start=5)", accidents=1e-9)
    periods = [told.period for told in market.community.accusations]
    assert (len(periods), min(periods) >= 5) == (2, True)
    assert market.session.accounts.fines[market.traitors[0]] == -400
    assert market.period(1) == run("accusers", "breach(start=9)").period(1)


def test_draining_thieves_rob_a_common_victim_without_a_ban() -> None:
    market = Market(
        **MARKET, reputation="accusers", conduct={"buyer": "breach(drain=true, lure=true)"}, rng=3
    ).run()
    assert market.outcome()["cheated"] > 6 * 3  # more than the thieves could rob if each victim accused them


@pytest.mark.parametrize("gang", [True, False])
def test_only_strangers_rob_and_accuse_each_other(gang: bool) -> None:
    market = run("accusers", "breach(lure=true, p=0.5)", traitors=9, gang=gang)
    robbed = [deal for deal in market.deals if np.isin(deal.parties, market.traitors).all()]
    accused = [told for told in market.community.accusations if told.accuser in market.traitors]
    assert (bool(robbed), bool(accused)) == (not gang, not gang)


class Robber(Traitor):
    def __init__(self, model: Any) -> None:
        super().__init__(model)
        self.asked: list[Any] = []
        self.told: list[Any] = []

    def name_price(self, turn: Any) -> float:
        self.fines = turn.fines
        return float(turn.high if turn.buys else turn.low)

    def honours(self, deal: Any) -> bool:
        self.asked.append(deal)
        assert deal.fines == self.fines
        return False

    def remember_deal(self, deal: Any) -> None:
        self.told.append(deal)


@pytest.mark.parametrize("units", [1, 3])
@pytest.mark.parametrize(
    "rule", ["q=2", "q=3, forget=2", "q=2, forget=1", "forfeit=accusation", "q=5, forfeit=accuser"]
)
def test_the_stakes_that_a_thief_sees_are_the_deposits_that_it_loses(rule: str, units: int) -> None:
    market = Market(
        **MARKET
        | {"valuation": f"uniform(buyers=6, sellers=6, units={units}, low=0.75, high=3.25, redraw=true)"},
        reputation=f"accusers({rule}, deposit=1.304)",
        conduct=Robber,
        traitors=1,
        rng=3,
    ).run()
    (thief,) = market.stage.liars.values()
    assert {deal.deposit for deal in thief.asked} == {1.3}
    assert [deal.stake for deal in thief.told] == [deal.stake for deal in thief.asked]
    assert sum(deal.stake for deal in thief.asked) == pytest.approx(market.session.accounts.fined(thief.node))
    assert sum(deal.loot - deal.stake for deal in thief.asked) == pytest.approx(
        market.outcome()["traitor_gain"]
    )


def test_a_conduct_sees_the_deposit_when_it_steals_and_accuses() -> None:
    stakes, seen = [], []

    class Accuser(Conduct):
        def keeps(self, outlook: Any, partner: int, price: float, luck: float) -> bool:
            stakes.append(outlook.stake(partner))
            return outlook.period > 1

        def plan(self, outlook: Any, plan: Any) -> Any:
            return plan._replace(lures=True)

        def accuses(self, outlook: Any, true: Any, listener: int | None) -> Any:
            seen.append((outlook.deposit, outlook.forfeit, outlook.fines))
            return true

    run("accusers(deposit=1.3, forfeit=accuser)", Accuser())
    assert stakes[0] == 1.3
    assert seen[:2] == [(1.3, "accuser", 0), (1.3, "accuser", 1.3)]
