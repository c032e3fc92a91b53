"""Links: the links of a network and the values of deals on them, as arrays for solvers."""

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.compiled import is_fast
from ...core.errors import InputError
from ..networks.network import Network
lazy from . import loops

__all__ = ["Links"]

Values = NDArray[np.float64]

_MANY = 3_000


@dataclass(frozen=True, eq=False)
class Links:
    """The m links of a network. Each link occurs once in each direction, and links are sorted by source.

    Parameters
    ----------
    starts : (n + 1,)
        Index of each node's first link, and 2m at the end.
    sources, targets : (2m,)
        Source and target node of each link.
    reverse : (2m,)
        Index of the same link in the other direction.
    worths : (2m,)
        Value of a deal on each link, equal in both directions.
    """

    starts: NDArray[np.intp]
    sources: NDArray[np.intp]
    targets: NDArray[np.intp]
    reverse: NDArray[np.intp]
    worths: Values

    @classmethod
    def of(cls, network: Network) -> Links:
        """Return the links of a network. The value of a deal is the weight of the link, or 1 without weights."""
        sources, targets = network.rows.astype(np.intp), network.indices.astype(np.intp)
        worths = np.ones(len(targets)) if network.edge_weights is None else network.edge_weights
        return cls(network.indptr.astype(np.intp), sources, targets, np.lexsort((sources, targets)), worths)

    def but(self, worths: ArrayLike) -> Links:
        """Return the same links with other values of deals, (2m,).

        Raises
        ------
        InputError
            If a value is negative or not finite, or differs between the two directions of a link.
        """
        given = np.broadcast_to(np.asarray(worths, dtype=np.float64), self.sources.shape)
        wrong = ~(np.isfinite(given) & (given >= 0) & (given == given[self.reverse]))
        if wrong.any():
            bad = int(np.argmax(wrong))
            raise InputError(
                f"a deal between {self.sources[bad]} and {self.targets[bad]} has the value {given[bad]:g}, and "
                f"{given[self.reverse[bad]]:g} in the other direction",
                "give each link one number >= 0",
                owners=["worths"],
            )
        return replace(self, worths=given)

    @property
    def n(self) -> int:
        """Number of nodes."""
        return len(self.starts) - 1

    @property
    def m(self) -> int:
        """Number of links."""
        return len(self.sources) // 2

    @cached_property
    def once(self) -> NDArray[np.intp]:
        """Index of each link in the direction from the lower to the higher node number, (m,)."""
        return np.flatnonzero(self.sources < self.targets)

    @cached_property
    def linked(self) -> NDArray[np.intp]:
        """The nodes that have a link, ascending."""
        return np.flatnonzero(np.diff(self.starts))

    @cached_property
    def loops(self) -> Any:
        """The module with compiled loops; None if numba is missing, or would take longer to start than it saves."""
        if self.m < _MANY or not is_fast():
            return None
        return loops

    @property
    def top(self) -> float:
        """The greatest value of a deal; 0 without links."""
        return float(self.worths.max(initial=0.0))

    def worst(self, faults: Values, slack: float) -> tuple[int, ...]:
        """Return the two ends of the link with the greatest fault, (2m,); empty if no fault exceeds the slack.

        Of faults that differ only by rounding errors, which depend on the processor, the first one counts.
        """
        greatest = faults.max(initial=0.0)
        if greatest <= slack:
            return ()
        link = int(np.argmax(np.isclose(faults, greatest, rtol=1e-9, atol=0)))
        return int(self.sources[link]), int(self.targets[link])

    def greatest(self, values: Values) -> Values:
        """Return the greatest value on each node's links, (n,); 0 without a link. Values must not be negative."""
        if self.loops:
            return self.loops.greatest(self.starts, values)  # type: ignore[no-any-return]
        found = np.zeros(self.n)
        if self.m:
            found[self.linked] = np.maximum.reduceat(values, self.starts[self.linked])
        return found

    def greatest_of_others(self, values: Values) -> Values:
        """Return, for each link, the greatest value on its source's other links, (2m,); 0 without other links.

        Values must not be negative.
        """
        if self.loops:
            return self.loops.greatest_of_others(self.starts, values)  # type: ignore[no-any-return]
        found = self.greatest(values)[self.sources]
        places = np.flatnonzero(values == found)
        nodes = self.sources[places]
        first = places[np.flatnonzero(np.diff(nodes, prepend=-1))]
        rest = values.copy()
        rest[first] = 0.0
        found[first] = self.greatest(rest)[self.sources[first]]
        return found
