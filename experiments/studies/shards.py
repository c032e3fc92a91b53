"""Shards: what more shards gain in throughput, and what they cost in safety.

**Question.** The nodes of a ledger form shards, each of which processes a part of the transactions. More shards are
faster, but each of them has fewer nodes. How many shards are safe?
**Design.** The nodes are assigned to shards at random in each epoch. A run has 100 epochs.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["shards"]

shards = Study(
    name="shards",
    question="How many shards can a ledger have before liars control one of them?",
    model="shards",
    factors={"nodes": 1000, "shards": [1, 2, 5, 10, 20, 50, 100], "traitors": [0, 100, 250]},
    replicates=10,
    seed=1,
    record=(),
    measures=("shards",),
    figures=("shards",),
    answer=Answer(
        "Up to {many} shards if 100 of 1,000 nodes lie, but only {few} if 250 do. These are the largest tested numbers "
        "at which liars control a shard in at most 1 % of the epochs. With 250 liars and 20 shards, they control one "
        "in {risk:.0%} of the epochs.",
        many=cell("shards", nodes=1000, traitors=100, where="any_unsafe <= 0.01", of_rows="greatest"),
        few=cell("shards", nodes=1000, traitors=250, where="any_unsafe <= 0.01", of_rows="greatest"),
        risk=cell("any_unsafe", nodes=1000, traitors=250, shards=20),
        holds="few < many and few < 20",
    ),
    small=Small(factors={"shards": [2, 20], "traitors": [100, 250]}, replicates=3),
)
