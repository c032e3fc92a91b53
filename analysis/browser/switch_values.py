"""The values of the buttons above a run. Comparisons propose the same networks, under the same names."""

from collections.abc import Mapping
from contextlib import suppress
from types import MappingProxyType
from typing import NamedTuple

from ...core.errors import InputError
from ...models.catalogue import models
from ...models.networks.topologies import Topology, topologies
from ...models.scenario import Scenario

__all__ = [
    "MIN_NODES",
    "SWITCHES",
    "Switch",
    "list_button_mechanisms",
    "list_button_networks",
    "list_button_traitors",
    "name_networks",
]


class Switch(NamedTuple):
    """A row of buttons for one field of a scenario. `values` has the value of each button, by its text.

    Without `values`, the row has a button for each entry of the field's catalogue.
    """

    label: str
    field: str
    values: Mapping[str, str] = MappingProxyType({})


_TOPOLOGIES = {
    "Complete": "complete(n={n})",
    "Regular": "random-regular(n={n}, d=6)",
    "Small world": "watts-strogatz(n={n}, k=4, p=0.2)",
    "Wheel": "wheel(n={n})",
    "Star": "star(n={n})",
    "Ring": "ring(n={n})",
}
MIN_NODES = 7  # on fewer nodes, the topologies hardly differ


def _offer_topologies(*names: str) -> Switch:
    return Switch("Topology", "network", {name: _TOPOLOGIES[name] for name in names})


def _offer_traitors(*counts: int) -> Switch:
    return Switch("Traitors", "traitors", {str(count): str(count) for count in counts})


SWITCHES = {
    "price-ledger": (
        Switch("Mechanism", "mechanism"),
        Switch(
            "Topology",
            "network",
            {
                "Ring lattice": "circulant(n=36, offsets=[1, 2])",
                "Grid": "grid(rows=6, columns=6)",
                "Torus": "torus(rows=6, columns=6)",
                "Small world": "watts-strogatz(n=36, k=4, p=0.2)",
                "Scale-free": "barabasi-albert(n=36, m=2)",
            },
        ),
        _offer_traitors(0, 1, 3, 6, 9, 12, 18),
    ),
    "negotiation": (
        Switch(
            "Mechanism",
            "procedure",
            {
                "Alternating offers": "alternating-offers",
                "Monotonic concession": "monotonic-concession",
            },
        ),
        _offer_topologies("Small world", "Wheel", "Star", "Ring"),
        _offer_traitors(0, 1, 2, 3, 6, 9),
    ),
    "market": (
        Switch(
            "Mechanism",
            "institution",
            {
                "Double auction": "continuous-double-auction",
                "Call auction": "call-auction(price_rule=pairs)",
                "Posted prices": "posted-prices",
            },
        ),
        _offer_topologies("Complete", "Small world", "Star", "Ring"),
        _offer_traitors(0, 1, 2, 4, 8),
    ),
    "averaging": (
        Switch(
            "Mechanism",
            "rule",
            {"Mean": "linear", "Median": "median", "Trimmed mean": "trimmed-mean", "W-MSR": "w-msr"},
        ),
        _offer_topologies("Complete", "Regular", "Star", "Ring"),
        _offer_traitors(0, 1, 2, 4),
    ),
    "generals": (
        Switch(
            "Mechanism",
            "protocol",
            {
                "Bracha": "bracha",
                "Phase king": "phase-king",
                "Dolev-Strong": "dolev-strong",
                "Flood set": "flood-set",
            },
        ),
        _offer_topologies("Complete", "Wheel", "Star", "Ring"),
        _offer_traitors(0, 1, 2, 3),
    ),
    "servers": (
        Switch("Mechanism", "protocol", {"Raft": "raft", "PBFT": "pbft", "HotStuff": "hotstuff"}),
        _offer_topologies("Complete", "Wheel", "Star", "Ring"),
        _offer_traitors(0, 1, 2, 3),
    ),
}
"""The switches of the core models. Topologies keep the run's size `{n}`; those of `price-ledger` have 36 servers."""


def list_button_mechanisms(scenario: Scenario, field: str) -> list[str]:
    """Return the procedures or institutions that the buttons offer; none without a network."""
    if getattr(scenario, "network", None) is None:
        return []
    for model in ("negotiation", "market"):
        mechanisms = SWITCHES[model][0]
        if mechanisms.field == field and type(scenario) is models[model].Scenario:
            return list(mechanisms.values.values())
    return []


def list_button_traitors(scenario: Scenario) -> list[str]:
    """Return the numbers of traitors on the buttons of a negotiation, where a lie that pays for few can harm many."""
    if type(scenario) is not models["negotiation"].Scenario:
        return []
    (switch,) = (switch for switch in SWITCHES["negotiation"] if switch.field == "traitors")
    return list(switch.values.values())


def list_button_networks(scenario: Scenario, nodes: int) -> dict[str, Topology]:
    """Return the networks of a model's buttons by name, as far as they exist with this number of nodes."""
    model = next((name for name in SWITCHES if type(scenario) is models[name].Scenario), None)
    if model is None or nodes < MIN_NODES:
        return {}

    (switch,) = (switch for switch in SWITCHES[model] if switch.field == "network")
    networks = {}
    for name, text in switch.values.items():
        with suppress(InputError):  # for example, a complete network can be too large for the browser
            network = topologies.choose(text.format(n=nodes))
            if "n" in type(network).model_fields:
                networks[name] = network.but(n=nodes)
            elif network.size and network.size[0] == nodes:
                networks[name] = network
    return networks


def name_networks(scenario: Scenario, levels: list[str]) -> list[str]:
    """Return the networks of a comparison under the names of their buttons, unless these would hide unequal sizes.

    >>> name_networks(models["price-ledger"].Scenario(), ["barabasi-albert(n=36, m=2)", "barabasi-albert(n=36)"])
    ['Scale-free', 'barabasi-albert(n=36)']
    """
    networks = {}
    for level in levels:
        with suppress(InputError):  # a level can also be None, or a value of the user's own model
            networks[level] = topologies.choose(level)
    sizes = {int(network.size[0]) for network in networks.values() if network.size}
    if len(sizes) != 1:
        return levels

    names = {str(network): name for name, network in list_button_networks(scenario, sizes.pop()).items()}
    return [names.get(str(networks.get(level)), level) for level in levels]
