"""Record and forward a claim whose Merkle proof fits the trusted root.

**Rule.** The deals are the leaves of a Merkle tree, and every server receives the root over a trusted channel. A
witness announces the price with its inclusion proof. Every other server records and forwards the first claim whose
proof leads to the root.
**Guarantee.** No honest server records a false price if the root is authentic, and if each leaf names its deal. Without
the name, a traitor could replay the valid proof of another deal. A server learns the true price if a path of honest
servers connects it to a single honest witness. The proof shows what was agreed, and not that the price was fair.
**Cost.** At most one message in each direction for each link and deal, with about log2(deals) hashes. One trusted hash
covers all deals.
**Names.** Merkle-checked claims, inclusion proofs against a trusted root, light clients.

References
----------
.. [1] R. C. Merkle, "A digital signature based on a conventional encryption function", CRYPTO 1987, LNCS 293 (1988)
       369-378, doi:10.1007/3-540-48184-2_32.
"""

from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from ..merkle.ledger import Ledger
from ..messages.mail import Mail
from . import Entry, Mechanism

__all__ = ["Merkle"]


class Merkle(Mechanism):
    """Record a price that comes with a proof for the trusted root."""

    def leaf(self, deal: int, price: float) -> str:
        """Return the text that the tree stores for a deal."""
        return f"deal {deal}: {price!r}"

    def commit(self, prices: Sequence[float]) -> tuple[bytes, int]:
        """Return the root of the tree of all deals."""
        return _hash_leaves(self._list_leaves(prices)).root

    def announce(self, entry: Entry, price: float) -> None:
        """Send the price, with the position of its leaf and the proof."""
        proof = _hash_leaves(self._list_leaves(entry.book)).proofs[entry.deal]
        entry.say(price, (entry.deal, proof))

    def learn(self, entry: Entry, inbox: Sequence[Mail]) -> None:
        """Record and forward the first claim with a valid proof."""
        if entry.price is not None:
            return

        for sender, price, _, (position, proof) in inbox:
            claimed_leaf = self.leaf(entry.deal, price)
            if Ledger.check(entry.commitment, position, claimed_leaf, proof):
                entry.price = price
                entry.source = sender
                entry.say(price, (position, proof))
                return
            entry.rejected |= {sender}

    def _list_leaves(self, prices: Sequence[float]) -> tuple[str, ...]:
        return tuple(self.leaf(deal, price) for deal, price in enumerate(prices))


class _Tree(NamedTuple):
    root: tuple[bytes, int]
    proofs: tuple[tuple[bytes, ...], ...]  # by deal


@lru_cache(maxsize=64)
def _hash_leaves(leaves: tuple[str, ...]) -> _Tree:
    """Return the tree of some leaves. All witnesses, most liars and all runs of a replicate need the same one."""
    ledger = Ledger(leaves)
    return _Tree(ledger.root, tuple(map(ledger.proof, range(len(leaves)))))
