"""The study of collusion: learning bidders pay less in a first-price auction."""

from accord.analysis.measures.collusion import collusion


def test_bidders_settle_below_the_price_of_the_second_price_auction(small) -> None:
    result = small("collusion")
    first, second = collusion.of(result).to_dict("records")
    assert first["settled"] == 1
    assert first["price"] < 0.8 < second["price"] < 0.951
    assert set(result.steps["price"].dropna().round(9)) == {bid / 20 for bid in range(1, 20)}
