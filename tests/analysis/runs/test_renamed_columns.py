"""A reporter whose name is taken can still be found by this name."""

import mesa
import pytest
from accord.experiments import Result, sweep
from matplotlib import pyplot as plt

VALUES = {"error": 3, "status": 5, "seed": 7, "seed_reported": 8, "step": 9, "party": 11, "run": 12}
VALUES |= {"income": 13, "income_reported": 17}


class Clashing(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    def __init__(self, size: int = 0) -> None:
        super().__init__()
        values = VALUES | {"steps": 19}
        reporters = {name: lambda model, value=value: value for name, value in values.items()}
        self.datacollector = mesa.DataCollector(reporters)

    def step(self) -> None:
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def result() -> Result:
    return sweep(Clashing, size=[1, 2], max_steps=2)


@pytest.mark.parametrize("name", VALUES)
def test_a_summary_finds_the_reporter(result: Result, name: str, caplog: pytest.LogCaptureFixture) -> None:
    assert result.summary(name).iloc[0, 3] == VALUES[name]
    assert not caplog.text


def test_latex_finds_the_reporter(result: Result) -> None:
    assert result.latex("error") == result.latex("error_reported")


@pytest.mark.parametrize("x", ["size", "step"])
def test_a_plot_finds_the_reporter(result: Result, x: str) -> None:
    grid = result.plot("error", x=x)
    assert any(3 in line.get_ydata() for line in grid.ax.lines)
    plt.close(grid.figure)


def test_a_result_of_accord_keeps_its_name(result: Result, caplog: pytest.LogCaptureFixture) -> None:
    assert result.summary("steps")["steps"].tolist() == [2, 2]
    assert "use steps_reported" in caplog.text
