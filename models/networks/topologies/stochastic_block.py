"""A random network with groups, in which the probability of a link depends only on the groups of its two ends.

**Network.** The first sizes[0] nodes are group 0, the next sizes[1] nodes are group 1, and so on. Two nodes of the same
group are linked with probability `within`, and nodes of different groups with probability `between`. If `matrix` is
given, it replaces both probabilities: nodes of the groups g and h are linked with probability matrix[g][h]. With a
single group, the network is an Erdős-Rényi graph.
**Names.** Stochastic block model, planted partition (one `within`, one `between`), communities.

References
----------
.. [1] P. W. Holland, K. B. Laskey, S. Leinhardt, "Stochastic blockmodels: first steps", Social Networks 5
       (1983) 109-137, doi:10.1016/0378-8733(83)90021-7.

Examples
--------
>>> StochasticBlock(sizes=[3, 4], within=1, between=0, connected="any").build()
<Network stochastic-block(sizes=[3, 4], within=1.0, between=0.0, connected=any): 7 nodes, 9 edges>
"""

from collections.abc import Iterator
from itertools import combinations_with_replacement
from typing import Annotated, Any, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError
from ....core.fields import Proportion
from ..network import Network
from ..sampling import codes, decode, distinct, pairs
from . import Connected, RandomTopology, Seed

__all__ = ["StochasticBlock"]


class StochasticBlock(RandomTopology):
    """A random network with groups."""

    sizes: tuple[Annotated[int, Field(ge=1)], ...] = Field(
        (50, 50), min_length=1, title="Group sizes (nodes)", description="number of nodes in each group"
    )
    within: Proportion = Field(
        0.2, title="Link probability within groups", description="probability of a link within a group"
    )
    between: Proportion = Field(
        0.02, title="Link probability between groups", description="probability of a link between groups"
    )
    matrix: tuple[tuple[Proportion, ...], ...] | None = Field(
        None,
        title="Matrix of link probabilities",
        description="probability of a link for each pair of groups; replaces the parameters within and between",
    )
    connected: Connected = "redraw"
    seed: Seed = None

    possible_sizes = "each group needs a node, and the edges must fit into the memory"

    @property
    def size_parameters(self) -> tuple[str, ...]:
        """Only `sizes`, although `ways_to` also raises the default probabilities in a small network."""
        return ("sizes",)

    @property
    def probabilities(self) -> NDArray[np.float64]:
        """The probability of a link for each pair of groups, a symmetric matrix."""
        if self.matrix is not None:
            return np.array(self.matrix)
        groups = len(self.sizes)
        return np.where(np.eye(groups, dtype=bool), self.within, self.between)

    @property
    def _is_square(self) -> bool:
        """Whether the matrix has one row and one column for each group."""
        return self.matrix is None or {len(self.matrix), *map(len, self.matrix)} == {len(self.sizes)}

    @property
    def size(self) -> tuple[float, float] | None:
        """Number of nodes, and mean number of edges."""
        if not self._is_square:
            return None  # `_matrix_fits` raises the error
        sizes = np.array(self.sizes, dtype=float)
        ends = sizes @ self.probabilities @ sizes - sizes @ self.probabilities.diagonal()
        return float(sizes.sum()), float(ends / 2)

    @property
    def way_out(self) -> str:
        """Advice to use larger probabilities."""
        return "choose larger probabilities"

    @model_validator(mode="after")
    def _matrix_fits(self) -> Self:
        if self.matrix is None:
            return self
        groups = len(self.sizes)
        if not self._is_square:
            raise InputError(
                f"{groups} groups need {groups} rows of {groups} probabilities",
                "change matrix or sizes",
                owners=["matrix"],
            )
        if not np.array_equal(self.probabilities, self.probabilities.T):
            raise InputError(
                "links have no direction, so the matrix must be symmetric",
                "use a matrix such as (P + P.T)/2",
                owners=["matrix"],
            )
        return self

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        groups = len(self.matrix or self.sizes)
        sizes = {"sizes": tuple((nodes + group) // groups for group in range(groups))}
        chances = {"within": self.denser(self.within, nodes), "between": self.denser(self.between, nodes)}
        yield sizes if self.matrix else sizes | chances

    def draw(self, rng: np.random.Generator) -> Network:
        starts = np.cumsum([0, *self.sizes])
        n = int(starts[-1])
        blocks = []
        for g, h in combinations_with_replacement(range(len(self.sizes)), 2):
            rows, columns = self.sizes[g], self.sizes[h]
            possible = rows * (rows - 1) // 2 if g == h else rows * columns
            drawn = distinct(rng, possible, int(rng.binomial(possible, self.probabilities[g, h])))
            low, high = pairs(rows, drawn) if g == h else np.divmod(drawn, columns)
            blocks.append(codes(n, low + starts[g], high + starts[h]))
        edges = np.sort(np.concatenate(blocks))
        return Network.from_simple_edges(n, *decode(n, edges), name=str(self))
