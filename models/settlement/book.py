"""The book of a settlement: accounts, signed transfers, the chain of blocks, and the proofs that traders ask for."""

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.merkle.tree import MerkleTree, verify_inclusion
from ...agents.messages.keys import Keys
from ...agents.settlement.accounts import Accounts, Asset, Result, transfers
from ...agents.settlement.blocks import Block, Header, leaves
from ...agents.settlement.evidence import Statement
from .draft import Draft
from .endowments import Endowments
from .trading import Agreed

__all__ = ["Book", "Broken", "Entry"]

Whole = NDArray[np.int64]

Broken = tuple[Agreed, Sequence[int]]
"""A signed deal, and the parties that break it."""

_NAME = 6  # bytes of a block's hash on which servers vote; messages and frames store such numbers exactly


class Entry(NamedTuple):
    """A block that servers can add to the ledger, with the results of its transfers.

    `results` has the `Result` of each transfer of the draft. The block contains only the settled transfers, and
    `accounts` are those after the block.
    """

    draft: Draft
    results: NDArray[np.int8]
    block: Block
    accounts: Accounts

    @property
    def name(self) -> int:
        """The first bits of the hash of the block's header, as a number. Servers vote on it."""
        return int.from_bytes(self.block.header.digest[:_NAME], "big")


