"""Everybody can read why a tile seems to contradict its sentence, and the page has words in place of class names."""

import pytest
from accord.analysis.browser.scenes import named

from .visitor import Visitor

pytestmark = pytest.mark.heavy


def open_end(visitor: Visitor, scene: str) -> None:
    visitor.switch_to(str(named(scene).side.address.at(1000)))


def wait_until_seen(visitor: Visitor, text: str) -> None:
    """Wait for a text beside the main picture that is not only for screen readers."""
    visitor.page.locator(
        ".accord-beside :not(.accord-spoken, :has(.accord-spoken))", has_text=text
    ).first.wait_for()


@pytest.mark.parametrize(
    ("scene", "reason"),
    [
        ("lost-disk", "No command counts as served, because two servers had different entries"),
        ("liar-among-servers", "No command counts as served, because a ledger contained a command"),
        ("no-quorum", "Number of unsettled deals 90"),
        ("thieves", "For the efficiency, a stolen unit counts as traded"),
        ("two-treaties", "Nobody gains anything while different treaties are in force"),
    ],
)
def test_the_reason_for_a_tile_is_visible(visitor: Visitor, scene: str, reason: str) -> None:
    open_end(visitor, scene)
    wait_until_seen(visitor, reason)


def test_a_button_adds_escrow_and_the_page_explains_the_efficiency(visitor: Visitor) -> None:
    open_end(visitor, "thieving-neighbours")
    wait_until_seen(visitor, "For the efficiency, a stolen unit counts as traded")
    visitor.page.get_by_role("group", name="Escrow").get_by_role("button", name="Yes").click()
    wait_until_seen(visitor, "With escrow, a broken deal moves neither good nor money")
    assert "Value stolen" not in visitor.text


@pytest.mark.parametrize("scene", ["stubborn-traitor", "bluffing-neighbours", "price-without-market"])
def test_charts_do_not_name_the_classes_of_honest_parties(visitor: Visitor, scene: str) -> None:
    open_end(visitor, scene)
    charts = " ".join(visitor.charts.values())
    assert '"name":"Party"' in charts
    assert not [name for name in ("negotiator", "bargainer", "holder") if name in charts.lower()]
