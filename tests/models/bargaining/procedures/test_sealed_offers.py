"""Sealed offers: one price each, and the difference split."""

from typing import Any

import numpy as np
import pytest
from accord.agents.bargaining.tactics.stubborn import Stubborn
from accord.analysis.theory import bilateral_trade
from accord.core.errors import InputError
from accord.models import Negotiation
from accord.models.agreement import AgreementModel
from accord.models.bargaining.procedures.sealed_offers import SealedOffers
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick


class Naming(Stubborn):
    """Names one price."""

    price: int = 0

    def bid(self, view: Any) -> int:
        return self.price


@pytest.mark.parametrize(
    ("bid", "ask", "k", "deal"),
    [
        (60, 40, 0.5, "price=50.0"),
        (60, 40, 1.0, "price=60.0"),
        (60, 40, 0.25, "price=45.0"),
        (63, 40, 0.2, "price=45.0"),  # 44.6
        (62, 40, 0.2, "price=44.0"),  # 44.4
        (50, 50, 0.5, "price=50.0"),
        (40, 60, 0.5, ""),  # the bid is below the ask
    ],
)
def test_the_difference_is_split(bid: int, ask: int, k: float, deal: str) -> None:
    model = Negotiation(
        domain="trade(value=80, cost=20)",
        procedure=f"sealed-offers(k={k})",
        tactic=Naming(price=bid),
        rivals=Naming(price=ask),
        rng=1,
    ).run()
    assert model.outcome()["deal"] == deal
    assert (model.clock, model.outcome()["offers"]) == (1, 2)
    assert model.outcome()["ended"] == ("agreed" if deal else "stuck")


AUCTION: dict[str, Any] = {
    "domain": "trade(low=0, high=1, steps=600)",
    "procedure": "sealed-offers",
    "tactic": "chatterjee-samuelson",
    "rivals": "chatterjee-samuelson",
}


def test_step_by_step_is_the_same() -> None:
    for seed in range(5):
        quick, slow = Negotiation(**AUCTION, rng=seed), Negotiation(**AUCTION, rng=seed)
        assert quick.run().recorded() == AgreementModel.run(slow).recorded()


@pytest.mark.heavy
def test_the_equilibrium_trades_as_often_and_gains_as_much_as_theory_says() -> None:
    # 2,000 draws: 4.5 standard errors, so that a right program fails once in 100,000 times; the grid costs 2e-3
    scenario = Negotiation.Scenario(**AUCTION)
    runs = (Negotiation(scenario, rng=Seed(1, replicate), record=()).run() for replicate in range(2000))
    traded, gains = np.array([(run.tables[0].agreed is not None, run.gains().sum()) for run in runs]).T
    for measured, expected in ((traded, 9 / 32), (gains, 9 / 64)):
        error = measured.std() / np.sqrt(len(measured))
        assert abs(measured.mean() - expected) < 4.5 * error + 2e-3
    assert bilateral_trade.trade_probability() == pytest.approx(9 / 32)


def test_they_trade_where_a_quarter_or_more_is_to_be_gained() -> None:
    for value, cost, trades in ((0.7, 0.4, True), (0.7, 0.46, False), (0.3, 0.0, True), (0.2, 0.0, False)):
        domain = f"trade(low=0, high=1, steps=1000, value={value}, cost={cost})"
        assert bool(Negotiation(**{**AUCTION, "domain": domain}, rng=1).run().deals[0].outcome) is trades


def test_it_is_for_two_parties() -> None:
    settings = {**AUCTION, "domain": "random(parties=3)", "network": "complete(n=3)"}
    with pytest.raises(InputError, match=r"sealed-offers is for two parties, but the domain has 3"):
        Negotiation(**settings, rng=1)


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_with_several_issues_no_difference_can_be_split() -> None:
    model = Negotiation(domain="random", procedure="sealed-offers", tactic="time-dependent", rng=1)
    assert model.run().outcome()["ended"] == "left"


@pytest.mark.parametrize(
    ("utilities", "outcome"),
    [
        (
            [[3, 1, 2], [2, 1, 3]],
            1,
        ),  # each party prefers the other's offer, and the middle is as good as no deal
        ([[3, 0, 2], [2, 1, 3]], None),
        ([[3, 1, 2], [2, 0, 3]], None),
        ([[2, 1, 3], [2, 1, 3]], None),  # only the second party prefers the other's offer
        ([[3, 1, 2], [3, 1, 2]], None),
    ],
)
def test_both_parties_must_agree_to_the_middle(played: Any, utilities: Any, outcome: int | None) -> None:
    assert played("sealed-offers", {0: 2}, {0: 0}, utilities=utilities, reservation=1).agreed == outcome


def test_a_party_that_speaks_learns_both_weights_and_needs_one_issue() -> None:
    procedure = SealedOffers(k=0.2)
    assert 0 < procedure.rules.index(" 0.2 ") < procedure.rules.index(" 0.8 ")
    one, two = (Negotiation(domain=f"random(issues={issues})").tables[0].space for issues in (1, 2))
    procedure.check_speaker("it", one)
    with pytest.raises(InputError, match="for one issue"):
        procedure.check_speaker("it", two)
