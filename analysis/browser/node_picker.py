"""The controls that turn a node into a traitor or an honest party."""

from collections.abc import Callable, Iterable

import solara

from ...experiments.user_code.model_types import has_network
from ..labels import party_name
from .allegiance import explain_traitor_limit, list_traitors
from .playback import Playback

__all__ = ["NodePicker"]


@solara.component_vue("node_picker.vue")
def _Picker(names: list[str], traitors: list[int], limit: str, event_turn: Callable[[int], None]) -> None: ...


@solara.component
def NodePicker(playback: Playback, turn: Callable[[int], None]) -> None:
    """Show a menu of the nodes and a button, which do with the keyboard what a click on a node does."""
    model = playback.model
    assert has_network(model)
    names = solara.use_memo(lambda: _name_nodes(model.network.node_labels), [playback])
    limit = solara.use_memo(lambda: explain_traitor_limit(playback), [playback])
    _Picker(names=names, limit=limit, traitors=list_traitors(playback), event_turn=turn)


def _name_nodes(labels: Iterable[object]) -> list[str]:
    """Return the entries of the menu. Only a number gets the word "Node"."""
    return [party_name(str(label), "Node") for label in labels]
