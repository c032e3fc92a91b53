"""Compiled loops find the same blocks as plain Python."""

import numpy as np
import pytest
from accord.core.compiled import is_fast
from accord.models.chains import mining
from accord.models.chains.mining import Attack, Blocks, Luck, Progress, Rules

pytestmark = pytest.mark.skipif(not is_fast(), reason="numba is not installed")


@pytest.mark.parametrize("attack", Attack)
def test_results_are_equal_to_the_last_bit(attack: Attack) -> None:
    from accord.models.chains import loops

    size, rng = 400, np.random.default_rng(1)
    luck = Luck(rng.standard_exponential(size), rng.random(size), rng.random(size))
    rules = Rules(int(attack), 0.45, 0.5, 2, 60, 3.0, 20)
    lags = 1 - np.eye(4)
    found = []
    for module in (mining, loops):
        blocks, now = Blocks.genesis(size), Progress.start(rules.window)
        module.mine(size, blocks, luck, lags, rules, now)
        last = int(now.last[0])
        main, roots = np.zeros(last + 1, dtype=np.bool_), np.zeros(last + 1, dtype=np.int32)
        kept = np.zeros(4, dtype=np.int64)
        branch = module.settle(last, blocks, main, roots, kept)
        found.append(
            [*(each[: last + 1].tolist() for each in blocks[:6]), main.tolist(), kept.tolist(), branch]
        )
    assert found[0] == found[1]
