"""Parties leave the market after a deal. Before that, neighbours exchange messages about their alternatives.

**Institution.** In each round, every party tells each neighbour how much it could get elsewhere (its alternative),
based on the offers of the previous round. The surplus of a link is its value minus both parties' alternatives. An offer
divides this surplus equally. When the messages stop changing, each party asks for the best offer that it received. Two
neighbours can sign a deal if the value of their link covers both demands.
**Guarantee.** Messages converge within O(1 / tolerance^2) rounds, for networks of any size [2]_. An outcome is stable
if no two neighbours could both gain more from a deal with each other. It is balanced if, in each deal, both parties
gain the same amount compared with their best alternatives. If a stable outcome exists and the matching of greatest
value is unique, the signed deals are stable and balanced.
**Effect.** A party with several possible partners gains from their competition. In a chain of three, the middle party
gets everything. In a chain of four, each of the two middle parties gets 2/3. If an odd cycle excludes all stable
outcomes, or several matchings have the greatest value, a party that asked for a share may remain without a deal. The
verdict reports this. Ties can also hide the power of a hub, so a sweep warns if honest parties miss a stable outcome.
**Names.** Balanced outcomes, Nash bargaining on networks, cooperative solution of exchange networks, pairwise kernel.

References
----------
.. [1] J. Kleinberg, E. Tardos, "Balanced outcomes in social exchange networks", STOC 2008, 295-304,
       doi:10.1145/1374376.1374417.
.. [2] Y. Kanoria, M. Bayati, C. Borgs, J. Chayes, A. Montanari, "Fast convergence of natural bargaining dynamics in
       exchange networks", SODA 2011, 1518-1537 (arXiv:1004.2079).

Examples
--------
>>> from accord.models.networks import network
>>> Leaving().theory(Links.of(network("path(n=4)"))).dues.round(2).tolist()
[0.33, 0.67, 0.67, 0.33]
"""

from typing import ClassVar

import numpy as np
from pydantic import Field

from ....core.array_types import Values
from ..balanced import balanced, offers, pairs
from ..links import Links
from . import Institution, Play, Signed, Tell, Theory

__all__ = ["Leaving"]

_FAR = 1000  # assumed distance from the fixed point in long chains, as a multiple of the last change


class Leaving(Institution):
    """Bargaining in which parties leave after a deal."""

    damping: float = Field(
        0.5,
        gt=0,
        lt=1,
        description="in each round, a message moves this share of the way to its new value, which follows from the "
        "latest offers",
    )
    tolerance: float = Field(
        1e-7,
        gt=0,
        le=1e-4,
        description="messages have converged if no message changes by more than this share of the greatest value of a "
        "deal",
    )

    same_to_all: ClassVar[bool] = False

    def begin(self, links: Links, lots: np.random.Generator) -> _Leaving:
        """Start a run of the institution, in which all alternatives are 0 at first."""
        return _Leaving(links, self.damping, self.tolerance)

    def theory(self, links: Links) -> Theory:
        """Return the gains of a balanced outcome; NaN, and possibly an odd cycle, if no balanced outcome exists."""
        found = balanced(links)
        return Theory(found.gains if found.stable else np.full(links.n, np.nan), found.cycle)


class _Leaving(Play):
    def __init__(self, links: Links, damping: float, tolerance: float) -> None:
        super().__init__(links)
        self._damping = damping
        self._tolerance = tolerance * links.top
        self._slack = _FAR * self._tolerance
        self._alternatives = np.zeros(2 * links.m)
        self._asked, self._gains = np.zeros(links.n), np.zeros(links.n)
        self._partners = np.full(links.n, -1)
        self._rounds = 0

    def round(self, tell: Tell) -> Signed:
        """Exchange messages once. If they no longer change, sign the deals."""
        links, alternatives = self.links, tell(self._alternatives)
        received = offers(links, alternatives)[links.reverse]
        self._asked = links.greatest(received)
        change = links.greatest_of_others(received) - self._alternatives
        self.moved = float(np.abs(change).max(initial=0.0))
        self._rounds += 1
        if self.moved > self._tolerance:
            self._alternatives = self._alternatives + self._damping * change
            return Signed(np.arange(0), np.zeros((0, 2)), np.arange(0))
        self.over = True
        silent = np.isnan(alternatives)
        spoken = links.but(np.where(silent | silent[links.reverse], 0.0, links.worths))
        self._partners = pairs(spoken, self._asked, self._slack)
        signed = links.once[self._partners[links.sources[links.once]] == links.targets[links.once]]
        asked = self._asked[np.stack([links.sources[signed], links.targets[signed]], axis=1)]
        worths = links.worths[signed]
        first = np.clip(asked[:, 0] + (worths - asked.sum(axis=1)) / 2, 0.0, worths)
        return Signed(
            signed, np.stack([first, worths - first], axis=1), np.full(len(signed), self._rounds - 1)
        )

    def book(self, signed: Signed, amounts: Values) -> None:
        """Record the gains of the parties that leave."""
        self._gains[self.links.sources[signed.links]] = amounts[:, 0]
        self._gains[self.links.targets[signed.links]] = amounts[:, 1]

    @property
    def asked(self) -> Values:
        """The best offer that each party received."""
        return self._asked.copy()

    @property
    def gains(self) -> Values:
        """The gain of each party; 0 without a deal."""
        return self._gains.copy()

    def blocking(self, links: Links) -> tuple[int, ...]:
        """Return two neighbours whose gains sum to less than the value of their link."""
        missed = links.worths - self._gains[links.sources] - self._gains[links.targets]
        return links.worst(missed, 2 * self._slack)

    def unbalanced(self, links: Links) -> tuple[int, ...]:
        """Return two parties whose deal gives them different gains compared with their best alternatives."""
        alternatives = links.greatest_of_others(np.maximum(links.worths - self._gains[links.targets], 0.0))
        beyond = self._gains[links.sources] - alternatives
        signed = self._partners[links.sources] == links.targets
        apart = np.where(signed, np.abs(beyond - beyond[links.reverse]), 0.0)
        return links.worst(apart, 4 * self._slack)