class Book:
    """The accounts of traders and the blocks that changed them.

    All signatures are derived from the `secret` of the run.

    Attributes
    ----------
    keys : Keys
        Keys that check the signatures of all traders and servers, and sign for nobody.
    servers : range
        The ids with which servers sign. They follow the ids of the traders.
    rejected : list of tuple
        The transfers that the ledger rejected. Each entry has the height of the block, the transfer and its `Result`.
    hashes : int
        Number of hashes that traders and servers computed for Merkle trees and proofs.
    """

    def __init__(self, endowments: Endowments, secret: bytes, servers: int = 0) -> None:
        self._endowments = endowments
        traders = len(endowments.units)
        self.servers = range(traders, traders + servers)
        self.keys = Keys((), secret)
        self._signers = Keys(tuple(range(self.servers.stop)), secret)
        self.accounts = Accounts(endowments.goods, endowments.money)
        self.blocks: list[Block] = []
        self.rejected: list[tuple[int, tuple[int, ...], Result]] = []
        self.hashes = 0
        self._period = 0
        self._latest = Draft(transfers(()), np.zeros(0, dtype=np.bool_), (), np.zeros(0, dtype=np.int64))
        self._checked: tuple[tuple[bytes, bytes], NDArray[np.bool_]] | None = None

    def open(self) -> None:
        """Begin a period: give every trader its endowment again."""
        self._period += 1
        self.accounts.reopen(self._endowments.goods, self._endowments.money)

    def proven(self, claimed: Whole, verifiers: NDArray[np.integer[Any]]) -> NDArray[np.bool_]:
        """Return whether each trader can prove that it owns the number of units that it claims, (n,).

        The leaves of a Merkle tree are the balances. All verifiers know its root. If neither the root nor the claims
        have changed since the last call, the earlier checks are still valid. `verifiers` has the number of parties that
        check the claim of each trader.
        """
        inputs = self.accounts.balances.tobytes(), claimed.tobytes()
        if self._checked is None or self._checked[0] != inputs:
            leaves_shown = _leaves(*self._endowments.claimed(claimed))
            n = len(claimed)
            tree = MerkleTree(_leaves(*self.accounts.balances))
            root = tree.root()
            paths = [tree.inclusion_proof(index) for index in range(n)]
            lengths = np.array([1 + len(path) for path in paths])
            self.hashes += 2 * n - 1 + int(lengths @ verifiers)
            proven = [
                verify_inclusion(root, index, n, leaf, path)
                for index, (leaf, path) in enumerate(zip(leaves_shown, paths, strict=True))
            ]
            self._checked = inputs, np.array(proven)
        return self._checked[1]

    def draft(self, deals: Sequence[Agreed], broken: Sequence[Broken] = ()) -> Draft:
        """Return the transfers of all deals. Both parties sign both transfers of a deal.

        A trader that made more deals than it can fulfil signs several of them with the number of its last unit.

        Parameters
        ----------
        deals
            The deals that both parties keep.
        broken
            The deals that one or both parties break, each with these parties. The deal is signed, so a party can break
            it only by spending the same unit or money twice: first it transfers the amount to itself, with the same
            number.
        """
        numbers = self.accounts.numbers.tolist()
        used = [0] * len(self._endowments.units)
        last = np.maximum(self._endowments.units - 1, 0).tolist()
        rows: list[tuple[int, ...]] = []
        linked: list[bool] = []
        signed: list[Statement] = []

        def add(*deal: tuple[int, ...]) -> None:
            rows.extend(deal)
            linked.extend(place > 0 for place in range(len(deal)))
            signed.extend(Statement.signed(self._signers, row[0], self._kind, row[4], deal) for row in deal)

        def sign(deal: Agreed, breaking: Sequence[int] = ()) -> None:
            buyer, seller = (numbers[party] + min(used[party], last[party]) for party in deal[:2])
            payment = deal.buyer, deal.seller, int(Asset.MONEY), deal.price, buyer
            delivery = deal.seller, deal.buyer, int(Asset.GOODS), 1, seller
            for row in (payment, delivery):
                used[row[0]] += 1
                if row[0] in breaking:
                    add((row[0], row[0], *row[2:]))
            add(payment, delivery)

        for deal in deals:
            sign(deal)
        for deal, breaking in broken:
            sign(deal, breaking)
        count = sum(len(breaking) for _, breaking in broken)
        places = np.arange(0, 2 * len(deals), 2)
        return Draft(transfers(rows), np.array(linked, dtype=np.bool_), tuple(signed), places, count)

    def repeated(self, deals: int) -> Draft:
        """Return the transfers of the latest block, which lying servers try to enter again in place of new deals."""
        return self._latest._replace(places=np.full(deals, -1))

    @property
    def _kind(self) -> str:
        """The kind of all transfers that are signed now.

        It names the period. If a block is not committed, honest traders use the same numbers again in the next period,
        and their new transfers do not contradict the old ones.
        """
        return f"transfer in period {self._period}"

    def execute(self, draft: Draft, checked: bool) -> Entry:
        """Return the block that servers can add after the latest one, if they execute the transfers of a draft.

        `checked` says whether servers check that the payers signed the transfers in this period.
        """
        genuine = self._check_signatures(draft) if checked else True
        accounts = self.accounts.copy()
        results = accounts.settle(draft.transfers, genuine, draft.linked)
        previous = self.blocks[-1].header if self.blocks else None
        block = Block.after(previous, draft.transfers[results == Result.SETTLED])
        return Entry(draft, results, block, accounts)

    def _check_signatures(self, draft: Draft) -> list[bool]:
        """Return for each transfer whether it is intact, and its payer signed it in this period."""
        payers = draft.transfers[:, 0].tolist()
        genuine = []
        for statement, payer, is_intact in zip(draft.statements, payers, draft.intact, strict=True):
            is_from_payer = is_intact and (statement.kind, statement.signature.signer) == (self._kind, payer)
            genuine.append(is_from_payer and statement.is_genuine(self.keys))
        return genuine

    def add(self, entry: Entry) -> None:
        """Add a block to the chain."""
        self.accounts = entry.accounts
        self.blocks.append(entry.block)
        for place in np.flatnonzero(entry.results).tolist():
            row = tuple(entry.draft.transfers[place].tolist())
            self.rejected.append((entry.block.height, row, Result(entry.results[place])))
        settled = np.flatnonzero(entry.results == Result.SETTLED).tolist()
        self._latest = entry.draft.only(settled)
        self.hashes += max(2 * len(settled) - 1, 1) + 1

    def signed(self, server: int, header: Header) -> Statement:
        """Return a server's signed statement that a block is the one at its place in the ledger."""
        return Statement.signed(
            self._signers, self.servers[server], "block", header.height, header.digest.hex()
        )

    def bid(self, trader: int, unit: int, price: float) -> Statement:
        """Return a trader's signed bid for one of its units. It is valid in all periods."""
        return Statement.signed(self._signers, trader, "bid", unit, price)

    def proves(self, index: int, behind: int = 0) -> bool:
        """Return whether a server can prove that the latest block contains a transfer.

        `behind` is 0 for a server that shows the latest block, and 1 for a server that shows the block before.
        """
        shown = self.blocks[-1 - behind] if behind < len(self.blocks) else None
        if shown is None or index >= len(shown.transfers):
            return False  # the server has nothing to show
        receipt = shown.receipt(index)
        self.hashes += 1 + len(receipt.proof.audit_path)
        return not receipt.failure(self.blocks[-1].header)


def _leaves(goods: Whole, money: Whole) -> list[bytes]:
    """Return the account of each trader as bytes, in the form of a transfer."""
    rows = np.zeros((len(goods), 5), dtype=np.int64)
    rows[:, 0], rows[:, 1], rows[:, 2] = np.arange(len(goods)), goods, money
    return leaves(rows)
