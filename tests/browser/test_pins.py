"""A pinned run has its own results, the axes of the present run, and a note about changed code."""

import json
from pathlib import Path
from typing import Any

import pytest

from .visitor import Visitor
from .walk import WALK, watching_walk

pytestmark = pytest.mark.heavy


def read_axes(visitor: Visitor, title: str) -> list[Any]:
    """Return the axes of the present and of the pinned chart with a title."""
    script = "charts => charts.map(chart => [chart.accordChart.name, chart.accordChart.option])"
    charts = visitor.page.locator(".accord-chart").evaluate_all(script)
    options = [json.loads(option) for name, option in charts if name == title]
    return [(option["xAxis"], option["yAxis"]) for option in options]


def test_a_pinned_run_has_its_tile_its_sentence_and_the_same_axes(visitor: Visitor) -> None:
    visitor.switch_to(
        "/?model=averaging&network=complete(n=10)&traitors=1&conduct=stubborn(value=5)&step=9999"
    )
    results = [visitor.page.text_content(part) for part in (".accord-cost", ".accord-happened")]
    visitor.button("Pin").click()
    visitor.page.get_by_text("This run is pinned").wait_for()
    visitor.type("rule", "w-msr")
    visitor.page.get_by_text("Pinned run, step 0").wait_for()
    visitor.button("To the end").click()
    visitor.page.locator(".accord-step .ended").wait_for()
    visitor.button("Play").wait_for()

    pinned = visitor.page.locator(".accord-beside.is-pinned")
    assert [pinned.locator(part).text_content() for part in (".accord-cost", ".accord-happened")] == results
    for title in ("Opinions over time", "Disagreement"):
        present_axes, pinned_axes = read_axes(visitor, title)
        assert present_axes == pinned_axes, title


def test_corrected_code_runs_beside_a_pinned_run_that_fails(browser: Any, tmp_path: Path) -> None:
    file = tmp_path / "mine.py"
    with watching_walk(browser, file) as visitor:
        visitor.open("/?model=walk&fault=step&max_steps=9&step=2")
        visitor.button("Pin").click()
        visitor.page.get_by_text("This run is pinned").wait_for()
        file.write_text(WALK.replace("self.count == 4", "False"))
        visitor.button("Reset").click()
        visitor.page.get_by_text(
            "Your code has changed, and the pinned run keeps the earlier code."
        ).wait_for()
        visitor.wait_for_step(0)
        visitor.button("To the end").click()
        visitor.wait_for_step(9)
        visitor.page.locator(".accord-beside.is-pinned").get_by_text("Step 4 failed: ValueError").wait_for()
