"""All opinion rules against traitors.

**Question.** Which rules lead to agreement within the range of the initial honest opinions, if some parties lie?
**Design.** The study runs all rules of the catalogue. The traitors are at random nodes. They always state a value
outside the range of the honest opinions, tell different parties different things, state random values, or say nothing.
The initial opinions are 0 or 1 for rules that copy or count opinions, and otherwise uniform between 0 and 1. Opinions
count as equal if they differ by at most 0.02, which is more than the quantum of the rule `quantised`.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["opinion_rules"]

_STUBBORN = "stubborn(value=2.0)"  # the complete text of the level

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
    figures=("rule-tolerance",),
    answer=Answer(
        "On one dense network, W-MSR and the trimmed mean tolerated up to {most} traitors in every run, whichever lie "
        "was tested. Plain averaging and the voter rule never tolerated stubborn traitors, and the Sznajd rule did not "
        "reliably tolerate two. The rule `min` succeeded only because no lie was below the honest opinions.",
        most=cell("traitors", of_rows="greatest"),
        resilient=cell("tolerated", where="rule in ['w-msr', 'trimmed-mean', 'min']", of_rows="least"),
        plain=cell("tolerated", conduct=_STUBBORN, where="rule in ['linear', 'voter']", of_rows="greatest"),
        pair=cell("tolerated", conduct=_STUBBORN, rule="sznajd", traitors=2),
        holds="resilient == 1 and plain == 0 and pair < 1",
    ),
    small=Small(factors={"traitors": [0, 2], "conduct": ["stubborn(value=2)", "silent"]}, replicates=2),
    expected_cautions={
        "cut-runs": (
            "Under some rules, opinions keep moving. The study counts such runs as undecided, and shows a range."
        ),
    },
)
