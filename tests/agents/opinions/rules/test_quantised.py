"""Quantised averaging: integers stay integers, and their sum never changes."""

import numpy as np
import pytest
from accord.agents.opinions.rules.quantised import Quantised
from accord.models import Averaging

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("one", "other"), [(0, 0), (0, 1), (0, 2), (0, 3), (7, 2), (-3, 5)])
def test_the_sum_is_conserved_and_the_difference_is_at_most_one(one: int, other: int) -> None:
    after = Quantised(quantum=1)([one, other], [[other, one]], [0.5])
    assert after.sum() == one + other
    assert abs(after[0] - after[1]) == (one + other) % 2
    if abs(one - other) == 1:
        assert after.tolist() == [other, one]


def test_integers_reach_the_two_values_next_to_their_average() -> None:
    model = Averaging(
        network="ring(n=12)", rule="quantised(quantum=1)", initial=list(range(12)), tolerance=1, rng=1
    )
    assert model.run().verdict.agreement == model.verdict.average == "held"
    assert set(model.opinions.tolist()) == {5, 6}
    assert model.opinions.sum() == 66


def test_decimal_quanta_are_not_lost_by_rounding() -> None:
    for multiple in np.arange(1, 200) / 100:
        assert Quantised(quantum=0.01)(0.0, [multiple], [0.5]) >= multiple / 2 - 1e-9
