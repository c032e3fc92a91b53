"""Scrolling on a phone: a link opens its page at the top, and a changed setting does not move the page."""

import pytest

from .visitor import Visitor


def _get_top(visitor: Visitor) -> float:
    return visitor.boxes(".accord-header")[0]["y"]


@pytest.mark.heavy
@pytest.mark.parametrize("card", [".accord-card:has-text('A true and a false price')", ".accord-game"])
def test_a_card_opens_its_page_at_the_top(phone_visitor: Visitor, card: str) -> None:
    phone_visitor.goto("/")
    link = phone_visitor.page.locator(card).first
    link.evaluate("link => link.scrollIntoView({ behavior: 'instant' })")
    assert _get_top(phone_visitor) < 0
    link.tap()
    phone_visitor.wait_until_drawn()
    assert _get_top(phone_visitor) == 0


@pytest.mark.heavy
def test_a_setting_keeps_the_place_and_a_link_of_a_run_does_not(phone_visitor: Visitor) -> None:
    page = phone_visitor.page
    phone_visitor.switch_to("/?scene=lost-disk&step=53")
    page.get_by_role("button", name="Make honest").tap()
    link = page.get_by_role("link", name="Back to the first run")
    link.wait_for()
    assert _get_top(phone_visitor) < 0

    link.tap()
    link.wait_for(state="detached")
    assert _get_top(phone_visitor) == 0
