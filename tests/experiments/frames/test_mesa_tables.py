"""The tables of Mesa models in the results of a sweep."""

from pathlib import Path

import mesa
import pandas as pd
import pytest
from accord import Result, sweep
from accord.core.errors import InputError
from accord.experiments import verify


class Lives(mesa.Model):
    def __init__(self, deaths: int = 1, rng: int | None = None) -> None:
        super().__init__(rng=rng)
        self.deaths = deaths
        self.datacollector = mesa.DataCollector(
            tables={"deaths": ["age", "old", "cause", "run"], "births": ["age"]}
        )

    def step(self) -> None:
        for number in range(self.deaths):
            age = self.rng.integers(100)
            row = {"age": age, "old": age > 50, "cause": None if number else "flu", "run": 2**60 + 1}
            self.datacollector.add_table_row("deaths", row)


def test_tables_equal_those_of_mesa(tmp_path: Path) -> None:
    result = sweep(
        Lives, {"deaths": [0, 2], "max_steps": 3}, replicates=2, record=["tables"], out=tmp_path / "out"
    )
    deaths = Result.open(tmp_path / "out").tables["deaths"]
    assert deaths["run"].tolist() == [2] * 6 + [3] * 6
    expected = result.replay(3).mesa_model.datacollector.get_table_dataframe("deaths")
    assert len(result.tables) == 2
    found = result.only([3]).tables["deaths"].drop(columns="run").rename(columns={"run_reported": "run"})
    pd.testing.assert_frame_equal(found, expected)
    assert result.tables["births"].columns.tolist() == ["run", "age"]
    assert not verify(tmp_path / "out")


def test_messages_say_how_to_get_tables() -> None:
    with pytest.raises(InputError, match=r"repeat the sweep with record=\('tables',\)"):
        _ = sweep(Lives, {"max_steps": 1}).tables
    with pytest.raises(InputError, match="averaging has no tables; use a Mesa model"):
        sweep("averaging", {}, record=["tables"])
