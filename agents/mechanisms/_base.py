"""The base class of mechanisms, and the entry of a ledger on which a mechanism works."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any, ClassVar

from ...core.parameters import Parameters
from ..messages.keys import Keys
from ..messages.mail import Mail
from ..quorum import Votes

__all__ = ["Entry", "Mechanism"]


@dataclass(slots=True, kw_only=True)
class Entry:
    """Everything that one server knows about one deal.

    Attributes
    ----------
    node, deal
        The server's node, and the number of the deal, from 0.
    price
        The price in the server's ledger, or None while it has none. A mechanism records a price by setting this.
    guess
        The server's private estimate of the price.
    witnesses
        The nodes of the witnesses, which all servers know.
    keys
        They sign in the server's own name, and verify the signatures of all servers.
    commitment
        The result of `Mechanism.commit`, which every server has received over a trusted channel.
    book
        The prices of all deals as the server has observed them, if it is a witness; otherwise empty.
    votes, memory
        Initially empty. A mechanism keeps its state here, because all servers share one mechanism.
    outbox
        The messages that the server will send to all its neighbours at the end of its turn.
    previous, source, rejected
        Notes from which pictures explain the entry: the price before the latest mean, the sender of the accepted
        proof, and the senders of invalid signatures or proofs.
    """

    node: int
    deal: int
    price: float | None = None
    guess: float
    witnesses: frozenset[int]
    keys: Keys
    commitment: Any = None
    book: Sequence[float] = ()
    votes: Votes = field(default_factory=Votes)
    memory: dict[Any, Any] = field(default_factory=dict)
    outbox: list[Mail] = field(default_factory=list)
    previous: float | None = None
    source: int | None = None
    rejected: frozenset[int] = frozenset()

    def say(self, price: float, data: Any = None) -> None:
        """Tell all neighbours a price for this deal. `data` is the evidence, such as a signature or a proof."""
        self.outbox.append(Mail(self.node, price, "", data))


class Mechanism(Parameters, ABC):
    """Base class of mechanisms, by which servers learn the price of a deal from their neighbours.

    A mechanism needs only the method `learn`. Traitors run `announce` and `learn` with a false price, so they
    attack your own mechanism in the form that it expects.

    Attributes
    ----------
    converges
        True if servers revise their prices in every round. The run then ends when the prices have come to rest.
    settles
        True if servers act only on new messages, and never after a wait or by chance. The first round in which nothing
        happens then ends the run. Otherwise, the model waits for `patience` such rounds.

    Examples
    --------
    >>> class Gullible(Mechanism):
    ...     def learn(self, entry, inbox):
    ...         if entry.price is None and inbox:
    ...             entry.price = inbox[0].value
    ...             entry.say(entry.price)
    >>> from accord.models import PriceLedger
    >>> PriceLedger(mechanism=Gullible(), rng=1).run().outcome()["true_share"]
    1.0
    """

    converges: ClassVar[bool] = False
    settles: ClassVar[bool | None] = None

    def count_max_messages_per_link(self, witnesses: int) -> int:
        """Return the most messages about one deal that cross a link in one round. This limits the size of a run."""
        return 1

    def commit(self, prices: Sequence[float]) -> Any:
        """Return what all servers receive over a trusted channel, given the prices of all deals; by default nothing."""
        return None

    def announce(self, entry: Entry, price: float) -> None:
        """Let a witness announce the price of a deal, once. By default, it offers no evidence.

        Traitors call this method with their false `price`.
        """
        entry.say(price)

    @abstractmethod
    def learn(self, entry: Entry, inbox: Sequence[Mail]) -> None:
        """Let a server that is not a witness read its messages about a deal. This happens in every round.

        A message has a `sender`, which is always true, and a price as its `value`. Its `data` is the evidence.
        The inbox is in the order of the senders' nodes.
        """

    def relay(self, entry: Entry, inbox: Sequence[Mail]) -> None:
        """Let a witness read its messages about a deal. By default, it ignores them, because it knows the price."""
