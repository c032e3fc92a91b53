"""Acting on the picture: the puzzle of the first scene, the keyboard, and the tables of charts."""

import pytest
from accord.analysis.browser.scenes import FIRST, named

from .visitor import Visitor


@pytest.mark.heavy
def test_a_click_solves_the_puzzle(visitor: Visitor) -> None:
    visitor.switch_to(str(named(FIRST[0]).side.address.at(8)))
    assert "65 % of the prices are true, 35 % false and 0 % missing" in visitor.text
    assert visitor.button("table of Shares of entries").count()
    chart = visitor.page.locator(".is-main .accord-chart")
    x, y = chart.evaluate("chart => chart.accordChart.locateNode(20)")
    chart.get_by_role("img").click(position={"x": x, "y": y})
    visitor.page.get_by_text("Your change to the scene").wait_for()
    assert "enough neighbours vote (size = 2)" in visitor.text
    visitor.button("To the end").click()
    visitor.page.get_by_text("Solved!").wait_for()
    assert "100 % of the prices are true" in visitor.text
    visitor.wait_for(lambda: "placement=given(nodes=[7,%208,%2011,%2030,%2031])&seed=138" in visitor.page.url)

    visitor.press("Back")
    assert "Solved!" in visitor.text
    visitor.button("Torus").click()
    visitor.page.locator(".accord-puzzle").wait_for(state="detached")
    visitor.page.go_back()
    visitor.page.locator(".accord-puzzle").wait_for()


@pytest.mark.heavy
def test_the_first_screen_has_a_large_network_and_leads_to_the_comparison(visitor: Visitor) -> None:
    with visitor.window(1366, 768):
        visitor.switch_to(str(named(FIRST[0]).side.address.at(3)))
        visitor.wait_until_inside(".is-main .accord-chart, .accord-many > summary", 1366, 768)
        chart = visitor.page.locator(".is-main .accord-chart")
        (left, top), (right, bottom) = chart.evaluate("chart => [0, 35].map(chart.accordChart.locateNode)")
        assert (right - left) * (bottom - top) >= 1366 * 768 / 4
        visitor.page.locator(".accord-many > summary").click()
        visitor.wait_until_inside(".accord-many .accord-choices", 1366, 768)


@pytest.mark.heavy
def test_the_keyboard_turns_a_node_and_keeps_its_place(visitor: Visitor) -> None:
    visitor.switch_to("/?model=averaging&network=florentine-families&step=0")
    visitor.page.get_by_label("Node that changes sides").focus()
    for key in ("ArrowDown", "Tab", "Enter"):
        visitor.page.keyboard.press(key)
    visitor.wait_for(lambda: "given(nodes=[Medici])" in visitor.page.url)
    visitor.wait("() => document.activeElement.innerText === 'Make honest'")
    visitor.page.keyboard.press("Enter")
    visitor.wait_for(lambda: "Medici" not in visitor.page.url)


@pytest.mark.heavy
def test_only_charts_with_data_have_a_table(visitor: Visitor) -> None:
    visitor.switch_to(str(named("three-generals").side.address.at(2)))
    assert not visitor.button("table of Who said what").count()
    visitor.button("table of Network").click()
    table = visitor.page.get_by_role("region", name="Values of Network")
    assert table.get_by_role("columnheader").all_inner_texts()[:2] == ["kind", "party"]
