"""Layout: how the opinions of several runs are arranged in one array, the state.

If all runs use the same network, each run is a column of the state. Otherwise, the networks of all runs are stacked:
together they form one large network, in which the runs are not linked to each other. The state then has a single
column, in which the parties of each run follow those of the run before.
"""

from collections.abc import Sequence
from functools import cached_property
from typing import Any, cast

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array

from ...core.array_types import Indices, Values
from ..networks.everybody import is_unlisted
from ..networks.network import Network
from .equal_weights import EqualWeights, Weights

__all__ = ["Layout", "Links"]


class _Others:
    """The array `indices` of a complete network. It computes the entries that are read, and stores none."""

    def __init__(self, n: int) -> None:
        self._n = n

    def __len__(self) -> int:
        return self._n * (self._n - 1)

    def __getitem__(self, links: Indices) -> Indices:
        row, slot = np.divmod(links, self._n - 1)
        others: Indices = slot + (slot >= row)
        return others


Links = tuple[Indices, Indices | _Others]
"""The arrays `indptr` and `indices` of a sparse matrix. Only single entries of `indices` can be read."""


class Layout:
    """The arrangement of R runs with n nodes each.

    Each row of the state belongs to a node of the common network, or of the stacked networks. All parties are numbered
    row by row, so the number of a party is also its index in the flattened state.

    Attributes
    ----------
    n, runs : int
        Number of nodes in each run, and number of runs.
    is_shared : bool
        Whether all runs use the same network. Party i of run r then has the number ``i * runs + r``. Otherwise, it has
        the number ``r * n + i``.
    networks : sequence of Network
        The common network, or the stacked networks.
    is_unlisted : bool
        Whether all runs use one large complete network, whose links are computed when they are needed.
    """

    def __init__(self, networks: Sequence[Network]) -> None:
        self.n, self.runs = networks[0].n, len(networks)
        self.is_shared = all(network is networks[0] for network in networks)
        self.networks = networks[:1] if self.is_shared else networks
        self.is_unlisted = self.is_shared and is_unlisted(networks[0])

    # Rows and parties -----------------------------------------------------------------------------

    @property
    def rows(self) -> int:
        """Number of rows."""
        return self.n * len(self.networks)

    def row(self, node: Indices, run: Indices) -> Indices:
        """Return the row of each node."""
        return node if self.is_shared else node + run * self.n

    def party(self, row: Indices, run: Indices) -> Indices:
        """Return the number of the party in each row."""
        return row * self.runs + run if self.is_shared and self.runs > 1 else row

    def row_of(self, party: Indices) -> Indices:
        """Return the row of each party."""
        return party // self.runs if self.is_shared else party

    def run_of(self, party: Indices) -> Indices:
        """Return the run of each party."""
        return party % self.runs if self.is_shared else party // self.n

    # Links ----------------------------------------------------------------------------------------

    def count_links_of_all_runs(self) -> int:
        """Return the number of links in all runs together. Each direction counts separately."""
        links = sum(int(network.indptr[-1]) for network in self.networks)
        return links * self.runs if self.is_shared else links

    @cached_property
    def heard(self) -> tuple[Indices, Indices]:
        """The rows that each row hears, ascending, as the arrays `indptr` and `indices` of a sparse matrix."""
        networks = self.networks
        starts = np.cumsum([0, *(len(network.indices) for network in networks)])
        indptr = [network.indptr[:-1] + start for network, start in zip(networks, starts, strict=False)]
        indices = [network.indices + run * self.n for run, network in enumerate(networks)]
        indptr.append(starts[-1:])
        return np.concatenate(indptr).astype(np.intp), np.concatenate(indices).astype(np.intp)

    @cached_property
    def links(self) -> Links:
        """The same as `heard`, but without a list of all links if the network is large and complete."""
        return (np.arange(self.n + 1) * (self.n - 1), _Others(self.n)) if self.is_unlisted else self.heard

    @cached_property
    def hearers(self) -> Links:
        """The rows that hear each row, ascending, in the same form."""
        if not any(network.directed for network in self.networks):
            return self.links

        indptr, indices = self.heard
        order = np.argsort(indices, kind="stable")  # the hearers of each row stay ascending
        first = np.concatenate([[0], np.cumsum(np.bincount(indices, minlength=self.rows))]).astype(np.intp)
        return first, np.repeat(np.arange(self.rows), np.diff(indptr))[order]

    def list_hearers(self, speakers: Indices) -> tuple[Indices, Indices]:
        """Return the index in `speakers` and the listener's row for each link on which one of these rows is heard."""
        first, hearers = self.hearers
        degrees = first[speakers + 1] - first[speakers]
        # count from 0 among the hearers of each speaker
        slots = np.arange(degrees.sum()) - np.repeat(np.cumsum(degrees) - degrees, degrees)
        listeners = hearers[np.repeat(first[speakers], degrees) + slots]
        return np.repeat(np.arange(len(speakers)), degrees), listeners

    @cached_property
    def delays(self) -> Indices | None:
        """The delay of each link in steps, in the order of `heard`; None if no network has delays."""
        if all(network.delays is None for network in self.networks):
            return None
        by_network: list[NDArray[Any]] = [
            np.zeros(len(network.indices), dtype=np.intp) if network.delays is None else network.delays
            for network in self.networks
        ]
        return np.concatenate(by_network)

    @cached_property
    def _arcs(self) -> Indices:
        """One ascending number for each link, in the order of `heard`."""
        first, heard = self.heard
        return np.repeat(np.arange(self.rows), np.diff(first)) * self.rows + heard

    def place(self, listener: Indices, speaker: Indices) -> Indices:
        """Return the place of each speaker among the rows that the listener hears; -1 if it is not there."""
        if self.is_unlisted:
            return np.where(speaker == listener, -1, speaker - (speaker > listener))
        if not len(self._arcs):
            return np.full(len(listener), -1)

        arc = listener * self.rows + speaker
        place = np.searchsorted(self._arcs, arc)
        listed = self._arcs[np.minimum(place, len(self._arcs) - 1)] == arc
        return np.where(listed, place - self.heard[0][listener], -1)

    def joined(self, weights: Sequence[Weights]) -> Weights:
        """Return the matrix that multiplies the state, given the matrix of each run."""
        if self.is_shared:
            return weights[0]

        matrices = cast("Sequence[csr_array]", weights)  # runs with equal weights share their network
        starts = np.cumsum([0, *(matrix.nnz for matrix in matrices)])
        indptr = [matrix.indptr[:-1] + start for matrix, start in zip(matrices, starts, strict=False)]
        indices = [matrix.indices + run * self.n for run, matrix in enumerate(matrices)]
        entries = np.concatenate([matrix.data for matrix in matrices])
        joined = entries, np.concatenate(indices), np.concatenate([*indptr, starts[-1:]])
        return csr_array(joined, shape=(self.rows, self.rows))

    def link_weights(self, matrix: Weights) -> Values:
        """Return the weight of each link in such a matrix, in the order of `heard`."""
        if isinstance(matrix, EqualWeights):
            return np.broadcast_to(matrix.other, self.n * (self.n - 1))
        row = np.repeat(np.arange(self.rows), np.diff(matrix.indptr))
        weights: Values = matrix.data[matrix.indices != row]  # the diagonal has the parties' own weights
        return weights

    # Opinions -------------------------------------------------------------------------------------

    def state(self, values: NDArray[Any]) -> NDArray[Any]:
        """Arrange opinions or other values of the parties, (n, R), as in the state."""
        return np.ascontiguousarray(values) if self.is_shared else values.T.reshape(-1, 1)

    def by_run(self, state: Values) -> Values:
        """Return the opinions in a state, (n, R), as a view."""
        return state if self.is_shared else state.reshape(self.runs, self.n).T

    def each_by_run(self, states: Values) -> Values:
        """Return the opinions in several states, (s, n, R), as a view."""
        if self.is_shared:
            return states
        return states.reshape(len(states), self.runs, self.n).swapaxes(1, 2)
