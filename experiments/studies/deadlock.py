"""Deadlock: which recoveries end a deadlock, and how long they take.

**Question.** Processes wait for each other in a circle. Which rules end the deadlock, and how much work is lost?
**Design.** For a recovery by agreement, two processes exchange messages, each of which is lost with probability 0.1.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["deadlock"]

_SURE = ["random-back-off", "wait-die", "wound-wait", "preemption"]

deadlock = Study(
    name="deadlock",
    question="Which recoveries end a deadlock, and how long do they take?",
    model="deadlock",
    factors={
        "recovery": [*_SURE, "equal-back-off", "agreement(messages=1)", "agreement(messages=5)"],
        "processes": [2, 4, 8, 16, 32],
    },
    replicates=500,
    seed=1,
    record=(),
    measures=("recovery",),
    figures=("recovery",),
    answer=Answer(
        "Random back-off, wait-die, wound-wait and preemption ended every deadlock, within {rounds:.1f} rounds on "
        "average, whereas backing off for equal times never ended one. Recovery by agreement failed in up to "
        "{fails:.0%} of the runs, because messages get lost.",
        ended=cell("recovered", where=f"recovery in {_SURE}", of_rows="least"),
        rounds=cell("recovery_time", where=f"recovery in {_SURE}", of_rows="greatest"),
        equal=cell("repeated", recovery="equal-back-off", of_rows="least"),
        fails=cell("inconsistent", where="recovery.str.startswith('agreement')", of_rows="greatest"),
        holds="ended == equal == 1 and fails > 0",
    ),
    small=Small(factors={"processes": [2, 4]}, replicates=20),
)
