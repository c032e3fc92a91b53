"""Seen contacts: what the updates of a run have shown about a random rule that must not be tried out.

A quiet step proves little if parties hear random neighbours, because the next step has other contacts. Such a run is at
rest only if every possible kind of contact has taken place, and has never moved a party. A rule sees nothing but its
arguments, so two contacts are of one kind if they have practically the same opinions.
"""

from collections import Counter, deque
from collections.abc import Iterator
from math import inf

import numpy as np

from ...agents.opinions.rules import Coordinates, Rule
from ...core.array_types import Indices, Values

__all__ = ["SeenContacts"]

_TRIALS_OF_LUCK = 100  # number of updates without a move after which other luck is unlikely to matter
_MAX_WAITING_UPDATES = 100_000  # older updates are forgotten before they are summarised

type _Kind = tuple[int, float, float]  # the listener, if it matters, its opinion, and the one that it hears


class SeenContacts:
    """The moves that a rule has made in one run, or in the coordinates of one run."""

    def __init__(self, rule: Rule) -> None:
        self._knows_party = bool(rule.needs() & {"first", "node"}) or rule.coordinates is Coordinates.TOGETHER
        self._needed_trials = _TRIALS_OF_LUCK if "luck" in rule.needs() else 1

        # most runs never ask for a summary, so the updates of each step wait as they are
        self._waiting: deque[tuple[Indices, Values, Values]] = deque()
        self._resolution = 0.0  # opinions are rounded to multiples of this number
        self._trials: Counter[_Kind] = Counter()
        self._greatest_moves: dict[_Kind, float] = {}

        self._resting_opinions: Values | None = None
        self._resting_steps = 0

    def note_updates(self, listeners: Indices, inputs: Values, results: Values) -> None:
        """Keep the updates of a step, in the shapes of `hold_meetings`."""
        self._waiting.append((listeners, inputs, results))
        if len(self._waiting) > 1 + _MAX_WAITING_UPDATES // max(results.size, 1):
            self._waiting.popleft()

    def summarise_updates(self, resolution: float) -> None:
        """Count the waiting updates by their kind. The first `resolution` decides which opinions count as equal."""
        self._resolution = self._resolution or resolution
        while self._waiting:
            listeners, inputs, results = self._waiting.popleft()
            opinions = inputs.swapaxes(0, 1).reshape(inputs.shape[1], results.size)  # (1 + partners, updates)
            own, heard = opinions[0], opinions[1:]

            # in mixed company, an opinion may be outvoted although it would count alone
            rounded = self._round_opinions(heard)
            (alone,) = np.nonzero((rounded == rounded[0]).all(axis=0))
            kinds = self._list_kinds(listeners.ravel()[alone], own[alone], heard[0, alone])
            moves = np.abs(results.ravel() - own)[alone].tolist()
            for kind, move in zip(kinds, moves, strict=True):
                self._trials[kind] += 1
                self._greatest_moves[kind] = max(move, self._greatest_moves.get(kind, 0.0))

    def look_up_moves(self, listeners: Indices, own: Values, heard: Values) -> Values:
        """Return the greatest move in earlier contacts like each of these; infinity if there were too few."""
        kinds = self._list_kinds(listeners, own, heard)
        trials, needed = self._trials, self._needed_trials
        return np.array([self._greatest_moves[kind] if trials[kind] >= needed else inf for kind in kinds])

    def has_rested_long(self, opinions: Values, limit: float) -> bool:
        """Count a quiet step in which all parties heard all neighbours, and return whether enough have passed."""
        resting = self._resting_opinions
        if resting is None or np.abs(opinions - resting).max() > limit:
            self._resting_opinions = opinions.copy()
            self._resting_steps = 0
        self._resting_steps += 1
        return self._resting_steps >= self._needed_trials

    def _list_kinds(self, listeners: Indices, own: Values, heard: Values) -> Iterator[_Kind]:
        parties = listeners if self._knows_party else np.zeros_like(listeners)
        return zip(
            parties.tolist(),
            self._round_opinions(own).tolist(),
            self._round_opinions(heard).tolist(),
            strict=True,
        )

    def _round_opinions(self, opinions: Values) -> Values:
        """Return multiples of the resolution. Silence becomes infinity, because NaN differs from itself."""
        with np.errstate(over="ignore"):
            return np.where(np.isnan(opinions), inf, np.round(opinions / self._resolution))
