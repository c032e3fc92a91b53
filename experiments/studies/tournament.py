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

_LATE = ["time-dependent(beta=0.1)", "time-dependent(beta=0.3)"]
_ENTRIES = [
    *_LATE,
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
_FEW = ["time-dependent(beta=0.3)", "micro", "stubborn"]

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
        "Of the tactics tried, holding out until late in the 100 rounds does best on average; the tables call it "
        "{winner}. Averaged over all opponents, it earns {utility:.2f}, on a scale "
        "where a party's ideal deal is worth 1 and failing to agree is "
        "worth 0.1. But if both parties use it, either can earn more by switching. In the only pairing in which "
        "neither gains by switching, both use MiCRO, a tactic that concedes one small step for each new offer of the "
        "opponent. Each then earns {micro:.2f}.",
        winner=cell("entry", rank=1),
        utility=cell("utility", rank=1),
        micro=cell("itself", entry="micro"),
        stable=cell("entry", table="best-responses", equilibrium=True),
        holds=f"stable == 'micro' and winner in {_LATE}",
    ),
    small=Small(factors={"tactic": _FEW, "rivals": _FEW}, replicates=3),
)
