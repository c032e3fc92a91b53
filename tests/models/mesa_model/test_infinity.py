"""A Mesa model gets infinity as a number or as a word, whichever was given."""

from math import inf
from pathlib import Path

import accord
import mesa
import pytest
from accord.analysis.runs.rebuilding import rebuild_model
from accord.commands.sweeps import sweep


class Limited(mesa.Model):
    def __init__(self, limit=None, rng=None):
        super().__init__(rng=rng)
        self.limit = limit
        self.datacollector = mesa.DataCollector({"is_number": lambda model: isinstance(limit, float)})

    def step(self):
        self.datacollector.collect(self)


@pytest.mark.parametrize(("typed", "is_number"), [("1e999", True), ("inf", False)])
def test_a_command_passes_a_word_as_it_is(typed, is_number, tmp_path: Path) -> None:
    sweep(f"{__file__}:Limited", [f"limit={typed}", "max_steps=1"], out=tmp_path / "runs")
    assert accord.Result.open(tmp_path / "runs").runs["is_number"].tolist() == [is_number]


@pytest.mark.parametrize("level", [inf, "inf"])
def test_a_repeated_run_gets_the_same_type(level, tmp_path: Path) -> None:
    accord.sweep(Limited, {"limit": [level, None, "auto"], "max_steps": 1}, out=tmp_path / "runs")
    result = accord.Result.open(tmp_path / "runs", Limited)

    assert result.select(limit="inf").runs["is_number"].tolist() == [level == inf]
    assert result.replay(0).mesa_model.limit == level
    assert rebuild_model(result.runs.iloc[0].to_dict()).mesa_model.limit == level
