"""Tournament: the tactic with the best mean result, and the best response to each tactic.

**Question.** All parties choose a tactic before they know their opponent. Which tactic should they choose? Which tactic
is a best response to itself, so that no party regrets its choice?
**Design.** Each tactic plays against every tactic, including itself, as the first and as the second party. With
trade-offs, a party offers the outcome that the other party probably prefers, among outcomes that are almost equally
good for itself. The tactics `stubborn`, which never concedes, and `random` serve for comparison. The domains have 125
outcomes, and low, medium or high opposition (conflict of interests). In each replicate, all pairs of tactics play in
the same domains.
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
        "Among these tactics, and with a deadline of 100 rounds, {winner} earns the highest mean utility, "
        "{utility:.2f}, but it is not a best response to itself. "
        "The only pure equilibrium is for both parties to play MiCRO, which concedes only in reply to a new "
        "offer and gives each of them {micro:.2f}.",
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
