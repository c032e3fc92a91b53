"""The public record of accusations, with one Merkle root for each period.

An entry is a signed accusation, which contains a deal of this period with the signatures of both traders. A trader who
keeps only the roots can check a ban. The record proves who accused whom, and that they had a deal. It cannot prove that
an accusation is true, because a true and a false one have the same signatures. A ban is therefore no conviction.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from ..merkle.tree import MerkleTree, verify_inclusion
from ..messages.keys import Keys
from ..settlement.evidence import Statement
from .tally import Accusation, Dealt

__all__ = ["Entry", "PublicRecord", "proves_ban"]

Root = tuple[bytes, int]  # the hash, and the number of entries


class Entry(NamedTuple):
    """A signed accusation with its position in the tree of its period, and its Merkle proof.

    The number of the statement is the period. Its content is the accused, and the two signed statements of the deal.
    """

    statement: Statement
    position: int
    path: tuple[bytes, ...]


class PublicRecord:
    """The signed accusations of a run.

    Attributes
    ----------
    keys : Keys
        Keys that only check signatures.
    roots : dict
        The root of each finished period that had accusations.
    """

    def __init__(self, secret: bytes) -> None:
        self.keys = Keys((), secret)  # the first argument has the traders for which the keys can sign
        self.roots: dict[int, Root] = {}
        self._trees: dict[int, MerkleTree] = {}
        # For each accusation, its signed statement and its position in the tree of its period.
        self._written: dict[Accusation, tuple[Statement, int]] = {}

    def write(self, accusation: Accusation, deal: Dealt) -> None:
        """Add an accusation about a deal."""
        period, accuser, accused, _ = accusation
        # These keys sign for both traders. Each of them signs the deal, and the accuser signs the accusation.
        keys = Keys((accuser, accused), self.keys.secret)
        terms = (deal.buyer, deal.seller, deal.price)
        traders = (deal.buyer, deal.seller)
        signed_deals = (Statement.signed(keys, trader, "deal", period, terms) for trader in traders)
        statement = Statement.signed(keys, accuser, "accusation", period, (accused, *signed_deals))

        if period not in self._trees:
            self._trees[period] = MerkleTree()
        self._written[accusation] = statement, len(self._trees[period])
        self._trees[period].append(repr(statement).encode())

    def close(self, period: int) -> None:
        """Publish the root of a period."""
        tree = self._trees.get(period)
        if tree is not None:
            self.roots[period] = tree.root(), len(tree)

    def entry(self, accusation: Accusation) -> Entry:
        """Return a written accusation with its proof."""
        statement, position = self._written[accusation]
        return Entry(statement, position, self._trees[accusation.period].inclusion_proof(position))


def proves_ban(entries: Iterable[Entry], accused: int, q: int, roots: Mapping[int, Root], keys: Keys) -> bool:
    """Return whether the entries show that `q` different traders accused a trader, each after a deal with it."""
    statements = (entry.statement for entry in entries if _is_valid(entry, accused, roots, keys))
    accusers = {statement.signature.signer for statement in statements}
    return len(accusers) >= q


def _is_valid(entry: Entry, accused: int, roots: Mapping[int, Root], keys: Keys) -> bool:
    """Return whether an entry is in the record, and accuses this trader about a deal that both have signed."""
    statement = entry.statement
    period = statement.number
    root, size = roots.get(period, (b"", 0))  # a period without a root has no entries
    if not verify_inclusion(root, entry.position, size, repr(statement).encode(), entry.path):
        return False

    named_trader, buyer_statement, seller_statement = statement.content
    signers = buyer_statement.signature.signer, seller_statement.signature.signer
    terms = buyer_statement.content  # the buyer, the seller and the price
    accuser = statement.signature.signer
    is_same_deal = all(
        (signed.kind, signed.number, signed.content) == ("deal", period, terms)
        for signed in (buyer_statement, seller_statement)
    )
    return (
        named_trader == accused
        and is_same_deal
        and terms[:2] == signers  # the buyer and the seller have signed it
        and set(signers) == {accused, accuser}
        and all(signed.is_genuine(keys) for signed in (statement, buyer_statement, seller_statement))
    )
