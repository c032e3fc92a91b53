"""My question: the time that averaging takes on a ring.

**Question.** Opinions have to travel around a ring. Does the number of steps grow faster than the number of parties?
**Design.** Each ring has twice as many parties as the one before, so that the growth is easy to see.
"""

from accord.experiments import Answer, Study, cell
from accord.experiments.study import Small

__all__ = ["my_question"]

my_question = Study(
    name="my-question",
    question="How long does averaging take on a ring?",
    model="averaging",
    factors={"network": ["ring(n=5)", "ring(n=10)", "ring(n=20)"], "max_steps": 100_000},
    replicates=20,
    seed=1,
    measures=("longest",),
    figures=("longest",),
    answer=Answer(
        "Up to {few} steps with 5 parties, and up to {many} on the largest ring.",
        few=cell("steps", network="ring(n=5)"),
        many=cell("steps", of_rows="greatest"),
        holds="few < many",
    ),
    small=Small(factors={"network": ["ring(n=5)", "ring(n=8)"]}, replicates=2),
)
