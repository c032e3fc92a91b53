"""How the values before and after an alternative are joined, and when they cannot be compared."""

from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest
from accord.analysis.robustness import trials
from accord.analysis.robustness.changes import Variant
from accord.analysis.robustness.verdicts import Finding, Verdict
from accord.analysis.statistics.endings import Outcome

pytestmark = pytest.mark.quick


def build_values(ends=(), unfinished=(), **kind):
    outcome = Outcome(pd.Series(dtype=float), **kind)
    return trials._Values(np.array([ends], dtype=float), outcome, np.array(unfinished, dtype=bool))


@pytest.mark.parametrize(
    ("verdict", "baseline", "parameter", "before", "after", "expected"),
    [
        ("holds", None, "rule", [0, 0, 1], [0, 0], True),  # it speaks for all changed settings
        ("holds", None, "rule", [0, 0, 0], [0, 1], True),
        ("holds", None, "rule", [1, 0, 0], [0, 0], False),
        ("shifts", None, "rule", [1, 0, 1], [0, 1], False),
        ("appears", 0, "rule", [0, 0, 1], [0, 1], False),
        ("appears", 0, "rule", [1, 0, 0], [0, 0], True),
        ("shifts", None, "f", [0, 1, 0], [0, 0], True),
        ("shifts", None, "max_steps", [0, 1, 0], [0, 0], False),
        ("shifts", None, "max_steps", [0, 1, 0], [1, 0], True),
    ],
)
def test_unfinished_durations_spoil_only_their_own_findings(
    verdict, baseline, parameter, before, after, expected
):
    finding = Finding(Verdict(verdict), 1, baseline, 0, 0, 0, 0)
    variant = Variant("", parameter, {1: {}, 2: {}})
    values = build_values(unfinished=before), build_values(unfinished=after)
    assert trials._rests_on_lower_bounds(finding, variant, *values) == expected


def test_an_inconclusive_run_keeps_both_of_its_ends():
    before = build_values([(0, 0), (0, 1)], is_share=True, bounds=(0, 1))
    joined = trials._join_values(before, build_values([(1, 1), (np.nan, np.nan)]))
    np.testing.assert_array_equal(joined.values, [0, np.nan, 1, np.nan])
    np.testing.assert_array_equal(joined.possible, [[0, 0, 1, np.nan], [0, 1, 1, np.nan]])
    assert joined.gaps["inconclusive"].tolist() == [False, True, False, False]
    assert (joined.is_share, joined.bounds) == (True, (0, 1))


def test_a_count_is_not_a_share():
    joined = trials._join_values(build_values([(1, 1)], is_share=True, bounds=(0, 1)), build_values([(2, 2)]))
    assert (joined.is_share, joined.bounds) == (False, (None, None))
    count = build_values([(1, 1)], bounds=(0, None))
    joined = trials._join_values(count, count)
    assert (joined.is_share, joined.bounds) == (False, (0, None))


@pytest.mark.parametrize("pair", [(0, 1), (1, 0)])
@pytest.mark.parametrize(
    ("traitors", "thresholds", "is_unfair"),
    [
        ((0, 1), (2, 4), False),
        ((0, 1), (2, 5), True),
        ((0, 1), (2, 3), True),
        ((0, 1), (4, 4), False),
        ((1, 1), (2, 5), False),
    ],
)
def test_a_change_from_the_thresholds_two_and_four(pair, traitors, thresholds, is_unfair):
    def build_setting(count, f):
        return SimpleNamespace(scenario=SimpleNamespace(f=f, count_traitors_by_parameter=lambda: count))

    assumptions = SimpleNamespace(read_threshold=lambda scenario: scenario.f)
    original = SimpleNamespace(
        model=SimpleNamespace(reported_assumptions=assumptions),
        settings=list(map(build_setting, traitors, (2, 4), strict=True)),
        build_scenario=lambda levels: SimpleNamespace(**levels),
    )
    variant = Variant("", "f", {position: {"f": f} for position, f in enumerate(thresholds)})
    assert (pair in trials._find_unfair_comparisons(original, variant, [pair])) == is_unfair


@pytest.mark.parametrize(
    ("change", "unchecked", "expected"),
    [
        ({}, [], True),
        ({}, ["Line"], False),
        ({"code": "a"}, [], False),
        ({"code": "c"}, [], False),
        ({"versions": {"mesa": "2"}}, [], False),
        ({"versions": {"mesa": "3", "numba": "1"}}, [], True),
    ],
)
def test_stored_runs_are_trusted_only_with_the_same_code(change, unchecked, expected, monkeypatch):
    monkeypatch.setattr(trials, "list_names_without_full_checksum", lambda _: unchecked)
    now = {"code": "b", "versions": {"mesa": "3"}}
    result = SimpleNamespace(manifest={"sessions": [now, now | change]})
    assert trials._has_same_code(result, SimpleNamespace(identity=lambda: now)) == expected
