"""Replication: the cost of one command in a ledger on several servers.

**Question.** Several servers store copies of one ledger, and no fault occurs. What does a command cost if the protocol
tolerates crashes, and what does it cost if the protocol tolerates lies?
**Design.** Raft tolerates crashes of less than half of the servers. PBFT and HotStuff tolerate lies of less than a
third. Each protocol is configured for the largest number of faults that it tolerates. The client writes its commands
one after another, and every message takes one round. The difference between a run with 15 commands and a run with 5
commands is the cost of ten commands. It does not include the empty entry with which Raft's leader begins its term.
Raft's heartbeats are so rare that none is sent between two commands.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["replication"]

replication = Study(
    name="replication",
    question="How many messages does one command cost in a ledger on many servers?",
    answer=Answer(
        "With 10 servers and no faults, a command costs {raft:.0f} messages in Raft, {hotstuff:.0f} in HotStuff and "
        "{pbft:.0f} in PBFT. The cost grows linearly with the number of servers in Raft and HotStuff, and "
        "quadratically in PBFT.",
        raft=cell("messages", where="protocol.str.startswith('raft')", nodes=10),
        hotstuff=cell("messages", protocol="hotstuff", nodes=10),
        pbft=cell("messages", protocol="pbft", nodes=10),
        exact=cell("exact", of_rows="least"),
        holds="exact == 1",
    ),
    model="servers",
    factors={
        "protocol": ["raft(heartbeat=9)", "pbft", "hotstuff"],
        "network": "complete",
        "network.n": [4, 7, 10, 16, 25, 40, 64],
        "f": [1, 2, 3, 4, 5, 7, 8, 12, 13, 19, 21, 31],
        "clients": 1,
        "commands": [5, 15],
        "reads": 0.0,
    },
    where=(
        "f == (`network.n` - 1) // 2 and protocol == 'raft(heartbeat=9)'"
        " or f == (`network.n` - 1) // 3 and protocol != 'raft(heartbeat=9)'"
    ),
    replicates=3,
    seed=1,
    record=(),
    measures=("command-cost",),
    figures=("command-cost",),
    small=Small(factors={"network.n": [4, 7, 10]}, replicates=1),
)
