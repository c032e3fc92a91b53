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
        "Sharding scales: it processes {few:.0f} transactions per round with 4 nodes, and up to {many:.0f} with more, "
        "whereas no other ledger exceeds {other:.0f} with 100 nodes or more. With 100 nodes, a transaction costs "
        "{cost:.0f} messages with sharding, against {raft:.0f} with Raft, which does not tolerate liars.",
        few=cell("throughput", ledger="shards", nodes=4),
        many=cell("throughput", ledger="shards", of_rows="greatest"),
        other=cell("throughput", where="ledger != 'shards' and nodes >= 100", of_rows="greatest"),
        cost=cell("messages", ledger="shards", nodes=100),
        raft=cell("messages", ledger="raft", nodes=100),
        safe=cell("safe", ledger="raft", nodes=100),
        holds="few < many and other < many and safe == 0",
    ),
    small=Small(factors={"network": ["complete(n=4)", "complete(n=100)"], "max_steps": 5}, replicates=3),
)
