"""The study of stable wages: deferred acceptance reaches the ends of the stable range, and haggling misses it."""

import pytest
from accord.analysis.measures.stable_prices import stable_prices


def test_its_small_size_shows_the_expected_wages(small) -> None:
    table = stable_prices.of(small("stable-wages")).query("conduct == 'honest'")
    wages = table.groupby(["procedure", "sellers"])["price"].min()
    assert wages["deferred-acceptance"].tolist() == pytest.approx([80, 30, 30])
    assert wages["deferred-acceptance(proposers=second)"].tolist() == pytest.approx([80, 80, 30])
    assert 40 < wages["alternating-offers", 5] < 55
