"""The buttons above a run open the same run with one other setting."""

from collections.abc import Callable
from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import FIRST, named, scenes_of, views_in
from accord.analysis.browser.switch_values import SWITCHES
from accord.analysis.browser.switches import Switches, find_switched_scene
from accord.models import PriceLedger, models


def buttons(every: Callable[[], list[Any]]) -> dict[str, Any]:
    return {widget.children[0]: widget for widget in every() if getattr(widget, "tag", "") == "button"}


def test_every_button_of_the_first_scene_opens_a_run_with_36_servers(rendered: Callable[..., Any]) -> None:
    scene, shown = named(FIRST[0]), list[Playback]()
    offered = buttons(rendered(Switches(Playback(PriceLedger, scene.side.address), shown.append)))
    pressed = [text for text, button in offered.items() if button.attributes["aria-pressed"] == "true"]
    assert pressed == ["Quorum", "Grid", "6"]
    assert offered["Barabási-Albert"].attributes["title"] == "network=barabasi-albert(n=36, m=2)"
    assert tuple(switch.field for switch in SWITCHES["price-ledger"]) == scene.settings
    for button in offered.values():
        button.fire_event("click", {})
    assert len({str(run.address) for run in shown}) == len(offered) - len(pressed)
    assert {(run.model.network.n, run.address.seed) for run in shown} == {(36, scene.side.run.seed)}
    assert scene.counterpart.address in [run.address for run in shown]


@pytest.mark.parametrize("model", ["averaging", "generals", "market", "servers"])
def test_every_switch_keeps_the_picture_of_the_network(model: str, rendered: Callable[..., Any]) -> None:
    scene = scenes_of(model)[0]
    shown = list[Playback]()
    offered = buttons(rendered(Switches(Playback(models[model], scene.side.address), shown.append)))
    for button in offered.values():
        button.fire_event("click", {})
    assert len(shown) == len(offered) - len(SWITCHES[model])
    for run in shown:
        view = views_in(find_switched_scene(run), run.model)[0]
        run.go(2)
        assert view.title == scene.picture
        assert len(view(run)["nodes"]) == run.model.network.n


def test_a_value_that_does_not_fit_the_other_settings_is_explained(rendered: Callable[..., Any]) -> None:
    playback, shown = (
        Playback(PriceLedger, Address("price-ledger", {"network": "petersen"})),
        list[Playback](),
    )
    every = rendered(Switches(playback, shown.append))
    assert buttons(every)["18"].attributes["aria-disabled"] == "true"
    buttons(every)["18"].fire_event("click", {})
    assert not shown
    assert any("traitors=18" in str(getattr(widget, "children", "")) for widget in every())


def test_a_number_of_traitors_replaces_the_clicked_nodes(rendered: Callable[..., Any]) -> None:
    address = Address("price-ledger", {"traitors": "1", "placement": "given(nodes=[4])"})
    shown = list[Playback]()
    buttons(rendered(Switches(Playback(PriceLedger, address), shown.append)))["9"].fire_event("click", {})
    assert len(shown[0].model.traitors) == 9


def test_a_click_changes_the_latest_run_even_before_the_page_shows_it(rendered: Callable[..., Any]) -> None:
    runs = [Playback(PriceLedger, named(FIRST[0]).side.address)]
    offered = buttons(rendered(Switches(runs[0], runs.append, get_latest=lambda: runs[-1])))
    for text in ("9", "Barabási-Albert", "6"):
        offered[text].fire_event("click", {})
    assert [(run.scenario.traitors, run.model.network.m) for run in runs[1:]] == [(9, 60), (9, 68), (6, 68)]


@pytest.mark.parametrize(
    ("name", "change"),
    [("defaulting-hub", {"procedure": "single-text"}), ("defaulting-neighbours", {"traitors": "8"})],
)
def test_a_link_from_a_former_opening_scene_keeps_its_picture(name: str, change: dict[str, str]) -> None:
    run = named(name).side.run
    playback = Playback(models[run.model], Address(run.model, {**run.settings, **change}, run.seed))
    assert find_switched_scene(playback) is named(name)
