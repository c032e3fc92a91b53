"""The page says when the tactics get stuck, but does not blame them for a lie."""

from collections.abc import Callable
from sys import maxsize
from typing import Any

import ipyvuetify as vw
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.deadlocks import explain_deadlocks
from accord.analysis.browser.model_page import ModelPage
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.models import Negotiation

STUCK = {"procedure": "monotonic-concession", "tactic": "time-dependent"}


def explain(scene: str, changes: dict[str, str]) -> list[str]:
    run = named(scene).side.run
    settings = {**run.settings, **STUCK, **changes}
    playback = Playback(Negotiation, Address(run.model, settings, run.seed))
    assert explain_deadlocks(playback) == []
    playback.go(maxsize)
    return explain_deadlocks(playback)


@pytest.mark.parametrize(
    ("scene", "changes", "words"),
    [
        ("defaulting-hub", {"traitors": "0"}, "one round without a concession"),
        ("defaulting-hub", {"network": "star(n=12)"}, "one round without a concession"),
        ("defaulting-hub", {"procedure": "single-text"}, "the tactics got stuck"),
        # the session of the two bluffers would fail with any tactic
        ("bluffing-neighbours", {"tactic": "stubborn", "rivals": "stubborn"}, "stuck in 21 sessions"),
        (
            "bluffing-neighbours",
            {"tactic": "micro", "rivals": "micro", "procedure": "alternating-offers"},
            "too little in 21 sessions",
        ),
    ],
)
def test_stuck_tactics_are_reported(scene: str, changes: dict[str, str], words: str) -> None:
    (sentence,) = explain(scene, changes)
    assert words in sentence


@pytest.mark.parametrize("changes", [{"traitors": "9"}, {"conduct": "stubborn"}, {"conduct": "silent"}])
def test_the_tactics_are_not_blamed_for_the_traitors(changes: dict[str, str]) -> None:
    assert explain("bluffing-neighbours", changes) == []


def test_the_warning_appears_when_the_run_ends(rendered: Callable[..., Any]) -> None:
    address = Address("negotiation", STUCK, step=1)
    every = rendered(ModelPage(Negotiation, address))
    assert not any(isinstance(widget, vw.Alert) for widget in every())
    buttons = {(getattr(widget, "attributes", None) or {}).get("aria-label"): widget for widget in every()}
    buttons["Step"].click()
    (alert,) = (widget for widget in every() if isinstance(widget, vw.Alert))
    assert "the tactics got stuck" in alert.children[0]
