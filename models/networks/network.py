"""The class Network: the nodes and links of a directed or undirected network, with optional weights and labels.

The links of a directed network are called arcs. The arc u→v means that v hears u: opinions and messages go from u to v.

    Ada ──→ Bob        Bob hears Ada. Ada does not hear Bob.

An edge of an undirected network is the same as two arcs, one in each direction.

For each node, the network stores the nodes that it hears, as the arrays of a sparse matrix (CSR). There is no object
for each link. A million nodes with a mean degree of ten need 44 MB. The nodes have the ids 0..n-1, and their original
names are stored as labels.
"""

import hashlib
import json
import pickle
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from functools import cached_property
from itertools import compress
from pathlib import PurePath
from typing import Any, Final, Literal
from uuid import uuid4

import numpy as np
from numpy.typing import ArrayLike, NDArray
from scipy.sparse import csr_array
from scipy.sparse.csgraph import breadth_first_order, connected_components
lazy import networkx as nx

from ...core.errors import InputError
from ...core.graph_types import AnyGraph
from ...core.notes import NoteKind, find_note
from ...core.printing import escape_unprintable_text
from ..spreadsheets.column_use import ColumnUse
from . import conversions, standstill
from .graph_data import GraphData
from .merging import extremes, merged_links, simple_links
from .phrases import MATRIX_WEIGHTS, arcs_as_edges, count, reason_against
from .room import require_room

__all__ = ["Network", "describe_size_and_notes", "require_room", "select_nodes"]


SELF_WEIGHT: Final = "self_weight"
"""The attribute of nodes with the weights of their self-loops."""


