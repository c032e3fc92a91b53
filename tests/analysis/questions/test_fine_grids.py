"""On a fine grid, a search for a threshold needs hardly more runs than on a coarse one, and its interval stays true."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import mesa
import numpy as np
import pytest
from accord.analysis.questions.crossing import Crossing
from accord.analysis.questions.threshold import Threshold, threshold
from accord.core.errors import InputError
from scipy.special import ndtr

COARSE = np.arange(50, 500, 25)
FINE = np.arange(50, 500, 3)


def search(shares: np.ndarray, seed: int, most_runs: int | None = 200) -> Crossing:
    rng = np.random.default_rng(seed)
    found = Crossing(len(shares), 0.5, most_runs=most_runs)
    while found.runs.sum() < 10 * len(shares) and not found.is_settled:
        level = found.choose()
        found.add(level, bool(rng.random() < shares[level]))
    return found


@pytest.mark.parametrize(("centre", "width"), [(137, 2), (145, 10), (310, 20), (222, 70)])
def test_eight_times_the_levels_need_at_most_four_times_the_runs(centre: float, width: float) -> None:
    coarse, fine = (search(ndtr((grid - centre) / width), seed=1) for grid in (COARSE, FINE))
    assert fine.runs.sum() <= min(4 * coarse.runs.sum(), 200)


def test_a_search_that_ends_early_is_as_precise_as_a_step_of_the_coarse_grid() -> None:
    found = search(ndtr((FINE - 145) / 10), seed=1)
    assert 50 < found.runs.sum() < 200
    assert 1 < np.ptp(found.places()) + 1 <= 8


def test_a_coarse_grid_keeps_all_its_runs() -> None:
    shares = ndtr((COARSE - 150) / 10)
    assert search(shares, seed=1).runs.tolist() == search(shares, seed=1, most_runs=None).runs.tolist()


def test_a_sharp_step_is_found_exactly() -> None:
    found = search(1.0 * (np.arange(1000) >= 611), seed=1, most_runs=100)
    assert found.places().tolist() == [611]
    assert found.runs.sum() > 25


@pytest.mark.heavy
def test_the_interval_keeps_its_coverage() -> None:
    # with a coverage of 95 %, more than 12 of 100 intervals miss with a probability of 0.0015
    places = [search(ndtr((FINE - 222) / 20), seed).places() for seed in range(100)]
    assert sum(np.searchsorted(FINE, 222) not in found for found in places) <= 12


def test_a_second_crossing_is_noticed() -> None:
    shares = ndtr((FINE - 150) / 10) - ndtr((FINE - 400) / 10)
    assert [len(search(shares, seed).places()) for seed in range(3)] == [0, 0, 0]


class Coin(mesa.Model):
    def __init__(self, x=0, rng=None):
        super().__init__(rng=rng)
        self.ok = bool(self.random.random() < ndtr((x - 20) / 0.7))
        self.datacollector = mesa.DataCollector({"ok": "ok"})
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture
def search_coin(blank_figures: None) -> Callable[..., Threshold]:
    def call(**options: Any) -> Threshold:
        return threshold(Coin, "x", response="ok", factors={"x": range(40)}, replicates=20, seed=1, **options)

    return call


@pytest.mark.heavy
def test_a_search_without_a_limit_of_its_own_continues_as_it_began(
    search_coin: Callable[..., Threshold], tmp_path: Path
) -> None:
    whole = search_coin(runs=80, out=tmp_path)  # a tenth of the grid
    assert whole.runs == 80
    with pytest.raises(InputError, match="another search: runs_per_search"):
        search_coin(out=tmp_path)

    question = json.loads((tmp_path / "search.json").read_text())
    del question["runs_per_search"]  # as in the folders of 0.14.0
    (tmp_path / "search.json").write_text(json.dumps(question))
    assert search_coin(out=tmp_path).shares.equals(whole.shares)

    short = search_coin(out=tmp_path, overwrite=True)
    assert 50 <= short.runs < 60
    assert search_coin(out=tmp_path).shares.equals(short.shares)
