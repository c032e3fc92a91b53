"""The levels that "Compare many runs" suggests for a setting."""

from collections.abc import Iterator
from contextlib import suppress
from itertools import islice

import numpy as np

from ...core.errors import InputError
from ...core.text_form import written
from ...models.networks.built import build
from ...models.networks.topologies import Topology, topologies
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .controls import Control, changed
from .switch_values import list_button_mechanisms, list_button_networks, list_button_traitors
from .traitor_settings import explain_idle_conduct

__all__ = ["suggest_levels"]

# these networks exist in most sizes
_NETWORKS = ("watts-strogatz", "barabasi-albert", "complete", "ring", "wheel", "star", "path")
_MAX_NODES_OF_TWINS = 6  # with more nodes, these networks all differ


def suggest_levels(control: Control, scenario: Scenario, *, only_names: bool = False) -> str:
    """Return levels that a user could want to compare, as text. Each fits the other settings of the scenario.

    The present part keeps its parameters, and other networks get its size. These are the networks of the page's
    buttons, if it has any. With `only_names`, parts have no parameters, so that a second setting can vary one.

    >>> from accord.analysis.browser.controls import controls
    >>> from accord.models import Averaging
    >>> scenario = Averaging.Scenario(network="ring(n=4)")
    >>> by_path = {control.path: control for control in controls(scenario)}
    >>> [suggest_levels(by_path[path], scenario) for path in ("network.n", "traitors")]
    ['3,4,5,6', '0,1,2']
    """
    has_parameters = control.kind == "part" and not control.owner and not only_names
    if has_parameters and control.path == "network" and (networks := _propose_button_networks(scenario)):
        return ",".join(networks)

    if control.path == "traitors":
        counts = list_button_traitors(scenario)
        if control.value in counts and all(_fits(scenario, "traitors", count) for count in counts):
            return ",".join(counts)

    levels = _propose_parts(control, scenario) if has_parameters else _list_nearby_levels(control)
    valid = (level for level in levels if _fits(scenario, control.path, level))
    if control.kind == "choice":  # without quotes, a sweep reads the word as None
        valid = (repr(level) if level == "none" else level for level in valid)
    return ",".join(islice(valid, 3 if control.choices else None)) or control.value


def _propose_button_networks(scenario: Scenario) -> list[str]:
    """Return the present network and those of the buttons that fit the scenario; nothing if no button fits."""
    present = getattr(scenario, "network", None)
    if not isinstance(present, Topology):
        return []
    offered = list_button_networks(scenario, _count_nodes(present))
    networks = [network for network in offered if _fits(scenario, "network", written(network))]
    if networks and present not in networks:
        networks.insert(0, present)
    return [written(network) for network in networks]


def _propose_parts(control: Control, scenario: Scenario) -> Iterator[str]:
    """Yield the present part with its parameters, and then those of the buttons, or other entries of its catalogue."""
    present = getattr(scenario, control.path)
    yield written(present)

    buttons = list_button_mechanisms(scenario, control.path)
    mechanisms = [text for text in buttons if text.partition("(")[0] != control.value]
    if any(_fits(scenario, control.path, text) for text in mechanisms):
        yield from mechanisms
        return

    others = _list_nearby_levels(control)[1:]
    networks = [name for name in _NETWORKS if name in others]
    if not (isinstance(present, Topology) or control.path == "network"):
        yield from others
        return

    nodes = _count_nodes(present) if isinstance(present, Topology) else scenario.count_parties()
    seen = [_identify_graph(present, nodes)] if isinstance(present, Topology) else []
    for name in networks:
        with suppress(InputError):  # for example, a complete network can be too large for the browser
            if network := topologies.choose(name).sized(nodes):
                network = network.but(n=nodes)
                graph = _identify_graph(network, nodes)
                if graph not in seen:
                    seen.append(graph)
                    yield written(network)


def _identify_graph(network: Topology, nodes: int) -> str | list[int]:
    """Return the text of a network, or the sorted degrees of a tiny one, which can have several names."""
    if nodes > _MAX_NODES_OF_TWINS:
        return written(network)
    built = build(network, np.random.default_rng(0), changing=True)
    return sorted(np.diff(built.adjacency.indptr).tolist())


def _count_nodes(network: Topology) -> int:
    """Return the number of nodes. For a file or a giant component, only the built network shows it."""
    if network.size and network.sized(int(network.size[0])):
        return int(network.size[0])
    return int(build(network, np.random.default_rng(0), changing=True).n)


def _list_nearby_levels(control: Control) -> list[str]:
    """Return the value of a control and some other values."""
    if control.choices:
        others = [level for level in control.choices if level.lower() != control.value.lower()]
        return [control.value, *others]
    if control.kind == "switch":
        return ["true", "false"]
    if control.path == SHARE:
        return ["0", "0.1", "0.2", "0.3", "0.4"]
    try:
        value = float(control.value)
    except ValueError:
        return [control.value]
    if control.path == "traitors":  # runs without traitors are the baseline
        return [str(round(max(value, 4) * quarter / 4)) for quarter in range(5)]
    if control.kind == "whole":
        first = max(int(value) - 2, int(control.ends[0]) if control.ends else 0)
        return [str(level) for level in range(first, first + 5)]
    return [f"{value * factor:g}" for factor in (0.5, 1, 2)] if value else ["0", "0.5", "1"]


def _fits(scenario: Scenario, path: str, text: str) -> bool:
    """Return whether a value is valid together with the other settings, and does not make the conduct idle."""
    if text == "attribute":  # it needs data of the nodes, which only the built network can confirm
        return False
    try:
        other = changed(scenario, {path: text})
    except InputError:
        return False
    return not explain_idle_conduct(other) or bool(explain_idle_conduct(scenario))
