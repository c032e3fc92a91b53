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

# An array of whole numbers, such as amounts of goods or money.
Whole = NDArray[np.int64]

Broken = tuple[Agreed, Sequence[int]]
"""A signed deal, and the parties that break it."""

# A transfer is a row of five whole numbers: payer, payee, asset, amount, and sequence number. Each payer numbers its
# transfers, so that the ledger can recognise a repeated one. A draft is a list of signed transfers that is proposed
# as a block.
_TRANSFER_LENGTH = 5

# Servers vote on the first bytes of a block's hash. Messages and frames store numbers of this many bytes exactly.
_NAME_BYTES = 6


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
        return int.from_bytes(self.block.header.digest[:_NAME_BYTES], "big")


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
        n_traders = len(endowments.units)
        self.servers = range(n_traders, n_traders + servers)
        self.keys = Keys((), secret)
        self._signers = Keys(tuple(range(n_traders + servers)), secret)  # these keys can sign for everybody
        self.accounts = Accounts(endowments.goods, endowments.money)
        self.blocks: list[Block] = []
        self.rejected: list[tuple[int, tuple[int, ...], Result]] = []
        self.hashes = 0
        self._period = 0
        # the settled transfers of the latest block; empty before the first block
        self._latest_draft = Draft(
            transfers=transfers(()),
            linked=np.zeros(0, dtype=np.bool_),
            statements=(),
            places=np.zeros(0, dtype=np.int64),
        )
        # the balances and the claims in the last call of `proven`, and its result
        self._last_check: tuple[tuple[bytes, bytes], NDArray[np.bool_]] | None = None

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
        if self._last_check is not None:
            last_inputs, last_result = self._last_check
            if last_inputs == inputs:
                return last_result

        # The tree has the true accounts. Each trader shows the account that it would have if its claim were true.
        claimed_goods, claimed_money = self._endowments.claimed(claimed)
        leaves_shown = _encode_accounts(claimed_goods, claimed_money)
        n = len(claimed)
        goods, money = self.accounts.balances
        tree = MerkleTree(_encode_accounts(goods, money))
        root = tree.root()
        paths = [tree.inclusion_proof(index) for index in range(n)]
        # A tree with n leaves needs 2n - 1 hashes. Each verifier hashes the leaf, and once more for each step of its
        # path.
        hashes_per_proof = np.array([1 + len(path) for path in paths])
        hashes_of_verifiers = int(hashes_per_proof @ verifiers)
        self.hashes += (2 * n - 1) + hashes_of_verifiers
        proven = [
            verify_inclusion(root, index, n, leaf, path)
            for index, (leaf, path) in enumerate(zip(leaves_shown, paths, strict=True))
        ]
        is_proven: NDArray[np.bool_] = np.array(proven)
        self._last_check = inputs, is_proven
        return is_proven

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
        first_numbers = self.accounts.numbers.tolist()  # each trader's first unused sequence number
        deals_signed = [0] * len(self._endowments.units)
        # the index of each trader's last unit
        last_units = np.maximum(self._endowments.units - 1, 0).tolist()
        rows: list[tuple[int, ...]] = []
        linked: list[bool] = []  # whether each transfer is valid only together with the one before it
        statements: list[Statement] = []

        def add_transfers(*group: tuple[int, ...]) -> None:
            """Add transfers that are valid only together. Each payer signs the whole group."""
            rows.extend(group)
            linked.extend(index > 0 for index in range(len(group)))
            for payer, _, _, _, number in group:
                statements.append(Statement.signed(self._signers, payer, self._transfer_kind, number, group))

        def add_deal(deal: Agreed, breaking: Sequence[int] = ()) -> None:
            buyer, seller, price = deal
            buyer_number = first_numbers[buyer] + min(deals_signed[buyer], last_units[buyer])
            seller_number = first_numbers[seller] + min(deals_signed[seller], last_units[seller])
            payment = buyer, seller, int(Asset.MONEY), price, buyer_number
            delivery = seller, buyer, int(Asset.GOODS), 1, seller_number
            for payer, _, asset, amount, number in (payment, delivery):
                deals_signed[payer] += 1
                if payer in breaking:  # it first spends the same amount on itself, with the same number
                    add_transfers((payer, payer, asset, amount, number))
            add_transfers(payment, delivery)

        for deal in deals:
            add_deal(deal)
        for deal, breaking in broken:
            add_deal(deal, breaking)
        n_broken = sum(len(breaking) for _, breaking in broken)
        # The kept deals come first, and each of them has two rows: its payment and its delivery.
        payment_indices = np.arange(0, 2 * len(deals), 2)
        return Draft(
            transfers(rows), np.array(linked, dtype=np.bool_), tuple(statements), payment_indices, n_broken
        )

    def repeated(self, deals: int) -> Draft:
        """Return the transfers of the latest block, which lying servers try to enter again in place of new deals."""
        # `places` has the index of each new deal's payment. -1 says that the block does not contain the deal.
        return self._latest_draft._replace(places=np.full(deals, -1))

    @property
    def _transfer_kind(self) -> str:
        """The `kind` in the signed statements of all transfers of this period.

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
        """Return for each transfer whether its payer signed it in this period, and its deal is intact (complete)."""
        payers = draft.transfers[:, 0].tolist()
        genuine = []
        for statement, payer, is_intact in zip(draft.statements, payers, draft.intact, strict=True):
            is_current = statement.kind == self._transfer_kind
            is_from_payer = statement.signature.signer == payer
            genuine.append(is_intact and is_current and is_from_payer and statement.is_genuine(self.keys))
        return genuine

    def add(self, entry: Entry) -> None:
        """Add a block to the chain."""
        self.accounts = entry.accounts
        self.blocks.append(entry.block)
        for index in np.flatnonzero(entry.results != Result.SETTLED).tolist():
            row = tuple(entry.draft.transfers[index].tolist())
            self.rejected.append((entry.block.height, row, Result(entry.results[index])))
        settled = np.flatnonzero(entry.results == Result.SETTLED).tolist()
        self._latest_draft = entry.draft.only(settled)
        tree_hashes = max(2 * len(settled) - 1, 1)  # an empty Merkle tree also has one hash
        self.hashes += tree_hashes + 1  # one more for the header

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
        shown_block = self.blocks[-1 - behind] if behind < len(self.blocks) else None
        if shown_block is None or index >= len(shown_block.transfers):
            return False  # the server has nothing to show
        receipt = shown_block.receipt(index)
        self.hashes += 1 + len(receipt.proof.audit_path)  # the leaf, and each step of its path
        # The trader checks the receipt against the header of the latest block.
        return not receipt.failure(self.blocks[-1].header)


def _encode_accounts(goods: Whole, money: Whole) -> list[bytes]:
    """Return the account of each trader as bytes. `leaves` encodes transfers, so the rows are padded with zeros."""
    rows = np.zeros((len(goods), _TRANSFER_LENGTH), dtype=np.int64)
    rows[:, 0] = np.arange(len(goods))
    rows[:, 1] = goods
    rows[:, 2] = money
    return leaves(rows)
