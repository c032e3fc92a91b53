"""Make a new offer for each new offer of the rival.

**Tactic.** The party offers outcomes in the order of their utility, from its best outcome down. It makes a new offer if
it has received at least as many distinct offers as it has made. Otherwise, it repeats one of its earlier offers, which
is drawn uniformly. It accepts an offer that is worth at least as much as the worst outcome that it is ready to offer.
**Effect.** The tactic needs neither a model of the rival nor a deadline, and cannot be exploited. Two parties with this
tactic reach an outcome on the Pareto frontier or next to it. In the domains of the ANAC competitions, the tactic did
better than most of the more elaborate agents that had competed.
**Names.** MiCRO (minimal concession in reply to new offers).

References
----------
.. [1] D. de Jonge, "An analysis of the linear bilateral ANAC domains using the MiCRO benchmark strategy", IJCAI 2022,
       223-229, doi:10.24963/ijcai.2022/32.
.. [2] D. de Jonge, "Theoretical properties of the MiCRO negotiation strategy", Autonomous Agents and Multi-Agent
       Systems 38 (2024), doi:10.1007/s10458-024-09678-1 (under which conditions it is a best response to itself).
"""

from ..view import View, frequencies
from . import Tactic

__all__ = ["Micro"]


class Micro(Tactic):
    """Concede as little as possible, and only in reply to a new offer."""

    def bid(self, view: View) -> int:
        """Return the next new outcome if it is time to concede, and an earlier offer otherwise."""
        offered = len(frequencies(view.mine))
        if self._due(view):
            return int(view.profile.order[offered])
        return int(view.profile.order[int(view.luck * offered)])

    def least(self, view: View, bid: int) -> float:
        """Return the utility of the worst outcome that the party is ready to offer. The actual bid may be better."""
        offered = len(frequencies(view.mine))
        return float(view.profile.ranked[offered if self._due(view) else offered - 1])

    @staticmethod
    def _due(view: View) -> bool:
        offered = len(frequencies(view.mine))
        return offered <= len(frequencies(view.heard)) and offered < view.profile.acceptable.size
