"""Trying things in a scene: the first screen, typing while the run plays, and what a change keeps."""

import pytest
from accord.analysis.browser.scenes import named

from .test_accessibility import violations
from .visitor import Visitor

SCENE = named("one-stubborn-family")
FIRST_SCREEN = ".accord-question, .accord-transport button, .is-main .accord-chart"


@pytest.mark.heavy
def test_the_first_screen_has_the_question_the_main_picture_and_the_controls(visitor: Visitor) -> None:
    visitor.switch_to(str(SCENE.side.address.at(3)))
    assert not visitor.page.locator('[data-control="traitors"]').count()
    for width, height in ((1280, 720), (390, 664)):  # a projector, and a phone without the browser's bars
        with visitor.window(width, height):
            visitor.wait_for(
                lambda right=width, bottom=height: all(
                    0 <= box["x"] <= right - box["width"] and 0 <= box["y"] <= bottom - box["height"]
                    for box in visitor.boxes(FIRST_SCREEN)
                )
            )
            assert len(visitor.boxes(FIRST_SCREEN)) == 7
    visitor.wait("() => document.querySelector('.accord-transport [aria-valuemax=\"452\"]')")
    visitor.button("Pin").click()
    visitor.page.get_by_text("This run is pinned").wait_for()
    assert violations(visitor) == {}
    visitor.button("Unpin").click()
    visitor.page.get_by_text("This run is pinned").wait_for(state="detached")


@pytest.mark.heavy
def test_a_visitor_types_while_a_scene_plays_and_the_new_run_plays_too(visitor: Visitor) -> None:
    visitor.switch_to(SCENE.path)
    for path, first, second in (("network", "ri", "ng"), ("seed", "4", "2")):
        visitor.control(path).click()
        visitor.page.keyboard.press("Control+a")
        visitor.page.keyboard.type(first)
        visitor.wait_until_past(visitor.step + 2)
        visitor.page.keyboard.type(second)
        assert visitor.control(path).input_value() == first + second
        if path == "network":
            visitor.control(path).fill("florentine-families")
    visitor.page.keyboard.press("Enter")
    visitor.page.get_by_text("Your change to the scene").wait_for()
    visitor.wait_until_past(2)
    assert "seed=42" in visitor.page.url
    assert visitor.page.get_by_role("link", name="Change one thing").count() == 0
    assert visitor.page.locator(".accord-more[open]").count()  # it stays open for the new run
    assert "number of traitors" not in visitor.text
    visitor.button("Show descriptions").click()
    visitor.page.get_by_text("number of traitors: parties that lie").wait_for()


@pytest.mark.heavy
def test_no_click_is_lost_while_the_page_changes(visitor: Visitor) -> None:
    visitor.switch_to("/?scene=true-and-false-price&step=0")
    names = ("9", "Barabási-Albert", "Make a traitor", "New")
    buttons = [visitor.button(name).element_handle() for name in names]
    # one script makes all clicks, so that no answer of the server comes between them on any machine
    visitor.page.evaluate("buttons => buttons.forEach(button => button.click())", buttons)
    visitor.wait("() => /barabasi.*traitors=10|traitors=10.*barabasi/.test(location.search)")
    visitor.page.get_by_role("button", name="Barabási-Albert", pressed=True).wait_for()
    first_seed = named("true-and-false-price").side.address.seed
    visitor.wait("first => new URLSearchParams(location.search).get('seed') != first", first_seed)
