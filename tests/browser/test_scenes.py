"""Scenes in a real browser: the first page, playing, the answer, and the way to the next scene."""

import pytest
from accord.analysis.browser.scenes import FIRST, named

from .visitor import Visitor


@pytest.mark.heavy
def test_the_first_page_leads_to_a_scene_that_plays(visitor: Visitor) -> None:
    visitor.goto("/")
    cards = visitor.page.locator(".accord-scenes .accord-card")
    visitor.wait(
        "number => [...document.querySelectorAll('.accord-scenes .accord-chart')]"
        ".filter(each => each.querySelector('canvas')).length === number",
        len(FIRST),
    )
    assert cards.count() == len(FIRST) + 1  # and the game
    scene = named("bridge-person")
    cards.filter(has_text=scene.title).click()
    visitor.wait_until_drawn()
    visitor.wait_until_past(2)
    assert scene.question in visitor.text
    visitor.page.get_by_text(scene.explains).wait_for()  # after some seconds, the page explains what happened
    visitor.page.get_by_role("link", name="Change one thing: Let somebody inside").click()
    visitor.page.get_by_text("The question of the first run was").wait_for()
    visitor.wait_until_past(2)
    earlier = [each for title, each in visitor.charts.items() if title == "Opinions over time"]
    assert "Earlier run" in earlier[0]


@pytest.mark.heavy
def test_a_model_opens_with_its_first_scene(visitor: Visitor) -> None:
    visitor.switch_to("/?model=locks")
    assert named("two-threads-one-room").title in visitor.text
    visitor.wait_until_past(1)
    assert "lock=check-then-set" in visitor.page.url


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("scene", "title"),
    [
        ("majority-or-all", "Proposals"),
        ("deadlock-chance", "Rounds"),
        ("one-silent-country", "Votes"),
        ("lost-disk", "Logs"),
        ("old-news", "Logs"),
        ("three-liars-no-harm", "Merkle proof"),
        ("shard-falls", "Shards"),
        ("slow-bitcoin", "Ledger"),
        ("slanderers-ban", "Accusations"),
    ],
)
def test_special_views_are_drawn(visitor: Visitor, scene: str, title: str) -> None:
    visitor.switch_to(f"{named(scene).side.address.at(named(scene).step)}")
    assert next(iter(visitor.charts)) == title


@pytest.mark.heavy
def test_a_short_run_plays_message_by_message(visitor: Visitor) -> None:
    visitor.switch_to(f"{named('three-generals').side.address.at(1)}")
    first = visitor.charts["Messages in flight"]
    with visitor.next_frame():
        visitor.button("Play").click()
    visitor.wait(
        "before => JSON.stringify([...document.querySelectorAll('.accord-chart')]"
        ".find(each => each.accordChart.name === 'Messages in flight').accordChart.whole) !== before",
        first,
    )
    assert visitor.step == 1


@pytest.mark.heavy
def test_the_first_scene_offers_its_three_settings_without_a_menu(visitor: Visitor) -> None:
    visitor.switch_to(named(FIRST[0]).path)
    visitor.wait_until_past(2)
    assert "False price" in visitor.charts["Spreading prices"]
    visitor.wait_until_inside(".accord-switches button", 1280, 400)
    for text in ("Merkle proofs", "Barabási-Albert", "3"):
        visitor.button(text).click()
        visitor.page.get_by_role("button", name=text, exact=True, pressed=True).wait_for()
    visitor.wait_until_past(2)  # the changed run plays at once
    assert "mechanism=merkle&network=barabasi-albert(n=36,%20m=2)&traitors=3&" in visitor.page.url
    assert "0 % false" in visitor.charts["Shares of entries"]
    assert visitor.button("Settings").get_attribute("aria-expanded") == "false"
