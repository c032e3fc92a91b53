"""Predictions for shards: throughput, and the probability of too many liars."""

from math import nan
from typing import NamedTuple

from ...models.declarations import Theory
from ..theory import shards as theory
from . import prediction

__all__ = ["Division", "division"]


class Division(NamedTuple):
    """The expected results of a ledger with shards.

    Parameters
    ----------
    throughput
        Mean number of transactions in an epoch.
    unsafe
        Probability that a given shard has too many liars.
    any_unsafe
        Probability that at least one shard has too many liars.
    """

    throughput: float = nan
    unsafe: float = nan
    any_unsafe: float = nan


@prediction(Theory.SHARDS, otherwise=Division())
def division(nodes: int, shards: int, traitors: int, capacity: int) -> Division:
    """Return the expected results of a run.

    >>> division(8, 2, 0, 3)
    Division(throughput=4.0, unsafe=0.0, any_unsafe=0.0)
    """
    risk = theory.unsafe(nodes, shards, traitors)
    throughput = (1 - risk) * theory.throughput(shards, capacity)
    return Division(throughput, risk, theory.any_unsafe(nodes, shards, traitors))
