"""Concession: how the speed of concessions changes the deals and their split.

**Question.** The exponent of a tactic defines when a party concedes: late if the exponent is small, and early if it is
large. If there is a deal, the party that concedes later gets more. How does this effect depend on the exponents of both
parties and on the number of rounds?
**Design.** The study runs all pairs of time-dependent tactics with exponents from 0.02 to 5. The domains are random,
with 1,000 outcomes, an opposition (conflict of interests) of 0.4, and reservation values of 0.3. The deadlines are 5,
10, 25 and 100 rounds. With an odd deadline, the first party makes the last offer. With an even deadline, the second
party makes it. Each point has 20 replicates, with the same domains for all pairs.
**Expected.** The party that concedes earlier determines the time of the deal. With a deadline of 100 rounds, two
parties with exponent 5 agree after 5 rounds, and two parties with exponent 0.02 after 99 rounds. If there are few
rounds, a party can concede too late. In the last round, the responder accepts any offer that is worth at least its
reservation value. The last offer must therefore be good enough for the responder. With 5 and with 10 rounds, the share
of runs with a deal depends only on the exponent of the party that makes the last offer. If this exponent is 0.02, at
most one run in twenty ends with a deal. If it is 0.5 or more, most runs end with a deal. With 100 rounds, even two
parties with exponent 0.02 agree in 17 of 20 runs.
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
        "A party that concedes late gets more, but risks the deal. In 10 rounds against a steady rival (beta=1), the "
        "first party gets {late:.0%} of the gains with beta=0.05, and {steady:.0%} with beta=1. Two late parties "
        "agree in {risky:.0%} of the runs, two steady ones in {safe:.0%}.",
        late=cell("share", tactic=_LATE, rivals=_STEADY, deadline=10),
        steady=cell("share", tactic=_STEADY, rivals=_STEADY, deadline=10),
        risky=cell("agreed", tactic=_LATE, rivals=_LATE, deadline=10),
        safe=cell("agreed", tactic=_STEADY, rivals=_STEADY, deadline=10),
        holds="late > steady and risky < safe",
    ),
    small=Small(
        factors={"tactic": [_PACES[1], _PACES[5]], "rivals": [_PACES[1], _PACES[5]], "deadline": [5, 10]},
        replicates=3,
    ),
)
