"""Make a new offer for each new offer of the rival.

**Tactic.** The party makes a new offer if it has received at least as many distinct offers as it has made. The new
offer is its best outcome that it has not yet offered. Otherwise, it repeats one of its earlier offers, which is drawn
uniformly. If its reservation value has risen above the drawn offer, it concedes only as far as this value allows. It
accepts an offer that is worth at least as much as the worst outcome that it is ready to offer.
**Effect.** The tactic needs neither a model of the rival nor a deadline, and a single rival cannot exploit it. Several
rivals can, because their different offers count as concessions. If two parties with this tactic agree, their deal is on
the Pareto frontier or next to it. They can miss a possible deal at any deadline, because both stop conceding once one
of them has offered all its acceptable outcomes. With `monotonic-concession`, a party also stops at the first new offer
that is worth as much to it as its last one, so they usually get stuck in a domain with ties, such as `flat`. In the
domains of the ANAC competitions, the tactic did better than most of the more elaborate agents that had competed.
**Names.** MiCRO (minimal concession in reply to new offers).

References
----------
.. [1] D. de Jonge, "An analysis of the linear bilateral ANAC domains using the MiCRO benchmark strategy", IJCAI 2022,
       223-229, doi:10.24963/ijcai.2022/32.
.. [2] D. de Jonge, "Theoretical properties of the MiCRO negotiation strategy", Autonomous Agents and Multi-Agent
       Systems 38 (2024), doi:10.1007/s10458-024-09678-1 (under which conditions it is a best response to itself).
"""

from collections.abc import Sequence
from functools import cached_property
from math import inf

import numpy as np
from numpy.typing import NDArray

from ..view import Offered, View, frequencies
from . import Tactic

__all__ = ["Micro"]


class _OwnOffers:
    """A summary of a party's offers. In a session, it reads each offer only once.

    Attributes
    ----------
    only_counts : bool
        Whether k distinct offers stand for the party's k best outcomes.
    distinct : list of int
        The offered outcomes, in the order in which they were first offered.
    next_rank : int
        The place of the best outcome that has not been offered, in the party's order of preference.
    worst : float
        The least utility of an offer.
    """

    def __init__(self, *, only_counts: bool = False) -> None:
        self.only_counts = only_counts
        self._restart((), None)

    def _restart(self, offers: Sequence[int], order: NDArray[np.intp] | None) -> None:
        self._offers = offers
        self._order = order
        self._read_count = 0

        self._known: set[int] = set()
        self.distinct: list[int] = []
        self.next_rank = 0
        self.worst = inf

    def is_concession_due(self, view: View) -> bool:
        """Read the party's new offers, and return whether it is time to concede."""
        mine, profile, order = view.mine, view.profile, view.profile.order
        # only a list of the class `Offered` is sure to keep its earlier entries
        if mine is not self._offers or order is not self._order or not isinstance(mine, Offered):
            self._restart(mine, order)

        if self._read_count < len(mine):
            for outcome in mine[self._read_count :]:
                if outcome not in self._known:
                    self._known.add(outcome)
                    meant = int(order[len(self.distinct)]) if self.only_counts else outcome
                    self.distinct.append(meant)
                    self.worst = min(self.worst, profile.utilities.item(meant))
            self._read_count = len(mine)

            if self.only_counts:
                self.next_rank = len(self.distinct)
            else:
                while self.next_rank < len(order) and order.item(self.next_rank) in self._known:
                    self.next_rank += 1

        has_rival_kept_up = len(self.distinct) <= len(frequencies(view.heard))
        return has_rival_kept_up and self.next_rank < profile.acceptable.size


class Micro(Tactic):
    """Concede as little as possible, and only in reply to a new offer."""

    @cached_property
    def _own_offers(self) -> _OwnOffers:
        return _OwnOffers()  # a private attribute of pydantic would be much slower to read

    def bid(self, view: View) -> int:
        """Return the best new outcome if it is time to concede, and an earlier offer otherwise."""
        made, profile = self._own_offers, view.profile
        if made.is_concession_due(view):
            return int(profile.order[made.next_rank])

        repeated = int(made.distinct[int(view.luck * len(made.distinct))])
        if profile.utilities[repeated] >= profile.reservation or made.only_counts:
            return repeated
        # the reservation value has risen above this offer
        return int(profile.above(max(profile.reservation, profile.ranked[max(made.next_rank, 1) - 1])))

    def least(self, view: View, bid: int) -> float:
        """Return the utility of the worst outcome that the party is ready to offer. The actual bid may be better."""
        made = self._own_offers
        asked = float(view.profile.utilities[bid])  # a subclass can bid less than this tactic
        if made.is_concession_due(view):
            return min(asked, made.worst, float(view.profile.ranked[made.next_rank]))
        return min(asked, made.worst)

    def overruled(self) -> Micro:
        """Return a copy that only counts its offers, because the conduct chooses them and corrects its bids."""
        other = self.model_copy()
        vars(other)["_own_offers"] = _OwnOffers(only_counts=True)
        return other
