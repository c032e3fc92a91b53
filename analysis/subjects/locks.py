"""Predictions for locks: the variance of waiting times."""

from math import nan

from ...agents.locks import Lock
from ...agents.locks.mcs import MCS
from ...agents.locks.test_and_set import TestAndSet
from ...agents.locks.test_and_test_and_set import TestAndTestAndSet
from ...agents.locks.ticket import Ticket
from ...core.parameters import is_of_accord
from ...models.declarations import Theory
from ..theory.locks import random_variance
from . import prediction

__all__ = ["variance"]


@prediction(Theory.LOCKS, otherwise=nan)
def variance(lock: Lock, threads: int) -> float:
    """Return the variance of the waiting time of a thread, in turns; NaN if it is unknown.

    >>> variance(TestAndSet(), 8), variance(Ticket(), 8)
    (56.0, 0.0)
    """
    if not (is_of_accord(type(lock).operation) and is_of_accord(type(lock).after)):
        return nan
    if isinstance(lock, TestAndSet | TestAndTestAndSet):
        return float(random_variance(int(threads)))
    return 0.0 if isinstance(lock, Ticket | MCS) else nan
