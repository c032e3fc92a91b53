"""Tournament: the tactic with the best mean result, and the best response to each tactic.

**Question.** All parties choose a tactic before they know their opponent. Which tactic has the best mean result? Which
tactic is a best response to itself, so that no party regrets its choice?
**Design.** Each of twelve tactics plays against every tactic, including itself, as the first and as the second party.
Four tactics concede over time, at different speeds. Two of them also have variants with trade-offs: the party offers
the outcome that the other party probably prefers, among outcomes that are almost equally good for itself. There are
three variants of tit-for-tat, and MiCRO. For comparison, one tactic never concedes, and one makes random offers. The
domains are random, with 125 outcomes, low, medium and high opposition (conflict of interests), and reservation values
of 0.1. The deadline is 100 rounds. Each point has 30 replicates. In each replicate, all pairs of tactics play in the
same domains.
**Expected.** Tough tactics have better mean results. The tactic that concedes only at the end (beta of 0.1) has the
best mean result in all resamples of the replicates, with a utility of 0.81. It is followed by the tactic with beta of
0.3, by MiCRO, and by the tactics that concede faster. Against itself, the best tactic gets only 0.73. This is not an
equilibrium, because MiCRO has a better result against it. A study with other agents also found that MiCRO is a best
response to itself [1]_. Trade-offs have little effect against other tactics. They add 0.02 to 0.03 if both parties use
them. The variants of tit-for-tat and the stubborn tactic have the worst results. Tit-for-tat waits until the other
party concedes first. Two parties that both use it therefore never reach a deal.

References
----------
.. [1] D. de Jonge, "An analysis of the linear bilateral ANAC domains using the MiCRO benchmark strategy", IJCAI 2022,
       223-229, doi:10.24963/ijcai.2022/32.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["tournament"]

_ENTRIES = [
    "time-dependent(beta=0.1)",
    "time-dependent(beta=0.3)",
    "time-dependent(beta=1)",
    "time-dependent(beta=3)",
    "time-dependent(beta=0.3, trade_off=0.05)",
    "time-dependent(beta=1, trade_off=0.05)",
    "tit-for-tat(kind=relative)",
    "tit-for-tat(kind=absolute)",
    "tit-for-tat(kind=averaged, lag=5)",
    "micro",
    "stubborn",
    "random",
]

tournament = Study(
    name="tournament",
    question="Which tactic has the best mean result, and which tactics are best responses to each other?",
    model="negotiation",
    factors={
        "domain": "random(issues=3, levels=5)",
        "domain.opposition": [0.1, 0.3, 0.5],
        "domain.reservation": 0.1,
        "tactic": _ENTRIES,
        "rivals": _ENTRIES,
        "deadline": 100,
    },
    replicates=30,
    seed=1,
    record=(),
    measures=("tournament", "best-responses"),
    figures=("tournament",),
    answer=Answer(
        "Among these tactics, {winner} has the best mean utility, {utility:.2f}. It is no best response to itself. "
        "The only mutual best responses are MiCRO against MiCRO, which gives each party {micro:.2f}. MiCRO concedes "
        "only in reply to a new offer.",
        winner=cell("entry", rank=1),
        utility=cell("utility", rank=1),
        micro=cell("itself", entry="micro"),
        stable=cell("entry", table="best-responses", equilibrium=True),
        holds="stable == 'micro' and winner != stable",
    ),
    small=Small(
        factors={
            "tactic": ["time-dependent(beta=0.3)", "micro", "stubborn"],
            "rivals": ["time-dependent(beta=0.3)", "micro", "stubborn"],
        },
        replicates=3,
    ),
)
