"""Bounded confidence: how many groups of opinions remain if parties only listen to similar opinions.

**Question.** Two parties influence each other only if their opinions differ by at most epsilon. Does it matter whether
all parties update at the same time, as in the model of Hegselmann and Krause, or random pairs meet, as in the model of
Deffuant and others?
**Design.** The initial opinions are uniform between 0 and 1. Replicate k starts with the same opinions at every point.
The step limit is low, because a few parties with similar opinions rarely meet each other.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["clusters"]

clusters = Study(
    name="clusters",
    question="How many clusters remain if parties only listen to similar opinions?",
    model="averaging",
    factors={
        "network": "complete(n=1000)",
        "rule": ["hegselmann-krause", "deffuant"],
        "rule.epsilon": [0.05, 0.1, 0.15, 0.2, 0.21, 0.25, 0.3, 0.4, 0.5],
        "tolerance": 1e-3,
        "max_steps": 200,
    },
    replicates=20,
    seed=1,
    record=("parties",),
    measures=("clusters",),
    figures=("clusters",),
    answer=Answer(
        "If all parties update at once (Hegselmann-Krause), an average of {narrow:.1f} large clusters remain when they "
        "listen only to opinions within 0.05 of their own, and {wide:.1f} when this confidence bound is 0.3. If they "
        "meet in random pairs (Deffuant), the corresponding numbers are {narrow_pairs:.1f} and {wide_pairs:.1f}.",
        narrow=cell("large", epsilon=0.05, where="rule.str.startswith('hegselmann')"),
        wide=cell("large", epsilon=0.3, where="rule.str.startswith('hegselmann')"),
        narrow_pairs=cell("large", epsilon=0.05, where="rule.str.startswith('deffuant')"),
        wide_pairs=cell("large", epsilon=0.3, where="rule.str.startswith('deffuant')"),
        holds="wide < narrow and wide_pairs < narrow_pairs",
    ),
    small=Small(factors={"network": "complete(n=200)", "rule.epsilon": [0.05, 0.1, 0.2, 0.3]}, replicates=5),
    expected_cautions={
        "cut-runs": (
            "Under the Deffuant rule, opinions come to rest slowly, so the study counts the clusters after 200 steps."
        ),
    },
)
