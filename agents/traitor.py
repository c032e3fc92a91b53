"""Traitors: agents that lie, fail or break their deals.

The ways in which they do so are in `conducts/`.
"""

from collections.abc import Mapping

from .party.acting import Shown
from .party.base import Host, Party

__all__ = ["Traitor"]


class Traitor(Host):
    """A dishonest or faulty party.

    The traitor's conduct defines how it departs from the rule or the protocol. In opinion dynamics, it updates its own
    opinion by the rule, while its conduct chooses what it tells others. In a message-passing model, it runs the faulty
    state machine of its conduct, and only there does it have the attributes `machine` and `state`.

    A subclass can itself serve as a conduct. It may define `quote`, and a `step` that replaces the rule or the
    protocol. For markets and negotiations, it defines ``honours(deal)`` or the methods of the honest agents.
    """

    _is_dishonest = True

    def quote(self, listener: Party) -> float | None:
        """Return the number to tell a listener, or None for silence. `opinion` is the honest number.

        The listener is an agent, and its node is ``listener.node``.
        """
        return self.opinion

    @Shown
    def quotes(self) -> Mapping[int, float]:
        """The opinions that it quotes to its neighbours, by the neighbour's node; NaN means silence.

        Only the models `Averaging` and `Dispatch` have quotes.
        """
        get_quotes = self._read_model_attribute("quotes", noun="quotes", instead="machine and party.state")
        quotes: Mapping[int, float] = get_quotes(self.node)
        return quotes
