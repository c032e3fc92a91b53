"""Concession: how the speed of concessions changes the deals and their split.

**Question.** The exponent beta of a tactic defines when a party concedes: late if the exponent is small, and early if
it is large. How do the deals depend on the exponents of both parties and on the number of rounds?
**Design.** The domains have 1,000 outcomes, and are the same for all pairs of tactics. Their opposition measures the
conflict of interests. With an odd deadline, the first party makes the last offer. With an even deadline, the second
party makes it.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["concession"]

_PACES = [f"time-dependent(beta={beta})" for beta in (0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5)]
_LATE, _STEADY = "time-dependent(beta=0.05)", "time-dependent(beta=1.0)"

concession = Study(
    name="concession",
    question="How does the speed of both parties' concessions change the deals and their split?",
    model="negotiation",
    factors={
        "domain": "random(issues=3, levels=10)",
        "domain.opposition": 0.4,
        "domain.reservation": 0.3,
        "tactic": _PACES,
        "rivals": _PACES,
        "deadline": [5, 10, 25, 100],
    },
    replicates=20,
    seed=1,
    record=(),
    measures=("bargaining",),
    figures=("concession",),
    answer=Answer(
        "Conceding late can win a larger share, but it risks the deal if the party that holds out also makes the last "
        "offer. Two parties alternate offers for 10 rounds. If both concede at a steady pace, they agree in "
        "{safe:.0%} of the runs, and the party that opens gets on average {steady:.0%} of their joint gain. If this "
        "party holds out until just before the deadline, its share rises to {late:.0%}. If instead the other party, "
        "which makes the last offer, holds out, they agree in only {risky:.0%} of the runs.",
        late=cell("share", tactic=_LATE, rivals=_STEADY, deadline=10),
        steady=cell("share", tactic=_STEADY, rivals=_STEADY, deadline=10),
        risky=cell("agreed", tactic=_STEADY, rivals=_LATE, deadline=10),
        safe=cell("agreed", tactic=_STEADY, rivals=_STEADY, deadline=10),
        holds="late > steady and risky < safe",
    ),
    small=Small(
        factors={"tactic": [_PACES[1], _PACES[5]], "rivals": [_PACES[1], _PACES[5]], "deadline": [5, 10]},
        replicates=3,
    ),
)
