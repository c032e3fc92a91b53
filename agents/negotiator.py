"""Negotiators: agents that hold an opinion, or bargain over a deal.

The built-in negotiator of `price-ledger` is `PriceNegotiator` in `models/price_ledger/agents.py`, and it bargains in
its `step`. Elsewhere, the model acts for its negotiators. The tactics are in `bargaining/tactics/`, and the rules for
averaging opinions in `opinions/rules/`.
"""

from typing import Any

from .party.acting import Shown
from .party.base import Party
from .party.model_types import HolderModel, LegislatorModel, TableModel

__all__ = ["Bargainer", "Holder", "Legislator", "Negotiator"]


class Negotiator(Party):
    """An agent that seeks agreement with its neighbours, by bargaining over a deal or by revising its opinion.

    Write a subclass with one of these methods, and give the class to a model, which creates the agents:

    - ``answer_offer(turn)`` returns an offer such as ``{"price": 40}``, "accept" or "leave". Give the class to
      `Negotiation` as `tactic` for the first party of each session, or as `rivals` for the others.
    - ``step()`` reads `heard` and sets `opinion`. Give the class to `Averaging` as `rule`.

    The argument `turn` describes the negotiation. Its gains are measured from the outcome without a deal:

    - ``turn.offer`` is the offer to answer, or None if this agent begins;
    - ``turn.time`` runs from 0 to 1 at the deadline;
    - ``turn.best`` is the agent's greatest possible gain;
    - ``turn.gain(offer)`` is its gain from an offer, or minus infinity for None;
    - ``turn.asking(gain)`` is the most modest offer that gives it at least this gain.

    To give the class parameters that a sweep can vary, add keywords to ``__init__(self, model)``, and call
    ``super().__init__(model)`` first.

    Attributes
    ----------
    node : int
        The agent's place in the network, from 0.
    opinion : float
        In `Averaging`: the number that the agent holds, and quotes to its neighbours.
    heard : dict
        In `Averaging`: the opinion that each neighbour has quoted in this step, by node. It can be a lie.
    f : int
        In `Averaging`: the number of traitors that the agent should tolerate.

    Examples
    --------
    This buyer values a good at 80, and insists on a gain of 35:

    >>> import accord
    >>> class Firm(accord.Negotiator):
    ...     def answer_offer(self, turn):
    ...         return "accept" if turn.gain(turn.offer) >= 35 else turn.asking(35)
    >>> model = accord.models.Negotiation(tactic=Firm, domain="trade(value=80, cost=20)", rng=1).run()
    >>> model.gains().tolist()
    [35.0, 25.0]
    """


class Bargainer(Negotiator):
    """A party that bargains with preferences and a tactic.

    Its opinion is the utility of its latest bid. Once the negotiation has ended, its opinion is the utility of the
    deal, or its reservation value if there is no deal. If the party takes part in several negotiations, its opinion is
    the mean of these utilities.
    """

    model: TableModel

    @Shown
    def deals(self) -> list[Any]:
        """The finished negotiations of this party, with or without a deal."""
        return [deal for deal in self.model.deals if self.node in deal.parties]

    @Shown
    def profiles(self) -> list[Any]:
        """Its preferences: one profile for each negotiation that it takes part in."""
        return [table.profiles[seat] for table, seat in self._seats]

    @Shown
    def tactics(self) -> list[Any]:
        """Its tactic in each negotiation that it takes part in. The tactic of a traitor can include its conduct."""
        return [table.tactics[seat] for table, seat in self._seats]

    @property
    def _seats(self) -> list[tuple[Any, int]]:
        """Each negotiation that the party takes part in, with its seat there."""
        tables = self.model.tables
        return [(table, table.nodes.index(self.node)) for table in tables if self.node in table.nodes]


class Legislator(Negotiator):
    """A member of a legislature, who proposes and votes.

    Its opinion is its share in the latest proposal.
    """

    model: LegislatorModel

    @Shown
    def votes(self) -> list[bool]:
        """Its vote on each proposal, in order."""
        return [bool(proposal.votes[self.node]) for proposal in self.model.proposals]


class Holder(Negotiator):
    """A party that holds goods or money.

    If the parties exchange goods, its opinion is the price at which it neither buys nor sells. If they exchange money,
    its opinion is its wealth.
    """

    model: HolderModel

    @Shown
    def holdings(self) -> tuple[float, ...]:
        """Its amount of each good, or its amount of money."""
        return tuple(self.model.holdings[self.node].tolist())
