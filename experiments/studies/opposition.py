"""Opposition: how much welfare two parties lose if their interests conflict.

**Question.** A deal is inefficient if another deal would give both parties more. How much welfare do the parties lose
in this way? How does the loss depend on the number of issues, and on the opposition, which measures how much the
interests of the parties conflict? Is the loss smaller if each party looks for outcomes that the other one likes?
**Design.** The domains are random. They have 2 to 5 issues of 5 levels, and therefore 25 to 3,125 outcomes. Their
opposition is 0.05 to 0.65, and the largest possible value is 0.707. Both parties use the same tactic, for at most 200
rounds. There are four tactics: concession over time, concession over time with trade-offs, MiCRO, and random acceptable
offers. With trade-offs, a party offers the outcome that the other party probably prefers, among outcomes that are
almost equally good for itself. Each point has 40 replicates.
**Expected.** With concession over time, the loss is about 1 per cent or less if there is almost no opposition.
It reaches 4 to 7 per cent with 2 issues. With 5 issues, where the parties have most to gain from an
efficient deal, it reaches 11.5 per cent. With many issues, trade-offs halve the loss. With 5 issues and an opposition
of at most 0.45, the loss is then less than 6 per cent. Near the largest opposition, all deals have almost the same sum
of utilities, so even random offers reach about 90 per cent of the possible welfare. If the opposition is at most 0.45,
random offers lose 25 to 40 per cent. MiCRO's deals are as efficient as deals with trade-offs. However, MiCRO offers one
outcome after another. With 4 or 5 issues and some opposition, 200 rounds are not enough for this, and most of its runs
end without a deal.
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
    figures=("efficiency",),  # a synonym of negotiation-welfare, so that the files keep their names
    answer=Answer(
        "Parties that concede over time lose more with many issues and medium opposition. With 5 issues, they reach "
        "{low:.0%} of the possible welfare at the opposition 0.05, {medium:.0%} at 0.35, and {high:.0%} at 0.65. With "
        "2 issues, they reach {few:.0%} at 0.35.",
        low=cell("efficiency", tactic=_TACTICS[0], domain="random(issues=5, levels=5, opposition=0.05)"),
        medium=cell("efficiency", tactic=_TACTICS[0], domain="random(issues=5, levels=5, opposition=0.35)"),
        high=cell("efficiency", tactic=_TACTICS[0], domain="random(issues=5, levels=5, opposition=0.65)"),
        few=cell("efficiency", tactic=_TACTICS[0], domain="random(issues=2, levels=5, opposition=0.35)"),
        holds="medium < low and medium < high and medium < few",
    ),
    small=Small(
        factors={"domain.issues": [2, 5], "domain.opposition": [0.05, 0.35, 0.65]},
        replicates=2,
    ),
)
