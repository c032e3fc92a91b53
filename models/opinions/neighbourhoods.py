"""Neighbourhoods: which opinions each party hears, arranged for numpy and for compiled loops."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from ...core.array_types import Flags, Indices, Values
from .degree_groups import DegreeGroups

__all__ = ["Bucket", "Crowd", "LinksByDegree", "Neighbourhoods"]


_AT_ONCE = 500_000  # number of opinions that a bucket of a crowd hears


@dataclass(frozen=True, eq=False)
class Bucket:
    """Nodes of similar degree, their neighbours, and the positions of the traitors' quotes."""

    nodes: Indices
    hearers: Indices  # (m,), the same as `nodes`, but a single node is repeated
    neighbours: Indices  # (d, m)
    silent: Flags  # (d, m), True where padded
    weights: Values  # (d, m, 1)
    lies: Indices  # (k,), indices of the quotes that these nodes hear
    # for each quote: the traitor's position among the listener's neighbours, the listener's position in `nodes`, and
    # the column of the state
    places: tuple[Indices, Indices, Indices]


@dataclass(frozen=True, eq=False)
class LinksByDegree:
    """The links in the order of `groups.links`, and the positions of the traitors' quotes."""

    groups: DegreeGroups
    speakers: Indices  # (e,)
    weights: Values  # (e, 1)
    places: tuple[Indices, Indices]  # for each quote: the position of its link, and the column of the state


@dataclass(frozen=True, eq=False)
class Neighbourhoods:
    """The neighbours of all nodes, and the quotes that listeners hear instead of true opinions.

    Parameters
    ----------
    indptr, indices, weights
        The neighbours that each node hears, and their weights.
    columns
        Number of columns of the state.
    listener, link, column : (k,)
        For each quote: the node that hears it, the index of its link in `indices`, and the column of the state.
    cheap_padding
        All nodes share one bucket if it has at most this number of entries, in all columns together.
    """

    indptr: Indices
    indices: Indices
    weights: Values
    columns: int
    listener: Indices
    link: Indices
    column: Indices
    cheap_padding: int = 0

    @cached_property
    def short(self) -> tuple[NDArray[np.integer], NDArray[np.integer]]:
        """`indptr` and `indices` as short integers if possible, of which more fit in a processor's cache."""
        kind = np.int32 if len(self.indices) < 2**31 else np.intp
        return self.indptr.astype(kind), self.indices.astype(kind)

    @cached_property
    def said_at(self) -> NDArray[np.int32]:
        """The index of the quote that is heard on each link, (links, columns), or -1 for a true opinion.

        The array is empty if there are no quotes.
        """
        if not len(self.link):
            return np.zeros((0, 0), dtype=np.int32)
        said_at = np.full((len(self.indices), self.columns), -1, dtype=np.int32)
        said_at[self.link, self.column] = np.arange(len(self.link))
        return said_at

    @cached_property
    def is_regular(self) -> bool:
        """Whether all nodes that hear anybody have the same degree, so that their bucket needs no padding."""
        degrees = np.diff(self.indptr)
        return bool(((degrees == 0) | (degrees == degrees.max())).all())

    @cached_property
    def by_degree(self) -> LinksByDegree:
        """Nodes of equal degree, whose neighbourhoods need no padding."""
        groups = DegreeGroups(np.diff(self.indptr))
        return LinksByDegree(
            groups=groups,
            speakers=self.indices[groups.links],
            weights=self.weights[groups.links, None],
            places=(groups.find_places(self.link), self.column),
        )

    @cached_property
    def buckets(self) -> list[Bucket]:
        """Nodes of similar degree. Neighbourhoods are padded to a power of four, but at most to the greatest degree."""
        indptr, listener = self.indptr, self.listener
        degree = np.diff(indptr)
        power = np.ceil(np.log2(np.maximum(degree, 1)) / 2).astype(int)
        width = np.minimum(4**power, degree.max())
        if degree.max() * len(degree) * self.columns <= self.cheap_padding:
            width[degree > 0] = degree.max()

        buckets = []
        for size in sorted(set(width[degree > 0].tolist())):
            nodes = np.flatnonzero((width == size) & (degree > 0))
            slot = np.arange(size)[:, None]
            silent = slot >= degree[nodes]
            edge = np.where(silent, 0, indptr[nodes] + slot)
            heard_here = np.flatnonzero(width[listener] == size)
            row = np.searchsorted(nodes, listener[heard_here])

            hearers = nodes
            if len(nodes) == 1:  # numpy sums a single column in a different order, so add a copy of it
                hearers, silent, edge = nodes.repeat(2), silent.repeat(2, axis=1), edge.repeat(2, axis=1)
            slot_of_lie = self.link[heard_here] - indptr[listener[heard_here]]
            bucket = Bucket(
                nodes=nodes,
                hearers=hearers,
                neighbours=np.where(silent, hearers, self.indices[edge]),
                silent=silent,
                weights=np.where(silent, 0.0, self.weights[edge])[..., None],
                lies=heard_here,
                places=(slot_of_lie, row, self.column[heard_here]),
            )
            buckets.append(bucket)
        return buckets


@dataclass(frozen=True, eq=False)
class Crowd:
    """The neighbourhoods of a large complete network. Only one bucket exists at a time.

    Parameters
    ----------
    n, weight
        The number of nodes, and the weight of each link.
    columns, listener, link, column
        See `Neighbourhoods`.
    """

    n: int
    weight: float
    columns: int
    listener: Indices
    link: Indices
    column: Indices

    @property
    def buckets(self) -> Iterator[Bucket]:
        """Consecutive nodes. A bucket has at least two, because numpy sums a single column in a different order."""
        degree = self.n - 1
        slot = np.arange(degree)[:, None]
        bucket_size = max(_AT_ONCE // (degree * self.columns), 2)
        bucket_count = max(self.n // bucket_size, 1)

        for nodes in np.array_split(np.arange(self.n), bucket_count):
            heard_here = np.flatnonzero((self.listener >= nodes[0]) & (self.listener <= nodes[-1]))
            yield Bucket(
                nodes=nodes,
                hearers=nodes,
                neighbours=slot + (slot >= nodes),
                silent=np.zeros((degree, len(nodes)), dtype=np.bool_),
                weights=np.full((degree, len(nodes), 1), self.weight),
                lies=heard_here,
                places=(
                    self.link[heard_here] % degree,
                    self.listener[heard_here] - nodes[0],
                    self.column[heard_here],
                ),
            )
