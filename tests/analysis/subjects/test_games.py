"""The solver, on games with known equilibria."""

from itertools import combinations_with_replacement, product

import numpy as np
import pytest
from accord.analysis.subjects.games import Game
from accord.analysis.subjects.incentives import shares_of_liars


def game(payoff, *roles):
    """Return a game, given the numbers of parties and strategies of each role, and a payoff of the others' counts."""
    ends = np.cumsum([0, *(size for _, size in roles)])
    parts = (combinations_with_replacement(range(*ends[k : k + 2]), n) for k, (n, _) in enumerate(roles))
    counts = np.array([np.bincount(sum(each, ()), minlength=ends[-1]) for each in product(*parts)])
    unit = np.eye(ends[-1], dtype=int)
    gains = np.array([[[payoff(own, row - unit[own]) for own in range(ends[-1])] for row in counts]], float)
    totals = (gains * counts).sum(axis=2)
    return Game(np.repeat(range(len(roles)), np.diff(ends)), counts, gains, totals, totals[:, 0])


def symmetric(matrix):
    return game(lambda own, others: np.dot(matrix[own], others), (2, len(matrix)))


def bimatrix(first, second):
    rows, columns = np.shape(first)
    matrix = np.block(
        [[np.zeros((rows, rows)), np.array(first)], [np.transpose(second), np.zeros((columns,) * 2)]]
    )
    return game(lambda own, others: matrix[own] @ others, (1, rows), (1, columns))


def solved(played):
    found, basins = played.equilibria()
    return {tuple(each.shares.round(4).tolist()): each.kind for each in found}, basins


def test_the_battle_of_the_sexes_has_two_stable_equilibria_and_an_unstable_one():
    kinds, basins = solved(bimatrix([[4, 0], [0, 1]], [[2, 0], [0, 3]]))
    assert kinds == {(1, 0, 1, 0): "stable", (0, 1, 0, 1): "stable", (0.6, 0.4, 0.2, 0.8): "unstable"}
    assert basins.sum() == pytest.approx(1)
    assert basins[-1] == 0


@pytest.mark.parametrize(
    ("win", "kind", "converges"), [(3, "stable", True), (1, "neutral", False), (0.5, "unstable", False)]
)
def test_rock_paper_scissors_converges_only_if_a_win_outweighs_a_loss(win, kind, converges):
    kinds, basins = solved(symmetric([[0, -1, win], [win, 0, -1], [-1, win, 0]]))
    assert kinds == {(0.3333,) * 3: kind}
    assert basins.sum() == pytest.approx(int(converges), abs=0.03)


def test_the_volunteers_dilemma_of_five():
    """A volunteer pays 1 for a good of 16, so each abstains with the probability (1/16)^(1/4) (Diekmann 1985)."""
    played = game(lambda own, others: 15 if own == 0 else 16 * (others[0] > 0), (5, 2))
    (found,), _ = played.equilibria()
    assert (found.kind, found.welfare, *found.shares) == ("stable", *map(pytest.approx, (1, 0.5, 0.5)))
    assert played.payoffs(found.shares) == pytest.approx([15, 15])


def test_roles_of_different_sizes():
    """Three evaders meet two inspectors. Each role mixes so that the other one is indifferent."""

    def payoff(own, others):
        return [0, 1 - 2.5 * others[3], 0, others[1] - 1.2][own]

    kinds, _ = solved(game(payoff, (3, 2), (2, 2)))
    assert kinds == {(0.6, 0.4, 0.8, 0.2): "neutral"}


def test_one_mixture_stands_for_a_range_of_equilibria():
    found, basins = symmetric([[3, 0, 0], [5, 1, 1], [5, 1, 1]]).equilibria()
    assert [(each.kind, each.shares[0]) for each in found] == [("neutral", 0)] * 3
    assert (basins[0], found[0].shares[1]) == pytest.approx((1, 0.5), abs=0.02)


@pytest.mark.parametrize("seed", range(8))
def test_a_random_game_has_an_odd_number_of_equilibria(seed):
    """Wilson (1971). No strategy may beat one of them, whatever the unit of the payoffs is."""
    first, second = np.random.default_rng(seed).normal(size=(2, 4, 3)) * 100.0 ** (seed - 4)
    found, _ = bimatrix(first, second).equilibria()
    assert len(found) % 2
    for x, y in (np.split(each.shares, [4]) for each in found):
        assert ((first @ y).max(), (x @ second).max()) == pytest.approx(
            (x @ first @ y, x @ second @ y), rel=1e-6, abs=0
        )


def test_an_equilibrium_with_a_tiny_share_is_found():
    """A hawk gains 1 against a dove, and loses 49,999 against a hawk."""
    (found,), _ = symmetric([[0, 0], [1, -49_999]]).equilibria()
    assert (found.kind, found.shares[1]) == ("stable", pytest.approx(1 / 50_000))


def test_each_resample_finds_its_own_close_equilibria():
    """Among three parties, a lie gains (p - 0.3)^2 + shift, so a negative mean shift gives two mixed equilibria."""
    shifts, liars = np.array([-0.0004, 0.0006]), np.arange(4)
    gains = np.zeros((2, 4, 2))
    gains[:, 1:, 1] = np.add.outer(shifts, [0.09, -0.21, 0.49])
    played = Game([0, 0], np.column_stack([3 - liars, liars]), gains, np.ones((2, 4)), np.ones(2))
    whole, *resamples = (tuple(point.shares[1].round(6) for point in points) for points in played.resampled())
    assert whole == (1,)
    assert resamples.count((0.28, 0.32, 1)) / len(resamples) == pytest.approx(1 / 4, abs=0.04)


def test_the_interval_of_a_stable_share_can_reach_the_border():
    """A lie gains 1 against honesty, and 3 or -1 against a lie. The stable share is 1, or down to 1/2."""
    gains = np.zeros((5, 3, 2))
    gains[:, 1:, 1] = [[1, 3]] * 2 + [[1, -1]] * 3
    (row,) = shares_of_liars(Game([0, 0], [[2, 0], [1, 1], [0, 2]], gains, np.ones((5, 3)), np.ones(5)))
    assert [row[name] for name in ("share", "share_low", "share_high", "certainty")] == pytest.approx(
        [1, 0.5, 1, 1]
    )
