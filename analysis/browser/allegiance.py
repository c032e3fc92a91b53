"""Allegiance: the same run, in which one more party is a traitor, or one traitor is honest.

If the traitors have different conducts, a new one gets the most common of them. If there are more traitors than the
protocol tolerates, the run gets `allow_below_bound`. Nodes cannot be chosen if the conduct picks its own victims, as
`hunting` does.
"""

from statistics import mode
from typing import Any

from ...agents.conducts._several import Several
from ...agents.conducts.named import Named
from ...core.errors import InputError
from ...experiments.user_code.model_types import has_network
from ...models.placements.given import Given
from ..subjects.mesa_model import is_society
from ..subjects.opinions import traitors_of
from .controls import changed
from .diagram import is_drawable
from .playback import Playback
from .scene_limits import open_changed_run
from .traitor_settings import choose_acting_conduct
lazy from ...models.agreement import AgreementModel
lazy from ...models.scenario import Scenario

__all__ = ["can_turn_nodes", "explain_traitor_limit", "list_traitors", "turn_node"]


def can_turn_nodes(playback: Playback) -> bool:
    """Return whether users can choose the traitors of a run. An adaptive conduct chooses them itself."""
    scenario = playback.scenario
    has_places = (
        "traitors" in scenario.count_traitors_by_parameter() and "placement" in type(scenario).model_fields
    )
    if playback.is_secret or not has_places or getattr(playback.model, "network", None) is None:
        return False
    if is_society(playback.model) and playback.model.has_turnover:  # the picture no longer shows the start
        return False
    conduct = getattr(scenario, "conduct", None)
    return is_drawable(playback.model) and not getattr(conduct, "adaptive", False)


def list_traitors(playback: Playback) -> list[int]:
    """Return the traitors among the nodes of the network, and thus no faulty clients."""
    model = playback.model
    if not has_network(model):
        return []
    placed = model.traitors if is_society(model) else traitors_of(model)  # a society can move them later
    return [node for node in placed.tolist() if node < model.network.n]


def turn_node(playback: Playback, node: int) -> Playback:
    """Return the start of the run in which a node has changed sides. The seed and the other traitors stay.

    Raises InputError if the model refuses these traitors.
    """
    with playback.lock:
        assert has_network(playback.model)
        if node not in range(playback.model.network.n):
            raise InputError(f"node={node!r} is not in the network", "choose one of its nodes")
        traitors = list_traitors(playback)
        if node in traitors:
            traitors.remove(node)
        else:
            traitors.append(node)
        settings = _seat_traitors(playback.model, playback.scenario, traitors)

    try:
        return _open_run(playback, settings)
    except InputError as error:
        if "allow_below_bound" not in dict(error.changes):
            raise
        # whoever adds one traitor too many wants to see the protocol fail
        return _open_run(playback, settings | {"allow_below_bound": True})


def explain_traitor_limit(playback: Playback) -> str:
    """Return why no further node can become a traitor. The text is empty if one can."""
    edits = {"traitors": str(len(list_traitors(playback)) + 1)}
    if hasattr(playback.scenario, "allow_below_bound"):
        edits["allow_below_bound"] = "true"
    if isinstance(getattr(playback.scenario, "conduct", None), Several):  # it fixes the number itself
        edits["conduct"] = str(playback.scenario.default_of("conduct"))
    try:
        changed(playback.scenario, edits)
    except InputError as error:
        return f"No further node can become a traitor: {error}."
    return ""


def _seat_traitors(model: AgreementModel, scenario: Scenario, traitors: list[int]) -> dict[str, Any]:
    """Return all settings of the run with these traitors."""
    assert has_network(model)
    settings: dict[str, Any] = scenario.as_given_for(["traitors"]) | scenario._collect_held_defaults(
        ["conduct"]
    )
    settings["traitors"] = len(traitors)
    settings.pop("placement", None)

    conduct = getattr(scenario, "conduct", None)
    if isinstance(conduct, Several):
        names = model.network.node_labels
        by_node = conduct.copy_for_nodes(names, getattr(model, "node_roles", ())).by_node
        present = [str(own) for own in by_node if own]
        usual = mode(present or [str(scenario.default_of("conduct"))])
        by_name = {names[node]: str(by_node[node] or usual) for node in traitors}
        if len(set(by_name.values())) > 1:
            return settings | {"conduct": Named.given(by_name)}
        settings["conduct"] = next(iter(by_name.values()), usual)

    if traitors:
        settings["placement"] = Given.at(traitors, model.network)
    return settings


def _open_run(playback: Playback, settings: dict[str, Any]) -> Playback:
    scenario = type(playback.scenario)(**settings)
    if acting := choose_acting_conduct(scenario):
        scenario = scenario.but(**acting)
    return open_changed_run(playback, scenario, playback.address.seed)
