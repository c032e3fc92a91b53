from collections.abc import Callable
from sys import maxsize
from typing import Any

import ipyvuetify as vw
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.length import Length
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.together import Together
from accord.analysis.browser.transport import Tools, Transport
from accord.models.catalogue import models


@pytest.fixture
def buttons(rendered: Callable[..., Any]) -> Callable[..., tuple[dict[str, Any], list[Any], Playback]]:
    def made(step: int, playing: bool = False) -> tuple[dict[str, Any], list[Any], Playback]:
        playback = Playback(models["averaging"], Address("averaging", {"max_steps": "9"}, step=step))
        asked: list[Any] = []
        pause, play = (lambda text=text: asked.append(text) for text in ("pause", "play"))
        runs = Together(playback)
        every = rendered(
            Transport(
                playback, runs, 0, pause if playing else None, play, 5, asked.append, asked.append, Length()
            )
        )()
        named = {each.attributes["aria-label"]: each for each in every if isinstance(each, vw.Btn)}
        return named, asked, playback

    return made


@pytest.mark.parametrize(
    ("name", "asked"), [("Reset", 0), ("Back", 3), ("Step", 5), ("To the end", maxsize), ("Play", "play")]
)
def test_each_button_goes_to_its_step(buttons: Any, name: str, asked: object) -> None:
    named, told, _ = buttons(step=4)
    named[name].click()
    assert told == [asked]


def test_the_link_opens_the_present_step(rendered: Callable[..., Any]) -> None:
    playback = Playback(models["averaging"], Address("averaging", {"max_steps": "9"}, step=4))
    links = [getattr(each, "text", None) for each in rendered(Tools(playback, 0, False, lambda: None))()]
    assert "/?model=averaging&max_steps=9&step=4" in links


def test_buttons_are_disabled_at_both_ends(buttons: Any) -> None:
    first, _, _ = buttons(step=0)
    last, _, _ = buttons(step=9)
    assert {name for name, each in first.items() if each.disabled} == {"Reset", "Back"}
    assert {name for name, each in last.items() if each.disabled} == {"Step", "To the end"}


def test_play_at_the_end_starts_again(buttons: Any) -> None:
    named, told, _ = buttons(step=9)
    named["Play"].click()
    assert told == [0, "play"]


def test_a_playing_run_can_be_paused(buttons: Any) -> None:
    named, told, _ = buttons(step=2, playing=True)
    assert "Play" not in named
    named["Pause"].click()
    assert told == ["pause"]
