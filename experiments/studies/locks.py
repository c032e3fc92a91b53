"""Locks: how fairly threads take turns, and how much traffic a lock causes.

**Question.** Threads always compete for a lock. How does the waiting time of a thread vary, and how many words do their
caches exchange?
**Design.** The locks `ricart-agrawala` and `quorum` use messages, and the others use shared memory. `check-then-set` is
broken on purpose: it can let several threads into the critical section.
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
        "Ticket and MCS locks are both fair, but only MCS keeps its traffic constant. From 2 to {threads} threads, "
        "the cache transfers per turn rise from {ticket_two:.0f} to {ticket:.0f} with the ticket lock, and stay at "
        "about {mcs:.0f} with MCS. Test-and-set is unfair: the variance of its waiting time reaches {unfair:,.0f}, "
        "against {fair} for the fair locks.",
        fair=cell("variance_wait", where="lock in ['ticket', 'mcs']", of_rows="greatest"),
        unfair=cell("variance_wait", lock="test-and-set", of_rows="greatest"),
        mcs=cell("transfers", lock="mcs", of_rows="greatest"),
        ticket=cell("transfers", lock="ticket", of_rows="greatest"),
        mcs_two=cell("transfers", lock="mcs", threads=2),
        ticket_two=cell("transfers", lock="ticket", threads=2),
        threads=cell("threads", of_rows="greatest"),
        holds="fair == 0 and unfair > 1 and mcs < 1.1 * mcs_two and ticket > 2 * ticket_two",
    ),
    small=Small(factors={"threads": [2, 8], "max_steps": 500}, replicates=2),
)
