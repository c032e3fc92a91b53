"""Crash availability: the probability that clients get an answer from a register on several servers.

**Question.** Each of n servers is down with probability p, independently of the others. With read-one, clients read
from one server and write to all servers that are up. With ABD, they need majorities. How much availability does this
cost?
**Design.** In each run, k random servers (the traitors) are down from the start, with k = 0 to n - 1. If all servers
are down, no client gets an answer, so these runs are not needed. There are two clients. For each p, the availability is
the mean over all k, weighted by the binomial distribution. The same runs therefore give the availability for every p.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["availability"]

availability = Study(
    name="availability",
    question="How likely are clients to get an answer if each server is down with a given probability?",
    answer=Answer(
        "Suppose that each of 3 servers is down with probability 0.1. Clients then get an answer {one:.1%} of the time "
        "if one server is enough, and {three:.1%} if they need a majority. With only 2 servers, a majority is "
        "available {two:.0%} of the time, less than a single server.",
        one=cell("available", protocol="read-one", nodes=3, p=0.1),
        three=cell("available", protocol="abd", nodes=3, p=0.1),
        two=cell("available", protocol="abd", nodes=2, p=0.1),
        holds="two < 0.9 < three < one",
    ),
    model="registers",
    factors={
        "protocol": ["read-one", "abd"],
        "network": "complete",
        "network.n": [2, 3, 5, 7],
        "traitors": range(7),
        "f": 0,
        "conduct": "crash(at=0)",
        "commands": 3,
        "allow_below_bound": True,
        "max_steps": 60,
    },
    where="traitors < `network.n`",
    replicates=100,
    seed=1,
    record=(),
    measures=("availability",),
    figures=("availability",),
    small=Small(factors={"network.n": [2, 3], "traitors": range(3)}, replicates=10),
)
