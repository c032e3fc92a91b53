"""Sampling: how many liars keep voters from deciding by repeated samples.

**Question.** In Snowball, voters ask small random samples of each other. How many liars can keep the votes balanced, so
that nobody decides?
**Design.** The voters' first opinions are equally frequent. In each round, a voter asks 20 others, needs 14 equal
answers, and decides after 20 successes in a row. The liars balance the answers.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["sampling"]

sampling = Study(
    name="sampling",
    question="How many liars does it take to stall a vote by repeated sampling?",
    model="sampling",
    factors={
        "voters": [100, 1000, 10_000],
        "traitors": [0, 10, 15, 20, 30, 50, 75, 100, 150, 200, 300],
        "max_steps": 500,
    },
    where="traitors <= 3 * voters ** 0.5",
    replicates=10,
    seed=1,
    record=(),
    measures=("sampling",),
    figures=("sampling",),
    answer=Answer(
        "It took {hundred} liars to keep 100 voters from deciding in most runs, and {thousand} to stall 1,000 voters, "
        "so a larger group is stalled by a smaller share of liars. These are the smallest tested numbers that "
        "prevented a decision within the step limit.",
        hundred=cell("traitors", voters=100, where="decided < 0.5", of_rows="least"),
        thousand=cell("traitors", voters=1000, where="decided < 0.5", of_rows="least"),
        holds="0 < thousand / 1000 < hundred / 100",
    ),
    small=Small(factors={"voters": [100, 1000], "traitors": [0, 30, 75], "max_steps": 100}, replicates=3),
    expected_cautions={
        "cut-runs": "A vote that liars stall until the step limit is the result that the study measures.",
    },
)
