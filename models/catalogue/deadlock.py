"""Deadlock: processes wait for each other in a circle, and try to recover.

Each process has one resource, and needs the resource of the next process as well. The last process needs the resource
of the first, so none of them can continue. In each round of the deadlock, the recovery decides which processes back
off: a process that backs off gives up its resource and starts again. If the next process has backed off, a process that
kept its resource gets both resources and finishes. Afterwards, the processes that backed off take their resources
again. The circle is then broken, and the other processes finish one after the other.

**Emergence.** The recovery determines whether and when the deadlock ends, and how much work is lost.
**Objectives.** Each process wants to finish.
**Sensing.** A process knows whether it waits. Some recoveries also use the ages of other processes, or messages.
"""

from collections import deque
from typing import Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...agents.deadlock import Recovery, recoveries
from ...agents.party.base import Party
from ...core.columns import Column, Duration, Endings
from ..agreement import AgreementModel
from ..declarations import Assumptions, Feature, Theory
from ..networks.network import Network
from ..records import rows_to_step_columns
from ..scenario import Scenario
from ..seeds import Purpose
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["Deadlock"]

_KEPT_ROUNDS = 10  # the attribute `rounds` keeps this many of the latest rounds
_FINISHED = 2  # the code of a finished process in `rounds`; the codes 0 and 1 say whether it backed off


class DeadlockScenario(Scenario):
    """Parameters of `Deadlock`."""

    processes: int = Field(2, ge=2, le=1000, description="number of processes that wait for each other")
    recovery: Annotated[Recovery, *recoveries.choice] = recoveries.option(
        "random-back-off", "rule that decides which processes give up their resource"
    )


