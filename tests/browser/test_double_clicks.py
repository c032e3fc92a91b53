"""A double click, a double tap or a held key counts as one press."""

from typing import Any

import pytest
from accord.analysis.browser.home import GAME

from .visitor import Visitor

pytestmark = pytest.mark.heavy

RUN = "/?model=averaging&network=petersen&seed=1"


def click_again(visitor: Visitor) -> None:
    """Make the second click of a double click, however long the page has needed to answer the first one."""
    visitor.page.mouse.down(click_count=2)
    visitor.page.mouse.up(click_count=2)


def leave_game(visitor: Visitor) -> list[str]:
    """End the game, and return its earlier moves. The server has then handled all earlier clicks."""
    visitor.button("Leave").click()
    visitor.wait("() => location.search.includes('move=leave')")
    moves: list[Any] = visitor.page.evaluate("() => new URLSearchParams(location.search).getAll('move')")
    return moves[:-1]


def wait_for_answer(visitor: Visitor) -> None:
    visitor.page.get_by_text("Accepting gives you").wait_for()


def test_a_double_click_on_offer_plays_one_move(visitor: Visitor) -> None:
    visitor.switch_to(str(GAME))
    visitor.button("Offer").click()
    wait_for_answer(visitor)
    visitor.button("Offer").hover()
    click_again(visitor)
    assert len(leave_game(visitor)) == 1


def test_two_presses_before_the_answer_play_one_move(visitor: Visitor) -> None:
    visitor.switch_to(str(GAME))
    visitor.button("Offer").evaluate("button => { button.click(); button.click(); }")
    wait_for_answer(visitor)
    assert len(leave_game(visitor)) == 1


def test_a_held_key_plays_one_move(visitor: Visitor) -> None:
    visitor.switch_to(str(GAME))
    visitor.button("Offer").focus()
    visitor.page.keyboard.down("Enter")
    wait_for_answer(visitor)
    for _ in range(3):
        visitor.page.keyboard.down("Enter")
    visitor.page.keyboard.up("Enter")
    assert len(leave_game(visitor)) == 1


def test_a_double_click_on_accept_does_not_skip_the_result(visitor: Visitor) -> None:
    visitor.switch_to(str(GAME))
    visitor.button("Offer").click()
    wait_for_answer(visitor)
    visitor.button("Accept").click()
    visitor.button("Play again").hover()
    click_again(visitor)
    visitor.button("Pin").click()  # a game that goes on has no such button
    visitor.button("Unpin").wait_for()
    assert "The charts call you “candidate”." in visitor.text
    assert "close at salary = 51,000 euros" in visitor.text


def test_a_double_tap_on_a_toggle_counts_once(phone_visitor: Visitor) -> None:
    phone_visitor.switch_to(RUN)
    title = phone_visitor.page.locator(".accord-properties summary")
    title.scroll_into_view_if_needed()
    box = title.bounding_box()
    session = phone_visitor.context.new_cdp_session(phone_visitor.page)
    now = phone_visitor.page.evaluate("() => Date.now() / 1000")
    # The touches carry their own times, so that they form a double tap on any machine.
    for start in (now, now + 0.15):
        touch = {"x": box["x"] + 40, "y": box["y"] + 8}
        session.send(
            "Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [touch], "timestamp": start}
        )
        session.send(
            "Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": [], "timestamp": start + 0.04}
        )
    phone_visitor.press("Step")
    assert phone_visitor.page.locator(".accord-properties[open]").count() == 1


def test_a_double_click_pins_a_run_but_makes_two_steps(visitor: Visitor) -> None:
    visitor.switch_to(RUN)
    visitor.button("Pin").click()
    visitor.button("Unpin").hover()
    click_again(visitor)
    visitor.press("Step")
    click_again(visitor)
    visitor.wait_for_step(2)
    assert visitor.button("Unpin").is_visible()
