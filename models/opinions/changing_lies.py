"""Changing lies: whether a later quote of `drift` or `random` may still move parties that agree and are at rest.

A rule may ignore a lie below the common opinion, and yet heed it above, where it joins another lie. The run must
therefore wait while a lie can still cross the common opinion, or enter a bound of confidence. It need not wait if the
rule ignores all traitors together, which a trial with a small lie shows. Agents cannot take back a step, so they are
never tried, and neither is a rule without `takes_arrays`. Their run waits until each drifting lie has crossed, and
until the step limit if lies keep coming back.
"""

from math import inf

import numpy as np

from ...agents.conducts import Conduct
from ...agents.conducts.drift import Drift
from ...agents.conducts.random import Random
from ...agents.opinions.confidence import BoundedConfidence
from ...agents.opinions.rules import Rule
from ...core.array_types import Flags, Indices, Values
from ...core.parameters import has_own_code
from .columns import HIGH, LOW
from .engine import Opinions
from .stretch import Stretch

__all__ = [
    "ChangingLies",
    "bound_later_quotes",
    "find_changing_lies",
    "has_recurring_lies",
    "list_changing_conducts",
]


_SMALL_LIE = 1e-6  # within every usual bound of confidence


class ChangingLies:
    """The changing lies of some runs. They must be created before the engine's first step."""

    _is_rule_built_in = True  # for pickles that lack the attribute
    can_try_rule = True  # likewise

    def __init__(self, engine: Opinions, rule: Rule, conducts: list[Drift | Random]) -> None:
        self._engine = engine
        self._reach = _find_reach(rule, len(engine.honest))
        self._conducts = conducts
        self._is_rule_built_in = not has_own_code(rule)
        self.can_try_rule = rule.takes_arrays
        self._openings = np.where(engine.honest, np.nan, engine.now)  # of the traitors, (n, runs)
        self._initial_low = engine.low.copy()
        self._initial_high = engine.high.copy()
        self.last_threatened_steps = np.zeros(len(engine.low), dtype=np.int64)  # by run; 0 if there was none

    def mark_threatened_runs(self, stretch: Stretch, steps: Indices, places: Indices) -> Flags:
        """Return for each pair of a step and a place whether a later quote may still move the honest parties."""
        honest_low = stretch.after[LOW, steps, places]
        honest_high = stretch.after[HIGH, steps, places]
        runs = stretch.runs[places]

        is_threatened = np.zeros(len(places), dtype=np.bool_)
        for conduct in self._conducts:
            lowest, highest = bound_later_quotes(
                conduct,
                stretch.first_step + steps,
                self._openings[:, runs],
                self._initial_low[None, runs],
                self._initial_high[None, runs],
            )
            least_distances = np.maximum(lowest - honest_high, honest_low - highest)
            can_arrive = least_distances <= self._reach
            for lie, can_pass in ((-_SMALL_LIE, lowest < honest_low), (_SMALL_LIE, highest > honest_high)):
                can_cross = (can_arrive & can_pass).any(axis=0)
                if can_cross.any():
                    is_threatened |= can_cross & self._try_lie(lie)[stretch.columns[places]]

        threatened_runs = stretch.runs[places[is_threatened]]
        np.maximum.at(self.last_threatened_steps, threatened_runs, stretch.first_step + steps[is_threatened])
        return is_threatened

    def _try_lie(self, lie: float) -> Flags:
        """Mark the runs in which the rule heeds a small lie of all traitors. Built-in rules treat all levels alike."""
        if not self.can_try_rule:
            return np.ones(len(self._engine.low), dtype=np.bool_)
        if self._is_rule_built_in:
            return self._engine.mark_runs_moved_by(lie)
        return self._engine.mark_runs_sensitive_to(lie)


def bound_later_quotes(
    conduct: Drift | Random, steps: Indices | int, openings: Values, low: Values, high: Values
) -> tuple[Values, Values]:
    """Return the lowest and the highest quote from these steps on. All arguments are broadcast.

    `openings` are the traitors' initial opinions, and `low` and `high` are the ends of the initial honest range.
    """
    if isinstance(conduct, Random):
        high = np.where(high > low, high, low + 1)  # as in `View.width`
        margin = conduct.reach * (high - low)
        return low - margin, high + margin

    centres = openings + conduct.rate * steps
    below = inf if conduct.rate < 0 else abs(conduct.swing)
    above = inf if conduct.rate > 0 else abs(conduct.swing)
    return centres - below, centres + above


def _find_reach(rule: Rule, nodes: int) -> float:
    """Return the distance from which a lie that approaches the common opinion can begin to count."""
    if not isinstance(rule, BoundedConfidence):
        return 0.0
    return float(rule.epsilon if rule.bounds is None else np.max(rule.reach(np.arange(nodes))))


def list_changing_conducts(conduct: Conduct) -> list[Drift | Random]:
    """Return the parts of a conduct whose quotes change in a known way."""
    changing = [single for single in conduct.singles if isinstance(single, Drift | Random)]
    return [single for single in changing if not has_own_code(single)]


def has_recurring_lies(conduct: Conduct) -> bool:
    """Return whether quotes go up and down, so that they can return to the common opinion."""
    return any(isinstance(single, Random) or single.swing for single in list_changing_conducts(conduct))


def find_changing_lies(engine: Opinions, rule: Rule, conduct: Conduct) -> ChangingLies | None:
    """Return the changing lies for which runs wait; None if there are none."""
    conducts = list_changing_conducts(conduct)
    if not rule.takes_arrays:  # without a trial, the wait for any other lie would never end
        conducts = [single for single in conducts if isinstance(single, Drift) and single.rate]
    return ChangingLies(engine, rule, conducts) if conducts else None
