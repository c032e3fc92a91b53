"""Playing, pausing and going back, also with two users at the same time."""

import pytest

from .visitor import Visitor

RUN = "/?model=averaging&traitors=3&seed=1"


@pytest.mark.heavy
def test_a_run_plays_to_its_end_and_no_further(visitor: Visitor) -> None:
    visitor.switch_to(f"{RUN}&max_steps=4")
    visitor.button("Play").click()
    visitor.wait_for_step(4)
    visitor.button("Play").wait_for()
    assert not visitor.running
    assert "at limit" in visitor.page.inner_text(".accord-step")
    visitor.press("Play")  # plays the run again
    visitor.page.wait_for_selector(".accord-step .ended")
    visitor.press("Reset")
    visitor.wait_for_step(0)
    assert visitor.running


@pytest.mark.heavy
def test_an_earlier_step_is_repeated_exactly(visitor: Visitor) -> None:
    visitor.switch_to(RUN)
    seen = []
    for _ in range(4):
        seen.append((visitor.step, visitor.charts, visitor.verdicts))
        visitor.press("Step")
    assert len({str(charts) for _, charts, _ in seen}) == 4
    for before in reversed(seen):
        visitor.press("Back")
        assert (visitor.step, visitor.charts, visitor.verdicts) == before
    visitor.press("Step")
    assert (visitor.step, visitor.charts, visitor.verdicts) == seen[1]


@pytest.mark.heavy
def test_a_click_on_a_property_goes_to_its_step(visitor: Visitor) -> None:
    visitor.switch_to(f"{RUN}&step=6")
    visitor.page.locator(".accord-properties summary").click()
    with visitor.next_frame():
        visitor.page.locator(".accord-property", has_text="violated at step 1").click()
    assert visitor.step == 1
    assert any("violated at step 1" in text for text in visitor.verdicts)
    visitor.press("Back")
    assert not any("violated" in text for text in visitor.verdicts)


@pytest.mark.heavy
def test_play_goes_on_until_pause_and_disturbs_no_other_visitor(visitor: Visitor, another: Visitor) -> None:
    visitor.switch_to(RUN)
    another.switch_to("/?model=generals&seed=2")
    visitor.button("Play").click()
    theirs = another.charts, another.verdicts
    visitor.wait_until_past(2)
    assert (another.charts, another.verdicts) == theirs
    another.press("Step")
    visitor.wait_until_past(4)
    assert another.step == 1
    another.type("seed", "3")
    another.wait_for_step(0)
    visitor.button("Pause").click()
    visitor.button("Play").wait_for()
    paused = visitor.step
    assert paused >= 4
    visitor.press("Step")
    visitor.wait_for_step(paused + 1)
    assert visitor.control("seed").input_value() == "1"
