"""Predictions for deadlocks: the time until the processes recover, and the probability that the recovery fails."""

from math import inf, nan
from typing import NamedTuple

from ...agents.deadlock import Recovery
from ...agents.deadlock.agreement import Agreement
from ...agents.deadlock.equal_back_off import EqualBackOff
from ...agents.deadlock.preemption import Preemption
from ...agents.deadlock.random_back_off import RandomBackOff
from ...agents.deadlock.wait_die import WaitDie
from ...agents.deadlock.wound_wait import WoundWait
from ...core.parameters import is_of_accord
from ...models.declarations import Theory
from ..theory.deadlock import agreement_rounds, random_rounds
from . import prediction

__all__ = ["End", "end"]


class End(NamedTuple):
    """The end of a deadlock.

    Parameters
    ----------
    rounds
        Mean number of rounds until the deadlock ends, in runs in which the recovery does not fail; inf if it never
        ends, and NaN if the mean is unknown.
    fails
        Probability that one process carries out a common plan alone.
    """

    rounds: float = nan
    fails: float = nan


@prediction(Theory.DEADLOCK, otherwise=End())
def end(recovery: Recovery, processes: int) -> End:
    """Return the mean time of a recovery, and the probability that it fails.

    >>> end(RandomBackOff(), 2), end(Agreement(messages=1, loss=0.25), 2)
    (End(rounds=2.0, fails=0.0), End(rounds=1.0, fails=0.25))
    """
    if not is_of_accord(type(recovery).respond):
        return End()
    if isinstance(recovery, RandomBackOff):
        return End(random_rounds(int(processes), recovery.p), 0.0)
    if isinstance(recovery, Agreement):
        return End(agreement_rounds(recovery.messages, recovery.loss), recovery.loss)
    if isinstance(recovery, WaitDie | WoundWait | Preemption):
        return End(1.0, 0.0)
    return End(inf, 0.0) if isinstance(recovery, EqualBackOff) else End()
