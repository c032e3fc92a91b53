"""The voter model: how long it takes until all parties have copied the same opinion.

**Question.** In each meeting, a random party adopts the opinion of a random neighbour. How many meetings does each
party need until all agree, and how does this depend on the number of parties and the network?
**Design.** The first half of the nodes starts with the opinion 0, and the others with 1. A step of a run is a single
meeting, so that the run ends exactly when all agree. Only complete networks have 100 parties, and rings have at most
20, because a run on a ring has about n^3 / 8 meetings.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["voter"]

voter = Study(
    name="voter",
    question="How long does the voter model take until all parties agree?",
    model="averaging",
    factors={
        "network": [
            *(f"complete(n={n})" for n in (10, 20, 50, 100)),
            *(f"random-regular(n={n}, d=4, seed=1)" for n in (10, 20, 50)),
            *(f"star(n={n})" for n in (10, 20, 50)),
            *(f"ring(n={n})" for n in (10, 20)),
        ],
        "rule": "voter(meetings=1)",
        "initial": "halves",
        "max_steps": 1_000_000,
    },
    replicates=100,
    seed=1,
    record=(),
    measures=("agreement-time",),
    answer=Answer(
        "On a complete network, consensus takes on average {ten:.1f} meetings per party with 10 parties, and "
        "{twenty:.1f} with 20. With 10 parties, a star is faster ({star:.1f} meetings per party), and a ring is slower "
        "({ring:.1f}).",
        ten=cell("time", network="complete"),  # levels leave out defaults, such as n=10
        twenty=cell("time", network="complete(n=20)"),
        star=cell("time", network="star"),
        ring=cell("time", network="ring(n=10)"),
        agreed=cell("agreed", of_rows="least"),
        holds="agreed == 1 and star < ten < ring",
    ),
    small=Small(
        factors={"network": ["complete(n=10)", "complete(n=20)", "star(n=10)", "ring(n=10)"]}, replicates=50
    ),
)
