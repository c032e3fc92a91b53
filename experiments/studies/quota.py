"""Quota: how much a proposer keeps if it needs the votes of some, most or all members.

**Question.** How much of a dollar does the first proposer keep, and with how many members does it share? How does this
depend on the quota, the number n of members, their discount factor d and the choice of proposers?
**Design.** There are 3 to 101 members. The quota q is a majority, two thirds or all members. The discount factor is
0.5, 0.9 or 1 for each round. Proposers are random, rotate, or are always the same member. All members play the
equilibrium, so chance determines only the proposer and its partners. Each point has 20 replicates.
**Expected.** With random proposers, the proposer keeps 1 - d(q - 1)/n, as in Baron and Ferejohn. With many members,
this is about 1 - d/2 for a majority, and 1 - d for unanimity. If proposers rotate or are always the same, the proposer
takes everything, even if the others are patient. There is one exception: with rotation and unanimity, the proposer
keeps (1 - d)/(1 - d^n), or 1/n if d = 1. The first proposal always passes, and a member whose vote is not needed gets
nothing. The discount factor therefore changes the shares, but no part of the dollar is lost by waiting.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["quota"]

quota = Study(
    name="quota",
    question="How does a proposer's share depend on quota, number of members, discounting and choice of proposers?",
    model="legislature",
    factors={
        "recognition": ["random", "rotating", "fixed"],
        "quota": ["majority", "two-thirds", "unanimity"],
        "discount": [0.5, 0.9, 1.0],
        "network": "complete",
        "network.n": [3, 5, 11, 25, 51, 101],
    },
    replicates=20,
    seed=1,
    record=(),
    measures=("proposer-share",),
    figures=("proposer-share",),
    answer=Answer(
        "A random proposer keeps less with a higher quota, more members and more patience. With {members} members and "
        "the discount factor 0.9, it keeps {majority:.0%} under majority rule, and {unanimity:.0%} under unanimity. A "
        "member that always proposes keeps everything.",
        members=cell("nodes", of_rows="greatest"),
        majority=cell(
            "proposer_share", recognition="random", quota="majority", discount=0.9, of_rows="least"
        ),
        unanimity=cell(
            "proposer_share", recognition="random", quota="unanimity", discount=0.9, of_rows="least"
        ),
        few=cell("proposer_share", recognition="random", quota="majority", discount=0.9, nodes=3),
        impatient=cell(
            "proposer_share", recognition="random", quota="majority", discount=0.5, of_rows="least"
        ),
        fixed=cell("proposer_share", recognition="fixed", of_rows="least"),
        holds="unanimity < majority < few and majority < impatient and fixed > 1 - 1e-9",
    ),
    small=Small(factors={"network.n": [3, 5, 11]}, replicates=3),
)
