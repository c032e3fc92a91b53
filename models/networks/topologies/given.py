"""A network made in Python: a networkx graph, a matrix or a list of edges.

**Network.** The value can be a `Network`, a networkx graph, an adjacency matrix (numpy or scipy.sparse), a data frame
of pandas or a list of edges. A data frame has one row for each edge, in columns such as source, target and weight, or
it is an adjacency matrix with the same names on both axes. `source` and `target` choose other columns of a data
frame. In a list, an edge is written as (source, target) or
(source, target, weight), and nodes can have any names. If the names are the integers 0..n-1, they are used as ids.
Other names become labels. If all names are whole numbers, the labels are in numerical order. Otherwise, they are in the
order in which the names first occur.
**Directions.** A networkx graph says whether it is directed. A matrix or a list of edges is directed only with
``directed=True``. A data frame follows the rules for files. Entry (i, j) of an adjacency matrix is the arc i→j. The arc
u→v means that v hears u.
**Names.** Custom, user-defined network.

Examples
--------
>>> Given([("Ada", "Bob"), ("Bob", "Cleo")]).build().labels
('Ada', 'Bob', 'Cleo')
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from hashlib import sha256
from typing import Annotated, Any

import numpy as np
from pydantic import BeforeValidator, Field, model_validator
from scipy.sparse import issparse
lazy import pandas as pd

from ....core.errors import InputError
from ....core.parameters import Parameters
from ...spreadsheets import Where
from ..formats.checks import without_errors
from ..formats.columns import FRAME, Asked, Nobody, Source, Target, Weight
from ..formats.data_frames import of_frame
from ..formats.numbering import numbered
from ..formats.stacks import refuse_stack_in_array
from ..laplacian import drop_own_weights
from ..network import Network
from ..stored import find
from . import Held, Reverse, Topology, Undirected, held_connected

__all__ = ["Given"]


class _Reading(Parameters):
    """The parameters that say how to read a data frame."""

    weight: Weight = "weight"
    source: Source = None
    target: Target = None
    nobody: Nobody = None
    where: Where = None


def _read_network(value: Any, directed: bool | None, reading: _Reading) -> Network:
    """Convert a value to a network, with the columns and the weights that the user chose."""
    asked = Asked(source=reading.source, target=reading.target, nobody=reading.nobody, where=reading.where)
    if _is_data_frame(value):
        return without_errors(of_frame(value, reading.weight, directed, asked))

    asked.refuse("given", "no data frame")  # raises an error if the user chose columns or rows
    if reading.weight == "weight":  # the default
        return _convert_to_network(value, directed)
    if hasattr(value, "adj"):  # a networkx graph
        return Network.from_networkx(
            value, name=str(value.name) or "given", weight=reading.weight, directed=directed
        )
    if reading.weight is not None:
        raise InputError(
            "only a data frame or a networkx graph has weights with names",
            "leave out weight",
            owners=["given"],
        )
    # With weight=None, the user asks for a network without weights.
    network = _convert_to_network(value, directed)
    if network.has_symmetric_source:
        network = drop_own_weights(network)
    return replace(network, edge_weights=None, mean_weights=None)


def _convert_to_network(value: Any, directed: bool | None = None) -> Network:
    """Convert a value to a network, or raise an error that lists the valid values."""
    if isinstance(value, Network):
        # If the links change during a run, use the network before the first step.
        return _apply_directedness(value.initial or value, directed)
    if _is_data_frame(value):
        # `without_errors` refuses nodes whose name is the error of a formula, such as #REF!.
        return without_errors(of_frame(value, directed=directed))
    if issparse(value) or isinstance(value, np.ndarray):
        refuse_stack_in_array(FRAME, value)
        return Network.from_adjacency(value, name="given", directed=bool(directed))
    if all(hasattr(value, name) for name in ("edges", "is_directed", "adj")):  # without importing networkx
        return Network.from_networkx(value, name=str(value.name) or "given", directed=directed)
    if isinstance(value, list | tuple | set | frozenset) and value and all(map(_is_edge, value)):
        return _build_from_edges(list(value), directed=bool(directed))
    # A text with # is a label from the results of a sweep, as `Given.__str__` writes it.
    if isinstance(value, str) and "#" in value:
        network = find(value)  # searches the stored networks
        if network is not None:
            return network
        if ") (#" in value:  # a checksum follows the labels of different levels that print alike
            raise InputError(
                "the sweep has graphs that differ only in the attributes of their nodes or in their diagonals, and its "
                "folder stores only one of them",
                "make one sweep for each graph",
            )
        raise InputError(
            f"the network {value:.80} was made in Python, and no open folder of results has a copy",
            "open the folder, or pass the graph itself",
        )
    raise InputError(
        f"{value!r:.60} is not a network",
        "give a name such as 'ring(n=20)', the path of a file, a networkx "
        "graph, an adjacency matrix or a list of edges (source, target) or (source, target, weight)",
    )


def _apply_directedness(network: Network, directed: bool | None) -> Network:
    """Return a network as a directed or an undirected one. With None, it stays as it is."""
    if directed in (None, network.directed):
        return network
    converted = Network.from_networkx(network.to_networkx(), name=network.name, directed=directed)
    if network.mean_weights is not None:
        # The graph of networkx lacks the mean weights of merged links. So convert a copy that has them as its weights.
        mean_weights = _convert_to_network(network.with_lengths_as_weights(), directed).lengths
        converted = replace(converted, mean_weights=mean_weights)
    return replace(converted, has_zero_entries=network.has_zero_entries, has_ids=network.has_ids)


def _is_data_frame(value: Any) -> bool:
    """Return whether a value looks like a data frame. This test does not import pandas."""
    return hasattr(value, "columns") and hasattr(value, "index")


def _is_edge(item: Any) -> bool:
    """Return whether an item is two nodes, perhaps with a weight. A small graph, matrix or table is no edge."""
    is_sequence = isinstance(item, Sequence) and not isinstance(item, str)
    is_vector = getattr(item, "ndim", 0) == 1
    return (is_sequence or is_vector) and len(item) in (2, 3)


def _build_from_edges(edges: list[tuple[Any, ...]], *, directed: bool) -> Network:
    if len({len(edge) for edge in edges}) > 1:
        raise InputError(
            "only some edges have a weight", "give a weight to all edges or to none", owners=["given"]
        )
    ends = (end for edge in edges for end in edge[:2])
    if any(end is None or end != end for end in ends):  # only NaN differs from itself
        raise InputError(
            "an edge has a node without a name (None or NaN)", "remove such edges", owners=["given"]
        )

    source_names = [str(edge[0]) for edge in edges]
    target_names = [str(edge[1]) for edge in edges]
    names = pd.Series(source_names + target_names, dtype=str)
    try:
        weights = np.array([float(edge[2]) for edge in edges]) if len(edges[0]) == 3 else None
    except TypeError, ValueError:
        raise InputError(
            "the weight of an edge is not a number",
            "write edges as (source, target, weight)",
            owners=["given"],
        ) from None
    ids, labels = numbered(names)  # the ids have one row for the sources, and one for the targets
    return Network.from_edges(
        int(ids.max()) + 1,
        ids[0],
        ids[1],
        weights,
        labels=labels,
        name="given",
        directed=directed,
    )


class Given(Topology):
    """A graph, matrix or list of edges made in Python."""

    network: Annotated[Network, BeforeValidator(_convert_to_network)] = Field(
        title="Network", description="networkx graph, Network, adjacency matrix, data frame or list of edges"
    )
    connected: Held = "required"
    directed: bool | None = Field(
        None,
        title="Directed links",
        description="whether links have directions; none: as in the graph; a matrix or a list of edges is undirected",
    )
    reverse: Reverse = False
    undirected: Undirected = None
    weight: Weight = "weight"
    source: Source = None
    target: Target = None
    nobody: Nobody = None
    where: Where = None

    @model_validator(mode="before")
    @classmethod
    def _converted(cls, settings: Any) -> Any:
        """Convert the network, and remove the settings that say how to read it.

        A copy of this topology gets the converted network, to which these settings no longer apply.
        """
        if not isinstance(settings, Mapping) or "network" not in settings:
            return settings
        column_settings = {name: settings[name] for name in _Reading.model_fields if name in settings}
        directed = settings["directed"] if isinstance(settings.get("directed"), bool) else None
        if not column_settings and directed is None:
            return settings  # the validator of the field `network` converts it
        other_settings = {name: value for name, value in settings.items() if name not in column_settings}
        network = _read_network(settings["network"], directed, _Reading(**column_settings))
        return {**other_settings, "network": network}

    @cached_property
    def linked(self) -> Network:
        """The network with the directions that the user chose."""
        # `held_connected` changes the directions, and then applies a setting of `connected`. "any" keeps all nodes.
        return held_connected(self.network, "any", reverse=self.reverse, undirected=self.undirected)

    @property
    def size(self) -> tuple[float, float]:
        """Numbers of nodes and links."""
        return self.linked.n, self.linked.m

    def build(self, rng: np.random.Generator | None = None) -> Network:
        return held_connected(self.linked, self.connected)

    def canonical(self) -> dict[str, Any]:
        """Return the digests of the network and of its attributes instead of their values."""
        attributes = repr(sorted((self.network.attributes or {}).items()))
        return {
            "name": "given",
            "sha256": self.linked.digest,
            "connected": self.connected,
            "attributes": sha256(attributes.encode()).hexdigest(),
        }

    def __str__(self) -> str:
        """Return a label that identifies the network. The network cannot be restored from the label."""
        connected_text = "" if self.connected == "required" else f", connected={self.connected}"
        return f"given({self.network.name}#{self.linked.digest[:8]}{connected_text})"

    def __hash__(self) -> int:
        """Return a hash of the digest, because arrays have no hash."""
        return hash((self.linked.digest, self.connected))