@escape_unprintable_text
@dataclass(frozen=True, eq=False)
class Network:
    """A directed or undirected network without self-loops or parallel links.

    Parameters
    ----------
    indptr : (n + 1,) int32
    indices : (2m,) int32, or (m,) if the network is directed
        Node i hears the nodes ``indices[indptr[i]:indptr[i + 1]]``, ascending. The edge between two nodes of an
        undirected network occurs twice, because both nodes hear each other.
    edge_weights : float64 or None
        Positive weights in the order of `indices`; None if all weights are 1.
    labels : sequence of n str or None
        Names of the nodes; None if the names are the ids.
    name : str
        Name of the network, such as the text form of its topology.
    notes : tuple of str
        Changes during construction, such as dropped self-loops, merged parallel edges or the restriction to the giant
        component.
    positions : (n, 2) float64 or None
        Coordinates of the nodes, for topologies in the plane.
    directed : bool
        Whether the links are arcs. The arc u→v means that v hears u.
    attributes : mapping or None
        Further data of the nodes: for each name, one value for each node. A missing value is None.
    delays : (2m,) or (m,) int64, or None
        Delay of each link in steps, in the order of `indices`; None if there are no delays.
    changes : ChangingTopology or None
        Rule by which the links change during a run; None if they never change.
    graph_data : GraphData or None
        Names and attributes for `to_networkx`, if the network was made with `from_networkx`.
    initial : Network or None
        The network before the first step, if its links change.
    clock : int
        Number of steps by which the network has `advanced`.
    mean_weights : float64 or None
        Mean of the weights with which each link was listed, in the order of `indices`; None if no weights were added.
    has_zero_entries : bool
        Whether the network comes from a matrix with zeros off its diagonal, which were read as missing links.
    has_symmetric_source : bool
        Whether the network comes from a symmetric matrix that was read as undirected.
    column_use : ColumnUse
        Which columns of its file the links come from, and which other data the reader has skipped.
    has_ids : bool
        Whether the network comes from a DataFrame of edges. Its numbers are then the user's ids, even from 0 to n-1.

    See Also
    --------
    Network.from_edges : Checks and repairs its input. The constructor does not check its arrays.
    """

    indptr: NDArray[np.int32]
    indices: NDArray[np.int32]
    edge_weights: NDArray[np.float64] | None = None
    labels: Sequence[str] | None = None
    name: str = "network"
    notes: tuple[str, ...] = ()
    positions: NDArray[np.float64] | None = field(default=None, repr=False)
    directed: bool = False
    attributes: Mapping[str, Sequence[Any]] | None = field(default=None, repr=False)
    delays: NDArray[np.int64] | None = field(default=None, repr=False)
    changes: Any = field(default=None, repr=False)
    graph_data: GraphData | None = field(default=None, repr=False)
    initial: Network | None = field(default=None, repr=False)
    clock: int = field(default=0, repr=False)
    mean_weights: NDArray[np.float64] | None = field(default=None, repr=False)
    has_zero_entries: bool = field(default=False, repr=False)
    has_symmetric_source: bool = field(default=False, repr=False)
    column_use: ColumnUse = field(default=ColumnUse(), repr=False)
    has_ids: bool = field(default=False, repr=False)

    @classmethod
    def from_edges(
        cls,
        n: int,
        sources: ArrayLike,
        targets: ArrayLike,
        weights: ArrayLike | None = None,
        *,
        labels: Sequence[str] | None = None,
        name: str = "network",
        notes: tuple[str, ...] = (),
        positions: NDArray[np.float64] | None = None,
        directed: bool = False,
        attributes: Mapping[str, Sequence[Any]] | None = None,
    ) -> Network:
        """Return the network of n nodes with the given edges.

        With ``directed=True``, each edge is an arc from its source to its target. The target hears the source.

        Self-loops are dropped. If they have weights, these become the attribute `self_weight` of the nodes, which is
        the weight of a party's own opinion with ``weights=uniform`` or ``weights=trust``. Parallel edges are merged,
        and their weights are added. In an undirected network, the edges u-v and v-u are parallel. Without weights, the
        merged edge has the weight 1. The notes of the network report these changes, except that a list without weights
        may have every edge in both directions.

        Raises
        ------
        InputError
            If there is no node, an edge has a node outside 0..n-1, a weight is not a positive finite number, or there
            are more than `MAX_NODES` nodes or `MAX_EDGES` edges.
        """
        source_ids, target_ids = (np.asarray(ends, dtype=np.int64).reshape(-1) for ends in (sources, targets))
        if n < 1:
            raise InputError(f"n={n}, but a network needs at least one node", "use n >= 1", owners=[name])
        require_room(name, n, len(source_ids))
        least_id, greatest_id, loop_indices = extremes(source_ids, target_ids)
        if least_id < 0 or greatest_id >= n:
            raise InputError(f"an edge has a node outside 0..{n - 1}", "use ids in this range", owners=[name])

        try:
            link_weights = None if weights is None else np.asarray(weights, dtype=np.float64).ravel()
        except TypeError, ValueError, OverflowError:
            raise InputError("weights must be one number for each edge", owners=[name]) from None
        if link_weights is not None:
            _require_positive_weights(link_weights, source_ids, target_ids, labels, name, directed=directed)

        if len(loop_indices):
            notes = (*notes, f"{count(len(loop_indices), 'self-loop')} dropped")
            if link_weights is not None:
                self_weights = np.bincount(source_ids[loop_indices], link_weights[loop_indices], minlength=n)
                attributes = {**(attributes or {}), SELF_WEIGHT: tuple(self_weights.tolist())}
                link_weights = np.delete(link_weights, loop_indices)
            source_ids = np.delete(source_ids, loop_indices)
            target_ids = np.delete(target_ids, loop_indices)

        indptr, indices, link_weights = merged_links(
            n, source_ids, target_ids, link_weights, directed=directed
        )
        mean_weights = None
        n_links = len(indices) if directed else len(indices) // 2
        n_merged = len(source_ids) - n_links
        if not directed and link_weights is None and n_merged >= n_links > 0:
            _, arcs, _ = merged_links(n, source_ids, target_ids, None, directed=True)
            is_listed_both_ways = len(arcs) == 2 * n_links
            if is_listed_both_ways:  # only repeated arcs then count as parallel
                n_merged = len(source_ids) - len(arcs)
        if n_merged:
            notes = (*notes, f"{count(n_merged, 'parallel edge')} merged")
            if link_weights is not None:
                # Adding a weight of 1 for each edge counts how often each link was listed.
                _, _, times_listed = merged_links(
                    n, source_ids, target_ids, np.ones(len(source_ids)), directed=directed
                )
                mean_weights = link_weights / np.asarray(times_listed)

        has_weights = link_weights is not None and not (link_weights == 1).all()
        return cls(
            indptr=indptr,
            indices=indices,
            edge_weights=link_weights if has_weights else None,
            labels=labels,
            name=name,
            notes=notes,
            positions=positions,
            directed=directed,
            attributes=attributes,
            mean_weights=mean_weights,
        )

    @classmethod
    def from_simple_edges(
        cls,
        n: int,
        low: NDArray[np.integer],
        high: NDArray[np.integer],
        weights: NDArray[np.float64] | None = None,
        *,
        labels: Sequence[str] | None = None,
        name: str = "network",
        notes: tuple[str, ...] = (),
        positions: NDArray[np.float64] | None = None,
        directed: bool = False,
        attributes: Mapping[str, Sequence[Any]] | None = None,
    ) -> Network:
        """Return the network of n nodes with the given edges, without checking them.

        Each edge must occur once, self-loops are not allowed, and weights must be positive. The method is fastest if
        ``low < high`` and the edges are sorted by (low, high) or by (high, low). Neighbours then need no sorting. With
        ``directed=True``, `low` contains the sources and `high` the targets of the arcs.
        """
        if weights is not None and (weights == 1).all():
            weights = None
        indptr, indices, link_weights = simple_links(n, low, high, weights, directed=directed)
        return cls(
            indptr=indptr,
            indices=indices,
            edge_weights=link_weights,
            labels=labels,
            name=name,
            notes=notes,
            positions=positions,
            directed=directed,
            attributes=attributes,
        )

    @classmethod
    def from_networkx(
        cls,
        graph: AnyGraph,
        *,
        name: str | None = None,
        weight: str | None = "weight",
        directed: bool | None = None,
    ) -> Network:
        """Return the network of a networkx graph.

        The network is directed if the graph is. With ``directed=False``, arcs become edges, and the notes of the
        network report this. With ``directed=True``, each edge of an undirected graph becomes two arcs.

        If all nodes have the attribute `label`, it provides the labels. Otherwise, the labels are the names of the
        nodes in the graph. The attribute `pos`, in which networkx stores coordinates, provides the positions. The
        network keeps all other attributes of the nodes. Weights come from the edge attribute named by `weight`. An edge
        without this attribute has the weight in ``graph.graph["edge_default"]``, or else 1. In a list of (value, start,
        end), each value is one parallel edge. With ``weight=None``, all edges have the weight 1.

        `to_networkx` restores the nodes and all attributes of the graph. Of parallel edges, only the attributes of the
        first one are kept.
        """
        network = cls.from_edges(**conversions.from_networkx(graph, name, weight, directed))
        return replace(network, graph_data=GraphData.of(graph, weighted=network.edge_weights is not None))

    @classmethod
    def from_adjacency(cls, matrix: Any, *, name: str = "network", directed: bool = False) -> Network:
        """Return the network of an adjacency matrix, dense or sparse.

        Entry (i, j) is the weight of the edge between i and j, and 0 means that there is no edge. With
        ``directed=True``, entry (i, j) is the weight of the arc i→j, as in networkx. Entries on the diagonal are
        self-loops. As in `from_edges`, they are dropped, and their weights become the attribute `self_weight`.

        Raises
        ------
        InputError
            If the matrix is not square or not real, or has an entry that is negative or not finite. Without
            ``directed=True``, the matrix must also be symmetric. Differences between (i, j) and (j, i) of up to 1e-12
            times the largest entry are allowed.
        """
        network = cls.from_edges(**conversions.from_adjacency(matrix, name, directed))
        has_zero_entries = len(network.indices) < network.n * (network.n - 1)
        return replace(network, has_zero_entries=has_zero_entries, has_symmetric_source=not directed)

    def to_networkx(self, *, ids: bool = False) -> AnyGraph:
        """Return a networkx graph. It is a DiGraph if the network is directed.

        Nodes have the attribute `label`, the coordinates `pos` if the network has positions, and the network's other
        attributes. If the network is weighted, edges have the attribute `weight`. `Network.from_networkx` restores the
        same network.

        If the network was made with `from_networkx`, the graph has the same nodes and attributes as the original one.
        Otherwise, or with ``ids=True``, its nodes are 0..n-1.
        """
        graph: AnyGraph = nx.DiGraph() if self.directed else nx.Graph()
        graph_data = self.graph_data
        names: Sequence[Any] = range(self.n) if graph_data is None or ids else graph_data.names
        graph.add_nodes_from(zip(names, self._collect_node_attributes(), strict=True))

        sources, targets, weights = (column.tolist() for column in self.edge_list)
        is_weighted = self.edge_weights is not None
        if graph_data is not None:
            graph.graph.update(graph_data.graph)
            for source, target, weight in zip(sources, targets, weights, strict=True):
                link_attributes = graph_data.of_link(source, target, directed=self.directed)
                link_attributes = _update_weight(link_attributes, weight, is_weighted)
                graph.add_edges_from([(names[source], names[target], link_attributes)])
        elif is_weighted:
            graph.add_weighted_edges_from(zip(sources, targets, weights, strict=True))
        else:
            graph.add_edges_from(zip(sources, targets, strict=True))
        graph.name = self.name
        return graph

    def _collect_node_attributes(self) -> list[dict[str, Any]]:
        """Return the attributes that each node gets in networkx. Those of an original graph replace `attributes`."""
        node_attributes: list[dict[str, Any]] = [{"label": label} for label in self.node_labels]
        columns: dict[str, Sequence[Any]] = {}
        if self.graph_data is None:
            columns.update(self.attributes or {})
        else:
            for node_id, original_attributes in enumerate(self.graph_data.nodes):
                node_attributes[node_id] |= original_attributes
        if self.positions is not None:
            columns["pos"] = list(map(tuple, self.positions.tolist()))

        for name, values in columns.items():
            for attributes_of_node, value in zip(node_attributes, values, strict=True):
                if value is not None:
                    attributes_of_node[name] = value
        return node_attributes

    @property
    def n(self) -> int:
        """Number of nodes."""
        return len(self.indptr) - 1

    @property
    def m(self) -> int:
        """Number of edges; number of arcs if the network is directed."""
        return len(self.indices) if self.directed else len(self.indices) // 2

    @property
    def lengths(self) -> NDArray[np.float64] | None:
        """The weights as delays: merged links have their mean, and not their sum; None if all are 1."""
        return self.edge_weights if self.mean_weights is None else self.mean_weights

    def with_lengths_as_weights(self) -> Network:
        """Return the network in which merged links have the mean of their weights."""
        return replace(self, edge_weights=self.lengths, mean_weights=None)

    @property
    def degrees(self) -> NDArray[np.int32]:
        """Number of links of each node, (n,). In a directed network, this is the number of arcs from and to it."""
        return self.in_degrees + self.out_degrees if self.directed else self.in_degrees

    @property
    def in_degrees(self) -> NDArray[np.int32]:
        """Number of nodes that each node hears, (n,)."""
        self._note_read()
        return self.indptr[1:] - self.indptr[:-1]

    @property
    def out_degrees(self) -> NDArray[np.int32]:
        """Number of nodes that hear each node, (n,)."""
        if not self.directed:
            return self.in_degrees
        return np.bincount(self.indices, minlength=self.n).astype(np.int32)

    @property
    def rows(self) -> NDArray[np.int32]:
        """The node that hears each entry of `indices`, in the same order."""
        return np.repeat(np.arange(self.n, dtype=np.int32), self.in_degrees)

    @property
    def edge_list(self) -> tuple[NDArray[np.int32], NDArray[np.int32], NDArray[np.float64]]:
        """The sources, targets and weights of all edges or arcs, each (m,).

        Each edge of an undirected network occurs once, with source < target.
        """
        if self.directed:
            return self.arcs
        rows = self.rows
        is_upper = rows < self.indices  # the entries above the diagonal of the adjacency matrix
        weights = np.ones(self.m) if self.edge_weights is None else self.edge_weights[is_upper]
        return rows[is_upper], self.indices[is_upper], weights

    @property
    def arcs(self) -> tuple[NDArray[np.int32], NDArray[np.int32], NDArray[np.float64]]:
        """The sources, targets and weights of all arcs, ordered by target. An edge counts as two arcs."""
        return self.indices, self.rows, self.arc_weights

    @property
    def arc_weights(self) -> NDArray[np.float64]:
        """The weight of each entry of `indices`, in the same order; 1 if the network has no weights."""
        self._note_read()
        return np.ones(len(self.indices)) if self.edge_weights is None else self.edge_weights

    @property
    def adjacency(self) -> csr_array:
        """The weighted adjacency matrix, (n, n) float64 CSR. Entry (i, j) is the weight of the arc i→j.

        The matrix is symmetric if the network is undirected.
        """
        return self.heard.T.tocsr() if self.directed else self.heard

    @property
    def heard(self) -> csr_array:
        """The transposed adjacency matrix. Row i contains the weights of the nodes that node i hears."""
        return csr_array((self.arc_weights, self.indices, self.indptr), shape=(self.n, self.n))

    @cached_property
    def node_labels(self) -> Sequence[str]:
        """The labels of the nodes; their ids if the network has no labels."""
        return self.labels if self.labels is not None else tuple(map(str, range(self.n)))

    def neighbours(self, node: int) -> NDArray[np.int32]:
        """Return the neighbours of a node, ascending. In a directed network, these are the nodes that it hears."""
        self._note_read()
        return self.indices[self.indptr[node] : self.indptr[node + 1]]

    def _note_read(self) -> None:
        """Report a use of the links of a changing network that has not advanced yet.

        `standstill` warns if a Mesa model still reads these links after its first step, because the model then seems
        to have forgotten `advanced`.
        """
        # Only `accord.models.networks.network`, which users call, returns a network that has `initial` at the clock 0.
        if self.initial is not None and self.clock == 0:
            standstill.note_read(self.name)

    def advanced(self, rng: np.random.Generator, opinions: ArrayLike | None = None) -> Network:
        """Return the network of the next step. A network with constant links is returned unchanged.

        Parameters
        ----------
        rng
            The generator for the changes, such as the attribute `rng` of a Mesa model.
        opinions : (n,)
            The opinion of each node. Only a network whose links follow opinions needs them, such as `adaptive`.

        Raises
        ------
        InputError
            If `rng` is no generator, or if the network needs opinions and does not get one for each node.

        Examples
        --------
        >>> from accord.models.networks import network
        >>> links = network("switching(of=ring(n=6), parts=3)")
        >>> links.m, links.advanced(np.random.default_rng(1)).m
        (6, 2)
        """
        if not isinstance(rng, np.random.Generator):  # a seed would give the same changes in every step
            raise InputError(
                f"rng={rng!r:.80} is not a numpy Generator", "use the attribute rng of your model"
            )
        if self.changes is None:
            return self
        initial = self.initial or self
        current = initial if self.clock == 0 else self
        clock = self.clock + 1
        checked_opinions = self.changes.checked(opinions, self.n)
        next_network = self.changes.step(current, initial, clock, checked_opinions, rng)
        standstill.note_advanced(self.name)
        constant_fields = {name: getattr(initial, name) for name in ("notes", "changes", "graph_data")}
        advanced: Network = replace(next_network, initial=initial, clock=clock, **constant_fields)
        return advanced

    def in_neighbours(self, node: int) -> NDArray[np.int32]:
        """Return the nodes that a node hears, ascending. This is the same as `neighbours`."""
        return self.neighbours(node)

    def out_neighbours(self, node: int) -> NDArray[np.int32]:
        """Return the nodes that hear a node, ascending."""
        return self.reversed.neighbours(node) if self.directed else self.neighbours(node)

    @cached_property
    def reversed(self) -> Network:
        """The network with all arcs in the opposite direction. An undirected network is returned unchanged."""
        if not self.directed:
            return self
        transposed = self.heard.T.tocsr()
        weights = None if self.edge_weights is None else transposed.data
        means = None
        # The means move like weights, so reverse a network that has them as its weights.
        if self.mean_weights is not None:
            means = self.with_lengths_as_weights().reversed.lengths
        delays = None
        if self.delays is not None:
            order_by_source = np.lexsort((self.rows, self.indices))  # the last key sorts first
            delays = self.delays[order_by_source]
        return replace(
            self,
            indptr=transposed.indptr.astype(np.int32, copy=False),
            indices=transposed.indices.astype(np.int32, copy=False),
            edge_weights=weights,
            mean_weights=means,
            delays=delays,
            graph_data=None if self.graph_data is None else self.graph_data.reversed,
            initial=None if self.initial is None else self.initial.reversed,
        )

    @property
    def is_from_matrix(self) -> bool:
        """Whether a file or a DataFrame had the network as a matrix with zeros or weights."""
        return self.has_zero_entries or MATRIX_WEIGHTS in self.notes

    @cached_property
    def is_mutual(self) -> bool:
        """Whether each node is heard by all nodes that it hears. This is true for every undirected network."""
        reverse = self.reversed
        return np.array_equal(self.indptr, reverse.indptr) and np.array_equal(self.indices, reverse.indices)

    def undirected(self, rule: Literal["either", "both"] = "either") -> Network:
        """Return the network without directions. An undirected network is returned unchanged.

        Two nodes get an edge if at least one of them hears the other. With ``rule="both"``, they get an edge only if
        they hear each other. The weights of two opposite arcs are added. Without weights, the edge has the weight 1.
        The notes of the new network report the change.
        """
        if rule not in ("either", "both"):
            raise InputError(f"undirected={rule!r:.80} is not a rule", "use 'either' or 'both'")
        if not self.directed:
            return self
        if self.delays is not None or self.changes is not None:
            raise InputError(
                "directions cannot be dropped after delays and changes are added",
                "use a scheme such as weights=uniform, or undirected=either in the parameter `of`",
                owners=[self.name],
            )

        sources, targets, weights = self.arcs
        note = arcs_as_edges(self.m)
        if rule == "both":
            # Encode each arc as one integer. An arc is mutual if its code is also the code of a reversed arc.
            codes = sources.astype(np.int64) * self.n + targets
            reversed_codes = targets.astype(np.int64) * self.n + sources
            is_mutual = np.isin(codes, reversed_codes)
            sources, targets, weights = sources[is_mutual], targets[is_mutual], weights[is_mutual]
            note = f"kept only the {count(len(sources) // 2, 'edge')} between nodes that hear each other"

        network = self.from_edges(
            self.n,
            sources,
            targets,
            None if self.edge_weights is None else weights,
            labels=self.labels,
            name=self.name,
            notes=(*self.notes, note),
            positions=self.positions,
            attributes=self.attributes,
        )
        if self.mean_weights is not None:
            # The means are added like weights, so drop the directions of a network that has them as weights.
            means = self.with_lengths_as_weights().undirected(rule).lengths
            network = replace(network, mean_weights=means)
        return replace(network, graph_data=self.graph_data, has_zero_entries=self.has_zero_entries)

    @cached_property
    def link_numbers(self) -> NDArray[np.int64]:
        """The number of each link, in the order of `indices`. Both directions of an edge have the same number.

        The numbers are the positions of the links in `edge_list`, or in `arcs` if the network is directed.
        """
        if self.directed:
            return np.arange(len(self.indices))
        rows = self.rows.astype(np.int64)
        # Both directions of an edge get the same code. The codes of the entries with row < column are ascending, and in
        # the order of `edge_list`.
        codes: NDArray[np.int64] = np.minimum(rows, self.indices) * self.n + np.maximum(rows, self.indices)
        codes_of_edge_list = codes[rows < self.indices]
        return np.searchsorted(codes_of_edge_list, codes)

    def with_links(self, kept: NDArray[np.bool_]) -> Network:
        """Return the network with some of its links. `kept` has one entry for each link, by its number."""
        return _select_links(self, kept[self.link_numbers])

    @property
    def _unweighted_matrix(self) -> csr_array:
        """The unweighted adjacency matrix. Its entries need no memory, because they all refer to the same number."""
        ones = np.broadcast_to(np.int8(1), self.indices.shape)
        return csr_array((ones, self.indices, self.indptr), shape=(self.n, self.n))

    @cached_property
    def components(self) -> NDArray[np.int32]:
        """The number of each node's component, (n,). Components are numbered from 0, and ignore directions."""
        numbers: NDArray[np.int32]
        _, numbers = connected_components(self._unweighted_matrix, directed=False)
        return numbers

    @cached_property
    def strong_components(self) -> NDArray[np.int32]:
        """The number of each node's strong component, (n,). Strong components are numbered from 0.

        Two nodes are in the same strong component if there is a path of arcs from each of them to the other. In an
        undirected network, strong components are the same as components.
        """
        if not self.directed:
            return self.components
        numbers: NDArray[np.int32]
        _, numbers = connected_components(self._unweighted_matrix, connection="strong")
        return numbers

    @cached_property
    def is_connected(self) -> bool:
        """Whether there is a path between any two nodes. Directions are ignored."""
        if self.n == 1:
            return True
        if self.directed:
            return bool(self.components.max() == 0)
        if self.m < self.n - 1 or not self.degrees.all():  # there are too few edges, or a node has none
            return False
        # The matrix has each edge in both directions, so a directed search follows all of them.
        reached = breadth_first_order(self._unweighted_matrix, 0, directed=True, return_predecessors=False)
        return len(reached) == self.n

    @property
    def is_strongly_connected(self) -> bool:
        """Whether there is a path of arcs from each node to each other node."""
        return bool(self.strong_components.max() == 0) if self.directed else self.is_connected

    def require_connected(self, *, strong: bool = False, offers_any: bool = True) -> Network:
        """Return the network itself if it is connected. With ``strong=True``, it must be strongly connected.

        A model that cannot run on several components passes ``offers_any=False``, so that the fix suits it.

        Raises
        ------
        InputError
            If it is not connected. The message gives the number of components, the size of the largest one, and a fix.
        """
        is_connected = self.is_strongly_connected if strong else self.is_connected
        if is_connected:
            return self
        sizes = np.bincount(self.strong_components if strong else self.components)
        kind, giant = ("strong components", "giant-strong") if strong else ("components", "giant")
        other_fix = ", or network.connected='any' to keep all" if offers_any else ""
        raise InputError(
            f"the network has {len(sizes)} {kind}, and the largest one has {sizes.max()} of {self.n} nodes",
            f"use network.connected='{giant}' to keep only this one{other_fix}",
            owners=[self.name],
        )

    def giant_component(self, *, strong: bool = False) -> Network:
        """Return the largest component as a network. If several components are equally large, use the first of them.

        A connected network is returned unchanged. Otherwise, the nodes get new ids in the same order, and keep their
        labels if they have any. The notes of the new network report the size of the component. With ``strong=True``,
        the result is the largest strong component.
        """
        is_connected = self.is_strongly_connected if strong else self.is_connected
        if is_connected:
            return self

        components = self.strong_components if strong else self.components
        sizes = np.bincount(components)
        giant = select_nodes(self, components == sizes.argmax())
        kind = "strong " if strong and self.directed else ""
        size_text = f"{sizes.max()} of {self.n} nodes, 1 of {len(sizes)} {kind}components"
        notes = (*self.notes, f"used only the giant {kind}component: {size_text}")
        return replace(giant, notes=notes, initial=None)  # the initial network still has all nodes

    @cached_property
    def digest(self) -> str:
        """SHA-256 of nodes, edges, weights, labels and directions, in hexadecimal digits."""
        content = hashlib.sha256()
        for array in (self.indptr, self.indices, self.edge_weights):
            content.update(b"-" if array is None else np.ascontiguousarray(array).tobytes())
        content.update(json.dumps(None if self.labels is None else list(self.labels)).encode())
        if self.directed:  # the stored digests of undirected networks have no mark
            content.update(b"directed")
        return content.hexdigest()

    @cached_property
    def fingerprint(self) -> str:
        """A checksum of all fields, for the keys of caches. Unlike `digest`, it can differ between processes."""
        in_digest = ("indptr", "indices", "edge_weights", "labels", "directed")
        other_fields = [getattr(self, entry.name) for entry in fields(self) if entry.name not in in_digest]
        try:
            return hashlib.sha256(self.digest.encode() + pickle.dumps(other_fields)).hexdigest()
        except Exception:  # attributes can be objects that pickle refuses
            # With a random key, this network shares no entry of a cache with another one.
            return uuid4().hex

    @property
    def summary(self) -> str:
        """One line with the name of the network, its size, and what the user must know about it.

        >>> Network.from_edges(3, [0, 1, 1], [1, 2, 2], name="data/path.gml").summary
        'path.gml: 3 nodes, 2 edges, 1 parallel edge merged'
        """
        return f"{PurePath(self.name).name}: {describe_size_and_notes(self)}"

    def __repr__(self) -> str:
        weighted = "" if self.edge_weights is None else ", weighted"
        links = count(self.m, "arc" if self.directed else "edge")
        return f"<Network {self.name}: {self.n} nodes, {links}{weighted}>"

    def __eq__(self, other: Any) -> bool:
        """Return whether nodes, edges, directions, weights, delays and labels are equal."""
        if not isinstance(other, Network):
            return NotImplemented
        return (
            self.directed == other.directed
            and np.array_equal(self.indptr, other.indptr)
            and np.array_equal(self.indices, other.indices)
            and list(self.node_labels) == list(other.node_labels)
            and np.array_equal(self.heard.data, other.heard.data)
            and (self.delays is None) == (other.delays is None)
            and (self.delays is None or np.array_equal(self.delays, np.asarray(other.delays)))
            and self.changes == other.changes
        )

    __hash__ = None  # type: ignore[assignment]  # arrays are not hashable


