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
        proposed = book.execute(book.draft(deals, broken), self._proofs)
        # `note` takes the number of lies that a check caught, and then the number that it missed.
        self._lies.note(Check.PARTNER, proposed.draft.broken)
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
            self.created.append((period, (), reason))
        self.stolen.append(self._record_results(period, entry))

        # `alone` is the server that committed the block without a vote, if there was one.
        deceived = self._committee.alone is not None and entry is not proposed
        self._inform_traders(period, deals, entry, deceived)
        if self._committee.alone is not None and self._proofs and deals:
            # honest traders compare the block that they were shown with the one that the server committed
            headers = proposed.block.header, entry.block.header
            self.convict(book.signed(self._committee.alone, header) for header in headers)

        # `places` has the index of each deal's payment, or -1 if the block does not contain the deal.
        return [
            payment >= 0 and bool(entry.results[payment] == Result.SETTLED)
            for payment in entry.draft.places.tolist()
        ]

    def convict(self, statements: Iterable[Statement]) -> None:
        """Keep the evidence in some statements, and exclude the servers that it convicts."""
        new_evidence = contradictions(statements, self._book.keys)
        self.evidence = {**new_evidence, **self.evidence}
        for party in new_evidence:
            if party in self._book.servers:
                self._committee.expel(party - self._book.servers[0])

    def _commit_block(self, period: int, n_deals: int, proposed: Entry) -> Entry | None:
        """Let the servers commit a block, and return the block that they committed; None if they did not."""
        book, committee = self._book, self._committee
        entry_by_name = {proposed.name: proposed}
        if committee.may_lie:
            # lying servers prefer a block in which traitors get units and money, but give nothing; if no traitor makes
            # a deal, they enter the latest block again
            for draft in (proposed.draft.without(self.traitors), book.repeated(n_deals)):
                entry = book.execute(draft, self._proofs)
                entry_by_name.setdefault(entry.name, entry)

        false_names = [name for name in entry_by_name if name != proposed.name]
        # a lie needs two values, and no block has the hash 0 or 1
        lies = [*false_names, 0, 1][:2] if committee.may_lie else ()
        committed_name = committee.commit(proposed.name, lies)
        n_lying = len(committee.liars) if committee.votes else 0
        if committed_name is None or committed_name == proposed.name:
            self._lies.note(Check.QUORUM, n_lying)
            return None if committed_name is None else proposed
        self._lies.note(Check.QUORUM, caught=0, missed=n_lying or 1)  # without a vote, one server lied
        self._lies.believe(period, (), "the servers did not commit the block that the traders proposed")
        return entry_by_name.get(committed_name)

    def _record_results(self, period: int, entry: Entry) -> int:
        """Record the results of all transfers, and return the number of units that honest traders lost."""
        draft = entry.draft
        results = entry.results.tolist()
        lost = 0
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
        # `settle` has already counted the transfers of broken deals.
        self._lies.note(Check.LEDGER, caught=rejected - draft.broken, missed=lost)
        return lost

    def _inform_traders(self, period: int, deals: Sequence[Agreed], entry: Entry, deceived: bool) -> None:
        """Let honest traders ask whether their deals were settled.

        `deceived` says whether one server signed the proposed block, and committed another one.
        """
        settled = entry.results == Result.SETTLED
        liars = self._committee.liars
        results = entry.results.tolist()
        # the index of each settled transfer in the block, which contains no other transfers of the draft
        block_indices = (np.cumsum(settled) - 1).tolist()
        asked_servers = iter(self._committee.draw(2 * len(deals)))

        for deal, payment in zip(deals, entry.draft.places.tolist(), strict=True):
            is_settled = payment >= 0 and bool(settled[payment])
            if is_settled:
                self.trades += 1
            # Each party asks about the transfer of its partner. In the draft, the delivery follows the payment.
            for party, partner, partner_transfer, server in (
                (deal.buyer, deal.seller, payment + 1, next(asked_servers)),
                (deal.seller, deal.buyer, payment, next(asked_servers)),
            ):
                if party in self.traitors:
                    continue
                block_index = block_indices[partner_transfer] if is_settled else None
                believes_settled = self._ask_server(period, party, block_index, server in liars, deceived)
                if believes_settled:
                    continue
                # the partner is not to blame if the servers left out something that it signed
                has_partner_failed = payment >= 0 and results[partner_transfer] in _PAYER_FAULTS
                if is_settled or has_partner_failed:
                    self.apart.add((deal.buyer, deal.seller))
                if has_partner_failed:
                    self._catch(partner, Catch.SETTLEMENT)

    def _ask_server(
        self, period: int, party: int, index: int | None, server_lies: bool, deceived: bool
    ) -> bool:
        """Return whether a trader believes that a deal was settled, after it asked a server.

        `index` is the index of the partner's transfer in the latest block, and None if the deal was not settled.
        """
        self.questions += 1
        is_settled = index is not None
        if not server_lies:
            return self._book.proves(index) if self._proofs and index is not None else is_settled
        if self._proofs and not deceived:
            # the server shows an old ledger, and the trader asks an honest one
            caught = not self._book.proves(index or 0, behind=1)
            if caught:
                self.questions += 1
            self._lies.note(Check.RECEIPT, caught=int(caught), missed=int(not caught))
            return is_settled
        if self._proofs and is_settled:
            return True  # both signed blocks contain the deal
        self._lies.note(Check.RECEIPT, caught=0, missed=1)
        self._lies.believe(period, (party,), "the trader believed a server that showed a false ledger")
        return not is_settled
