"""The measure of stable prices recovers the prices of the deals."""

import pytest
from accord import sweep
from accord.analysis.measures.stable_prices import stable_prices


def test_the_price_is_that_of_the_deals() -> None:
    factors = {
        "network": ["complete-bipartite(a=2, b=2)", "complete-bipartite(a=2, b=3)"],
        "roles": "{0: buyer, 1: buyer, '*': seller}",
        "domain": "trade(value=80, cost=30)",
        "capacity": 1,
    }
    result = sweep("negotiation", factors, record=["parties", "deals"])
    table = stable_prices.of(result)
    assert table["price"].tolist() == pytest.approx(
        result.deals.groupby("run")["issue_price"].mean().tolist()
    )
    ends = table[["sellers", "least_stable", "most_stable"]].astype(float).round(6)
    assert ends.to_numpy().tolist() == [[2, 30, 80], [3, 30, 30]]
