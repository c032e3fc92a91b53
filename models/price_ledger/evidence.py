"""Evidence: the signatures and proofs with which a traitor supports a false price.

A traitor announces its price as a witness would, with the keys of all witnesses that share its conduct, and with the
proof of the true price. Two conducts try other evidence:

- `forging` also imitates the signatures of all witnesses, and takes its proofs from a ledger of its own false prices.
- `replaying` passes off the next deal as this one, with the genuine price, signatures and proof of that deal.
"""

from collections.abc import Sequence
from typing import Any

from ...agents.conducts import Conduct
from ...agents.conducts.forging import Forging
from ...agents.conducts.replaying import Replaying
from ...agents.mechanisms import Entry
from ...agents.messages.keys import Keys
from ...agents.messages.mail import Mail

__all__ = ["EVIDENCE", "Evidence"]

EVIDENCE = (Forging, Replaying)
"""The conducts that choose the evidence for a price."""


class Evidence:
    """The evidence that one traitor can produce.

    Attributes
    ----------
    keys : Keys
        They sign for all witnesses that have the same conduct.
    forges, replays : bool
        Whether the conduct includes `forging` or `replaying`.
    """

    def __init__(self, model: Any, node: int, conduct: Conduct, signers: Sequence[int]) -> None:
        self.model = model
        self.node = node
        self.keys = Keys(tuple(signers), model.secret)
        self.forges = any(isinstance(single, Forging) for single in conduct.singles)
        self.replays = any(isinstance(single, Replaying) for single in conduct.singles)

    def source(self, deal: int) -> int:
        """Return the deal whose price and evidence the traitor starts from."""
        return (deal + 1) % len(self.model.prices) if self.replays else deal

    def claim(self, deal: int, book: tuple[float, ...]) -> list[Mail]:
        """Return the messages that claim the price of a deal, given the prices that the traitor tells for all deals."""
        if self.replays:
            return self._replayed(deal, book[deal])
        messages = self._as_witness(deal, book[deal], self.keys, self.model.prices)
        if self.forges:
            imitated = Keys(tuple(self.model.witness_nodes), b"not the secret")
            messages += self._as_witness(deal, book[deal], imitated, book)
        return messages

    def _replayed(self, deal: int, price: float) -> list[Mail]:
        """Return what the witnesses announce about another deal. Their evidence fits only its true price."""
        model, source = self.model, self.source(deal)
        if source == deal:  # only one negotiation ended with a deal, so there is nothing to replay
            return []
        overheard = Keys(tuple(model.witness_nodes), model.secret)
        genuine = self._as_witness(source, model.prices[source], overheard, model.prices)
        return [mail._replace(value=price) for mail in genuine]

    def _as_witness(self, deal: int, price: float, keys: Keys, book: Sequence[float]) -> list[Mail]:
        """Return the messages with which a witness that has these keys and this book would announce a price."""
        entry: Entry = self.model.new_entry(self.node, deal)
        entry.price, entry.keys, entry.book = price, keys, book
        self.model.scenario.mechanism.announce(entry, price)
        return entry.outbox
