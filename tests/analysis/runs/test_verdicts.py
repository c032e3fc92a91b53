"""Verdicts as measures and figures read them."""

import pandas as pd
import pytest
from accord.analysis.runs.verdicts import JUDGED, is_unsafe
from accord.experiments.frames.quantities import is_solved

HELD = dict.fromkeys(JUDGED, "held")


@pytest.mark.parametrize(
    ("judged", "unsafe", "solved"),
    [
        ({}, False, True),
        ({"agreement": "violated"}, True, False),
        ({"validity": "violated"}, True, False),
        ({"integrity": "violated"}, True, False),
        ({"termination": "violated"}, False, False),
        ({"termination": "inconclusive"}, False, False),
        ({"agreement": "inconclusive"}, False, False),
        ({"agreement": None}, False, False),  # a run that failed
    ],
)
def test_safety_and_more(judged: dict[str, str], unsafe: bool, solved: bool) -> None:
    runs = pd.DataFrame([{**HELD, **judged}])
    assert (is_unsafe(runs).item(), is_solved(runs).item()) == (unsafe, solved)
