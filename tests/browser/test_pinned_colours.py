"""The spaces of a user's model and of its pinned run have one colour scale, and name their quantity."""

import json
from pathlib import Path
from typing import Any

import pytest

from .visitor import WATCH, Visitor, serving

TOWN = """
import mesa
from mesa.discrete_space import CellAgent, OrthogonalMooreGrid

class Town(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.grid = OrthogonalMooreGrid((3, 3), random=self.random)
        self.saver = CellAgent(self)
        self.saver.cell = self.grid[1, 1]
        self.saver.wealth = 1
        self.datacollector = mesa.DataCollector(agent_reporters={"wealth": "wealth"})
        self.datacollector.collect(self)

    def step(self):
        self.saver.wealth += 1
        self.datacollector.collect(self)
        self.running = len(self.datacollector.get_agent_vars_dataframe()) <= 5
"""


@pytest.mark.heavy
def test_both_spaces_have_the_same_scale_after_an_edit(browser: Any, tmp_path: Path) -> None:
    file = tmp_path / "mine.py"
    file.write_text(TOWN)
    with serving((*WATCH, f"{file}:Town")) as (address, _):
        visitor = Visitor(browser, address)
        visitor.open("/?model=town&step=2")
        visitor.button("Pin").click()
        visitor.page.get_by_text("This run is pinned").wait_for()
        file.write_text(TOWN.replace("wealth += 1", "wealth += 10"))
        visitor.button("Reset").click()
        visitor.page.get_by_text("Your code has changed").wait_for()
        visitor.wait_for_step(0)
        visitor.button("To the end").click()
        visitor.wait_for_step(5)

        def read_scales() -> list[list[str]]:
            script = "charts => charts.map(chart => [chart.accordChart.name, chart.accordChart.option])"
            charts = visitor.page.locator(".accord-chart").evaluate_all(script)
            return [json.loads(option)["visualMap"]["text"] for name, option in charts if name == "Space"]

        visitor.wait_for(lambda: read_scales() == [["51", "1"]] * 2)
        visitor.wait_for(lambda: visitor.page.get_by_text("Colours show “wealth”.").count() == 2)
        visitor.close()
