"""Delay bounds: from when a channel delivers its messages, and how fast."""

from math import inf

import pytest
from accord.analysis.runs.delay_bounds import find_stability
from pandas import DataFrame


@pytest.mark.parametrize(
    ("channel", "since", "bound"),
    [
        ("constant(delay=2)", 0, 2),
        ("exponential(mean=5) + loss(p=0.3) + stabilisation(at=30, bound=2)", 30, 2),
        ("exponential(mean=5)", inf, inf),
        ("loss(p=0.1)", inf, inf),
        ("my-own", inf, inf),
    ],
)
def test_predictions_use_the_promises_of_channels(channel: str, since: float, bound: float) -> None:
    assert find_stability.of(DataFrame([{"model": "generals", "channel": channel}])).iloc[0] == (since, bound)
