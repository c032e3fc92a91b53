"""Scaling: which ledgers become faster with more nodes, and at what cost.

**Question.** Six protocols replicate a ledger on the same networks. How do their speed, their cost and their safety
change with the number of nodes?
**Design.** 10 % of the nodes lie. A node needs 0.01 rounds for each message. A step is a block with 100 transactions.
All points are simulated, without formulas for large networks. The liars do not slow down the ledger. Each run tests
their attack separately.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["scaling"]

scaling = Study(
    name="scaling",
    question="Which ledgers scale, and at what cost?",
    model="ledgers",
    factors={
        "ledger": ["proof-of-work", "snowball", "shards", "pbft", "hotstuff", "raft"],
        "network": [f"complete(n={n})" for n in (4, 10, 30, 100, 300, 1000)],
        "max_steps": 30,
    },
    replicates=10,
    seed=1,
    record=(),
    measures=("scaling",),
    figures=("scaling",),
    answer=Answer(
        "Only sharding scales: it processes {few:.0f} transactions per round with 4 nodes, and {many:.0f} with 1,000, "
        "where no other ledger exceeds {other:.0f}. At this size, a transaction costs {cost:.0f} messages with "
        "sharding, against {raft:.0f} with Raft, which does not tolerate liars.",
        few=cell("throughput", ledger="shards", nodes=4),
        many=cell("throughput", ledger="shards", nodes=1000),
        other=cell("throughput", nodes=1000, where="ledger != 'shards'", of_rows="greatest"),
        cost=cell("messages", ledger="shards", nodes=1000),
        raft=cell("messages", ledger="raft", nodes=1000),
        safe=cell("safe", ledger="raft", nodes=1000),
        holds="other < few and 2 * few < many and safe == 0",
    ),
    small=Small(
        factors={"network": [f"complete(n={n})" for n in (4, 100, 1000)], "max_steps": 5}, replicates=3
    ),
)
