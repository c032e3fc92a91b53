"""Match the parties of an input, such as the units of a dispatch case, to the nodes of a network by name."""

import re
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import replace

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from .everybody import Everybody
from .network import Network

__all__ = ["places", "plain_id", "spelled_like", "with_names"]

_WHOLE = re.compile(r"0*([0-9]{1,40})(?:[.,]0{1,2})?")  # 1.000 could be a thousand


def plain_id(name: str) -> str:
    """Return a whole number without the zeros that programs add to it. Other names do not change.

    >>> plain_id("007"), plain_id("7.0"), plain_id("7.10")
    ('7', '7', '7.10')
    """
    whole = _WHOLE.fullmatch(name)
    return whole[1] if whole else name


def spelled_like(names: Sequence[str], known: Collection[str]) -> list[str]:
    """Return names in the spelling of known names. A number changes only if each side has one spelling of it.

    >>> spelled_like(["1.0", "002", "3", "03", "4.0"], ["1", "2", "003", "4", "04"])
    ['1', '2', '3', '03', '4.0']
    """
    others, own = set(known), set(names)
    if own <= others:
        return list(names)
    mine, theirs = Counter(map(plain_id, own)), Counter(map(plain_id, others))
    spelling = {plain: name for name in others if mine[plain := plain_id(name)] == theirs[plain] == 1}
    return [spelling.get(plain_id(name), name) for name in names]


def places(names: Sequence[str], network: Network, source: str) -> NDArray[np.intp]:
    """Return, for each node of a network, the place of its name in `names`.

    Raises InputError if the names of the parties and of the nodes differ, or if a name occurs twice. The message has
    `source`: the parameter that names the parties, and its value.

    Examples
    --------
    >>> from accord.models.networks import network
    >>> places(["zoe", "ann"], network([("ann", "zoe")]), "initial").tolist()
    [1, 0]
    """
    names = spelled_like(names, network.node_labels)
    _require_same(names, network.node_labels, source, network)
    place = {name: number for number, name in enumerate(names)}
    if len(place) < len(names):
        twice = next(name for name, count in Counter(names).items() if count > 1)
        raise InputError(f"{source} has the name {quote_value(twice)} twice", "give each party one value")
    return np.array([place[label] for label in network.node_labels], dtype=np.intp)


def _require_same(names: Sequence[str], labels: Sequence[str], source: str, network: Network) -> None:
    parties, nodes = Counter(names), Counter(labels)
    if parties != nodes:
        field = source.partition("=")[0]
        raise InputError(
            f"{source} and network={network.name} have different names "
            f"({_format_names(parties - nodes)} only in {field}, "
            f"{_format_names(nodes - parties)} only in network)",
            "use the same names in both",
        )


def with_names(network: Network, names: Sequence[str], source: str) -> Network:
    """Return the network whose node k has the name of party k.

    If the nodes have no names, they get the names of the parties. If they have names, they are sorted in the order of
    the parties. The network does not change if the parties have no names.

    The `names` must be distinct. Raises InputError if they differ from those of the nodes, or if there is not one node
    for each party. The message has `source`: the parameter that names the parties, and its value.

    Examples
    --------
    >>> from accord.models.networks import network
    >>> with_names(network([("gas", "coal"), ("coal", "hydro")]), ["hydro", "coal", "gas"], "case=a.toml").labels
    ('hydro', 'coal', 'gas')
    """
    names = tuple(names)
    if not names or names == network.labels:
        return network
    if network.labels is None and network.n != len(names):
        raise InputError(
            f"network={network.name} has {network.n} nodes, but {source} names {len(names)} parties",
            f"use one node for each party, such as network='complete(n={len(names)})'",
            setting="network",
            changes=[("network", f"complete(n={len(names)})")],
        )
    labels = spelled_like(network.labels or (), names)
    if network.labels is not None:
        _require_same(names, labels, source, network)
    if isinstance(network, Everybody) and not network.attributes:
        # Every order of its nodes gives the same links.
        return Everybody(network.n, network.name, names)
    if network.labels is None:
        return replace(network, labels=names)
    party = {name: number for number, name in enumerate(names)}
    number = np.array([party[label] for label in labels])  # the party at each node
    order = np.argsort(number)
    sources, targets, weights = network.edge_list
    ends = np.stack([number[sources], number[targets]])
    low, high = ends if network.directed else np.sort(ends, axis=0)
    ordered = Network.from_simple_edges(
        network.n,
        low,
        high,
        weights,
        labels=names,
        name=network.name,
        notes=network.notes,
        positions=None if network.positions is None else network.positions[order],
        directed=network.directed,
        attributes=None
        if network.attributes is None
        else {name: tuple(values[node] for node in order) for name, values in network.attributes.items()},
    )
    return replace(ordered, graph_data=network.graph_data and network.graph_data.at(order.tolist()))


def _format_names(names: Counter[str]) -> str:
    """Return at most ten names as text."""
    return ", ".join([*list(names)[:10], *(["..."] if len(names) > 10 else [])]) or "none"
