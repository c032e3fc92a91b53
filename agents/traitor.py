"""Traitors: agents that lie, fail or break their deals.

The ways in which they do so are in `conducts/`.
"""

from collections.abc import Mapping

from .party.acting import Shown
from .party.base import Host, Party

__all__ = ["Traitor"]


class Traitor(Host):
    """A dishonest or faulty party.

    Its conduct defines how it departs from the rule or the protocol. In a model of opinions, the traitor updates its
    own opinion by the rule, but its conduct chooses the opinions that it tells others. In a model of messages, the
    traitor runs the faulty machine of its conduct. Only then does it have the attributes `machine` and `state`.

    A class derived from it is a conduct. It can define `quote`, and a `step` that replaces the rule or the protocol.
    For markets and negotiations, it defines ``honours(deal)``, or the methods of the honest agents.
    """

    _is_dishonest = True

    def quote(self, listener: Party) -> float | None:
        """Return the number to tell a listener, or None for silence. `opinion` is the honest number."""
        return self.opinion

    @Shown
    def quotes(self) -> Mapping[int, float]:
        """The opinions that it quotes to its neighbours, by the neighbour's node; NaN means silence.

        Only the models `Averaging` and `Dispatch` have quotes.
        """
        quotes: Mapping[int, float] = self._of_model("quotes", "quotes", "machine and party.state")(self.node)
        return quotes
