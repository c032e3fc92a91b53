"""The summary of an unfinished sweep says how many runs it lacks."""

import accord
import mesa
import pytest
from accord.analysis.reports.short_summary import build_short_summary


class Interrupted(mesa.Model):
    def __init__(self, size=0, rng=None):
        super().__init__(rng=rng)
        self.size = size

    def step(self):
        if self.size == 2:
            raise KeyboardInterrupt


def test_summaries_count_the_missing_runs(tmp_path):
    with pytest.raises(KeyboardInterrupt):
        accord.sweep(Interrupted, size=[0, 1, 2], max_steps=1, workers=1, out=tmp_path)
    result = accord.Result.open(tmp_path)
    for shown in (
        result.summary(),
        result.select(size=0).summary(),
        build_short_summary(result)[1],
        result.latex(),
    ):
        assert f"lacks {3 - len(result.runs)} of its 3 runs" in " ".join(str(shown).split())
