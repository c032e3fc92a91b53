"""The page names the limit that has ended a run, and a changed scene gets the model's own limit."""

import pytest
from accord.analysis.browser.scenes import named

from .visitor import Visitor

pytestmark = pytest.mark.heavy

SERVERS = str(named("one-crash-too-many").side.address.at(0))


def finish_run(visitor: Visitor) -> None:
    visitor.button("To the end").click()
    visitor.page.wait_for_selector(".accord-step .ended")


def choose(visitor: Visitor, name: str) -> None:
    visitor.button(name).click()
    visitor.page.get_by_role("button", name=name, exact=True, pressed=True).wait_for()


def wait_for_text(visitor: Visitor, selector: str, text: str) -> None:
    visitor.page.locator(selector, has_text=text).first.wait_for()


def test_a_default_limit_is_named_in_the_sentence_the_tile_and_the_verdict(visitor: Visitor) -> None:
    visitor.switch_to(
        "/?model=averaging&network=ring(n=100)&rule=trimmed-mean(f=0)&traitors=1&conduct=silent"
    )
    finish_run(visitor)
    wait_for_text(
        visitor, ".accord-happened", "At the limit of 1,000 steps, the 99 honest parties do not agree"
    )
    wait_for_text(visitor, ".accord-cost", "at the limit of 1,000 steps")
    wait_for_text(visitor, ".accord-properties summary", "stopped at the limit of 1,000 steps")
    assert "In the end" not in visitor.text


def test_a_limit_of_events_is_named_in_any_model(visitor: Visitor) -> None:
    visitor.switch_to("/?model=registers&max_events=30")
    finish_run(visitor)
    wait_for_text(visitor, ".accord-happened", "The run stopped at the limit of 30 events.")


def test_the_run_without_lies_names_its_limit(visitor: Visitor) -> None:
    visitor.switch_to("/?model=market&traitors=4&conduct=breach&max_steps=2&step=2")
    wait_for_text(visitor, ".accord-deals", "at the limit of 2 steps; without lies: 0 at this limit")


@pytest.mark.parametrize("buttons", [("0", "Raft", "Wheel"), ("0", "HotStuff")])
def test_healthy_servers_serve_all_commands_after_a_change_of_the_scene(
    visitor: Visitor, buttons: tuple[str, ...]
) -> None:
    visitor.switch_to(SERVERS)
    for name in buttons:
        choose(visitor, name)
    visitor.page.wait_for_selector(".accord-step .ended")
    wait_for_text(visitor, ".accord-happened", "In the end, the servers have answered 12 of 12 commands")
    assert "max_steps" not in visitor.page.url
    assert "limit" not in visitor.page.inner_text(".accord-question h2")


def test_a_control_drops_the_limit_of_the_scene_but_not_a_typed_one(visitor: Visitor) -> None:
    visitor.switch_to(SERVERS)
    visitor.type("seed", "5")
    visitor.wait("() => location.search.includes('seed=5') && !location.search.includes('max_steps')")
    visitor.type("max_steps", "75")
    visitor.wait("() => location.search.includes('max_steps=75')")
    choose(visitor, "Raft")
    visitor.wait("() => !location.search.includes('pbft')")
    assert "max_steps=75" in visitor.page.url


def test_a_comparison_of_a_scene_has_the_limit_of_the_model(visitor: Visitor) -> None:
    visitor.switch_to(SERVERS)
    visitor.page.get_by_text("Compare many runs", exact=True).click()
    visitor.page.get_by_label("Runs for each cell").fill("1")
    visitor.button("Run").click()
    wait_for_text(visitor, ".accord-many", "accord sweep servers")
    assert "max_steps=75" not in visitor.page.inner_text(".accord-many")
