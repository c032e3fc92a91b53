"""A trader never again deals with a partner who failed it.

**Rule.** Each trader learns only from its own deals. It cannot tell an accident from a theft.
**Known.** A traitor cheats each neighbour in at most one period, under each of its names. Lies cannot harm the rule,
because traders tell each other nothing.
**Names.** Own experience, personal enforcement, grim trigger, direct reciprocity.

Examples
--------
>>> from accord.agents.reputation.tally import Dealt
>>> rule = Own()
>>> rule.begin(3, b"")
>>> rule.hear(Dealt(period=1, buyer=0, seller=2, price=1.5), broken_by=[2])
>>> rule.accepts(0, 2), rule.accepts(1, 2)
(False, True)
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence, Set

from ..tally import Dealt
from . import Reputation

__all__ = ["Own"]


class Own(Reputation):
    """Refuse the partners who have failed the trader itself."""

    def begin(self, n: int, secret: bytes) -> None:
        self._grudges = defaultdict[int, set[int]](set)  # for each trader, the partners that it refuses

    def hear(self, deal: Dealt, broken_by: Sequence[int]) -> None:
        for breaker in broken_by:
            victim = deal.seller if breaker == deal.buyer else deal.buyer
            self._grudges[victim].add(breaker)

    def accepts(self, party: int, partner: int) -> bool:
        return partner not in self._shunned(party)

    def refused(self, party: int, partners: Iterable[int]) -> Set[int]:
        if type(self).accepts is not Own.accepts:
            # A subclass has its own `accepts`, so the base class must call it for each partner.
            return super().refused(party, partners)
        # This is faster. The result can also contain refused traders that are not among `partners`.
        return self._shunned(party)

    @property
    def wording(self) -> str:
        return "A trader never again deals with a partner who has broken a deal with it."

    def _shunned(self, party: int) -> set[int]:
        """Return all traders that a party refuses. A subclass can add others to its grudges."""
        return self._grudges[party]
