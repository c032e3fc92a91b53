"""Minds are told of periods, and long sweeps forget old periods."""

import gc
from typing import Any

import numpy as np
import pytest
from accord.agents import Trader
from accord.agents.market.traders import Asked, OwnDeal, Report, Seats, Shout
from accord.agents.market.traders.truthful import Truthful
from accord.models import Market
from accord.models.deals.deal import Deal
from accord.models.market import batch
from accord.models.market.institutions import institutions
from accord.models.market.supply_demand import Schedules
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick

BIDDERS = Schedules(values=((8,), (5,)), costs=((1,),), low=0, high=10)
AUCTION: dict[str, Any] = {"valuation": BIDDERS, "institution": "first-price", "tick": 0.5, "rng": 1}
TOLD: list[Any] = []


@pytest.fixture(autouse=True)
def _nothing_is_told() -> None:
    TOLD.clear()


class Told(Truthful):
    def period_begins(self, period: int) -> None:
        TOLD.append(period)

    def period_ends(self, report: Report) -> None:
        TOLD.append(report)


class Hearing(Trader):
    def mind(self, seats: Seats, rng: np.random.Generator) -> Any:
        return self

    def prices(self, asked: Asked) -> Any:
        TOLD.append(len(asked.parties))
        return asked.limits

    def hear(self, shout: Shout) -> None:
        TOLD.append((shout.taken, shout.broken))

    def begin(self) -> None:
        raise AssertionError

    end = begin


def test_a_mind_hears_only_of_its_own_parties_and_of_theft() -> None:
    thief = {"traitors": 1, "placement": "last", "conduct": "breach", "escrow": False}
    Market(**AUCTION, **thief, trader=Told(), sellers="truthful", periods=1).run()
    assert [1, Report(1, {0: -8, 1: 0}, [OwnDeal(0, 2, 16, (2,))])] == TOLD
    assert not TOLD[1].deals[0].honoured


@pytest.mark.parametrize("institution", list(institutions))
def test_reports_add_up_to_the_gains_and_the_deals(institution: str) -> None:
    memory = {"reputation": "own", "network": "complete(n=22)"}
    more = memory if institutions[institution].respects_refusals else {}
    institution += "(price_rule=competitive)" if institution == "call-auction" else ""
    model = Market(institution=institution, trader=Told(), accidents=0.2, escrow=False, rng=1, **more).run()
    reports = TOLD[1::2]
    assert TOLD[::2] == [each.period for each in reports] == [1, 2, 3, 4, 5]
    assert np.sum([[*each.gains.values()] for each in reports], axis=0) == pytest.approx(model.gains())
    assert sum(not deal.honoured for each in reports for deal in each.deals) == 2 * model.breached > 0


def test_compiled_loops_and_batches_call_the_hooks(monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("numba")
    monkeypatch.setattr(batch, "is_worthwhile", lambda *_: True)
    monkeypatch.setattr(
        "accord.models.market.institutions.continuous_double_auction.is_worthwhile", lambda *_: True
    )
    records = Market.run_many(Market.Scenario(trader=Told(), periods=2), [Seed(1), Seed(2)])
    assert sum(len(each.deals) for each in TOLD[1::2]) == 2 * sum(each.run["trades"] for each in records) > 0


@pytest.mark.parametrize("accidents", [0, 1])
def test_a_mind_without_hooks_gets_every_request_and_hears_of_a_breach(accidents: int) -> None:
    Market(**AUCTION, trader=Hearing(), sellers="truthful", periods=2, accidents=accidents).run()
    assert [(False, False), 1, 1, (True, bool(accidents))] * 2 == TOLD


def stretches_of(periods: int, monkeypatch: pytest.MonkeyPatch) -> None:
    for module in ("catalogue.market", "market.batch"):
        monkeypatch.setattr(f"accord.models.{module}.STRETCH", periods)


@pytest.mark.parametrize("periods", [21, 22])
@pytest.mark.parametrize(
    "market",
    [
        {"trader": "zip", "shouts": 20},
        {"institution": "all-pay", "valuation": "private-values"},
        {"institution": "first-price", "valuation": "common-values", "trader": "truthful"},
        {"institution": "call-auction", "valuation": "shocks", "tax": 2},
        {
            "institution": "call-auction(price_rule=pairs)",
            "traitors": 3,
            "conduct": "breach",
            "escrow": False,
            "accidents": 0.1,
        },
        {
            "institution": "call-auction(price_rule=pairs)",
            "network": "complete(n=22)",
            "reputation": "own",
            "accidents": 0.1,
        },
    ],
)
@pytest.mark.slow
def test_forgetting_changes_no_row(
    market: dict[str, Any], periods: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    scenario: Any = Market.Scenario(**market, periods=periods)
    whole = Market(scenario, rng=1).run()
    row, steps = whole.recorded().run, whole.step_columns()
    stretches_of(7, monkeypatch)
    direct = Market(scenario, rng=1, record=()).run()
    assert direct.deals == whole.deals
    np.testing.assert_equal(direct.step_columns(), steps)
    np.testing.assert_equal(Market.run_many(scenario, [Seed(1)], ())[0].run, direct.recorded().run)
    np.testing.assert_equal(Market.run_many(scenario, [Seed(1)], ("steps",))[0].steps, steps)
    for name, value in direct.recorded().run.items():
        assert row[name] == (pytest.approx(value, 1e-12, nan_ok=True) if isinstance(value, float) else value)


class Counting(Truthful):
    def period_ends(self, report: Report) -> None:
        if report.period in (10, 50):
            TOLD.append(sum(type(each) is Deal for each in gc.get_objects()))


@pytest.mark.slow
def test_a_sweep_keeps_only_the_latest_stretch(monkeypatch: pytest.MonkeyPatch) -> None:
    stretches_of(10, monkeypatch)
    gc.collect()
    scenario = Market.Scenario(valuation=BIDDERS, institution="first-price", trader=Counting(), periods=50)
    Market.run_many(scenario, [Seed(1)], ())
    assert TOLD[1] <= TOLD[0]


class Erring(Truthful):
    def prices(self, asked: Asked) -> Any:
        return asked.limits + asked.buys * (TOLD[-1] == 9)

    def period_begins(self, period: int) -> None:
        TOLD.append(period)


def test_a_violation_in_a_forgotten_period_counts(monkeypatch: pytest.MonkeyPatch) -> None:
    stretches_of(4, monkeypatch)
    scenario: Any = Market.Scenario(valuation=BIDDERS, institution="first-price", trader=Erring(), periods=20)
    [record] = Market.run_many(scenario, [Seed(1)], ())
    assert record.run["validity"] == record.run["rationality"] == "violated"
    np.testing.assert_equal(record.run, Market(scenario, rng=1).run().recorded().run)
