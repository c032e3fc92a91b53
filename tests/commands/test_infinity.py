"""A Mesa model gets `inf` as a number from the command line, and as it was given from Python."""

from math import inf
from pathlib import Path

import accord
import mesa
import pytest
from accord.analysis.runs.rebuilding import rebuild
from accord.commands.options import levels_of, read_control
from accord.commands.sweeps import sweep


class Limited(mesa.Model):
    def __init__(self, cap=5, limit=None, norm="two", name: str | None = None, rng=None):
        super().__init__(rng=rng)
        self.limit = limit
        self.datacollector = mesa.DataCollector({"is_number": lambda model: isinstance(limit, float)})

    def step(self):
        self.datacollector.collect(self)


@pytest.mark.parametrize(
    ("factor", "typed", "levels"),
    [
        ("limit", "none,3,inf,-inf", [None, 3, inf, -inf]),
        ("cap", "3,inf", [3, inf]),
        ("limit", "'inf'", ["inf"]),
        ("limit", "sus,inf", ["sus", "inf"]),
        ("norm", "inf", ["inf"]),
        ("name", "inf", ["inf"]),
    ],
)
def test_inf_is_a_number_unless_a_word_is_meant(factor, typed, levels) -> None:
    factors = levels_of([f"{factor}={typed}"], None, model=Limited)
    assert factors == {factor: levels}
    assert read_control([f"{factor}=inf"], factors, Limited)[factor][0] in levels


def test_a_command_passes_the_number(tmp_path: Path) -> None:
    sweep(f"{__file__}:Limited", ["limit=inf", "max_steps=1"], out=tmp_path / "runs")
    assert accord.Result.open(tmp_path / "runs").runs["is_number"].tolist() == [True]


@pytest.mark.parametrize("level", [inf, "inf"])
def test_a_repeated_run_gets_the_same_type(level, tmp_path: Path) -> None:
    accord.sweep(Limited, {"limit": [level, None, "auto"], "max_steps": 1}, out=tmp_path / "runs")
    result = accord.Result.open(tmp_path / "runs", Limited)

    assert result.select(limit="inf").runs["is_number"].tolist() == [level == inf]
    assert result.replay(0).mesa_model.limit == level
    assert rebuild(result.runs.iloc[0].to_dict()).mesa_model.limit == level
