"""Opposition: how much welfare two parties lose if their interests conflict.

**Question.** A deal is inefficient if another deal would give both parties more. How much welfare do the parties lose
in this way? Is the loss smaller if each party looks for outcomes that the other one likes?
**Design.** The domains have 25 to 3,125 outcomes. Their opposition measures how much the interests of the parties
conflict, and its largest possible value is 0.707. Both parties use the same tactic. With trade-offs, a party offers the
outcome that the other party probably prefers, among outcomes that are almost equally good for itself. The tactic
`random` makes random acceptable offers.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["opposition"]

_TACTICS = ["time-dependent(beta=0.3)", "time-dependent(beta=0.3, trade_off=0.1)", "micro", "random"]

opposition = Study(
    name="opposition",
    question="How does the welfare that two parties lose depend on their opposition and the number of issues?",
    model="negotiation",
    factors={
        "domain": "random(levels=5)",
        "domain.issues": [2, 3, 4, 5],
        "domain.opposition": [0.05, 0.15, 0.25, 0.35, 0.45, 0.55, 0.65],
        "tactic": _TACTICS,
        "rivals": _TACTICS,
        "deadline": 200,
    },
    where="tactic == rivals",
    replicates=40,
    seed=1,
    record=(),
    measures=("bargaining",),
    figures=("negotiation-welfare",),
    answer=Answer(
        "For parties that concede over time, the loss is largest with many issues and medium opposition. With "
        "5 issues, a deal's mean share of the possible welfare is {low!i:.0%} at low "
        "opposition (0.05), {medium!i:.0%} at medium (0.35) and {high!i:.0%} at high (0.65). With 2 issues, it is "
        "{few!i:.0%} at medium opposition.",
        low=cell("efficiency", tactic=_TACTICS[0], domain="random(issues=5, levels=5, opposition=0.05)"),
        medium=cell("efficiency", tactic=_TACTICS[0], domain="random(issues=5, levels=5, opposition=0.35)"),
        high=cell("efficiency", tactic=_TACTICS[0], domain="random(issues=5, levels=5, opposition=0.65)"),
        few=cell("efficiency", tactic=_TACTICS[0], domain="random(issues=2, levels=5, opposition=0.35)"),
        holds="medium < low and medium < high and medium < few",
    ),
    small=Small(factors={"domain.issues": [2, 5], "domain.opposition": [0.05, 0.35, 0.65]}, replicates=2),
)
