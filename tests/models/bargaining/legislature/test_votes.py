"""Quotas as shares, and weights of any size."""

from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Legislature
from accord.models.bargaining.legislature.coalitions import cheapest_partners
from accord.models.bargaining.legislature.votes import needed_votes


def test_shares_have_no_rounding_errors() -> None:
    for total in (100, 300, 27, 10**12):
        assert [needed_votes(k / 100, total) for k in range(1, 100)] == [
            -(-k * total // 100) for k in range(1, 100)
        ]


@pytest.mark.parametrize(
    ("weights", "quota", "needed"),
    [
        ([40, 35, 25], 0.65, 65),
        ([40, 35, 25], "65 %", 65),
        ([40, 35, 25], "100%", 100),
        ([40, 35, 25], 1, 1),
        ([40.5, 34.5, 25], 65, 650),
        ("[40%, 35%, 25%]", "65%", 65),
        ([40_000_000, 35_000_000, 25_000_000], 0.65, 65_000_000),
        ([40_000_001, 35_000_000, 25_000_000], 0.65, 65_000_001),
    ],
)
def test_quotas_and_weights(weights: Any, quota: Any, needed: int) -> None:
    model = Legislature(weights=weights, quota=quota, discount=0.9, rng=1).run()
    assert model.outcome()["needed"] == needed <= model.outcome()["votes"]
    assert not model.verdict.violated


@pytest.mark.parametrize("quota", [0.0, 1.5, "120%", "half", True])
def test_other_quotas_are_refused(quota: Any) -> None:
    with pytest.raises(InputError, match=r"is not a quota; .*or a share"):
        Legislature(quota=quota)


def test_large_weights_have_the_equilibrium_of_the_same_small_game() -> None:
    small, large = [3, 2, 2, 1, 1], [3_000_001, 2_000_003, 2_000_000, 1_000_007, 1_000_000]
    values = [Legislature(weights=each, discount=0.9).continuation.expected for each in (small, large)]
    assert values[1] == pytest.approx(values[0], abs=1e-8)


def test_listed_coalitions_are_as_cheap_as_those_of_the_table() -> None:
    rng = np.random.default_rng(1)
    for n in range(2, 12):
        weights, prices = rng.integers(1, 20, n), rng.random(n)
        quota = int(rng.integers(1, weights.sum() + 1))
        large = weights * 10**6 + np.arange(n)
        found = cheapest_partners(large, quota * 10**6, prices, range(n))
        assert found @ prices == pytest.approx(cheapest_partners(weights, quota, prices, range(n)) @ prices)
        assert (found @ weights + weights >= quota).all()
