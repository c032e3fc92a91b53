"""Convergence: whether the opinions of averaging servers are near their limits.

The distance from the limit is estimated from the last two changes, so both tests can err. `has_converged` looks at the
greatest change in the network. There, a fast movement that is dying out can hide a slow one that will last, so
`is_creeping` also looks at each single entry. The compiled loops call the same two functions.
"""

from math import inf
from typing import Any, NamedTuple

from ...agents.mechanisms.trimmed_averaging import TrimmedAveraging
from .task import Task

__all__ = ["ROUNDING", "Duration", "estimate_duration_of_movements", "has_converged", "is_creeping"]

ROUNDING = 1e-14
"""A movement below this share of the price is only a rounding error."""


class Duration(NamedTuple):
    """The least and the greatest number of rounds for which the movement of an entry is assumed to go on."""

    shortest: float
    longest: float


def estimate_duration_of_movements(task: Task) -> Duration:
    """Return how long slow movements last in a task.

    A server that trims ignores a lone witness, so the witnesses' pull falls at least with the square of their share.
    The cube adds a margin, which comparisons with much longer runs have shown to be necessary. Opinions cross a
    bottleneck in about as many rounds as the network has links.
    """
    is_trimmed = isinstance(task.mechanism, TrimmedAveraging) and task.mechanism.f > 0
    servers_per_witness = task.network.n // max(len(task.witnesses), 1)
    shortest = float(servers_per_witness) ** 3 if is_trimmed else 0.0
    return Duration(shortest, longest=float(len(task.network.indices)))


def has_converged(earlier: float, latest: float, tolerance: float) -> bool:
    """Return whether, by the last two movements, opinions are within a hundredth of the tolerance of their limits."""
    # Small steps are not enough on a network that mixes slowly, so also add up the geometric series of all steps.
    remaining = latest * latest / (earlier - latest) if latest < earlier else inf
    return latest < ROUNDING or (latest < tolerance / 1000 and remaining < tolerance / 100)


def is_creeping(earlier: Any, latest: Any, permitted_error: Any, duration: Duration) -> Any:
    """Return whether an entry with these two last changes may still move by a twentieth of its permitted error.

    The changes and the error are in money, and can be numbers or arrays.
    """
    speed, margin = abs(latest), permitted_error / 20
    fades_slowly = speed * speed > margin * abs(earlier - latest)  # the geometric series exceeds the margin
    return (speed * duration.shortest > margin) | (fades_slowly & (speed * duration.longest > margin))
