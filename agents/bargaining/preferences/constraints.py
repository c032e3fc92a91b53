"""Add up the values of all satisfied constraints, so that issues depend on each other.

**Utility.** u(x) = the sum of the values of the constraints that x satisfies. A constraint is a hyper-cuboid: for each
issue, it lists the first and the last level that satisfy the constraint. None in place of the two levels means that
every level satisfies it. A level is the position of a value in its issue, counted from 0.
**Property.** Overlapping cuboids make a utility function with many local optima. Parties that concede on one issue
after another therefore miss good deals.
**Cost.** One addition to a part of the utility array for each constraint.
**Names.** Constraint-based non-linear utility, hyper-rectangles; the preferences of ANAC 2014.

References
----------
.. [1] T. Ito, H. Hattori, M. Klein, "Multi-issue negotiation protocol for agents: exploring nonlinear utility spaces",
       IJCAI 2007, 1347-1352.

Examples
--------
>>> from accord.agents.bargaining.outcomes import Integer, Space
>>> space = Space([Integer("price", 1, 3), Integer("weeks", 1, 4)])
>>> Constraints([[10, [[0, 1], [1, 2]]], [5, [None, [2, 3]]]])(space).reshape(space.shape)
array([[ 0., 10., 15.,  5.],
       [ 0., 10., 15.,  5.],
       [ 0.,  0.,  5.,  5.]])
"""

from typing import Annotated

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.errors import InputError, quote_value
from ..outcomes import Space
from . import Utility

__all__ = ["Constraints"]

_MOST_ADDITIONS = 10**10  # they take about ten seconds

_Edges = tuple[Annotated[int, Field(ge=0)], Annotated[int, Field(ge=0)]] | None


class Constraints(Utility):
    """The sum of the values of the constraints that are satisfied."""

    cuboids: tuple[tuple[float, tuple[_Edges, ...]], ...] = Field(
        min_length=1,
        description="list of constraints; each has a value, and for each issue the first and the last level that "
        "satisfy it (None: every level)",
    )

    def over(self, space: Space) -> NDArray[np.float64]:
        """Return the sum for each outcome."""
        utilities, additions = np.zeros(space.shape), 0
        for number, (value, edges) in enumerate(self.cuboids, 1):
            if len(edges) != len(space.issues):
                raise InputError(
                    f"constraint {number} has entries for {len(edges)} issues, but there are {len(space.issues)}",
                    "give the first and the last level for each issue, or None",
                )
            for issue, edge, levels in zip(space.issues, edges, space.shape, strict=True):
                if edge is not None and not edge[0] <= edge[1] < levels:
                    raise InputError(
                        f"constraint {number}, issue {quote_value(issue.name)}: levels {edge[0]} to {edge[1]} must be "
                        f"ascending numbers from 0 to {levels - 1}",
                        "give the first and the last level that satisfy it",
                    )
            satisfied = utilities[
                tuple(slice(None) if edge is None else slice(edge[0], edge[1] + 1) for edge in edges)
            ]
            satisfied += value
            additions += satisfied.size
            if additions > _MOST_ADDITIONS:
                raise InputError(
                    f"the {len(self.cuboids):,} constraints apply to too many outcomes",
                    "use fewer constraints or levels",
                )
        return utilities
