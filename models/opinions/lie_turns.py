"""Turns of lies: the steps in which a user's traitor first lies, or in which a quote begins or ceases to change.

A final wait starts again after such a step, so that the results include an attack that moves nobody. A traitor that
quotes 5 in the steps 30 to 39, and the truth in all others, has turns in the steps 30, 31, 40 and 41. A quote that
changes in every step has no further turn, and so cannot keep its run from ending.
"""

import numpy as np

from ...core.array_types import Flags, Indices, Values
from .engine import Lies, Opinions
from .stretch import Stretch

__all__ = ["LieTurns"]


class LieTurns:
    """The latest quotes in the runs of an engine. A quote changes if it moves by more than the tolerance."""

    def __init__(self, engine: Opinions, tolerance: float) -> None:
        self._engine = engine
        self._tolerance = tolerance
        self._has_lied: Flags = np.zeros(len(engine.low), dtype=np.bool_)  # by run

        # Links can come and go, so these arrays describe all links that have had a quote, by ascending number.
        self._links: Indices = np.empty(0, dtype=np.intp)
        self._quotes: Values = np.empty(0)
        self._were_changing: Flags = np.empty(0, dtype=np.bool_)

    def mark_turns(self, stretch: Stretch, lies: Lies) -> Flags:
        """Note the quotes of the latest step, and return for each place whether its lies took a turn."""
        engine = self._engine
        nodes, columns = engine.honest.shape
        run_of_column = np.full(columns, -1)  # for finished runs
        run_of_column[stretch.columns] = stretch.runs
        runs = run_of_column[engine.runs]
        links = (runs * nodes + engine.speakers) * nodes + engine.listeners

        turned_runs = runs[self._mark_turning_quotes(links)]
        has_lied = lies.lied[:, stretch.columns].any(axis=0)
        is_first_lie = has_lied & ~self._has_lied[stretch.runs]
        self._has_lied[stretch.runs] |= has_lied
        return np.isin(stretch.runs, turned_runs) | is_first_lie

    def _mark_turning_quotes(self, links: Indices) -> Flags:
        """Store the engine's quotes on these links, and mark those that have begun or ceased to change."""
        quotes = self._engine.quotes
        positions = self._locate_links(links)
        is_same = np.isclose(quotes, self._quotes[positions], rtol=0, atol=self._tolerance, equal_nan=True)
        is_changing = ~is_same & ~self._engine.mark_true_quotes()
        has_turned: Flags = is_changing != self._were_changing[positions]
        self._quotes[positions] = quotes
        self._were_changing[positions] = is_changing
        return has_turned

    def _locate_links(self, links: Indices) -> Indices:
        """Return the positions of links in the arrays. A new link begins with its present quote."""
        self._links, kept = np.unique(np.concatenate([self._links, links]), return_index=True)
        self._quotes = np.concatenate([self._quotes, self._engine.quotes])[kept]
        self._were_changing = np.concatenate([self._were_changing, np.zeros(len(links), dtype=np.bool_)])[
            kept
        ]
        return np.searchsorted(self._links, links)
