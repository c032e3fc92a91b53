"""All opinion rules against traitors.

**Question.** Which rules lead to agreement within the range of the initial honest opinions, if some parties lie?
**Design.** All rules of the catalogue run on a random regular network with 20 parties and 10 neighbours for each. There
are 0 to 4 traitors at random nodes. They always state a value outside the range of the honest opinions, tell different
parties different things, state random values, or say nothing. The initial opinions are 0 or 1 for rules that copy or
count opinions, and otherwise uniform between 0 and 1. Opinions count as equal if they differ by at most 0.02, which is
more than the quantum of the rule `quantised`. Each point has 20 replicates.
**Expected.** Rules that use every opinion they hear follow a stubborn traitor out of the range. W-MSR, the trimmed mean
and the median drop extreme opinions, and stay within the range if traitors are few [1]_. Parties with bounded
confidence ignore distant lies, but do not always agree. Rules that copy a single opinion also
copy lies. Rules that need several equal opinions resist a few traitors.

References
----------
.. [1] H. J. LeBlanc, H. Zhang, X. Koutsoukos, S. Sundaram, "Resilient asymptotic consensus in robust
       networks", IEEE Journal on Selected Areas in Communications 31 (2013) 766-781,
       doi:10.1109/JSAC.2013.130413.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["opinion_rules"]

opinion_rules = Study(
    name="opinion-rules",
    question="Which opinion rules tolerate traitors?",
    model="averaging",
    factors={
        "network": "random-regular(n=20, d=10, seed=1)",
        "rule": [
            *("linear", "friedkin-johnsen", "momentum", "push-sum", "pairwise-gossip", "broadcast-gossip"),
            *("quantised", "max", "min"),
            *("w-msr", "trimmed-mean", "median", "geometric-median"),
            *("hegselmann-krause(epsilon=0.3)", "deffuant(epsilon=0.3)"),
            *("voter", "q-voter", "majority", "sznajd", "galam"),
        ],
        "initial": ["uniform", "bits"],
        "traitors": [0, 1, 2, 4],
        "conduct": ["stubborn(value=2)", "equivocating", "random", "silent"],
        "tolerance": 0.02,
        "max_steps": 500,
    },
    where=(
        "(traitors > 0 or conduct == 'silent')"
        " and (initial == 'bits') == (rule in ['voter', 'q-voter', 'majority', 'sznajd', 'galam'])"
    ),
    replicates=20,
    seed=1,
    record=(),
    measures=("tolerance",),
    answer=Answer(
        "W-MSR, the trimmed mean and the Sznajd rule tolerated up to {most} traitors in all runs, with every tested "
        "lie, on one dense network. Plain averaging and the voter rule never tolerated stubborn traitors. The rule "
        "`min` succeeded only because no lie was below the honest opinions.",
        most=cell("traitors", of_rows="greatest"),
        resilient=cell(
            "tolerated", where="rule in ['w-msr', 'trimmed-mean', 'sznajd', 'min']", of_rows="least"
        ),
        plain=cell(
            "tolerated",
            conduct="stubborn(value=2.0)",
            where="rule in ['linear', 'voter']",
            of_rows="greatest",
        ),
        holds="resilient == 1 and plain == 0",
    ),
    small=Small(factors={"traitors": [0, 2], "conduct": ["stubborn(value=2)", "silent"]}, replicates=2),
)
