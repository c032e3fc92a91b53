"""Comparing runs: a pinned run, highlighted settings, and a heat map of many runs."""

import json

import pytest

from .visitor import Visitor

RUN = "/?model=averaging&network=florentine-families&traitors=1&conduct=stubborn(value=2)&seed=1&step=3"


@pytest.mark.heavy
def test_a_pinned_run_shares_the_controls(visitor: Visitor) -> None:
    visitor.switch_to(RUN)
    before = visitor.charts
    visitor.button("Pin").click()
    visitor.type("traitors", "0")
    visitor.page.get_by_text("Network (pinned run)").wait_for()
    visitor.wait_for(lambda: visitor.page.locator(".accord-changed").count() == 1)  # the settings come last
    for _ in range(3):
        visitor.press("Step")
    pinned = visitor.page.locator(".accord-view.is-pinned .accord-chart").first
    expected = json.loads(before["Network"])
    del expected["nodes"]  # the targets of clicks, which only the present run has
    assert json.loads(pinned.evaluate("each => JSON.stringify(each.accordChart.whole)")) == expected
    assert "Other run: 1" in visitor.message("traitors")
    visitor.button("Unpin").click()
    visitor.page.get_by_text("Network (pinned run)").wait_for(state="detached")


@pytest.mark.heavy
def test_a_heat_map_of_many_runs_opens_a_run(visitor: Visitor) -> None:
    visitor.switch_to(f"{RUN}&max_steps=40")
    visitor.page.get_by_text("Compare many runs").click()
    visitor.page.get_by_label("Levels of the columns").fill("0,1")
    visitor.page.get_by_label("Levels of the columns").press("Enter")
    visitor.page.get_by_label("rows").select_option("conduct.value")
    visitor.page.get_by_label("Levels of the rows").wait_for()
    visitor.page.get_by_label("runs for each cell").fill("2")
    visitor.page.get_by_label("runs for each cell").press("Enter")
    visitor.button("Run").click()
    visitor.page.get_by_text("All runs are finished.").wait_for()
    assert "accord sweep averaging" in visitor.text
    assert "traitors=0,1 conduct.value=1,2,4 --replicates 2" in visitor.text
    chart = visitor.page.locator(".accord-many canvas")
    chart.scroll_into_view_if_needed()
    box = chart.bounding_box()
    visitor.page.mouse.click(box["x"] + box["width"] * 0.3, box["y"] + 40)
    visitor.page.get_by_text("Runs with number of traitors = 0").wait_for()
    visitor.page.get_by_role("link", name="Replicate 1:").click()
    visitor.page.wait_for_url("**replicate=1**")
    assert "traitors=" not in visitor.page.url
    visitor.page.get_by_text("All runs are finished.").wait_for()  # the map stays


@pytest.mark.heavy
def test_another_mechanism_drops_the_chart_and_keeps_the_form(visitor: Visitor) -> None:
    visitor.switch_to("/?scene=true-and-false-price&step=0")
    page = visitor.page
    page.get_by_text("Compare many runs").click()
    form = {"Levels of the columns": "3,9", "runs for each cell": "2"}
    for label, text in form.items():
        page.get_by_label(label).fill(text)
        page.get_by_label(label).press("Enter")
    visitor.button("Run").click()
    page.get_by_text("All runs are finished.").wait_for()
    chart = page.locator(".accord-many .accord-chart")

    visitor.button("Merkle proofs").click()
    chart.wait_for(state="detached")
    assert {label: page.get_by_label(label).input_value() for label in form} == form

    visitor.button("Run").click()
    page.locator(".accord-many code", has_text="mechanism=merkle").wait_for()
    assert "traitors=3,9 --replicates 2" in visitor.text


@pytest.mark.heavy
def test_an_unfinished_comparison_does_not_look_final(visitor: Visitor) -> None:
    visitor.switch_to("/?model=market&step=0")
    page = visitor.page
    page.get_by_text("Compare many runs").click()
    for label, text in {"Levels of the columns": "0,1", "runs for each cell": "1000"}.items():
        page.get_by_label(label).fill(text)
        page.get_by_label(label).press("Enter")
    visitor.button("Run").click()
    page.get_by_text("The comparison is unfinished").wait_for()
    visitor.wait_for(lambda: any(" of 1,000" in option for option in visitor.charts.values()))
