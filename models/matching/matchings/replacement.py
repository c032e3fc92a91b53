"""Parties leave after a deal, and identical parties replace them: Manea's bargaining in stationary networks.

**Institution.** In each period, a random link is drawn, and a fair coin decides which of the two linked parties
proposes. The other party claims a value of waiting: the amount that it expects if it rejects. The proposer offers
exactly this value. If the rest of the link's value is at least the proposer's own value of waiting, both parties sign
and leave, and identical parties take their positions. The true values of waiting are those of the stationary
equilibrium. A round has as many periods as there are links. The gain of a node is the mean gain of all parties that
left it. Each party's share is discounted over the periods that it waited.
**Effect.** Because new parties replace the old ones, a party never runs out of partners. Its power depends on how many
other parties compete for the same few partners. Even a party with a single partner gets a share.
**Names.** Stationary network bargaining, random matching with replacement, steady-state matching market.

References
----------
.. [1] M. Manea, "Bargaining in stationary networks", American Economic Review 101 (2011) 2042-2080,
       doi:10.1257/aer.101.5.2042.

Examples
--------
>>> from accord.models.networks import network
>>> Replacement(discount=0.9999).theory(Links.of(network("path(n=4)"))).dues.round(2).tolist()
[0.5, 0.5, 0.5, 0.5]
"""

from typing import ClassVar

import numpy as np
from pydantic import Field

from ....core.array_types import Values
from ..links import Links
from ..manea import equilibrium
from . import Institution, Play, Signed, Tell, Theory

__all__ = ["Replacement"]

_ROUNDING = 1e-9  # tolerance, as a share of the greatest value of a deal


class Replacement(Institution):
    """Bargaining in which parties are replaced after a deal."""

    discount: float = Field(0.9999, gt=0, lt=1, description="discount factor of all parties for each period")
    rounds: int = Field(
        100, ge=1, description="number of rounds; each has as many periods as the network has links"
    )

    same_to_all: ClassVar[bool] = True

    def begin(self, links: Links, lots: np.random.Generator) -> _Replacing:
        """Start a run of the institution, in which parties know their equilibrium values."""
        return _Replacing(links, lots, self.discount, self.rounds)

    def theory(self, links: Links) -> Theory:
        """Return the payoffs of the stationary equilibrium."""
        return Theory(equilibrium(links, self.discount))


class _Replacing(Play):
    def __init__(self, links: Links, lots: np.random.Generator, discount: float, rounds: int) -> None:
        super().__init__(links)
        self._lots, self._discount, self._left = lots, discount, rounds
        self._waiting = discount * equilibrium(links, discount)
        self._slack = _ROUNDING * links.top
        self._period = 0
        self._unfair_step: int | None = None
        self._since = np.zeros(links.n)  # the period in which the current party of each node arrived
        self._sum, self._count = np.zeros(links.n), np.zeros(links.n)
        self._parted = np.zeros(2 * links.m, dtype=bool)
        self._unfair: tuple[int, ...] = ()

    def round(self, tell: Tell) -> Signed:
        """Play as many periods as there are links, so each link is drawn once on average."""
        links, m = self.links, self.links.m
        hoped = self._waiting[links.sources]
        alternatives = tell(hoped)
        drawn, heads = self._lots.integers(m, size=m), self._lots.random(m) < 0.5
        proposals = np.where(heads, links.once[drawn], links.reverse[links.once[drawn]])
        given = alternatives[links.reverse[proposals]]
        kept = links.worths[proposals] - given
        # A silent party can neither accept, because comparisons with NaN are false, nor propose.
        agreed = (kept >= hoped[proposals] - self._slack) & ~np.isnan(alternatives[proposals])
        self._parted[proposals[~agreed]] = True
        signed = proposals[agreed]
        beyond = np.abs(given[agreed] - self._waiting[links.targets[signed]]) > self._slack
        if beyond.any() and not self._unfair:
            first = signed[np.argmax(beyond)]
            self._unfair = int(links.sources[first]), int(links.targets[first])
            self._unfair_step = self._period // m + 1
        periods = self._period + np.flatnonzero(agreed)
        self._period += m
        self._left -= 1
        self.over = not self._left
        return Signed(signed, np.stack([kept[agreed], given[agreed]], axis=1), periods)

    def book(self, signed: Signed, amounts: Values) -> None:
        """Record gains, discounted over the periods that each party waited."""
        before = self.gains
        nodes = np.concatenate([self.links.sources[signed.links], self.links.targets[signed.links]])
        periods = np.tile(signed.periods, 2)
        order = np.lexsort((periods, nodes))
        nodes, periods = nodes[order], periods[order]
        came = np.concatenate([[0], periods[:-1] + 1])
        first = np.concatenate([[True], nodes[1:] != nodes[:-1]])[: len(nodes)]
        came = np.where(first, self._since[nodes], came[: len(nodes)])
        worth = amounts.T.ravel()[order] * self._discount ** (periods - came)
        self._sum += np.bincount(nodes, worth, self.links.n)
        self._count += np.bincount(nodes, minlength=self.links.n)
        self._since[nodes] = periods + 1  # numpy keeps the last value for a repeated index
        self.moved = float(np.abs(self.gains - before).max(initial=0.0))

    @property
    def asked(self) -> Values:
        """The value of waiting of each party."""
        return self._waiting.copy()

    @property
    def gains(self) -> Values:
        """The mean gain of the parties that have left each node; 0 if no party has left."""
        return self._sum / np.maximum(self._count, 1)

    def blocking(self, links: Links) -> tuple[int, ...]:
        """Return two parties that met without a deal, although a deal would have been better for both than waiting."""
        missed = links.worths - self._waiting[links.sources] - self._waiting[links.targets]
        missed = np.where(self._parted, missed, 0.0)
        return links.worst(missed, self._slack)

    def unbalanced(self, links: Links) -> tuple[int, ...]:
        """Return the first two parties whose deal gave the responder more or less than its value of waiting."""
        return self._unfair

    def date_imbalance(self) -> int | None:
        """Return the step of the deal that `unbalanced` names."""
        return self._unfair_step
