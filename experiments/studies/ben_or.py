"""Ben-Or's consensus: the number of rounds until a randomised protocol decides.

**Question.** If one party may crash and messages may take any time, no deterministic protocol that can decide 0 or 1 is
safe and always decides. Ben-Or's protocol uses random coins and decides with probability 1. How does the number of
rounds depend on the number f of crashes that the protocol tolerates, and on the scheduler that orders the messages?
**Design.** The inputs are random. No party crashes, so only late messages delay the decision. The scheduler `earliest`
delivers messages in the order of their arrival times. `blind` is an adversary that delays all messages from and to one
party as long as possible. `omniscient` is a greedy adversary that sees everything.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["ben_or"]

ben_or = Study(
    name="ben-or",
    question="How many rounds does Ben-Or's randomised consensus take?",
    answer=Answer(
        "Few if it must tolerate few crashes, but more if nearly half the parties may crash. Against a greedy "
        "adversary, 7 parties needed {few:.1f} rounds on average when configured for 1 crash, and {many:.1f} when "
        "configured for 3. In theory, the worst message order chosen before the coin tosses raises the latter "
        "to {worst:.0f}.",
        few=cell("rounds", nodes=7, f=1, scheduler="omniscient"),
        many=cell("rounds", nodes=7, f=3, scheduler="omniscient"),
        worst=cell("worst", nodes=7, f=3, scheduler="omniscient"),
        decided=cell("decided", nodes=7, of_rows="least"),
        holds="few < 3 < many < worst and decided == 1",
    ),
    model="generals",
    factors={
        "protocol": "ben-or",
        "network": "complete",
        "network.n": [5, 7, 9, 11],
        "f": range(1, 6),
        "scheduler": ["earliest", "random", "blind", "omniscient"],
        "max_steps": 100_000,
    },
    where="f < `network.n` / 2",
    replicates=200,
    seed=1,
    record=(),
    measures=("consensus-rounds",),
    figures=("consensus-rounds",),
    small=Small(factors={"network.n": [5, 7]}, replicates=20),
)