class Deadlock(AgreementModel[DeadlockScenario]):
    """Processes that wait for each other in a circle.

    Attributes
    ----------
    network : Network
        The processes. The neighbour of a process is the one for whose resource it waits.
    ages : (n,) array
        The order in which the processes started, in random order: 0 for the oldest.
    finished : (n,) array
        Whether each process has finished.
    alone : int, or None
        A process that carried out a common plan alone, which ended the run.
    rounds : sequence of (n,) arrays
        What the processes did in the latest rounds: 0 if a process waited, 1 if it backed off, 2 if it had finished.

    References
    ----------
    .. [1] E. G. Coffman, M. J. Elphick, A. Shoshani, "System deadlocks", ACM Computing Surveys 3 (1971) 67-78.

    Examples
    --------
    >>> model = Deadlock(recovery="equal-back-off", rng=1).run()
    >>> model.outcome()["ended"], model.party_states
    ('repeats', ['waits waits', 'backed-off backed-off', 'waits waits'])
    """

    Scenario = DeadlockScenario
    party_nouns = ("process", "processes")
    headlines = ("termination", "recovery_time", "restarts")
    reported_assumptions = Assumptions(choices=("recovery",))
    has: ClassVar[tuple[str, ...]] = (Feature.NETWORK,)
    _draws_values = True
    theory: ClassVar[tuple[str, ...]] = (Theory.DEADLOCK,)
    quantity = ("finished processes", "1")
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "two processes carry out a common plan together, or not at all",
            "two processes carried out a common plan",
            violation="one process carried out the common plan alone",
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "no resource has two owners",
            "a process took the resource of another",
            violation="a resource had two owners",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "all processes finish",
            "the processes waited for each other",
            violation="the processes still waited for each other",
            success="all processes had finished",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "ended": Column.of_text(
            "ending of the run: finished, repeats (the recovery repeats the same states forever), inconsistent (one "
            "process carried out a common plan alone) or open (the run reached the step limit)",
            endings=Endings(cut=("open",)),
        ),
        "recovery_time": Column.of_rounds(
            "rounds until the deadlock ended; missing if it did not end", duration=Duration()
        ),
        "restarts": Column.of_integer("number of times that a process backed off"),
        "finished": Column("int64", "processes", "processes that finished"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column("float64", "processes", "processes that have not finished"),
        "restarts": Column.of_integer("number of times that a process has backed off"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the process"),
        "label": Column.of_text("name of the process"),
        "age": Column.of_integer("order in which the processes started; 0 for the oldest"),
        "restarts": Column.of_integer("number of times that the process backed off"),
        "finished": Column.of_flag("whether the process finished", is_outcome=True),
    }

    def setup(self) -> None:
        """Let all processes wait for each other."""
        n = self.scenario.processes
        next_process = (np.arange(n) + 1) % n
        # an edge leads from the owner of a resource to the process that waits for it
        self.network = Network.from_edges(n, next_process, np.arange(n), name="processes", directed=True)
        self.ages = self.seed.stream(Purpose.PLACEMENT).permutation(n)
        self.finished = np.zeros(n, dtype=bool)
        self.restarts = np.zeros(n, dtype=np.int64)
        self.alone: int | None = None
        # three masks of the processes: finished before the latest round, backed off in it, and finished after it
        self._latest_round = (self.finished, self.finished, self.finished)
        self.rounds: deque[NDArray[np.int8]] = deque([np.zeros(n, dtype=np.int8)], maxlen=_KEPT_ROUNDS)
        self._recovery_rng = self.seed.stream(Purpose.COIN)
        self._ending = "open"
        self._recovery_time = np.nan
        self._steps = [(n, 0)]  # for each step: unfinished processes, and restarts so far

    def advance(self) -> None:
        """Play one round."""
        backs_off = np.zeros_like(self.finished)
        is_deadlocked = not self.finished.any()
        if is_deadlocked:
            # Some recoveries let two processes agree on a common plan, in which the youngest process gives up its
            # resource. If only one of the two carries out the plan, `alone` is this process, and the run fails.
            chosen, self.alone = self.scenario.recovery.respond(self.ages, self._recovery_rng)
            backs_off = np.array(chosen, dtype=bool)

        # A process finishes if the resource of the next process is free, and it has kept its own.
        is_next_free = np.roll(self.finished | backs_off, -1)
        finishing = is_next_free & ~backs_off & ~self.finished
        if self.alone is not None:  # nobody finishes after a failed plan
            finishing = np.zeros_like(is_next_free)

        self._latest_round = (self.finished.copy(), backs_off, self.finished | finishing)
        self.restarts += backs_off
        if is_deadlocked and finishing.any():
            self._recovery_time = float(self.clock)
        self.finished |= finishing
        self.rounds.append(np.where(self.finished, _FINISHED, backs_off).astype(np.int8))
        self._steps.append((int((~self.finished).sum()), int(self.restarts.sum())))

        if self.finished.all():
            self._ending = "finished"
        elif self.alone is not None:
            self._ending = "inconsistent"
        elif not self.finished.any() and self.scenario.recovery._repeats_response:
            # nothing has changed, so the recovery would do the same again
            self._ending = "repeats"
        self.running = self._ending == "open"

    @property
    def party_states(self) -> list[str]:
        """The states of the processes in the latest round: before it, after some processes backed off, and after it."""
        finished_before, backs_off, finished_after = self._latest_round
        before = np.where(finished_before, "finished", "waits")
        during = np.where(backs_off & ~finished_before, "backed-off", before)
        after = np.where(finished_after, "finished", "waits")
        return [" ".join(states.tolist()) for states in (before, during, after)]

    @property
    def opinions(self) -> NDArray[np.float64]:
        """Whether each process has finished, (n,): 1 if it has, and otherwise 0."""
        return self.finished.astype(float)

    def parties(self) -> None:
        """Create the processes."""
        for node in range(len(self.finished)):
            Party(self, node)

    def judge(self) -> list[Judgement]:
        # A judgement has a status, and can have a step, the processes that show it, and a reason. It is vacuous if the
        # run never put the property to the test.
        had_common_plan = self.scenario.recovery.needs_agreement and self.finished.any()
        agreement = Judgement(Status.HELD, vacuous=not had_common_plan)
        validity = Judgement(Status.HELD, vacuous=not self.finished.any())
        if self.alone is not None:
            agreement = Judgement(Status.VIOLATED, self.clock, (self.alone,))
            victim = int(self.ages.argmax())  # the youngest process, whose resource the plan takes away
            if self.alone != victim:
                reason = "a process took a resource whose owner did not know the plan"
                validity = Judgement(Status.VIOLATED, self.clock, (self.alone, victim), reason)

        waiting = tuple(np.flatnonzero(~self.finished).tolist())
        reasons = {
            "repeats": f"the states repeat forever: {' -> '.join(self.party_states)}",
            "inconsistent": "the recovery failed, because a resource has two owners or none",
        }
        if not waiting:
            termination = Judgement(Status.HELD, self.clock)
        elif self._ending in reasons:
            termination = Judgement(Status.VIOLATED, self.clock, waiting, reasons[self._ending])
        else:
            termination = Judgement(Status.INCONCLUSIVE, reason="some processes have not finished yet")
        return [agreement, validity, termination]

    # Columns ------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        return {
            "ended": self._ending,
            "recovery_time": self._recovery_time,
            "restarts": int(self.restarts.sum()),
            "finished": int(self.finished.sum()),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and restarts."""
        return rows_to_step_columns(self._steps, Deadlock.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return age, restarts and state of each process, at the current step."""
        return {
            **self.build_identity_columns(len(self.finished)),
            "age": self.ages,
            "restarts": self.restarts.copy(),
            "finished": self.finished.copy(),
        }
