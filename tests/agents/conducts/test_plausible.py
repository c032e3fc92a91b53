"""What a plausible traitor quotes, and its effect on honest parties."""

import numpy as np
import pytest
from accord.agents.conducts import View, conducts
from accord.models import Averaging

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("conduct", "end"), [("plausible", "honest_high"), ("plausible(side=low)", "honest_low")]
)
def test_plays(view: View, conduct: str, end: str) -> None:
    assert np.array_equal(conducts.choose(conduct).quote(view), getattr(view, end))


def test_with_linear_averaging_the_largest_honest_opinion_counts_twice() -> None:
    settings = {"network": "complete(n=5)", "traitors": 1, "placement": "last", "initial": [0, 2, 4, 8, 90]}
    model = Averaging(**settings, conduct="plausible", rule="linear", rng=1).run()
    assert model.outcome()["value"] == pytest.approx((0 + 2 + 4 + 8 + 8) / 5)
