"""The measure of collusion."""

from accord import sweep
from accord.analysis.measures.collusion import collusion


def test_a_short_run_has_not_settled() -> None:
    factors = {"valuation": "private-values(buyers=2)", "institution": "first-price", "periods": [5, 1000]}
    result = sweep("market", factors | {"trader": "truthful"}, seed=1)
    table = collusion.of(result)
    assert table["price"].round(9).tolist() == result.runs["price"].round(9).tolist()
    assert table["settled"].tolist() == [0, 1]
