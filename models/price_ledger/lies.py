"""Lies: how the conduct of a traitor becomes messages about the prices of deals.

A conduct that quotes opinions chooses the price that each neighbour hears, and `misreport` multiplies the true price.
The traitor then announces this price as a witness would, with the keys of all witnesses that share its conduct, and
with the proof of the true price. Two conducts attack the evidence:

- `forging` also imitates the signatures of all witnesses, and takes its proofs from a ledger of its own false prices.
- `replaying` passes off the next deal as this one, with the genuine price, signatures and proof of that deal.
"""

from collections.abc import Sequence
from math import isfinite
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Claims, Conduct, View
from ...agents.conducts.forging import Forging
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.replaying import Replaying
from ...agents.mechanisms import Entry
from ...agents.messages.keys import Keys
from ...agents.parameters import has_own_code
from ...agents.party.acting import Mail

__all__ = ["EVIDENCE", "USUAL_LIE", "Lies", "can_lie"]

USUAL_LIE = Misreport(factor=1.5)
EVIDENCE = (Forging, Replaying)
"""The conducts that choose the evidence for a price."""

Values = NDArray[np.float64]


def can_lie(kind: type[Conduct]) -> bool:
    """Return whether a server can follow a kind of conduct."""
    return not kind.needs_briefing and (issubclass(kind, (Misreport, *EVIDENCE)) or kind.defines("quote"))


class Lies:
    """The messages of one traitor.

    Attributes
    ----------
    keys : Keys
        They sign for all witnesses that have the same conduct.
    have_changed : bool
        Whether the latest round had other prices than the one before it.
    are_predictable : bool
        False if the conduct is the user's and may have a plan for later rounds.
    """

    def __init__(self, model: Any, node: int, conduct: Conduct, signers: Sequence[int]) -> None:
        self.model = model
        self.node = node
        self.conduct = conduct
        self.keys = Keys(tuple(signers), model.secret)
        self.have_changed = False
        self.are_predictable = conduct.is_constant or not has_own_code(conduct)
        self._forges = any(isinstance(single, Forging) for single in conduct.singles)
        self._replays = any(isinstance(single, Replaying) for single in conduct.singles)
        self._steps = [single for single in conduct.singles if not isinstance(single, EVIDENCE)]
        if self._forges and not self._steps:
            self._steps = [USUAL_LIE]
        self._is_constant = all(type(single) is Misreport or single.is_constant for single in self._steps)
        self._told: Values | None = None
        self._messages: list[tuple[int, int, list[Mail]]] = []

    def of_round(self) -> list[tuple[int, int, list[Mail]]]:
        """Return the messages of this round, as triples of a listener, a deal and the messages about it."""
        self.have_changed = False
        if self._told is None or not self._is_constant:
            listeners = self.model.post.listeners[self.node]
            told = self._prices(listeners)
            if self._told is None or not np.array_equal(told, self._told, equal_nan=True):
                self.have_changed = True
                self._told = told
                self._messages = self._announcements(listeners, told)
        return self._messages

    def _source(self, deal: int) -> int:
        """Return the deal whose price and evidence the traitor starts from."""
        return (deal + 1) % len(self.model.prices) if self._replays else deal

    def _prices(self, listeners: list[int]) -> Values:
        """Return the price that each listener hears for each deal, (listeners, deals); NaN means silence."""
        prices = self.model.prices
        told = np.tile([prices[self._source(deal)] for deal in range(len(prices))], (len(listeners), 1))
        for single in self._steps if listeners else ():
            own = told.ravel()
            if isinstance(single, Misreport):  # like a seller that overstates its cost, without limit
                lie = single.claim(Claims(own, own < 0, np.zeros_like(own), np.full_like(own, np.inf)))
            else:
                lie = single.quote(self._view(listeners, own))
            told = np.broadcast_to(np.asarray(lie, dtype=float), own.shape).reshape(told.shape)
        return told

    def _view(self, listeners: list[int], own: Values) -> View:
        """Return what the conduct sees, with one entry for each listener and deal. The hull is that of the guesses."""
        model = self.model
        prices, (opinions, low, high, mean) = np.array(model.prices), model.known_to_traitors()
        shape = len(listeners), len(prices)
        arrays = {
            "opening": model.guesses[self.node],
            "listener": opinions[listeners],
            "low": prices * (1 - model.scenario.guess_error),
            "high": prices * (1 + model.scenario.guess_error),
            "honest_low": low,
            "honest_high": high,
            "honest_mean": mean,
            "turn": np.linspace(0, 1, len(listeners))[:, None],
            "luck": model.luck.random(shape),
        }
        flat = {name: np.broadcast_to(array, shape).ravel() for name, array in arrays.items()}
        return View(step=model.clock, own=own, **flat)

    def _announcements(self, listeners: list[int], told: Values) -> list[tuple[int, int, list[Mail]]]:
        books = [tuple(row) for row in told.tolist()]
        by_book = {book: self._announced(book) for book in set(books)}
        return [
            (listener, deal, messages)
            for listener, book in zip(listeners, books, strict=True)
            for deal, messages in by_book[book].items()
        ]

    def _announced(self, book: tuple[float, ...]) -> dict[int, list[Mail]]:
        """Return the messages that claim these prices, by deal."""
        return {
            deal: self._replayed(deal, price) if self._replays else self._own_claim(deal, book)
            for deal, price in enumerate(book)
            if isfinite(price)
        }

    def _own_claim(self, deal: int, book: tuple[float, ...]) -> list[Mail]:
        """Return the announcement of a false price, followed by a forged one if the traitor forges."""
        model = self.model
        messages = self._as_witness(deal, book[deal], self.keys, model.prices)
        if self._forges:
            imitated = Keys(tuple(model.witness_nodes), b"not the secret")
            messages += self._as_witness(deal, book[deal], imitated, book)
        return messages

    def _replayed(self, deal: int, price: float) -> list[Mail]:
        """Return what the witnesses announce about another deal. Their evidence fits only its true price."""
        model, source = self.model, self._source(deal)
        overheard = Keys(tuple(model.witness_nodes), model.secret)
        genuine = self._as_witness(source, model.prices[source], overheard, model.prices)
        return [mail._replace(value=price) for mail in genuine]

    def _as_witness(self, deal: int, price: float, keys: Keys, book: Sequence[float]) -> list[Mail]:
        """Return the messages with which a witness that has these keys and this book would announce a price."""
        entry: Entry = self.model.new_entry(self.node, deal)
        entry.price, entry.keys, entry.book = price, keys, book
        self.model.scenario.mechanism.announce(entry, price)
        return entry.outbox
