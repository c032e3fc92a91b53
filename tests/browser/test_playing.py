"""A visitor negotiates in the page."""

import pytest

from .test_accessibility import violations
from .visitor import Visitor

GAME = "/?model=negotiation&domain=pie(steps=10)&deadline=6&tactic=person"


@pytest.mark.heavy
def test_a_visitor_plays_a_game_and_its_address_repeats_it(visitor: Visitor) -> None:
    visitor.switch_to(GAME)
    assert visitor.button("Accept").is_disabled()
    visitor.page.get_by_label("share").select_option("0.8 (0.8 points)")
    visitor.page.get_by_label("your words").fill("<b>Fair?</b>")
    visitor.press("Offer")
    assert visitor.page.inner_text(".accord-offers q") == "<b>Fair?</b>"
    assert [*visitor.charts] == ["Your points"]  # the others would show the rival's preferences
    assert violations(visitor) == {}
    visitor.press("Accept")
    visitor.wait("() => location.search.includes('move=accept')")
    visitor.page.reload()
    visitor.wait_until_drawn()
    assert "you offered share = 0.8" in visitor.text
    assert "Deal in round 2" in visitor.text
    assert "Offer space" in visitor.charts
    visitor.button("Play again").click()
    visitor.wait("() => location.search.includes('rivals=') && !location.search.includes('move=')")
    visitor.wait_for(lambda: "There is no offer yet" in visitor.text)
