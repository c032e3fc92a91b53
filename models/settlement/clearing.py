"""Clearing: servers commit the payments and deliveries of a period, and traders check whether they were told the truth.

A deal is settled completely or not at all. If its partner breaks the deal, a trader therefore loses only the gain from
trade. It avoids this partner in later periods. For this it must know what happened, and a lying server tells it the
opposite of the truth. An honest trader loses a unit or its price only if lying servers commit half of a deal, and
nobody checks signatures.
"""

from collections.abc import Callable, Iterable, Sequence

import numpy as np

from ...agents.settlement.accounts import Asset, Result
from ...agents.settlement.evidence import Evidence, Statement, contradictions
from ..deals.deal import Catch
from .book import Book, Broken, Entry
from .committee import Committee
from .judge import Violation
from .lies import Check, Lies
from .trading import Agreed

__all__ = ["Clearing"]

# A `Draft` lists the signed transfers of a period, and an `Entry` is the block that results from executing a draft.
# `draft.places` has the index of each deal's payment, or -1 if the draft lacks the deal. The delivery follows the
# payment.

_PAYER_FAULTS = (Result.REPLAYED, Result.OVERDRAFT)  # results of a payer that promised more than it has


class Clearing:
    """The settlement of deals, period by period.

    With `proofs`, parties check signatures and receipts. The function `catch` records how a traitor was caught.

    Attributes
    ----------
    traitors : frozenset of int
        The traders that are faulty now.
    apart : set of tuple
        Pairs of a buyer and a seller that no longer deal with each other.
    evidence : dict
        The evidence against each party that signed two statements that contradict each other, by its id: a trader that
        spent the same unit or money twice, or a server that signed two blocks for the same place. Anybody can check the
        signatures. Nobody deals with such a trader any more, and such a server commits no more blocks alone.
    trades, settled, repeated, questions : int
        Number of settled deals, of settled transfers, of transfers that were sent again, and of questions to servers.
    stolen : list of int
        For each period, the units that honest traders lost.
    missing : list of int
        The periods whose blocks were not committed in time.
    created, doubled, halved : list of Violation
        The periods in which a total changed, a transfer was settled twice, or only half of a deal was settled.
    undone : int
        Number of transfers whose linked transfer was invalid or missing.
    """

    def __init__(
        self,
        book: Book,
        committee: Committee,
        lies: Lies,
        proofs: bool,
        traitors: Sequence[int],
        catch: Callable[[int, Catch], None],
    ) -> None:
        self._book = book
        self._committee = committee
        self._lies = lies
        self._proofs = proofs
        self._catch = catch
        self.traitors = frozenset(traitors)

        self.apart: set[tuple[int, int]] = set()
        self.evidence: dict[int, Evidence] = {}
        self.trades = self.settled = self.repeated = self.questions = self.undone = 0
        self.stolen: list[int] = []
        self.missing: list[int] = []
        self.created: list[Violation] = []
        self.doubled: list[Violation] = []
        self.halved: list[Violation] = []
        self._settled_numbers: set[tuple[int, int]] = set()  # payer and number of each settled transfer

    def settle(self, period: int, deals: Sequence[Agreed], broken: Sequence[Broken] = ()) -> list[bool]:
        """Settle the deals of a period, and return whether each of `deals` was settled completely.

        `Book.draft` describes `deals` and `broken`.
        """
        book = self._book
        proposed = book.execute(book.draft(deals, broken), checked=self._proofs)
        # `Lies.note` counts the lies that a check caught or missed. The partner always notices a broken deal.
        self._lies.note(Check.PARTNER, caught=proposed.draft.broken)
        self.apart.update((deal.buyer, deal.seller) for deal, _ in broken)
        if self._proofs:
            self.convict(proposed.draft.statements)

        entry = self._commit_block(period, len(deals), proposed)
        if entry is None:
            self.missing.append(period)
            self.stolen.append(0)
            return [False] * len(deals)

        totals_before = book.accounts.totals
        book.add(entry)
        if book.accounts.totals != totals_before:
            reason = f"the totals changed from {totals_before} to {book.accounts.totals}"
            self.created.append((period, (), reason))  # no particular trader is to blame
        n_units_lost = self._record_results(period, entry)
        self.stolen.append(n_units_lost)

        lone_server = self._committee.alone  # the server that committed the block without a vote, or None
        is_block_swapped = lone_server is not None and entry is not proposed
        self._inform_traders(period, deals, entry, is_block_swapped)
        if lone_server is not None and self._proofs and deals:
            # Honest traders compare the block that they were shown with the one that the server committed.
            headers = proposed.block.header, entry.block.header
            self.convict(book.signed(lone_server, header) for header in headers)

        return [
            payment >= 0 and bool(entry.results[payment] == Result.SETTLED)
            for payment in entry.draft.places.tolist()
        ]

    def convict(self, statements: Iterable[Statement]) -> None:
        """Keep the evidence in some statements, and exclude the servers that it convicts."""
        new_evidence = contradictions(statements, self._book.keys)
        self.evidence = {**new_evidence, **self.evidence}  # earlier evidence against a party stays
        for party in new_evidence:
            if party in self._book.servers:
                # Servers sign with the ids after those of the traders, but the committee counts them from 0.
                self._committee.expel(self._book.servers.index(party))

    def _commit_block(self, period: int, n_deals: int, proposed: Entry) -> Entry | None:
        """Let the servers commit a block, and return the block that they committed; None if they did not."""
        book, committee = self._book, self._committee
        entry_by_name = {proposed.name: proposed}  # the name of a block is the number on which servers vote
        false_names: Sequence[int] = ()
        if committee.may_lie:
            # Lying servers prefer a block in which traitors get units and money, but give nothing. If no traitor makes
            # a deal, this is the proposed block, and they try to enter the latest block again.
            for draft in (proposed.draft.without(self.traitors), book.repeated(n_deals)):
                entry = book.execute(draft, checked=self._proofs)
                entry_by_name.setdefault(entry.name, entry)
            other_names = [name for name in entry_by_name if name != proposed.name]
            # Lying servers need two false names. If there are fewer, 0 and 1 fill in, which name no block.
            false_names = [*other_names, 0, 1][:2]

        committed_name = committee.commit(proposed.name, false_names)
        n_lying_voters = len(committee.liars) if committee.votes else 0
        if committed_name is None or committed_name == proposed.name:
            self._lies.note(Check.QUORUM, caught=n_lying_voters)
            return None if committed_name is None else proposed

        self._lies.note(Check.QUORUM, caught=0, missed=n_lying_voters or 1)  # without a vote, one server lied
        # `Lies.believe` records a successful lie, with the traders that it concerns.
        self._lies.believe(period, (), "the servers did not commit the block that the traders proposed")
        return entry_by_name.get(committed_name)  # None for the names 0 and 1

    def _record_results(self, period: int, entry: Entry) -> int:
        """Record the results of all transfers, and return the number of units that honest traders lost."""
        draft = entry.draft
        results = entry.results.tolist()
        lost = 0
        # A transfer is intact if the block also has the other half of its deal.
        for row, result, is_intact in zip(draft.transfers.tolist(), results, draft.intact, strict=True):
            payer, payee, asset, _, number = row
            if result == Result.CANCELLED or not is_intact:
                self.undone += 1
            if result != Result.SETTLED:
                continue
            self.settled += 1
            if (payer, number) in self._settled_numbers:
                self.doubled.append((period, (payer,), f"transfer {number} of this trader was settled twice"))
            self._settled_numbers.add((payer, number))
            if not is_intact:
                lost += 1
                self.halved.append((period, (payer,), "this trader gave something, and got nothing"))
                self._lies.believe(period, (payee,), "the ledger accepted half of a deal")
                buyer, seller = (payer, payee) if asset == Asset.MONEY else (payee, payer)
                self.apart.add((buyer, seller))
                self._catch(payee, Catch.SETTLEMENT)

        self.repeated += results.count(Result.REPLAYED)
        rejected = len(results) - results.count(Result.SETTLED) - results.count(Result.CANCELLED)
        # The transfers of broken deals are rejected too, but `settle` has already counted them as lies.
        self._lies.note(Check.LEDGER, caught=rejected - draft.broken, missed=lost)
        return lost

    def _inform_traders(
        self, period: int, deals: Sequence[Agreed], entry: Entry, is_block_swapped: bool
    ) -> None:
        """Let honest traders ask whether their deals were settled.

        `is_block_swapped` says whether one server signed the proposed block, and committed another one.
        """
        is_transfer_settled = entry.results == Result.SETTLED
        liars = self._committee.liars
        results = entry.results.tolist()
        # The block contains only the settled transfers. This list maps their indices in the draft to those in it.
        block_indices = (np.cumsum(is_transfer_settled) - 1).tolist()
        # Each party of each deal asks a random server.
        asked_servers = iter(self._committee.draw(2 * len(deals)))

        for deal, payment in zip(deals, entry.draft.places.tolist(), strict=True):
            is_settled = payment >= 0 and bool(is_transfer_settled[payment])
            if is_settled:
                self.trades += 1
            # Each party asks about the transfer of its partner.
            delivery = payment + 1
            for party, partner, partner_transfer, server in (
                (deal.buyer, deal.seller, delivery, next(asked_servers)),
                (deal.seller, deal.buyer, payment, next(asked_servers)),
            ):
                if party in self.traitors:
                    continue
                block_index = block_indices[partner_transfer] if is_settled else None
                believes_settled = self._ask_server(
                    period, party, block_index, server in liars, is_block_swapped
                )
                if believes_settled:
                    continue
                # The party avoids its partner if it was told wrongly that the deal failed, or if the partner is to
                # blame. The partner is not to blame if the servers left out something that it signed.
                has_partner_failed = payment >= 0 and results[partner_transfer] in _PAYER_FAULTS
                if is_settled or has_partner_failed:
                    self.apart.add((deal.buyer, deal.seller))
                if has_partner_failed:
                    self._catch(partner, Catch.SETTLEMENT)

    def _ask_server(
        self, period: int, party: int, index: int | None, server_lies: bool, is_block_swapped: bool
    ) -> bool:
        """Return whether a trader believes that a deal was settled, after it asked a server.

        `index` is the index of the partner's transfer in the latest block, and None if the deal was not settled.
        """
        self.questions += 1
        is_settled = index is not None
        if not server_lies:
            if self._proofs and index is not None:
                return self._book.proves(index)
            return is_settled

        if self._proofs and not is_block_swapped:
            # The lying server shows the previous block. If its receipt fails, the trader asks an honest server. For a
            # deal that was not settled, the server shows the receipt of the first transfer.
            caught = not self._book.proves(index or 0, behind=1)
            if caught:
                self.questions += 1
            self._lies.note(Check.RECEIPT, caught=int(caught), missed=int(not caught))
            return is_settled
        if self._proofs and is_settled:
            return True  # both signed blocks contain the deal

        # Nothing exposes the lie, so the trader believes the opposite of the truth.
        self._lies.note(Check.RECEIPT, caught=0, missed=1)
        self._lies.believe(period, (party,), "the trader believed a server that showed a false ledger")
        return not is_settled
