"""Pages for everybody: the rules of WCAG 2.2 AA that axe-core can check, the keyboard, screen readers, and phones."""

import pytest

from .visitor import Visitor

PAGES = {
    "first-page": "/",
    "scene": "/?scene=three-generals",
    "run": "/?model=averaging&traitors=2&seed=1&step=3",
    "wrong-address": "/?model=averagin",
}
RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]


def violations(visitor: Visitor) -> dict[str, list[str]]:
    """Return the rules that a page violates, each with its elements."""
    from axe_playwright_python.sync_playwright import Axe

    # axe-core checks all elements, but describes only those that violate a rule
    options = {"runOnly": {"type": "tag", "values": RULES}, "resultTypes": ["violations"]}
    if not visitor.page.evaluate("() => 'axe' in window"):
        visitor.page.evaluate(Axe().axe_script)
    found = visitor.page.evaluate("async options => (await axe.run(options)).violations", options)
    return {rule["id"]: [node["html"] for node in rule["nodes"]] for rule in found}


@pytest.mark.heavy
@pytest.mark.parametrize("path", PAGES.values(), ids=PAGES)
def test_a_page_suits_light_dark_and_phones(visitor: Visitor, path: str) -> None:
    colours = visitor.page.get_by_label("Light or dark colours")
    visitor.goto(path)
    visitor.page.wait_for_selector(".accord-header")
    if path != PAGES["wrong-address"]:
        visitor.wait("() => document.querySelector('.accord-chart canvas')")
    if path in (PAGES["scene"], PAGES["run"]):
        visitor.wait_until_drawn()  # with the settings
    busy = visitor.page.locator(".v-progress-linear--absolute").first  # visible only if the server is slow
    assert busy.get_attribute("aria-label") == "The server is working"
    assert violations(visitor) == {}
    colours.click()
    visitor.wait("() => document.querySelector('.v-application.v-theme--dark')")
    assert violations(visitor) == {}
    colours.click()  # light colours
    colours.click()  # the system's colours again
    with visitor.window(390, 800):
        visitor.wait("() => document.documentElement.scrollWidth <= 390")
        visitor.wait_until_inside(".accord-card, .accord-transport button, .accord-chart", 390)


@pytest.mark.heavy
def test_the_keyboard_controls_a_run(visitor: Visitor) -> None:
    visitor.open("/?model=averaging&traitors=2&seed=1&step=3")
    for switch in visitor.page.locator(".accord-switches button").all():
        visitor.page.keyboard.press("Tab")
        assert switch.evaluate("button => button === document.activeElement")
    visitor.page.keyboard.press("Tab")
    assert visitor.page.evaluate("() => document.activeElement.getAttribute('aria-label')") == "Play"
    with visitor.next_frame():
        visitor.page.keyboard.press("ArrowRight")  # while a button has the focus
    assert visitor.step == 4
    visitor.page.evaluate("() => document.activeElement.blur()")
    with visitor.next_frame():
        visitor.page.keyboard.press("ArrowLeft")
    assert visitor.step == 3
    visitor.page.keyboard.press(" ")
    visitor.wait_until_past(5)
    visitor.page.keyboard.press(" ")
    visitor.button("Play").wait_for()


@pytest.mark.heavy
def test_screen_readers_get_steps_verdicts_and_tables(visitor: Visitor) -> None:
    visitor.switch_to("/?model=averaging&traitors=2&conduct=stubborn(value=3)&seed=1&step=3")
    told = visitor.page.locator(".accord-happened[role=status]").inner_text()
    assert told.startswith("Step 3.")
    assert "the first honest party left the range" in told
    assert "Validity: violated." in visitor.page.inner_text(".accord-spoken[aria-live]")
    visitor.button("table of Disagreement").click()
    rows = visitor.page.get_by_role("region", name="Values of Disagreement").get_by_role("row")
    visitor.wait_for(lambda: rows.count() == 5)  # the heading and the steps from 0 to 3
    visitor.type("traitors", "99")
    visitor.button("Discard changes").wait_for()
    visitor.wait_for(lambda: "traitors=99" in visitor.message("traitors"))
    assert violations(visitor) == {}


@pytest.mark.heavy
def test_the_page_of_results_is_accessible(visitor: Visitor) -> None:
    visitor.goto("/?results")
    visitor.wait("() => document.querySelector('.accord-chart canvas')")
    assert violations(visitor) == {}
    visitor.page.get_by_label("Result").select_option("Validity held (share of runs)")
    visitor.page.get_by_role("heading", name="Validity held (share of runs)").wait_for()


@pytest.mark.heavy
def test_the_button_for_colours_keeps_its_label_on_the_next_page(visitor: Visitor) -> None:
    visitor.open(PAGES["run"])
    visitor.leave()
    visitor.switch_to(PAGES["scene"])
    visitor.page.get_by_label("Light or dark colours").wait_for()
