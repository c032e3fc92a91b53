"""The expected values come from commit 4da5140."""

from math import nan

import numpy as np
import pandas as pd
import pytest
from accord.agents.errors import InputError
from accord.analysis.runs import frames
from accord.analysis.statistics import intervals, summary

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_wilson_gives_score_intervals() -> None:
    low, high = intervals.wilson([8, 0, 3, 0], [10, 20, 3, 0], 0.9)
    assert low == pytest.approx([0.54079281, 0, 0.52580443, 0])
    assert high == pytest.approx([0.93144201, 0.11915784, 1, 1])
    with pytest.raises(InputError, match="successes=3"):
        intervals.wilson(3, 2)


def test_bootstrap_draws_the_same_resamples() -> None:
    assert intervals.bootstrap([20, 1, 2, 2, 3, 9], 0.8, seed=3) == pytest.approx((19 / 6, 11))
    np.testing.assert_equal([intervals.bootstrap([2, 2]), intervals.bootstrap([1])], [(2, 2), (nan, nan)])


def test_a_missing_value_is_a_level() -> None:
    runs = pd.DataFrame({"a": [None, 9, None, None], "b": ["x", "x", "y", "x"], "c": 1})
    assert summary.varying(runs, ["c", "b", "z", "a"]) == ["b", "a"]
    assert summary.varying(runs, ["b", "a"], "c", "a") == ["c", "a", "b"]
    assert frames.like_the_first(runs, ["a", "b"]).index.tolist() == [0, 3]
