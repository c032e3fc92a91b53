"""Precision: the intervals contain the mean as often as promised, although the replicates end when they are narrow."""

from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.experiments import estimates, resume, sweep
from accord.experiments.folders.file_names import shard_number, shard_numbers
from accord.experiments.plans.precision import Precision, intervals
from scipy.stats import binomtest, ttest_1samp


def test_intervals_are_those_of_scipy() -> None:
    rng = np.random.default_rng(0)
    values, points = pd.Series(rng.normal(size=12)), np.repeat([0, 2], [5, 7])
    low, high = intervals(values, points, 4)
    expected = ttest_1samp(values[5:], 0).confidence_interval()
    assert (low[2], high[2]) == pytest.approx(tuple(expected))
    assert np.isinf(low[[1, 3]]).all()
    shares = pd.Series([True] * 5 + [True, False, False, False, False, False, False])
    for rounds in (1, 5):
        low, high = intervals(shares, points, 3, rounds)
        for point, held, n in ((0, 5, 5), (2, 1, 7)):
            exact = binomtest(held, n).proportion_ci(1 - 0.05 / rounds)
            assert (low[point], high[point]) == pytest.approx(tuple(exact))
        assert (low[1], high[1]) == (0, 1)


@pytest.mark.parametrize("kind", ["normal", "rare"])
def test_the_interval_contains_the_mean_when_the_replicates_end(kind: str) -> None:
    # with the usual 95 % interval in each round, 5.7 % of the normal points would miss their mean
    size, rng = 4_000, np.random.default_rng(1)
    precision = Precision.of({"x": 0.5 if kind == "normal" else 0.1}, 10, 640)
    done, ended = np.full(size, 10), np.zeros(size, dtype=int)
    draws = rng.normal(size=(size, 640)) if kind == "normal" else rng.random((size, 640)) < 0.03
    while (done > ended).any():
        ended = done
        chosen = np.arange(640) < done[:, None]
        runs = pd.DataFrame({"x": draws[chosen], "status": "ok"})
        points = np.nonzero(chosen)[0]
        done = precision.next(runs, points, done)
    low, high = intervals(runs["x"], points, size, len(precision.rounds))
    mean = 0.0 if kind == "normal" else 0.03
    missed = ((low > mean) | (high < mean)).mean()
    assert (high - low).max() <= precision.widths["x"]
    assert len(np.unique(done)) > 1
    assert missed < 0.05  # correct code fails with a probability below 1e-6, because it misses about 1 %


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (({}, 10), "must name outcomes"),
        (({"steps": 0}, 10), "must be a positive number"),
        (({"steps": 1}, 1), "at least 2"),
        (({"steps": 1}, 10, 5), "most=5 must be at least replicates=10"),
    ],
)
def test_invalid_input_is_rejected(arguments: tuple, reason: str) -> None:
    with pytest.raises(InputError, match=reason):
        Precision.of(*arguments)


FACTORS = {"drift": [0, 1], "length": [2, 30]}
HOW = {"replicates": 8, "until": {"end": 5.0}, "most": 64}


@pytest.mark.heavy
def test_a_sweep_adds_replicates_only_where_they_are_needed(walk: Any, tmp_path: Path) -> None:
    result = sweep(walk, FACTORS, **HOW, out=tmp_path)
    found = estimates(result)
    assert found.groupby("length")["replicates"].max().tolist() == [8, 64]
    assert (found["end_high"] - found["end_low"]).groupby(found["length"]).max()[2] <= 5
    assert result.counts == {"ok": int(found["replicates"].sum())}
    # the first replicates are those of a sweep with a fixed number
    fixed = sweep(walk, FACTORS, replicates=8).runs
    first = result.runs[result.runs["replicate"] < 8]
    assert first["end"].tolist() == fixed["end"].tolist()


@pytest.mark.heavy
def test_interruptions_do_not_change_the_number_of_replicates(walk: Any, tmp_path: Path) -> None:
    whole = sweep(walk, FACTORS, **HOW, out=tmp_path)
    ends = whole.runs["end"].tolist()
    for shard in tmp_path.glob("*-[0-9]*.parquet"):
        if shard_number(shard.name) != max(shard_numbers(tmp_path)):
            shard.unlink()
    assert resume(tmp_path).runs["end"].tolist() == ends
    more = sweep(walk, {**FACTORS, "length": [2, 30, 3]}, **HOW, out=tmp_path)
    assert estimates(more).equals(estimates(sweep(walk, {**FACTORS, "length": [2, 30, 3]}, **HOW)))


def test_unknown_outcomes_are_reported_before_a_run(walk: Any, tmp_path: Path) -> None:
    for outcome, reason in (("ends", "did you mean 'end'"), ("error", "error is a string")):
        with pytest.raises(InputError, match=reason):
            sweep(walk, {}, replicates=5, until={outcome: 1}, out=tmp_path / "new")
    assert not (tmp_path / "new").exists()
    with pytest.raises(InputError, match="fixed number of replicates"):
        estimates(sweep(walk, {}))


def test_runs_without_a_value_do_not_count_as_equal_values() -> None:
    runs = pd.DataFrame({"status": "ok", "price": [7.0] * 3 + [np.nan] * 57 + [7.0] * 60})
    wide = Precision.of({"price": 1}, 60).wide(runs, np.repeat([0, 1], 60), 2)
    assert wide["price"].tolist() == [True, False]
