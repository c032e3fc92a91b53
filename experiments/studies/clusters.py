"""Bounded confidence: how many groups of opinions remain if parties only listen to similar opinions.

**Question.** Two parties influence each other only if their opinions differ by at most epsilon. How many clusters of
equal opinions remain at the end? Does it matter whether all parties update at the same time, as in the model of
Hegselmann and Krause, or random pairs meet, as in the model of Deffuant and others?
**Design.** 1,000 parties hear each other. Their initial opinions are uniform between 0 and 1. Epsilon is between 0.05
and 0.5. Each point has 20 replicates. Replicate k starts with the same opinions at every point.
A run has at most 200 steps, because a few parties with similar opinions rarely meet each other.
**Expected.** With the rule of Hegselmann and Krause, about 1 / (2.6 epsilon) clusters remain up to epsilon = 0.2 [1]_.
Above, more and more runs end in agreement, and with 1,000 parties, almost all do from epsilon = 0.25. With the rule of
Deffuant, there are about 1 / (2 epsilon) large clusters, and a few parties stay outside them [2]_.

References
----------
.. [1] J. Lorenz, "Continuous opinion dynamics under bounded confidence: a survey", International Journal of
       Modern Physics C 18 (2007) 1819-1838, doi:10.1142/S0129183107011789.
.. [2] G. Deffuant, D. Neau, F. Amblard, G. Weisbuch, "Mixing beliefs among interacting agents", Advances in
       Complex Systems 3 (2000) 87-98, doi:10.1142/S0219525900000078.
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
        "On average, {narrow:.1f} large clusters remain if parties only listen to opinions within a distance of 0.05, "
        "and {wide:.1f} with a distance of 0.3. This holds if all parties update at once (Hegselmann-Krause). If "
        "random pairs meet (Deffuant), the numbers are {narrow_pairs:.1f} and {wide_pairs:.1f}.",
        narrow=cell("large", epsilon=0.05, where="rule.str.startswith('hegselmann')"),
        wide=cell("large", epsilon=0.3, where="rule.str.startswith('hegselmann')"),
        narrow_pairs=cell("large", epsilon=0.05, where="rule.str.startswith('deffuant')"),
        wide_pairs=cell("large", epsilon=0.3, where="rule.str.startswith('deffuant')"),
        holds="wide < narrow and wide_pairs < narrow_pairs",
    ),
    small=Small(factors={"network": "complete(n=200)", "rule.epsilon": [0.05, 0.1, 0.2, 0.3]}, replicates=5),
)
