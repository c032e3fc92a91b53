"""Traitors: how many traitors a network can tolerate.

**Question.** Parties on a network average their opinions. Some parties are traitors, which always state a value outside
the range of the honest opinions. Do the honest parties still agree, and do they stay within the range of their first
opinions?
**Design.** The first three networks are real, and the others are random. Replicate k uses the same random numbers at
every point.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["traitors"]

_REAL = ["karate", "florentine-families", "les-miserables"]
_RANDOM = [
    "random-regular(n=20, d=10, seed=1)",
    "watts-strogatz(n=20, k=8, p=0.2, seed=1)",
    "barabasi-albert(n=20, m=5, seed=1)",
]

traitors = Study(
    name="traitors",
    question="How many traitors can a network tolerate?",
    model="averaging",
    factors={
        "network": [*_REAL, *_RANDOM],
        "rule": ["linear", "w-msr", "median"],
        "traitors": range(7),
        "placement": ["random", "highest-degree"],
        "conduct": "stubborn(value=2)",
        "max_steps": 10_000,
    },
    replicates=20,
    seed=1,
    record=("steps", "parties"),
    measures=("tolerance", "conservation", "contraction", "capture", "validity", "robustness"),
    figures=("tolerance-map", "disagreement", "trajectories", "opinion-network"),
    answer=Answer(
        "None under plain averaging. If parties ignore their most extreme neighbours (W-MSR), it depends on the "
        "network. A random network of 20 parties with 10 neighbours each tolerated {dense} traitors in every run (up "
        "to {tried} were tried), whereas the social network of a karate club already had failures with one. Traitors "
        "in other positions may do more harm.",
        plain=cell("tolerated", rule="linear", traitors=1, of_rows="greatest"),
        dense=cell("most_traitors", rule="w-msr", network=_RANDOM[0], of_rows="least"),
        tried=cell("traitors", of_rows="greatest"),
        karate=cell("first_failure", placement="random", network="karate"),
        holds="plain == 0 and dense > 1 and karate == 1",
    ),
    small=Small(
        factors={"network": ["karate", "random-regular(n=20, d=10, seed=1)"], "traitors": [0, 1, 4]},
        replicates=3,
    ),
    expected_cautions={
        "cut-runs": (
            "Traitors can delay agreement for very long. The study does not count an undecided run as tolerated."
        ),
    },
)
