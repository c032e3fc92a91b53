"""The constant lies of a task as arrays, and the verification of all evidence.

No lie is assumed to fail. Each distinct claim is written with its real evidence and handed to the real mechanism, as if
a server that knows nothing had received it. The loops then spread whatever this server has accepted.

Equivocating hubs make thousands of distinct claims. Verifying them can take minutes if there are dozens of deals, or if
each claim carries hundreds of signatures.
"""

from math import isfinite

import numpy as np

from ....agents.mechanisms import Entry
from ....agents.messages.mail import Mail
from ....core.array_types import Flags, Indices, Values
from ..audit import Audit
from ..evidence import Evidence
from ..lies import Insight, choose_prices_to_tell
from ..task import Task

__all__ = ["Claims", "are_witnesses_believed"]


class Claims:
    """The distinct claims of the liars. A claim has a price for each deal, and belongs to one coalition.

    Attributes
    ----------
    of_links : (links,) array
        The number of the claim on each link of the network; -1 if its speaker is no liar.
    prices : (claims, deals) array
        NaN if no message is sent. For signed votes, this is known only after `verify_votes`.
    is_liar : (n,) array
    """

    def __init__(self, task: Task, audit: Audit) -> None:
        self._task = task
        network = task.network
        self.of_links = np.full(len(network.indices), -1, dtype=np.int32)
        self.is_liar = np.zeros(network.n, dtype=np.bool_)
        self._authors: list[tuple[int, Evidence]] = []

        insight = Insight(task, 1, audit)
        books: list[Values] = [np.empty((0, len(task.prices)))]
        for coalition in task.lying_coalitions:
            self.is_liar[coalition.nodes] = True
            links = task.find_outgoing_links(coalition.nodes)
            evidence = Evidence(task, coalition)
            if task.statements is None:
                told = choose_prices_to_tell(insight, evidence, network.indices[links], network.rows[links])
            else:
                told = np.concatenate([task.statements[node] for node in coalition.nodes])
            if evidence.is_lacking:
                told[:] = np.nan

            distinct, places = _find_distinct_rows(told)
            self.of_links[links] = len(self._authors) + places
            self._authors += [(coalition.nodes[0], evidence)] * len(distinct)
            books.append(distinct)
        self.prices = np.concatenate(books)

    def verify_proofs(self) -> Values:
        """Return the price that a server records on each claim alone, (claims, deals); NaN if it rejects the claim."""
        accepted = [self._present_claim(claim, deal).price for claim, deal in np.ndindex(self.prices.shape)]
        return np.array(accepted, dtype=float).reshape(self.prices.shape)

    def verify_votes(self, deal: int) -> tuple[list[int], Flags]:
        """Return the witnesses whose valid signatures occur in lies, and the claims that have each, (claims, them)."""
        # equivocators make thousands of claims, but these usually have the same signers
        groups: dict[frozenset[int], list[int]] = {}
        for claim in range(len(self.prices)):
            valid = frozenset(self._present_claim(claim, deal).votes)
            groups.setdefault(valid, []).append(claim)

        signers = sorted({signer for valid in groups for signer in valid})
        is_signed = np.empty((len(self.prices), len(signers)), dtype=np.bool_)
        for valid, claims in groups.items():
            is_signed[claims] = [signer in valid for signer in signers]
        return signers, is_signed

    def _present_claim(self, claim: int, deal: int) -> Entry:
        (node, evidence), book = self._authors[claim], tuple(self.prices[claim].tolist())
        messages = evidence.compose_claims(node, deal, book) if isfinite(book[deal]) else []
        if not messages:
            self.prices[claim, deal] = np.nan
        return _show_to_newcomer(self._task, deal, messages)


def are_witnesses_believed(task: Task, witnesses: list[int]) -> bool:
    """Return whether the mechanism accepts and forwards the true announcement of each of these witnesses."""
    for deal, price in enumerate(task.prices):
        messages = []
        for node in witnesses:
            entry = task.create_entry(node, deal)
            task.mechanism.announce(entry, price)
            messages += entry.outbox
        if len(_show_to_newcomer(task, deal, messages).outbox) != len(witnesses):
            return False
    return True


def _show_to_newcomer(task: Task, deal: int, messages: list[Mail]) -> Entry:
    """Return the entry of a server that has heard only these messages."""
    entry = task.create_entry(0, deal)
    entry.price, entry.book = None, ()
    task.mechanism.learn(entry, messages)
    return entry


def _find_distinct_rows(table: Values) -> tuple[Values, Indices]:
    """Return the distinct rows of a table, and the place of each row among them. NaN equals NaN."""
    bits = table.view(np.int64)
    if (bits == bits[:1]).all():  # the usual case needs no sorting
        return table[:1], np.zeros(len(table), dtype=np.intp)
    _, firsts, places = np.unique(bits, axis=0, return_index=True, return_inverse=True)
    return table[firsts], places.ravel()
