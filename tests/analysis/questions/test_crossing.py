"""The search for a crossing: known curves, coverage of the interval, and curves that violate the assumption."""

from itertools import product

import numpy as np
import pytest
from accord.analysis.questions.crossing import Crossing
from numpy.typing import ArrayLike
from scipy.special import expit


def search(shares: ArrayLike, target: float, most: int, rng: np.random.Generator) -> Crossing:
    """Search for the crossing of known shares with at most the given number of runs."""
    shares = np.asarray(shares)
    found = Crossing(len(shares), target)
    while found.runs.sum() < most and not found.is_settled:
        level = found.choose()
        found.add(level, bool(rng.random() < shares[level]))
    return found


@pytest.mark.parametrize("place", [0, 1, 9, 39, 40])
@pytest.mark.parametrize("falls", [True, False])
def test_a_step_is_found_exactly(place: int, falls: bool) -> None:
    above = (np.arange(40) < place) == falls
    found = search(above.astype(float), 0.5, 60, np.random.default_rng(1))
    has_crossing = 0 < place < 40
    assert found.places().tolist() == [place if has_crossing or falls else 40 - place]
    if has_crossing:
        assert (found.falls, found.estimate()) == (falls, place - 0.5)
    else:
        assert np.isnan(found.estimate())


def test_bets_against_true_answers_are_fair() -> None:
    # The capital against a true answer has the exact expected value 1 if all shares equal the target, and at most 1
    # otherwise. With Ville's inequality, this proves the coverage. Here are all outcomes of eight runs.
    target, steep = 0.3, np.array([0.9, 0.6, 0.3, 0.1])
    fair, kept = np.zeros((2, 5)), np.zeros((2, 5))
    for outcomes in product([True, False], repeat=8):
        found, levels = Crossing(4, target), []
        for success in outcomes:
            levels.append(found.choose())
            found.add(levels[-1], success)
        capital = np.exp(found._capital)
        fair += capital * np.prod(np.where(outcomes, target, 1 - target))
        kept += capital * np.prod(np.where(outcomes, steep[levels], 1 - steep[levels]))
    assert fair == pytest.approx(np.ones((2, 5)))
    assert (kept[0, 2:4] < 1).all()  # the share falls, and is exactly the target at level 2
    assert (kept[1, 1:4] > 10).all()  # no rising share fits


@pytest.mark.heavy
def test_the_interval_has_its_nominal_coverage() -> None:
    # If each interval misses the true place 6 with probability 0.05, more than 13 of 100 miss with probability 5e-4.
    levels, missed = np.arange(13), 0
    curves = [
        (expit((5.5 - levels) / 0.5), 0.5),
        (expit((levels - 5.5) / 3), 0.5),
        (np.where(levels < 6, 0.45, 0.02), 0.2),
        (np.full(13, 0.3), 0.3),  # every place is true, and each must be in the set with probability 0.95
    ]
    rng = np.random.default_rng(2)
    for shares, target in curves:
        missed += sum(6 not in search(shares, target, 40, rng).places() for _ in range(25))
    assert missed <= 13


def test_noise_widens_the_interval_around_the_crossing() -> None:
    # the standard deviation of the estimate is about 0.6 levels, so a correct search fails with probability < 1e-6
    found = search(expit((30.2 - np.arange(91)) / 2), 0.5, 180, np.random.default_rng(3))
    places = found.places()
    assert 2 <= places[-1] - places[0] <= 15
    assert abs(found.estimate() - 30.2) < 3


def test_two_crossings_leave_no_answer() -> None:
    shares = np.repeat([1.0, 0.0, 1.0], [12, 17, 12])
    assert len(search(shares, 0.5, 200, np.random.default_rng(4)).places()) == 0


@pytest.mark.parametrize(("confidence", "least"), [(0.5, 1), (0.95, 5), (0.999, 10)])
def test_a_higher_confidence_needs_more_runs(confidence: float, least: int) -> None:
    # a bet at most doubles the capital, which must reach 1 / (1 - confidence)
    found = Crossing(2, 0.5, confidence)
    while 0 in found.places():
        found.add(0, True)
        found.add(1, True)
    assert least <= found.runs[0] <= least + 2


@pytest.mark.parametrize(("empty", "places"), [({0, 1, 19}, [6]), ({5, 6}, [5, 6, 7])])
def test_levels_without_results_are_given_up(empty: set[int], places: list[int]) -> None:
    search = Crossing(20, target=0.5)
    for _ in range(100):
        if search.is_settled:
            break
        level = search.choose()
        if level in empty:
            search.skip(level)
        else:
            search.add(level, level <= 5)
    assert search.is_settled
    assert search.places().tolist() == places
    assert search.skipped.max() <= 5
