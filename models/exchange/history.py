"""The history of all deals of a run. It keeps arrays, because a run can have millions of deals."""

from collections.abc import Callable, Iterable
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.exchange.exchanges._base import Values
from ..deals.deal import Ending
from .encounters import Encounters

__all__ = ["History"]

_ENDINGS = np.array([Ending.AGREED.value, Ending.BREACHED.value], dtype=object)
"""The ending of a deal, at the index 0 if it was honoured and at the index 1 if it was broken."""


class History:
    """The signed deals of a run among n parties, including breached ones."""

    def __init__(self, n: int) -> None:
        self._n = n
        # Each list has one array for each step. The first is that of step 0, which has no deals.
        self._pairs = [np.empty(0, dtype=np.int64)]  # a pair of nodes is stored as first * n + second
        self._outcomes = [np.empty(0)]
        self._broken = [np.empty(0, dtype=np.bool_)]

    def note(self, step: Encounters, outcomes: Values) -> None:
        """Add the deals of the next step. `outcomes` has a price or an amount for each encounter."""
        signed = step.signed
        self._pairs.append(step.first[signed] * self._n + step.second[signed])
        self._outcomes.append(outcomes[signed])
        self._broken.append(step.broken[signed])

    def columns(self, names_of: Callable[[Iterable[int]], str]) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `deals`. `names_of` returns the names of some parties as a text."""
        # Deals of the same pair share one text, which saves time and memory.
        distinct_pairs, pair_of_deal = np.unique(np.concatenate(self._pairs), return_inverse=True)
        names = np.array([names_of([node]) for node in range(self._n)], dtype=object)
        first, second = np.divmod(distinct_pairs, self._n)
        pair_names = (names + " ")[first] + names[second]
        return {
            "step": np.repeat(np.arange(len(self._pairs)), [len(of_step) for of_step in self._pairs]),
            "order": np.arange(len(pair_of_deal)),
            "parties": pair_names[pair_of_deal],
            "outcome": np.concatenate(self._outcomes),
            "ending": _ENDINGS[np.concatenate(self._broken).astype(np.intp)],
        }
