"""Locks: how fairly threads take turns, and how much traffic a lock causes.

**Question.** Threads always compete for a lock. How does the waiting time of a thread vary, and how many words do their
caches exchange?
**Design.** There are 1 to 64 threads. Five locks use shared memory, and one of them is broken on purpose. Two locks use
messages. Each run has 4,000 rounds, and each point has 10 replicates.
**Expected.** With n threads, the mean waiting time is n turns for every lock whose waits all end. If the winner of each
turn is random, as with test-and-set, the variance is n(n - 1). Locks with a queue have the variance 0. The traffic for
each turn grows with the number of waiting threads, but not with the MCS lock, in which each thread waits for its own
word. The broken lock lets several threads into the critical section.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["locks"]

locks = Study(
    name="locks",
    question="How fair are locks, and how much traffic do they cause?",
    model="locks",
    factors={
        "lock": [
            "test-and-set",
            "test-and-test-and-set",
            "ticket",
            "mcs",
            "check-then-set",
            "ricart-agrawala",
            "quorum",
        ],
        "threads": [1, 2, 4, 8, 16, 32, 64],
        "max_steps": 4000,
    },
    replicates=10,
    seed=1,
    record=(),
    measures=("locks",),
    figures=("locks",),
    answer=Answer(
        "Ticket and MCS locks are fair, and MCS needs at most {mcs:.1f} cache transfers for each turn. With many "
        "threads, the ticket lock needs up to {ticket:.0f}. Test-and-set is unfair: the variance of its waiting time "
        "reaches {unfair:,.0f}, against {fair} for the fair locks.",
        fair=cell("variance_wait", where="lock in ['ticket', 'mcs']", of_rows="greatest"),
        unfair=cell("variance_wait", lock="test-and-set", of_rows="greatest"),
        mcs=cell("transfers", lock="mcs", of_rows="greatest"),
        ticket=cell("transfers", lock="ticket", of_rows="greatest"),
        holds="fair == 0 and unfair > 1 and mcs < ticket",
    ),
    small=Small(factors={"threads": [2, 8], "max_steps": 500}, replicates=2),
)
