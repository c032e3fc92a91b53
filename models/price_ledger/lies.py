"""Lies: how the conduct of a traitor becomes messages about the prices of deals.

A conduct that quotes opinions chooses the price that each neighbour hears, and `misreport` multiplies the true price.
`evidence.py` adds the signatures and proofs.
"""

from collections.abc import Sequence
from math import isfinite
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Claims, Conduct, View
from ...agents.conducts.misreport import Misreport
from ...agents.messages.mail import Mail
from ...core.parameters import has_own_code
from .evidence import EVIDENCE, Evidence

__all__ = ["USUAL_LIE", "Lies", "can_lie"]

USUAL_LIE = Misreport(factor=1.5)

Values = NDArray[np.float64]


def can_lie(kind: type[Conduct]) -> bool:
    """Return whether a server can follow a kind of conduct."""
    return not kind.needs_briefing and (issubclass(kind, (Misreport, *EVIDENCE)) or kind.defines("quote"))


class Lies:
    """The messages of one traitor.

    Attributes
    ----------
    have_changed : bool
        Whether the latest round had other prices than the one before it.
    are_predictable : bool
        False if the conduct is the user's and may have a plan for later rounds.
    """

    def __init__(self, model: Any, node: int, conduct: Conduct, signers: Sequence[int]) -> None:
        self.model = model
        self.node = node
        self.conduct = conduct
        self._evidence = Evidence(model, node, conduct, signers)
        self.have_changed = False
        self.are_predictable = conduct.is_constant or not has_own_code(conduct)
        self._steps = [single for single in conduct.singles if not isinstance(single, EVIDENCE)]
        if self._evidence.forges and not self._steps:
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

    def _prices(self, listeners: list[int]) -> Values:
        """Return the price that each listener hears for each deal, (listeners, deals); NaN means silence."""
        prices = self.model.prices
        sources = [prices[self._evidence.source(deal)] for deal in range(len(prices))]
        told = np.tile(sources, (len(listeners), 1))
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
        # an even number of turns, because the middle one of an odd number would stand for the true price
        turns = np.linspace(0, 1, len(listeners) + len(listeners) % 2)[: len(listeners)]
        arrays = {
            "opening": model.guesses[self.node],
            "listener": opinions[listeners],
            "low": prices * (1 - model.scenario.guess_error),
            "high": prices * (1 + model.scenario.guess_error),
            "honest_low": low,
            "honest_high": high,
            "honest_mean": mean,
            "turn": turns[:, None],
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
        return {deal: self._evidence.claim(deal, book) for deal, price in enumerate(book) if isfinite(price)}
