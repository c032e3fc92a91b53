"""What holds for every trader in every institution with every conduct: small random markets, public and on networks."""

import numpy as np
import pytest
from accord.agents.conducts import conducts
from accord.agents.market.traders import traders
from accord.models import Market
from accord.models.deals.deal import Catch, Ending
from accord.models.market.institutions import institutions

pytestmark = pytest.mark.filterwarnings("ignore:gjerstad-dickhaut traders", "ignore:zip traders do not learn")

LIES = ["", *(name for name, kind in conducts.items() if kind.works_on("deals")), "misreport + breach(p=0.5)"]
NETWORKS = [None, "erdos-renyi(n=8, p=0.5, connected=any)"]
UNIFORM = "uniform(buyers=4, sellers=4, units=2)"
# `equilibrium` refuses networks and markets without a known equilibrium, so it has its own markets
AUCTIONS = ["first-price", "dutch", "second-price", "english", "uniform-price"]
# `language-model` needs a server; its own test plays it in every institution
PLAIN = [name for name, kind in traders.items() if name != "equilibrium" and not kind.needs_briefing]
MARKETS = [
    *((each, trader, UNIFORM) for each in institutions for trader in PLAIN),
    *((each, "equilibrium", "private-values(buyers=7, cost=10)") for each in (*AUCTIONS, "all-pay")),
    *((each, "equilibrium", "common-values(buyers=7)") for each in AUCTIONS),
    *((each, "truthful", "common-values(buyers=7)") for each in institutions),
]


def played(
    institution: str, trader: str, lie: str, network: str | None, seed: int, valuation: str = UNIFORM
) -> Market:
    rule = ("pairs", "competitive")[seed % 2]
    return Market(
        valuation=valuation,
        institution=f"call-auction(price_rule={rule})" if institution == "call-auction" else institution,
        trader=trader,
        network=network,
        **({"conduct": lie, "traitors": 3} if lie else {}),
        periods=2,
        **({"shouts": 30} if institutions[institution].counts_shouts else {}),
        tick=0.5,
        rng=seed,
        record=["steps", "parties"],
    ).run()


@pytest.mark.heavy_except("dutch-equilibrium-common-values(buyers=7)")
@pytest.mark.parametrize(("institution", "trader", "valuation"), MARKETS)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_money_goods_and_the_honest_are_safe(institution: str, trader: str, valuation: str) -> None:
    constrained = traders.choose(trader).is_constrained
    risky = institutions[institution].risks_losses or valuation.startswith("common-values")
    for number, lie in enumerate(LIES):
        for network in NETWORKS if valuation == UNIFORM else [None]:
            model = played(institution, trader, lie, network, number, valuation)
            told = f"{institution}, {trader}, {lie}, {network}: {model.verdict}"
            assert set(model.verdict.violated) <= (set() if constrained else {"rationality"}), told
            assert model.verdict.termination == "held", told
            row = model.outcome()
            # told anew from the deals alone
            kept = [deal for deal in model.deals if deal.ending is Ending.AGREED]
            money = np.zeros(8)
            for buyer, seller in (deal.parties for deal in kept):
                assert model.session.buys[buyer] > model.session.buys[seller], told
                assert network is None or seller in model.network.neighbours(buyer), told
            for deal in kept:
                money[list(deal.parties)] += [-deal.outcome, deal.outcome]
                assert deal.outcome % 0.5 == 0, told
            for payment in model.session.payments:
                assert institutions[institution].risks_losses, told
                assert payment.seller in model.session.reach[payment.buyer], told
                money[[payment.buyer, payment.seller]] += [-payment.price * 0.5, payment.price * 0.5]
            assert money[~model.session.buys].sum() == row["revenue"], told
            assert money.sum() == sum(model.session.money) == sum(model.session.goods) == 0, told
            assert np.array_equal(money, model.recorded().parties["money"]), told
            if constrained and not risky:
                assert (model.gains()[model.honest] >= -1e-9).all(), told
            # gains are all that was made of the goods
            assert np.isclose(model.gains().sum(), row["surplus"]), told
            assert row["breached"] == sum(deal.ending is Ending.BREACHED for deal in model.deals), told
            assert set(model.caught) <= set(model.traitors.tolist()), told
            assert row["breached"] == 0 or Catch.SETTLEMENT in model.caught.values(), told


@pytest.mark.parametrize(("institution", "trader", "valuation"), MARKETS)
def test_same_seed_same_run(institution: str, trader: str, valuation: str) -> None:
    for number, lie in enumerate(["", "random", "breach(p=0.5)"]):
        network = NETWORKS[number % 2] if valuation == UNIFORM else None
        first, again = (
            played(institution, trader, lie, network, number, valuation).recorded() for _ in range(2)
        )
        assert first == again


@pytest.mark.parametrize("institution", institutions)
def test_a_silent_trader_makes_no_deal_and_is_caught(institution: str) -> None:
    model = played(institution, "truthful", "silent", None, 1)
    assert set(model.caught.values()) == {Catch.SILENCE}
    assert not model.gains()[model.traitors].any()


@pytest.mark.parametrize("institution", institutions)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_a_claim_that_is_the_truth_changes_nothing(institution: str) -> None:
    honest = played(institution, "zero-intelligence", "", None, 1)
    for lie in ("misreport(factor=1)", "bluff(share=0)", "breach(p=0)", "ring(active=99)"):
        assert played(institution, "zero-intelligence", lie, None, 1).deals == honest.deals


@pytest.mark.parametrize("institution", ["continuous-double-auction", "posted-prices"])
def test_parties_that_compare_quotes_catch_equivocation(institution: str) -> None:
    assert set(played(institution, "truthful", "equivocating", None, 1).caught.values()) == {Catch.COMPARISON}


def test_breach_leaves_the_other_without_its_unit_for_the_period() -> None:
    model = Market(
        valuation="uniform(buyers=1, sellers=1, low=0, high=1)",
        institution="call-auction",
        trader="truthful",
        traitors=1,
        conduct="breach",
        periods=4,
        rng=3,
    ).run()
    assert [deal.ending for deal in model.deals] == [Ending.BREACHED] * len(model.deals)
    assert not model.gains().any()


@pytest.mark.parametrize("institution", [*institutions, "english(step=7)", "dutch(step=7)"])
def test_prices_stay_between_floor_and_ceiling(institution: str) -> None:
    model = Market(institution=institution, trader="truthful", floor=1.6, ceiling=1.8, periods=1, rng=1).run()
    assert model.deals
    assert all(1.6 <= deal.outcome <= 1.8 for deal in model.deals)
    assert model.verdict.violated == ()
