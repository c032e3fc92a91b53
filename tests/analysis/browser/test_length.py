from threading import Event

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.length import Length, find_length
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
    last, is_guess = find_length(playback, Event())
    assert not is_guess
    assert playback.step == 2
    playback.go(10**6)
    assert last == playback.step < 1000


def test_a_large_run_is_not_computed_twice() -> None:
    playback = Playback(Averaging, Address("averaging", {"network": "star(n=600)", "max_steps": "100000"}))
    assert find_length(playback, Event()) == Length(100_000, is_guess=True)


def test_a_game_has_no_known_end() -> None:
    assert (
        find_length(Playback(Negotiation, Address("negotiation", {"tactic": "person"})), Event()) == Length()
    )
