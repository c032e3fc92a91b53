"""Bluffs: whether a bluff pays in a negotiation, and how many parties will bluff.

**Question.** A bluffer gets more from an honest neighbour, but two bluffers can end in deadlock. Which share of the
parties bluffs if each of them chooses between honesty and one bluff, and what does this cost?
**Design.** Ten parties on a ring divide a pie of 24 with each neighbour. The earlier node of a link opens and concedes
at a constant rate, and the other one concedes late. None to all of them refuse less than 40, 60 or 75 % of the pie,
which gives three separate games. This bluff is a commitment, and nothing false is told.
**Theory.** The sessions are independent, so the network has no effect, and the game of two parties gives the exact
curve. The two larger bluffs give hawk–dove games. The stable shares are 1, 1/2 and 2/3, and the parties then keep 1,
3/4 and 5/9 of their gains.
**Limits.** The shares change with the deadline and with the choices on offer. The study's page in the manual also
solves games with several bluffs, tough honest tactics and alternative partners.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["bluffs"]

_SMALL, _MEDIUM, _LARGE = (f"bluff(share={share})" for share in (0.4, 0.6, 0.75))

bluffs = Study(
    name="bluffs",
    question="Does a bluff pay in a negotiation, and how many will bluff?",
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
    small=Small(factors={"network": "ring(n=3)", "traitors": list(range(4))}, replicates=5),
    answer=Answer(
        "Yes, a bluff pays against an honest opponent who concedes gradually. Two parties split a pie, and a bluffer "
        "refuses any offer below a fixed share. "
        "If this share is 40 %, two bluffers can still agree, so everyone bluffs and "
        "nothing is lost. If it is 60 %, two bluffers get no deal, so bluffing stops paying once {medium:.0%} of the "
        "parties bluff, and together the parties keep {kept:.0%} of what they would earn without bluffs. If it is 75 "
        "%, {large:.0%} bluff, and the parties keep {left:.0%}.",
        first=cell("temptation_low", kind="one more liar", others=0, of_rows="least"),
        small=cell("share", kind="stable", conduct=_SMALL),
        medium=cell("share", kind="stable", conduct=_MEDIUM),
        large=cell("share", kind="stable", conduct=_LARGE),
        whole=cell("welfare", kind="stable", conduct=_SMALL),
        kept=cell("welfare", kind="stable", conduct=_MEDIUM),
        left=cell("welfare", kind="stable", conduct=_LARGE),
        holds="first > 0 and small == 1 and whole > 0.999 and medium < 1 and kept < 1 and left < 1",
    ),
)
