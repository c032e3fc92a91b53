"""Bluffs: whether a bluff pays on a network, and how many parties will bluff.

**Question.** A bluffer gets more from an honest neighbour, but two bluffers can fail to agree. Which share of the
parties bluffs if each of them chooses for itself, and what does this cost?
**Design.** Ten parties on a ring divide a pie of 24 with each neighbour. The earlier node of a link opens and concedes
at a constant rate, and the other one concedes late. None to all of them refuse less than 40, 60 or 75 % of the pie.
**Theory.** The sessions are independent, so the game of two parties gives the exact curve. The stable shares are 1,
1/2 and 2/3, and the parties then keep 1, 3/4 and 5/9 of their gains.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["bluffs"]

_SMALL, _MEDIUM, _LARGE = (f"bluff(share={share})" for share in (0.4, 0.6, 0.75))

bluffs = Study(
    name="bluffs",
    question="Does a bluff pay on a network, and how many will bluff?",
    model="negotiation",
    factors={
        "network": "ring(n=10)",
        "domain": "pie(size=24, steps=24)",
        "tactic": "time-dependent(beta=1)",
        "deadline": 24,
        "conduct": [_SMALL, _MEDIUM, _LARGE],
        "traitors": list(range(11)),
    },
    replicates=30,
    seed=1,
    record=("parties",),
    measures=("incentives",),
    figures=("incentives",),
    small=Small(factors={"network": "ring(n=3)", "traitors": list(range(4))}, replicates=4),
    answer=Answer(
        "Yes, among honest parties. {small:.0%} choose a small bluff, which costs nothing. Larger bluffs break deals "
        "between bluffers: {medium:.0%} choose a medium one and {large:.0%} a large one. The parties then keep "
        "{kept:.0%} and {left:.0%} of their gains.",
        first=cell("temptation_low", kind="one more liar", others=0, of_rows="least"),
        small=cell("share", kind="stable", conduct=_SMALL),
        medium=cell("share", kind="stable", conduct=_MEDIUM),
        large=cell("share", kind="stable", conduct=_LARGE),
        whole=cell("welfare", kind="stable", conduct=_SMALL),
        kept=cell("welfare", kind="stable", conduct=_MEDIUM),
        left=cell("welfare", kind="stable", conduct=_LARGE),
        holds="first > 0 and whole > 0.999 and kept < 1 and left < 1",
    ),
)
