from threading import Event

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.length import last_step
from accord.analysis.browser.playback import Playback
from accord.models import Averaging, Negotiation, models


@pytest.mark.parametrize(
    ("model", "settings"),
    [
        ("averaging", {"network": "petersen"}),
        ("averaging", {"network": "petersen", "traitors": "1"}),
        ("averaging", {"network": "petersen", "rule": "voter"}),
        ("generals", {}),
    ],
)
def test_the_last_step_is_known_before_the_run_gets_there(model: str, settings: dict[str, str]) -> None:
    playback = Playback(models[model], Address(model, settings, step=2))
    last = last_step(playback, Event())
    assert playback.step == 2
    playback.go(10**6)
    assert last == playback.step < 1000


def test_a_large_run_is_not_computed_twice() -> None:
    playback = Playback(Averaging, Address("averaging", {"network": "star(n=600)", "max_steps": "100000"}))
    assert last_step(playback, Event()) == 100_000


def test_a_game_has_no_known_end() -> None:
    assert last_step(Playback(Negotiation, Address("negotiation", {"tactic": "person"})), Event()) == 0
