"""The words about a party's points are true, and short enough for a request."""

import json
import re

import numpy as np
import pytest
from accord.agents.bargaining.outcomes import Categorical, Continuous, Integer, Space
from accord.agents.bargaining.points import issue_text, outcome_text, points_text, value_points
from accord.agents.bargaining.profile import Profile
from accord.models.bargaining.domains import domains

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("seed", range(3))
def test_the_listed_points_add_up_to_each_utility(seed: int) -> None:
    bargain = domains.choose("random(issues=3, levels=4)").build(np.random.default_rng(seed))
    profile = Profile(bargain.profiles[0].utilities - 0.3)
    lines = points_text(bargain.space, profile).splitlines()[1:]
    one, two, three = ([float(each.split(" -> ")[1]) for each in line.split(", ")] for line in lines)
    assert np.add.outer(np.add.outer(one, two), three).ravel() == pytest.approx(profile.utilities, abs=2e-6)


def test_utilities_that_are_no_sums_are_listed_by_outcome() -> None:
    space = Space([Categorical("shoe", ["left", "none"]), Categorical("other", [True, False])])
    assert points_text(space, Profile([1, 0.25, 0.5, 0])).splitlines()[1:] == [
        '- {"shoe": "left", "other": true} -> 1',
        '- {"shoe": "none", "other": true} -> 0.5',
        '- {"shoe": "left", "other": false} -> 0.25',
        '- {"shoe": "none", "other": false} -> 0',
    ]


def test_a_long_list_has_the_best_outcomes_and_reaches_the_worst() -> None:
    space = Space([Integer("a", 0, 49), Integer("b", 0, 49)])
    head, *lines = points_text(space, Profile(space.columns[0] * space.columns[1])).splitlines()
    assert "the best 40 of the 2500 deals" in head
    assert len(set(lines)) == len(lines) == 101
    assert lines[0] == '- {"a": 49, "b": 49} -> 2401'
    assert lines[-1].endswith("-> 0")


def test_a_long_issue_has_examples_that_include_its_peak() -> None:
    space, prices = Space([Integer("price", 0, 10_000)]), np.arange(10_001)
    linear, peaked = (points_text(space, Profile(each)) for each in (prices / 7, -abs(prices - 1234)))
    assert (linear.count("->"), "linearly" in linear) == (21, True)
    assert ("1234 -> 0" in peaked, "linearly" in peaked) == (True, False)


@pytest.mark.parametrize(("low", "high"), [(0, 1), (0.1, 0.7), (1e9, 1e9 + 1), (-1 / 3, 2 / 3)])
def test_each_shown_value_can_be_offered(low: float, high: float) -> None:
    space = Space([Continuous("x", low, high, levels=31)])
    assert [space.index(json.loads(outcome_text(space, k))) for k in range(31)] == list(range(31))


def test_issues_name_their_values() -> None:
    assert issue_text(Categorical("colour", ["grün", 2])) == 'colour: one of "grün", 2'
    assert issue_text(Integer("days", 1, 9)) == "days: a whole number from 1 to 9"


def pairs(text: str) -> list[tuple[float, float]]:
    return [(float(value), float(points)) for value, points in re.findall(r"([\d.]+)}? -> ([-\d.]+)", text)]


@pytest.mark.parametrize(
    ("size", "power", "is_short", "levels"),
    [
        (12, 1, True, range(12)),
        (13, 1, True, [0, 12]),
        (14, 1, True, [0, 13]),
        (13, 1, False, range(13)),
        (13, 2, True, range(13)),
        (101, 2, True, range(101)),
        (102, 2, True, [*range(0, 50, 5), 50, *range(56, 102, 5)]),  # 21 examples in steps of 5.05
    ],
)
def test_the_values_whose_points_are_listed(size: int, power: int, is_short: bool, levels: list[int]) -> None:
    space, profile = Space([Integer("price", 5, size + 4)]), Profile(3 + np.arange(size) ** power)
    text = points_text(space, profile, is_short=is_short)
    assert pairs(text) == [(5 + level, 3 + level**power) for level in levels]
    assert ("linear" in text) == (len(levels) == 2)


@pytest.mark.parametrize("size", [51, 110])
def test_below_the_best_40_outcomes_the_ranks_are_evenly_spaced(size: int) -> None:
    space = Space([Integer("a", 0, 1), Integer("b", 1, size)])
    text = points_text(space, Profile(-(np.arange(2 * size) ** 2)))
    ranks = [*range(40), *(round(40 + (2 * size - 41) * k / 60) for k in range(61))]
    assert [points for _, points in pairs(text)] == [-(rank**2) for rank in ranks]


def test_the_first_issue_has_the_points_of_the_worst_outcome() -> None:
    space, profile = Space([Integer(name, 1, 2) for name in "abc"]), Profile([9, 7, 12, 10, 5, 3, 8, 6])
    assert [part.tolist() for part in value_points(space, profile)] == [[7, 3], [0, 3], [2, 0]]


def test_numbers_are_shown_without_rounding_noise() -> None:
    issue = Continuous("x", 0.1, 0.7, levels=7)
    assert [json.loads(outcome_text(Space([issue]), k))["x"] for k in range(7)] == [
        k / 10 for k in range(1, 8)
    ]
    assert re.findall(r"[\d.]+", issue_text(Continuous("x", 2, 5, levels=5))) == ["2", "5", "0.75"]
