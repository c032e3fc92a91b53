"""Certainty: whether the replicates of a game establish an equilibrium, or whether it could be noise.

The solver finds equilibria in any table of payoffs, also in a noisy one. An equilibrium is therefore named only if it
recurs in 95 % of the resamples of at least five replicates, or if the game is deterministic. If not, it is undecided.
"""

from collections.abc import Sequence

import numpy as np

from .games import Equilibrium, Game

__all__ = ["RULE", "UNDECIDED", "is_established", "judge_kinds", "measure_certainty"]

UNDECIDED = "undecided"
RULE = "A finding must recur in 95 % of the resamples of at least five replicates; use more replicates."

_LEAST_CERTAINTY = 0.95
_LEAST_REPLICATES = 5


def measure_certainty(game: Game, recurs: Sequence[bool]) -> float:
    """Return the share of resamples in which a finding recurs; NaN if the replicates are too few or all equal."""
    can_resample = game.varies and len(game.gains) >= _LEAST_REPLICATES
    return float(np.mean(recurs)) if can_resample else np.nan


def is_established(game: Game, certainty: float) -> bool:
    """Return whether a finding can be named, given the result of `measure_certainty`."""
    if len(game.gains) < _LEAST_REPLICATES:
        return game.is_deterministic
    return not game.varies or certainty >= _LEAST_CERTAINTY


def judge_kinds(game: Game, points: Sequence[Equilibrium], have_equal_checks: Sequence[bool]) -> list[str]:
    """Return the kind of each equilibrium, or "undecided". It recurs if one has the same kind and strategies.

    `have_equal_checks` says for each whether its further runs with new seeds all gave the same gains. They show that it
    does not depend on chance, even if the game has a single replicate.
    """
    samples = [set(map(_describe_pattern, sample)) for sample in game.follow_in_resamples(points)]
    kinds = []
    for point, has_equal_checks in zip(points, have_equal_checks, strict=True):
        certainty = measure_certainty(game, [_describe_pattern(point) in sample for sample in samples])
        is_exact = has_equal_checks and not game.varies
        kinds.append(point.kind if is_exact or is_established(game, certainty) else UNDECIDED)
    return kinds


def _describe_pattern(point: Equilibrium) -> tuple[str, bytes]:
    return point.kind, (point.shares > 0).tobytes()
