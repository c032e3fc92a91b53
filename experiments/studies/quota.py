"""Quota: how much a proposer keeps if it needs the votes of some, most or all members.

**Question.** The members of a legislature divide a dollar. How much does the first proposer keep, and with how many
members does it share?
**Design.** Proposers are random, rotate, or are always the same member (`recognition`). The discount factor applies to
each round. All members play the equilibrium, so chance determines only the proposer and its partners.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["quota"]

_MAJORITY = {"recognition": "random", "quota": "majority"}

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
        "A randomly chosen proposer keeps less if more votes are needed, or the members are more numerous or more "
        "patient. With {members} members and a discount factor of 0.9, it keeps {majority:.0%} under majority rule and "
        "{unanimity:.0%} under unanimity. A member with the sole right to propose keeps everything.",
        members=cell("nodes", of_rows="greatest"),
        majority=cell("proposer_share", **_MAJORITY, discount=0.9, of_rows="least"),
        unanimity=cell(
            "proposer_share", recognition="random", quota="unanimity", discount=0.9, of_rows="least"
        ),
        few=cell("proposer_share", **_MAJORITY, discount=0.9, nodes=3),
        impatient=cell("proposer_share", **_MAJORITY, discount=0.5, of_rows="least"),
        fixed=cell("proposer_share", recognition="fixed", of_rows="least"),
        holds="unanimity < majority < few and majority < impatient and fixed > 1 - 1e-9",
    ),
    small=Small(factors={"network.n": [3, 5, 11]}, replicates=3),
)