def select_nodes(network: Network, is_kept: NDArray[np.bool_]) -> Network:
    """Return the network of the nodes that `is_kept` marks, (n,). They get new ids in the same order."""
    inner = _select_links(network, is_kept[network.rows] & is_kept[network.indices])
    # The new id of each node, by its old id. Only the entries of the kept nodes are used.
    new_ids = np.cumsum(is_kept, dtype=np.int32) - np.int32(1)
    attributes = network.attributes
    if attributes is not None:
        attributes = {name: tuple(compress(values, is_kept)) for name, values in attributes.items()}

    return replace(
        inner,
        indptr=inner.indptr[np.append(is_kept, True)],  # the rows of the other nodes are empty
        indices=new_ids[inner.indices],
        labels=None if network.labels is None else tuple(compress(network.labels, is_kept)),
        positions=_select_entries(network.positions, is_kept),
        attributes=attributes,
        graph_data=network.graph_data and network.graph_data.at(np.flatnonzero(is_kept).tolist()),
    )


def _select_links(network: Network, is_entry_kept: NDArray[np.bool_]) -> Network:
    """Return a network with the same nodes, and with only the marked entries of `indices`."""
    degrees = np.bincount(network.rows[is_entry_kept], minlength=network.n)
    return replace(
        network,
        indptr=np.concatenate([[0], np.cumsum(degrees)]).astype(np.int32),
        indices=network.indices[is_entry_kept],
        edge_weights=_select_entries(network.edge_weights, is_entry_kept),
        mean_weights=_select_entries(network.mean_weights, is_entry_kept),
        delays=_select_entries(network.delays, is_entry_kept),
    )


