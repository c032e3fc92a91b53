"""The values of the buttons above a run. Comparisons propose the same networks and numbers of traitors."""

from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

from ...core.errors import InputError
from ...core.parameters import get_public_name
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
    """A row of buttons for one field of a scenario. `values` has the value of each button, by its text."""

    label: str
    field: str
    values: Mapping[str, str]


MIN_NODES = 7  # on fewer nodes, the topologies hardly differ
_SMALL_WORLD = "watts-strogatz(n={n}, k=4, p=0.2)"
_COMPLETE = "complete(n={n})"
_WHEEL = "wheel(n={n})"
_STAR = "star(n={n})"
_RING = "ring(n={n})"

_VALUES: dict[str, dict[str, tuple[str, ...]]] = {
    "price-ledger": {
        "mechanism": (),
        "network": (
            "circulant(n=36, offsets=[1, 2])",
            "grid(rows=6, columns=6)",
            "torus(rows=6, columns=6)",
            "watts-strogatz(n=36, k=4, p=0.2)",
            "barabasi-albert(n=36, m=2)",
        ),
        "traitors": ("0", "1", "3", "6", "9", "12", "18"),
    },
    "negotiation": {
        "procedure": ("alternating-offers", "monotonic-concession"),
        "network": (_SMALL_WORLD, _WHEEL, _STAR, _RING),
        "traitors": ("0", "1", "2", "3", "6", "9"),
    },
    "market": {
        "institution": ("continuous-double-auction", "call-auction(price_rule=pairs)", "posted-prices"),
        "network": (_COMPLETE, _SMALL_WORLD, _STAR, _RING),
        "traitors": ("0", "1", "2", "4", "8"),
        "escrow": ("false", "true"),
    },
    "averaging": {
        "rule": ("linear", "median", "trimmed-mean", "w-msr"),
        "network": (_COMPLETE, "random-regular(n={n}, d=6)", _STAR, _RING),
        "traitors": ("0", "1", "2", "4"),
    },
    "generals": {
        "protocol": ("bracha", "phase-king", "dolev-strong", "flood-set"),
        "network": (_COMPLETE, _WHEEL, _STAR, _RING),
        "traitors": ("0", "1", "2", "3"),
    },
    "servers": {
        "protocol": ("raft", "pbft", "hotstuff"),
        "network": (_COMPLETE, _WHEEL, _STAR, _RING),
        "traitors": ("0", "1", "2", "3"),
    },
}
SWITCHES = {
    model: tuple(
        Switch(field, field, dict(zip(values, values, strict=True))) for field, values in rows.items()
    )
    for model, rows in _VALUES.items()
}
"""The buttons of each core model, with the names in code. A switch without values offers its whole catalogue.

Topologies keep the run's size `{n}`; those of `price-ledger` have 36 servers.
"""


def list_button_mechanisms(scenario: Scenario, field: str) -> list[str]:
    """Return the procedures or institutions that the buttons offer; none without a network."""
    return _list_button_values(scenario, field) if field in ("procedure", "institution") else []


def list_button_traitors(scenario: Scenario) -> list[str]:
    """Return the numbers of traitors that the buttons offer; none without a network."""
    return _list_button_values(scenario, "traitors")


def _list_button_values(scenario: Scenario, field: str) -> list[str]:
    model = next((name for name in SWITCHES if type(scenario) is models[name].Scenario), None)
    if model is None or getattr(scenario, "network", None) is None:
        return []
    return list(_VALUES[model].get(field, ()))


def list_button_networks(scenario: Scenario, nodes: int) -> list[Topology]:
    """Return the networks of a model's buttons, as far as they exist with this number of nodes."""
    if nodes < MIN_NODES:
        return []

    networks = []
    for text in _list_button_values(scenario, "network"):
        with suppress(InputError):  # for example, a complete network can be too large for the browser
            network = topologies.choose(text.format(n=nodes))
            if "n" in type(network).model_fields:
                networks.append(network.but(n=nodes))
            elif network.size and network.size[0] == nodes:
                networks.append(network)
    return networks


def name_networks(scenario: Scenario, levels: list[str]) -> list[str]:
    """Return the networks of a comparison. Those of buttons have no parameters, unless this would hide a difference.

    >>> name_networks(models["price-ledger"].Scenario(), ["barabasi-albert(n=36, m=2)", "ring(n=36)"])
    ['barabasi-albert', 'ring(n=36)']
    """
    networks = {}
    for level in levels:
        with suppress(InputError):  # a level can also be None, or a value of the user's own model
            networks[level] = topologies.choose(level)
    sizes = {int(network.size[0]) for network in networks.values() if network.size}
    kinds = {type(network) for network in networks.values()}
    if len(sizes) != 1 or len(kinds) < len(networks):
        return levels

    of_buttons = list_button_networks(scenario, sizes.pop())
    names = {str(network): get_public_name(type(network)) for network in of_buttons}
    return [names.get(str(networks.get(level)), level) for level in levels]
