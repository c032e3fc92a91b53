"""Parties: the Mesa agents of a model.

A class that the user derives from `Negotiator`, `Server`, `Client`, `General` or `Traitor` acts with its own `step`.
`Party.step` has an example, and `acting.py` has what such an agent can read and do. In markets and negotiations, the
model calls the hooks of `dealing.py`. Built-in parties are views: the model stores the state of all parties, and
creates the agents only when they are used.
"""

from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING, Any
from warnings import warn

from ..errors import InputError, NoEffectWarning, quoted
from ..parameters import is_of_accord
from .acting import Acting, Shown

if TYPE_CHECKING:
    from ..messages.machine import Machine, State

__all__ = [
    "Bargainer",
    "Buyer",
    "Client",
    "Country",
    "Dealer",
    "General",
    "Holder",
    "Legislator",
    "Negotiator",
    "Party",
    "Seller",
    "Server",
    "Traitor",
]


class Party(Acting):
    """A party of a model, as a Mesa agent.

    Parameters
    ----------
    model
        The model. It holds all opinions in one array.
    node
        The party's node id, from 0. By default, it follows that of the latest agent. An acting agent has its node
        already.

    Attributes
    ----------
    node : int
    label : str
        The node's name in the network.
    """

    def __init__(self, model: Any, node: int | None = None) -> None:
        if self._acts:  # the model registers the agent, because a restart calls this method again
            return
        if node is None and not hasattr(model, "parties_at"):  # agents can leave a plain Mesa model
            super().__init__(model)
            self.node = vars(self)["unique_id"] - 1
            return
        node = len(model.agents) if node is None else node
        self.node = node  # the model reads it when Mesa registers the agent
        super().__init__(model)
        self.unique_id = node + 1  # Mesa counts from 1

    def step(self) -> None:
        """Act for one step. Define this method in your own class, and give the class to a model.

        For example, ``Averaging(rule=Follower)`` runs these agents::

            class Follower(Negotiator):
                def step(self):
                    self.opinion = max([self.opinion, *self.heard.values()])

        Built-in parties do nothing here, because the model moves them. The model refuses a call that expects more.
        """
        if not self._acts and hasattr(self.model, "check_idle_call"):
            self.model.check_idle_call("step")

    def advance(self) -> None:
        """Do nothing, because all agents act at once in `step`."""
        if hasattr(self.model, "check_idle_call"):
            self.model.check_idle_call("advance")

    @classmethod
    def defines(cls, method: str) -> bool:
        """Return whether the user's class has its own form of a method or attribute, such as "step"."""
        owner = next((base for base in cls.__mro__ if method in vars(base)), Party)
        return not is_of_accord(owner)

    @classmethod
    def as_part(cls, choice: Any) -> Any:
        """Return the part of a scenario for a class of agents, or for a mapping from parties to classes."""
        from .parts import part_of

        return part_of(choice)

    @property
    def is_traitor(self) -> bool:
        """Whether the party lies, fails or breaks deals. In models with deals, its class does not show this."""
        if "is_traitor" in vars(self):  # a class of the user has set it
            return bool(vars(self)["is_traitor"])
        traitors = getattr(self.model, "traitors", ())
        return isinstance(self, Traitor) or (isinstance(traitors, Collection) and self.node in traitors)

    @is_traitor.setter
    def is_traitor(self, value: bool) -> None:
        if is_of_accord(type(self)) and is_of_accord(type(self.model)) and value != self.is_traitor:
            warn(
                f"is_traitor={quoted(value)} does not change how the party behaves; choose traitors with the "
                "parameters of the model, such as traitors and placement",
                NoEffectWarning,
                stacklevel=2,
            )
        self.__dict__["is_traitor"] = value

    @Shown
    def label(self) -> str:
        """The node's name."""
        return str(self.model.label(self.node))

    @property
    def opinion(self) -> float:
        """The opinion that the party holds. Servers and clients have none.

        An acting agent can change its own opinion, and an honest one cannot read those of others. Between steps, you
        can change opinions only in the model `Averaging`. In other models, a new value has no effect, and Python shows
        a warning.
        """
        if self._stage.turn is self:
            own: float = self._opinion_of_accord
            return own
        return float(self._of_model("opinions", "opinions", "state")[self.node])

    @opinion.setter
    def opinion(self, value: float) -> None:
        if self._stage.turn is self:
            self._opinion_of_accord = value
            return
        if (turn := getattr(getattr(self.model, "stage", None), "turn", None)) is not None:
            raise InputError(f"{type(turn).__name__} can change only its own opinion; set self.opinion")
        before = str(self.opinion)  # text, because NaN is not equal to itself
        self.model.opinions[self.node] = value
        if str(self.opinion) == before != str(float(value)):
            warn(
                f"opinion={quoted(value)} has no effect, because the model {type(self.model).__name__} computes "
                "opinions itself; change the parameters of the model, or use the model Averaging",
                stacklevel=2,
            )

    @Shown
    def neighbours(self) -> list["Party"]:
        """The party's neighbours in the network.

        A client has every server as a neighbour.
        """
        parties: list[Party] = self.model.parties_at(self.model.neighbours(self.node))
        return parties

    def _of_model(self, name: str, noun: str, instead: str) -> Any:
        """Return an attribute of the model. If there is none, the error suggests other attributes of the party."""
        found = getattr(self.model, name, None)
        if found is None:
            raise AttributeError(
                f"the parties of the model {type(self.model).__name__} have no {noun}; use party.{instead}"
            )
        return found

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.label}: {self.model.holding(self.node)}>"


