"""Traitors: agents that lie, fail or break their deals.

The built-in traitor of `price-ledger` is `LyingServer` in `models/price_ledger/agents.py`, and it lies in its `step`.
Elsewhere, the model acts for its traitors. The ways to lie, fail or break a deal are in `conducts/`.
"""

from collections.abc import Mapping

from .party.acting import Shown
from .party.base import Host, Party
from .party.traitor_type import TraitorType

__all__ = ["Traitor"]


class Traitor(Host, metaclass=TraitorType):
    """An agent that lies, fails or breaks its deals, to test whether the honest agents can withstand it.

    Write a subclass with some of these methods. Give the class to a model as `conduct`, and the number of such agents
    as `traitors`:

    - ``quote(listener)`` returns the number to tell another agent, or None for silence. If you write
      ``quote(listener, about=None)``, `Society.hear` also passes the name of the attribute, and the traitor can lie
      about strings, bytes and tuples too, such as a Merkle root.
    - ``step()`` replaces the honest rule or protocol, and is written as for a `Negotiator` or a `Server`.
    - ``honours(deal)`` returns whether to keep a deal. The traitor gains ``deal.gain`` if both sides keep it, and
      ``deal.loot`` if it alone breaks it.
    - ``name_price(turn)`` and ``answer_offer(turn)`` replace the methods of a `Buyer`, `Seller` or `Negotiator`.

    In a `Society`, one class can have both `quote` and the methods for deals. The agent keeps every method and
    attribute of its honest class that your class does not define.

    ``agents.select(agent_type=Traitor)`` and ``isinstance(agent, Traitor)`` find all traitors of a model, also those
    that have a built-in conduct and therefore an honest class.

    To give the class parameters that a sweep can vary, add keywords to ``__init__(self, model)``, and call
    ``super().__init__(model)`` first.

    Attributes
    ----------
    node : int
        The traitor's place in the network, from 0.
    neighbours : list
        The agents with which it is linked.
    opinion : float
        In `quote`: the value that an honest agent would tell. This does not hold if you derive your class from both
        `Traitor` and an honest class that makes `opinion` a property, so let the society combine the two.
    machine, state
        Only in message-passing models: the faulty state machine of its conduct, and the state of this machine.

    Examples
    --------
    One traitor that always quotes 7 draws all honest agents to this opinion:

    >>> import accord
    >>> class Preacher(accord.Traitor):
    ...     def quote(self, listener):
    ...         return 7
    >>> model = accord.models.Averaging(network="complete(n=4)", traitors=1, conduct=Preacher, rng=1).run()
    >>> round(model.outcome()["final_mean"], 2)
    7.0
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