def _select_entries(values: NDArray[Any] | None, is_selected: NDArray[np.bool_]) -> NDArray[Any] | None:
    """Return some entries of an optional array."""
    return None if values is None else values[is_selected]


def _require_positive_weights(
    weights: NDArray[np.float64],
    sources: NDArray[np.int64],
    targets: NDArray[np.int64],
    labels: Sequence[str] | None,
    name: str,
    *,
    directed: bool,
) -> None:
    """Raise an InputError that names the first edge whose weight is not a positive finite number."""
    is_valid = np.isfinite(weights) & (weights > 0)
    if is_valid.all():
        return
    invalid_edge = int(np.argmin(is_valid))
    weight = weights[invalid_edge]
    ends = int(sources[invalid_edge]), int(targets[invalid_edge])
    source, target = (str(node) if labels is None else labels[node] for node in ends)
    link = f"arc {source}→{target}" if directed else f"edge {source} - {target}"
    raise InputError(
        f"the {link} has the weight {weight}",
        f"use positive numbers, and omit edges of weight 0{reason_against(weight)}",
        owners=[name],
    )


def _update_weight(attributes: dict[Any, Any], weight: float, is_weighted: bool) -> dict[Any, Any]:
    """Make the attribute "weight" of an original link agree with the network, and return the attributes.

    They can disagree if the network took its weights from another attribute, or from none.
    """
    if is_weighted and attributes.get("weight") != weight:
        attributes["weight"] = weight
    elif not is_weighted and attributes.get("weight") not in (None, 1):
        del attributes["weight"]
    return attributes


def describe_size_and_notes(network: Network) -> str:
    """Return the summary of a network without its name."""
    links = f"directed, {count(network.m, 'arc')}" if network.directed else count(network.m, "edge")
    phrases = [count(network.n, "node"), links]
    if network.edge_weights is not None and not find_note(network.notes, NoteKind.WEIGHTS):
        phrases.append("weighted")
    return ", ".join([*phrases, *network.notes])