class Negotiator(Party):
    """A party that tells others its opinion.

    In the models `Averaging` and `Dispatch`, dishonest parties have the class `Traitor` instead. A derived class with
    the method ``answer_offer(turn)`` is a tactic of the model `Negotiation`.
    """


class Bargainer(Negotiator):
    """A party that bargains with preferences and a tactic.

    Its opinion is the utility of its latest bid. Once the negotiation has ended, its opinion is the utility of the
    deal, or its reservation value if there is no deal. If the party takes part in several negotiations, its opinion is
    the mean of these utilities.
    """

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

    @Shown
    def votes(self) -> list[bool]:
        """Its vote on each proposal, in order."""
        return [bool(proposal.votes[self.node]) for proposal in self.model.proposals]


class Holder(Negotiator):
    """A party that holds goods or money.

    If the parties exchange goods, its opinion is the price at which it neither buys nor sells. If they exchange money,
    its opinion is its wealth.
    """

    @Shown
    def holdings(self) -> tuple[float, ...]:
        """Its amount of each good, or its amount of money."""
        return tuple(self.model.holdings[self.node].tolist())


class _Host(Party):
    """A party that runs the state machine of a protocol."""

    @Shown
    def machine(self) -> "Machine":
        """The party's state machine."""
        machine: Machine = self._simulation.machines[self.node]
        return machine

    @Shown
    def state(self) -> "State":
        """The state of its machine; None before the start."""
        return self._simulation.states[self.node]

    @property
    def _simulation(self) -> Any:
        return self._of_model("simulation", "state machines", "opinion and party.quotes")


class General(_Host):
    """An honest party of a message protocol.

    Its opinion is its decision, or its input until it decides.
    """


class Country(_Host):
    """An honest party to a treaty. Its opinion is the number of the deal that it ratified, or NaN before that."""


class Server(_Host):
    """An honest server, which stores the data of clients."""

    @Shown
    def ledger(self) -> tuple[Any, ...]:
        """The entries that it stores.

        In a ledger of ordered commands, None marks an empty position.
        """
        return tuple(self.model.ledger(self.node))


class Client(_Host):
    """An honest user of a store."""

    @Shown
    def answers(self) -> Mapping[Any, Any]:
        """The answers that it received, by command."""
        returned = self.model.simulation.returned
        return {command: end[2] for command, end in returned.items() if command.client == self.node}


class Traitor(_Host):
    """A dishonest or faulty party.

    Its conduct defines how it departs from the rule or the protocol. In a model of opinions, the traitor updates its
    own opinion by the rule, but its conduct chooses the opinions that it tells others. In a model of messages, the
    traitor runs the faulty machine of its conduct. Only then does it have the attributes `machine` and `state`.

    A class derived from it is a conduct. It can define `quote`, and a `step` that replaces the rule or the protocol.
    For markets and negotiations, it defines ``honours(deal)``, or the methods of the honest agents.
    """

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


class Dealer(Negotiator):
    """A party of a market: a `Buyer` or a `Seller`.

    Its opinion is the price of its latest deal that both sides honoured, or NaN before its first deal. A derived class
    with the method ``name_price(turn)`` is a trader of the model `Market`, here for both sides.
    """

    @Shown
    def deals(self) -> list[Any]:
        """The deals that it signed."""
        return [deal for deal in self.model.deals if self.node in deal.parties]


class Buyer(Dealer):
    """A party that wants to buy units of a good. Define ``name_price(turn)``, and give the class as `trader`."""


class Seller(Dealer):
    """A party that wants to sell units of a good. Define ``name_price(turn)``, and give the class as `sellers`."""
