"""The price and the gains of a trade have their names wherever a result can be named."""

import accord
import pytest
from accord.analysis.questions.conditions import successes
from accord.analysis.questions.response import Response
from accord.experiments.reading.estimates import estimates
from accord.models import Negotiation

TRADE = "trade(value=80, cost=30)"
KNOWN = {"price": 52, "buyer_gain": 28, "seller_gain": 22}


def test_the_names_can_end_the_replicates() -> None:
    result = accord.sweep("negotiation", domain=TRADE, replicates=2, most=2, until=dict.fromkeys(KNOWN, 1))
    assert estimates(result).loc[0, [*KNOWN]].to_dict() == KNOWN


def test_the_names_are_responses() -> None:
    result = accord.sweep("negotiation", domain=TRADE)
    for name, value in KNOWN.items():
        assert Response.of(Negotiation, name, lambda: result).values(result.runs).tolist() == [value]
        assert successes(result.runs, f"{name} == {value}").tolist() == [True]


@pytest.mark.heavy
def test_questions_accept_the_names() -> None:
    factors = {"domain": "trade(cost=30)", "domain.value": [40, 90]}
    accord.threshold("negotiation", "domain.value", factors=factors, response="price > 45", runs=12)
    ranges = {"domain": "trade", "domain.value": "60..90", "domain.cost": "10..30"}
    accord.sensitivity("negotiation", ranges, "buyer_gain", method="morris", samples=4)


def test_other_domains_name_the_stored_columns() -> None:
    result = accord.sweep("negotiation", domain="pie")
    with pytest.raises(accord.InputError, match="use other_parties_gain, or other_roles_gain"):
        result.summary("seller_gain")
    with pytest.raises(accord.InputError, match="use issue_share"):
        successes(result.runs, "price > 3")


def test_a_trade_without_deals_has_a_price_column() -> None:
    result = accord.sweep("negotiation", domain=["trade(value=30, cost=40)", "pie"])
    assert result.to_pandas()["price"].isna().all()
    assert result.select(domain="pie").to_pandas()["price"].isna().all()


@pytest.mark.parametrize(("domain", "issue"), [(TRADE, "price"), ("supply-contract", "euros per unit")])
def test_each_domain_has_its_own_price(domain: str, issue: str) -> None:
    result = accord.sweep("negotiation", domain=[domain, "flat"], seed=1)
    prices = [result.runs[f"issue_{issue}"][0], 960]
    assert result.summary("price")["price"].tolist() == prices
    assert result.to_pandas()["price"].tolist() == prices

    flat = result.select(domain="flat")
    assert flat.summary("price")["price"].tolist() == [960]
    assert flat.summary()["issue_rent in euros"].tolist() == [960]
    assert flat.to_pandas()["price"].tolist() == [960]
