"""Planned lies: the prices that traitors will tell in the coming rounds, if these do not depend on the ledgers.

The conducts remain the definition. Each is asked once, with a view that has the entries of all these rounds.
"""

from collections.abc import Sequence
from functools import cached_property

import numpy as np

from ....agents.conducts import Conduct, View
from ....agents.conducts.drift import Drift
from ....agents.conducts.equivocating import Equivocating
from ....agents.conducts.misreport import Misreport
from ....agents.conducts.random import Random
from ....core.parameters import has_own_code
from ..audit import Audit
from ..lies import Insight, Nodes, Quotes, list_price_changing_conducts
from ..task import Task
from .layout import MAX_LIE, Values

__all__ = ["PlannedLies", "can_plan_lies"]


def can_plan_lies(conduct: Conduct) -> bool:
    """Return whether the prices of a conduct depend only on the task, the round and chance."""
    if has_own_code(conduct):
        return False
    return all(
        type(single) in (Drift, Equivocating, Misreport, Random) or single._has_constant_quotes()
        for single in list_price_changing_conducts(conduct)
    )


class PlannedLies:
    """The lies of all traitors in the round `clock`, and in some further rounds in which nobody crashes.

    The plan uses the random numbers of the task. `keep_rounds` must follow, which gives back those of later rounds.
    """

    def __init__(self, task: Task, quotes: Sequence[Quotes], audit: Audit, clock: int, rounds: int) -> None:
        self._quotes = quotes
        self._rounds = rounds
        self._rng = task.conduct_rng
        self._first_state = self._rng.bit_generator.state

        living = [group for group in quotes if clock <= group.last_round]
        self._draws_per_round = sum(group.count_draws_per_round() for group in living)
        foresight = _Foresight(task, clock + 1, audit, self._rng.random((rounds, self._draws_per_round)))
        self._tables = {group: group.plan_prices(foresight, rounds) for group in living}

    def fits_loops(self) -> bool:
        """Return whether each link carries a moderate price in all rounds, or in none."""
        return all(
            ((np.abs(table) <= MAX_LIE) | np.isnan(table).all(axis=0)).all()
            for table in self._tables.values()
        )

    def tabulate_prices(self) -> Values:
        """Return a row for each round, with the prices on all links of liars in the order of `Links`."""
        rows = self._rounds + 1
        by_group = [
            self._tables[group] if group in self._tables else np.full((rows, *group.told.shape), np.nan)
            for group in self._quotes
        ]
        if not by_group:
            return np.empty((rows, 0))
        return np.concatenate(by_group, axis=1).swapaxes(1, 2).reshape(rows, -1)

    def changes_after(self, number: int) -> bool:
        """Return whether some price changes after so many further rounds."""
        return self._changes[number]

    @cached_property
    def _changes(self) -> list[bool]:
        changes = np.zeros(self._rounds, dtype=np.bool_)
        for table in self._tables.values():
            changes |= (np.abs(np.diff(table, axis=0)) > 0).any(axis=(1, 2))  # false for NaN
        return [bool(change) for change in changes]

    def tell_round(self, number: int) -> None:
        """Let the traitors adopt the prices of one of the further rounds, which count from 1."""
        for group, table in self._tables.items():
            group.adopt_prices(table[number], table[number - 1])

    def keep_rounds(self, rounds: int) -> None:
        """Leave the generator as it would be after so many further rounds."""
        self._rng.bit_generator.state = self._first_state
        self._rng.random(rounds * self._draws_per_round)


class _Foresight(Insight):
    """An insight into several rounds from `clock` on. `luck` has a row with all random numbers of each round."""

    def __init__(self, task: Task, clock: int, audit: Audit, luck: Values) -> None:
        super().__init__(task, clock, audit)
        self._luck = luck

    def build_view(self, speakers: Nodes, listeners: Nodes, own: Values) -> View:
        """Return the views of all rounds as one. The arguments have the links of one round after those of another."""
        rounds = len(self._luck)
        links = len(speakers) // rounds
        size = own.size // rounds
        luck, self._luck = np.hsplit(self._luck, [size])

        arrays = self._collect_knowledge(speakers[:links], listeners[:links])
        flat = {
            name: np.tile(np.full((links, own.shape[1]), array).ravel(), rounds)
            for name, array in arrays.items()
        }
        steps = np.arange(self.clock, self.clock + rounds).repeat(size)
        # unlike other views, this one has a step for each entry
        return View(step=steps, own=own.ravel(), luck=luck.ravel(), **flat)  # type: ignore[arg-type]
