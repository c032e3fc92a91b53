"""In the scenes of the core models, no enabled control ends in an error or in a conduct without effect."""

from collections.abc import Callable
from typing import Any

import pytest
from accord.analysis.browser.allegiance import can_turn_nodes, explain_traitor_limit, list_traitors, turn_node
from accord.analysis.browser.controls import changed, controls
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import Scene, scenes
from accord.analysis.browser.small_sweep import SmallSweep
from accord.analysis.browser.suggested_levels import suggest_levels
from accord.analysis.browser.switches import Switches
from accord.analysis.browser.traitor_settings import explain_idle_comparison
from accord.analysis.reports.catalogue_entries import CORE_MODELS
from accord.core.errors import InputError
from accord.models.catalogue import models

SCENES = [scene for scene in scenes().values() if scene.side.run.model in CORE_MODELS]


def select_idle(sentences: list[Any]) -> list[str]:
    return [text for text in map(str, sentences) if text.startswith("conduct") and "no effect" in text]


def press_switches(playback: Playback, rendered: Callable[..., Any]) -> list[str]:
    shown: list[Playback] = []
    faults = []
    for widget in rendered(Switches(playback, shown.append))():
        if getattr(widget, "tag", "") != "button" or widget.attributes["aria-pressed"] == "true":
            continue
        if "aria-disabled" in widget.attributes:
            assert widget.attributes["title"]
            continue
        widget.fire_event("click", {})
        if shown:
            faults += select_idle(shown.pop().scenario.list_all_cautions())
        else:
            faults.append(f"{widget.children} opens no run")
    return faults


def plan_comparisons(playback: Playback) -> list[str]:
    faults = []
    for control in controls(playback.scenario):
        if control.path == "max_steps" or explain_idle_comparison(playback.scenario, [control.path]):
            continue
        varied = {control.path: suggest_levels(control, playback.scenario)}
        try:
            found = select_idle(SmallSweep(playback, varied, 1).warnings)
        except InputError as error:
            faults.append(f"{varied}: {error}")
            continue
        # a run keeps its conduct for the next click when its last traitor turns honest
        if list_traitors(playback) or control.path.startswith(("traitor", "conduct")):
            faults += [f"{varied}: {fault}" for fault in found]
    return faults


# a page shows cautions, such as that of a defence without traitors, and still opens the run
@pytest.mark.heavy_except("random-traders")
@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
@pytest.mark.parametrize("scene", SCENES, ids=lambda scene: scene.name)
def test_all_controls_work_before_and_after_a_click(scene: Scene, rendered: Callable[..., Any]) -> None:
    first = Playback(models[scene.side.run.model], scene.side.address)
    runs = [first]
    if can_turn_nodes(first):
        honest = set(range(first.model.network.n)) - set(list_traitors(first))
        enabled = list_traitors(first) if explain_traitor_limit(first) else honest
        runs.append(turn_node(first, max(enabled)))

    faults = []
    for run in runs:
        faults += select_idle(run.scenario.list_all_cautions())
        faults += press_switches(run, rendered)
        faults += plan_comparisons(run)
    assert not faults, "\n".join(faults)


def test_another_network_drops_named_nodes_but_keeps_roles() -> None:
    edits = {"network": "star(n=22)"}
    market = models["market"].Scenario
    by_node = market(network="ring(n=22)", conduct="{0: bluff, 3: breach, 4: breach}")
    assert changed(by_node, edits) == market(traitors=3, conduct="breach", **edits)
    by_role = market(network="ring(n=22)", conduct="{buyer: bluff}")
    assert str(changed(by_role, edits).conduct) == "{buyer: bluff}"


@pytest.mark.parametrize(("nodes", "graphs"), [(2, 1), (3, 2), (4, 3)])
def test_a_graph_is_suggested_under_one_name(nodes: int, graphs: int) -> None:
    scenario = models["negotiation"].Scenario(network=f"complete(n={nodes})")
    (network,) = [control for control in controls(scenario) if control.path == "network"]
    assert suggest_levels(network, scenario).count("(") == graphs
