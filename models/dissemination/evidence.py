"""Evidence: the signatures and proofs with which a traitor supports a false price.

Under a built-in mechanism, a traitor announces its price as a witness would, with the keys of all witnesses that
share its conduct, and with the proof of the true price. Two conducts try other evidence:

- `forging` also imitates the signatures of all witnesses, and takes its proofs from a ledger of its own false prices.
- `replaying` passes off the next deal as this one, with the genuine price, signatures and proof of that deal.
"""

from collections.abc import Sequence

from ...agents.conducts.forging import Forging
from ...agents.conducts.replaying import Replaying
from ...agents.messages.keys import Keys
from ...agents.messages.mail import Mail
from .task import Coalition, Task

__all__ = ["EVIDENCE", "WRONG_SECRET", "Evidence"]

EVIDENCE = (Forging, Replaying)
"""The conducts that choose the evidence for a price."""
WRONG_SECRET = b"not the secret"
"""The source of the signatures that `forging` imitates."""


class Evidence:
    """The evidence that the traitors of one coalition can produce.

    Attributes
    ----------
    keys : Keys
        They sign for all witnesses that have the same conduct.
    forges, replays : bool
        Whether the conduct includes `forging` or `replaying`.
    """

    def __init__(self, task: Task, coalition: Coalition) -> None:
        self._task = task
        self.conduct = conduct = coalition.conduct
        self.keys = Keys(tuple(coalition.signers), task.secret)
        self.forges = any(isinstance(single, Forging) for single in conduct.singles)
        self.replays = any(isinstance(single, Replaying) for single in conduct.singles)

    @property
    def is_lacking(self) -> bool:
        """Whether the traitors stay silent, because there is no other deal to replay."""
        return self.replays and len(self._task.prices) == 1

    def find_source_deal(self, deal: int) -> int:
        """Return the deal whose price and evidence the traitor starts from."""
        return (deal + 1) % len(self._task.prices) if self.replays else deal

    def compose_claims(self, node: int, deal: int, book: tuple[float, ...]) -> list[Mail]:
        """Return a traitor's messages about a deal, given the prices that it tells for all deals."""
        if self.replays:
            return self._copy_other_deals_messages(node, deal, book[deal])
        messages = self._compose_price_announcement(node, deal, book[deal], self.keys, self._task.prices)
        if self.forges:
            imitated = Keys(tuple(self._task.witnesses), WRONG_SECRET)
            messages += self._compose_price_announcement(node, deal, book[deal], imitated, book)
        return messages

    def _copy_other_deals_messages(self, node: int, deal: int, price: float) -> list[Mail]:
        """Return what the witnesses announce about another deal. Their evidence fits only its true price."""
        task = self._task
        source = self.find_source_deal(deal)
        if self.is_lacking:
            return []
        overheard = Keys(tuple(task.witnesses), task.secret)
        genuine = self._compose_price_announcement(node, source, task.prices[source], overheard, task.prices)
        return [mail._replace(value=price) for mail in genuine]

    def _compose_price_announcement(
        self, node: int, deal: int, price: float, keys: Keys, book: Sequence[float]
    ) -> list[Mail]:
        """Return the messages with which a witness that has these keys and this book would announce a price."""
        entry = self._task.create_entry(node, deal)
        entry.price = price
        entry.keys = keys
        entry.book = book
        self._task.mechanism.announce(entry, price)
        return entry.outbox
