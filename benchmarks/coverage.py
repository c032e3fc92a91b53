"""Coverage of the 95 % intervals: how often they contain the true mean or share, for few and for many replicates.

An interval is good if its coverage is at least 95 %. The bootstrap and Wilson's interval are other common methods.
On real runs of the six core models, the intervals of shares have targets for both their misses and their power.
"""

from collections.abc import Callable, Iterator
from typing import Any

import numpy as np
from accord.analysis.statistics.intervals import mean_interval, share_interval
from scipy.stats import binom, binomtest, bootstrap

from ._resampled_runs import measure_real_runs

SIZES = (3, 5, 10, 30, 100)
SAMPLES = 4000
RESAMPLED = 200  # number of samples for the bootstrap, which is slow
SHARES = np.linspace(0.01, 0.99, 99)


def measure() -> Iterator[str]:
    """Yield the coverage for each kind of value and each number of replicates."""
    rng = np.random.default_rng(1)
    kinds: dict[str, tuple[Callable[..., Any], float]] = {
        "normal": (rng.normal, 0),
        "uniform": (rng.uniform, 0.5),
        "exponential": (rng.exponential, 1),
    }
    for name, (draw, mean) in kinds.items():
        for n in SIZES:
            samples = draw(size=(SAMPLES, n))
            ours = _covered([mean_interval(each) for each in samples], mean)
            other = _covered([_bootstrap(each) for each in samples[:RESAMPLED]], mean)
            yield f"mean of {n} {name} values: {ours:.1%}; bootstrap {other:.0%}"
    for n in SIZES:
        successes = np.arange(n + 1)
        chances = binom.pmf(successes, n, SHARES[:, None])
        ours = np.stack(share_interval(successes, n), axis=1)
        wilson = [binomtest(int(k), n).proportion_ci(method="wilson") for k in successes]
        least, other = (
            min(
                float(row[(low <= share) & (share <= high)].sum())
                for row, share in zip(chances, SHARES, strict=True)
            )
            for low, high in (ours.T, np.array(wilson).T)
        )
        yield (
            f"share of {n} replicates, smallest coverage for any share from 0.01 to 0.99: {least:.1%}; "
            f"Wilson {other:.1%}"
        )
    yield from measure_real_runs()


def _covered(intervals: list[tuple[float, float]], mean: float) -> float:
    low, high = np.array(intervals).T
    return float(np.mean((low <= mean) & (mean <= high)))


def _bootstrap(sample: Any) -> tuple[float, float]:
    low, high = bootstrap(
        (sample,), np.mean, n_resamples=1000, rng=np.random.default_rng(0)
    ).confidence_interval
    return float(low), float(high)
