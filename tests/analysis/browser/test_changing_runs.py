"""The controls outlive a run, but a change must not depend on what the user has tried before."""

from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import ipyvuetify as vw
import pytest
import solara
from accord.analysis.browser.address import Address
from accord.analysis.browser.control_panel import ControlPanel
from accord.analysis.browser.opening import Opening, use_opening
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.settings import Habits
from accord.models import Averaging


def start_run(traitors: int) -> Playback:
    return Playback(Averaging, Address("averaging", {"network": "ring(n=8)", "traitors": str(traitors)}))


def test_restoring_a_value_removes_the_error(rendered: Callable[..., Any]) -> None:
    widgets = rendered(ControlPanel(start_run(1), lambda playback: None))
    for text, has_error in (("99", True), ("1", False)):
        (field,) = (widget for widget in widgets() if getattr(widget, "label", "") == "Number of traitors")
        field.fire_event("finished", {"detail": text})
        assert any(isinstance(widget, vw.Alert) for widget in widgets()) is has_error


def test_a_link_to_a_skipped_run_makes_it_the_latest(
    rendered: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(solara, "use_router", lambda: SimpleNamespace(push=lambda link: None))
    first, skipped, last = map(start_run, (1, 2, 3))
    address = solara.reactive(first.address)
    openings = list[Opening]()

    @solara.component
    def Page() -> None:
        openings.append(use_opening(Averaging, address.value, Habits(), plays=False))
        solara.Text("run")

    rendered(Page())
    openings[-1].show(skipped)
    openings[-1].show(last)
    address.set(last.address)
    address.set(skipped.address)
    assert openings[-1].get_latest().scenario.traitors == 2
