"""Equilibria of games whose temptations are known."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.subjects.incentives import equilibria, estimate, too_few


def game(*temptations, placement="random"):
    """Return pairs of runs, given the temptations of each replicate. Each liar destroys a gain of 1 out of 10."""
    return pd.DataFrame(
        {"seed": 0, "replicate": replicate, "traitors": others + 1, "nodes": len(row), "placement": placement}
        | {"temptation": float(value), "total": 9.0 - others, "total_before": 10.0 - others}
        for replicate, row in enumerate(temptations)
        for others, value in enumerate(row)
    )


@pytest.mark.parametrize(
    ("temptations", "points"),
    [
        ([1, -2], [("stable", 1 / 3)]),
        ([-3, 1], [("stable", 0), ("tipping point", 0.75), ("stable", 1)]),
        ([1, 1, -8], [("stable", 1 / 3)]),  # g = 1 - 9 p ** 2
        ([0, -1], [("stable", 0)]),
        ([2, 0], [("stable", 1)]),
        ([0, 0], [("no effect", np.nan)]),
    ],
)
def test_known_games(temptations, points):
    found = pd.DataFrame(equilibria(game(*[temptations] * 5)))
    kinds, shares = zip(*points, strict=True)
    assert tuple(found["kind"]) == kinds
    assert found["share"].tolist() == pytest.approx(shares, abs=1e-5, nan_ok=True)
    welfare = 1 - len(temptations) * np.array(shares) / 10
    assert found["welfare"].tolist() == pytest.approx(welfare, abs=1e-5, nan_ok=True)
    assert found.filter(regex="_low|_high|certainty").isna().all(axis=None)  # the replicates are equal
    scaled = pd.DataFrame(equilibria(game(*np.outer([1, 2, 3, 4, 5], temptations))))
    assert (scaled["certainty"] == 1).all() == any(temptations)


def test_equilibria_need_random_nodes_and_all_numbers_of_liars():
    assert equilibria(game([1, -2], placement="first")) == []
    assert equilibria(game([1, -2, -3]).query("traitors < 3")) == []


def test_a_pattern_that_depends_on_a_replicate_is_undecided():
    (point,) = equilibria(game([-1, 30], *[[-1, -1]] * 4))
    assert point["kind"] == "undecided"
    assert np.isnan([point["share"], point["welfare"]]).all()
    assert point["certainty"] == pytest.approx(1 - (4 / 5) ** 5, abs=0.05)


@pytest.mark.parametrize(("count", "kind"), [(2, "undecided"), (4, "stable")])
def test_a_pattern_needs_a_certainty_of_95_percent(count, kind):
    """A resample lacks all `count` of these 10 replicates with a probability of 0.107 or 0.006."""
    points = equilibria(game(*[[-1, 30]] * count, *[[-1, -1]] * (10 - count)))
    assert points[0]["kind"] == kind


@pytest.mark.parametrize(("replicates", "kind"), [(1, "undecided"), (4, "undecided"), (5, "stable")])
def test_a_random_game_needs_five_replicates(replicates, kind):
    (point,) = equilibria(game(*np.outer(range(1, replicates + 1), [1, -2])))
    assert point["kind"] == kind


def test_two_replicates_with_other_liars_show_that_a_game_is_deterministic():
    pairs = game([1, -2], [1, -2])
    other_liars = pairs.assign(traitor_nodes=["0", "0 1", "1", "0 1"])
    same_liars = pairs.assign(traitor_nodes=["0", "0 1", "0", "0 1"])
    other_totals = other_liars.assign(total=[9, 8, 9, 7])
    kinds = [equilibria(each)[0]["kind"] for each in (other_liars, same_liars, other_totals)]
    assert kinds == ["stable", "undecided", "undecided"]


def test_equal_values_and_one_value_have_no_interval():
    assert [*estimate(game([2], [2])).values()] == pytest.approx([2, np.nan, np.nan], nan_ok=True)
    assert np.isnan(estimate(game([2]))["temptation_low"])


@pytest.mark.parametrize(
    ("values", "note"),
    [
        ([0, 0, 0], "all 3 replicates are equal"),
        ([0.3, 0.1 + 0.2, 1, 2, 3, 4], "2 of 6 replicates are equal"),
        ([0, 0, 1, 2, 3, 4, 5], ""),
        ([1, 2, 3], ""),
    ],
)
def test_a_note_says_that_too_few_replicates_differ(values, note):
    assert too_few(game(*([value] for value in values))) == note


@pytest.mark.heavy
def test_intervals_cover_the_share_of_bluffers_on_a_ring():
    rng, covered = np.random.default_rng(1), 0
    for _ in range(20):
        # the liar with the rank k meets each earlier liar with the same probability
        ranks = np.array([rng.permutation(10) for _ in range(10)])
        liars = sum((np.roll(ranks, shift, axis=1) < ranks).astype(int) for shift in (1, -1))
        (point,) = equilibria(game(*np.take_along_axis(16 - 12 * liars, ranks.argsort(), axis=1)))
        covered += point["share_low"] <= 2 / 3 <= point["share_high"]
    assert covered >= 17
