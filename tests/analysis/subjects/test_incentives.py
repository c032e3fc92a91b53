"""Equilibria of games whose temptations are known."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.subjects.incentives import equilibria, estimate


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
    found = pd.DataFrame(equilibria(game(temptations, temptations)))
    kinds, shares = zip(*points, strict=True)
    assert tuple(found["kind"]) == kinds
    for column in ("share", "share_low", "share_high"):
        assert found[column].tolist() == pytest.approx(shares, abs=1e-5, nan_ok=True)
    welfare = 1 - len(temptations) * np.array(shares) / 10
    assert found["welfare"].tolist() == pytest.approx(welfare, abs=1e-5, nan_ok=True)
    assert (found["certainty"] == 1).all()


def test_equilibria_need_random_nodes_and_all_numbers_of_liars():
    assert equilibria(game([1, -2], placement="first")) == []
    assert equilibria(game([1, -2, -3]).query("traitors < 3")) == []


def test_a_pattern_that_depends_on_a_replicate_is_uncertain():
    _, point, _ = equilibria(game([-1, 3], [-1, -1], [-1, -1]))
    assert point["certainty"] == pytest.approx(1 - (2 / 3) ** 3, abs=0.05)


def test_equal_values_are_exact_but_one_value_is_not():
    assert [*estimate(game([2], [2])).values()] == [2, 2, 2]
    assert np.isnan(estimate(game([2]))["temptation_low"])


def test_intervals_cover_the_share_of_bluffers_on_a_ring():
    rng, covered = np.random.default_rng(1), 0
    for _ in range(20):
        # the liar with the rank k meets each earlier liar with the same probability
        ranks = np.array([rng.permutation(10) for _ in range(10)])
        liars = sum((np.roll(ranks, shift, axis=1) < ranks).astype(int) for shift in (1, -1))
        (point,) = equilibria(game(*np.take_along_axis(16 - 12 * liars, ranks.argsort(), axis=1)))
        covered += point["share_low"] <= 2 / 3 <= point["share_high"]
    assert covered >= 17
