"""The rule of the verdicts, on values with known answers."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.robustness.verdicts import Finding, judge_alternative
from accord.analysis.statistics.endings import Outcome
from scipy.stats import t

pytestmark = pytest.mark.quick

NOISE = np.tile([-1.0, 1.0], 5)  # its mean has the standard error 1/3


def judge(
    before: list[Any],
    after: list[Any],
    *,
    size: int = 10,
    resolution: float = 0,
    changed: Any = None,
    is_difference: bool = False,
    **kind: Any,
) -> Finding:
    """Judge some settings, each of which is compared with the first."""
    values = np.concatenate([np.broadcast_to(block, size) for block in before + after])
    outcome = Outcome(pd.Series(values, dtype=float), **kind)
    settings = range(len(before))
    comparisons = [(0, setting) for setting in settings[1:]]
    return judge_alternative(
        outcome,
        [size] * len(before),
        changed or settings,
        comparisons,
        resolution=resolution,
        is_difference=is_difference,
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "verdict", "baseline"),
    [
        ([70, 100], [70, 60], "reverses", 0),
        ([70, 100], [70, 73], "vanishes", 0),
        ([70, 100], [70, 67], "reverses", 0),
        ([100, 98], [100, 80], "appears", 0),
        ([98, 100], [98, 80], "reverses", 0),
        ([70, 100], [170, 210], "shifts", 0),
        ([70, 100], [76, 106], "shifts", None),
        ([70, 100], [74, 104], "holds", None),
        ([70, 100 + 35 * NOISE], [70, 90 + 35 * NOISE], "shifts", 0),  # no longer significant, but not halved
        ([70, 100], [70, 107 + 6 * NOISE], "unclear", None),  # p = 0.007 is above 0.01 / 3
        ([70, 100], [70, 109 + 6 * NOISE], "shifts", 0),
        ([70, 100], [70, [np.nan] + [100] * 9], "unclear", None),
        ([np.nan, np.nan], [np.nan, np.nan], "unclear", None),
    ],
)
def test_the_rule(before: list[Any], after: list[Any], verdict: str, baseline: int | None) -> None:
    finding = judge(before, after)
    assert (finding.verdict, finding.baseline) == (verdict, baseline)


def test_shares_have_a_fixed_smallest_effect_and_a_fall_does_not_hold() -> None:
    assert judge([0.1, 0.2], [0.1, 0.24], padding=(0, 1)).verdict == "holds"
    assert judge([0.1, 0.2], [0.1, 0.24]).verdict == "shifts"
    assert judge([1, 1], [1, [0] * 3 + [1] * 7], is_share=True).verdict == "unclear"


@pytest.mark.slow
@pytest.mark.parametrize("sign", [1, -1])
@pytest.mark.parametrize(
    ("old", "new", "verdict"),
    [
        (-0.3, 0.4, "reverses"),
        (-0.3, -0.4, "holds"),
        (-0.3, 0, "holds"),
        (-0.3 + NOISE, 2 + NOISE, "holds"),  # the interval before includes 0
        (-2 + NOISE, 0.3 + NOISE, "holds"),
        (-0.1, 1 + NOISE, "holds"),  # the change fails Bonferroni's test
        (-1e-8, 1e-8, "holds"),  # rounding errors of values near 100
        (-30, -34.9, "holds"),
        (-30, -35, "shifts"),
        (-30, -6, "shifts"),
        (-30, -4, "vanishes"),
        (-4, -30, "appears"),
        (-6, -30, "shifts"),
        (-30 + 30 * NOISE, -14 + 30 * NOISE, "vanishes"),
        (-30 + 30 * NOISE, -15 + 30 * NOISE, "shifts"),
        (-14 + 30 * NOISE, -30 + 30 * NOISE, "appears"),
        (-15 + 30 * NOISE, -30 + 30 * NOISE, "shifts"),
        (-20 + 30 * NOISE, -2 + 30 * NOISE, "shifts"),  # present neither before nor after
        (-2 + 30 * NOISE, -20 + 30 * NOISE, "shifts"),
    ],
)
def test_differences_from_a_mean_of_100(old: Any, new: Any, verdict: str, sign: int) -> None:
    assert judge([sign * 100, sign * (100 + old)], [sign * 100, sign * (100 + new)]).verdict == verdict


def test_numerical_errors_neither_reverse_nor_shift() -> None:
    assert judge([2e-7, 5e-7], [6e-7, 1e-7]).verdict == "reverses"
    assert judge([2e-7, 5e-7], [6e-7, 1e-7], resolution=1e-6).verdict == "holds"
    assert judge([0], [1e-12]).verdict == "holds"


def test_the_risk_is_divided_among_three_means_and_two_differences() -> None:
    critical = 2 * t.ppf(1 - 0.01 / 5 / 2, 9)
    assert judge([70, 80, 100], [70, 80, 100.01 + critical + 6 * NOISE]).verdict == "shifts"
    assert judge([70, 80, 100], [70, 80, 99.99 + critical + 6 * NOISE]).verdict == "unclear"


def test_a_finding_has_the_paired_t_interval() -> None:
    finding = judge([70, 100], [70 + 9 * NOISE, 50 + 12 * NOISE])
    assert finding[3:7] == pytest.approx((30, -20, -22.262, -17.738), abs=0.001)


def test_the_gravest_verdict_comes_first_and_then_the_largest_change() -> None:
    assert judge([50, 100, 51], [50, 200, 49])[:3] == ("reverses", 2, 0)
    assert judge([50, 100, 90], [50, 110, 60])[:3] == ("shifts", 2, 0)
    assert judge([50, 100, 90], [51, 97, 92 + 3 * NOISE])[:5] == ("holds", 1, None, 100, 97)


def test_a_significant_shift_comes_before_a_larger_uncertain_one() -> None:
    assert judge([70, 100], [90 + 60 * NOISE, 108])[:3] == ("shifts", 1, None)


def test_a_finding_names_a_setting_that_the_alternative_changes() -> None:
    assert judge([70, 100], [70, 100], changed=[1])[:2] == ("holds", 1)


def test_a_change_needs_three_pairs() -> None:
    assert judge([70], [100], size=2).verdict == "unclear"
    assert judge([70], [100], size=3).verdict == "shifts"


def test_only_missing_values_make_more_replicates_useless() -> None:
    assert judge([70, 100], [70, [np.nan] + [100] * 19], size=20).verdict == "holds"
    finding = judge([70, 100], [71, [np.nan] + [100] * 18], size=19)
    assert (finding.verdict, finding.setting, finding.lacks_values) == ("unclear", 1, True)
    assert judge([np.nan], [np.nan]).lacks_values
    assert not judge([70], [80 + 60 * NOISE]).lacks_values
    assert not judge([70, 100], [70, 60]).lacks_values


def test_twenty_replicates_show_a_change_from_never_to_always() -> None:
    assert judge([0, 0, 0], [1, 1, 1], size=20, is_share=True).verdict == "shifts"


@pytest.mark.parametrize(("after", "verdict"), [(0.149, "holds"), (0.15, "shifts")])
def test_the_smallest_effect_on_a_share(after: float, verdict: str) -> None:
    assert judge([0.1], [after], size=500, padding=(0, 1)).verdict == verdict


def test_a_setting_without_values_sets_no_scale_and_is_not_named() -> None:
    assert judge([np.nan, 0.1], [np.nan, 0.11])[:2] == ("shifts", 1)
    assert judge([np.nan, 0.1], [np.nan, 0.1])[:2] == ("holds", 1)


@pytest.mark.parametrize("after", [2, -2])
def test_a_change_of_exactly_the_resolution_counts(after: int) -> None:
    assert judge([0], [after], resolution=2).verdict == "shifts"
    assert judge([0], [after + 9 * NOISE], resolution=2).verdict == "unclear"


def test_a_mean_reverses_only_if_it_is_a_difference() -> None:
    before, after = [13, 2], [15, -16]
    assert judge(before, after).verdict == "shifts"
    assert judge(before, after, is_difference=True)[:5] == ("reverses", 1, None, 2, -16)
    assert judge([13, 0.2 + NOISE], after, is_difference=True).verdict == "shifts"


def test_a_bluff_that_no_longer_pays_reverses() -> None:
    """The buyer pays 40 in place of 52. If it breaks the deal instead, it loses its gain of 80 - 52."""
    bluffer = {"traitors": [0, 1], "placement": "buyer", "conduct": "bluff(share=0.4)"}
    result = sweep("negotiation", bluffer, domain="trade(value=80, cost=30)", replicates=3)
    table = result.robustness("traitor_change", conduct="breach")
    assert table[["verdict", "before", "after"]].iloc[0].tolist() == ["reverses", 12, -28]
