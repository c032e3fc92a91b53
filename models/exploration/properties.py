"""Properties: the judgement on one state of a system, by the same properties as a run of the model `Generals`."""

from collections.abc import Collection, Sequence
from typing import Any

from ...agents.messages.machine import Value
from ..messages.guarantees import is_safety_required_of_traitors
from ..messages.judge import PROPERTIES, Account, judge
from ..messages.setup import MessageSetup
from ..messages.simulation import Decision
from ..verdict import Status
from .system import System

__all__ = ["StateJudge", "violations"]


class StateJudge:
    """The judge of all states of one system. Termination is judged only in states in which no event must happen.

    Attributes
    ----------
    decisions : set of int or float
        The values that parties decided in the judged states.
    """

    def __init__(self, system: System, setup: MessageSetup, properties: Collection[str]) -> None:
        self._system = system
        self._setup = setup
        self._properties = frozenset(properties)
        self._violated_by_outcome: dict[Any, frozenset[str]] = {}
        self.decisions: set[Value] = set()

    def violated(self, state: int) -> frozenset[str]:
        """Return the names of the properties that a state violates."""
        system = self._system
        decisions = system.decisions(state)
        crashed = system.crashed(state)
        is_over = not system.required(state)  # no event between honest parties is pending

        # The judgement depends only on these three facts, so states that share them are judged once.
        outcome = decisions, crashed, is_over
        if outcome not in self._violated_by_outcome:
            self.decisions.update(value for values in decisions for value in values)
            faulty = {*system.traitors, *crashed}
            self._violated_by_outcome[outcome] = (
                violations(self._setup, decisions, faulty, over=is_over) & self._properties
            )
        return self._violated_by_outcome[outcome]

    def is_undecided(self, state: int) -> bool:
        """Return whether an honest party has not decided."""
        system = self._system
        faulty = {*system.traitors, *system.crashed(state)}
        decisions_by_node = enumerate(system.decisions(state))
        return any(not decided_values for node, decided_values in decisions_by_node if node not in faulty)


def violations(
    setup: MessageSetup, decisions: Sequence[Sequence[Value]], faulty: Collection[int], *, over: bool
) -> frozenset[str]:
    """Return the names of the violated properties.

    The `faulty` parties lie or have crashed. Termination can be violated only if no event must happen any more
    (`over`).
    """
    protocol = setup.scenario.protocol
    everybody = range(setup.parties)
    honest = [node for node in everybody if node not in faulty]
    # Only the values of the decisions matter here, so their other fields are placeholders.
    records = [[Decision(0.0, value, None) for value in values] for values in decisions]
    # The safety properties apply to all parties if no party may lie, and otherwise only to the honest ones.
    bound_by_safety = everybody if is_safety_required_of_traitors(setup.scenario) else honest
    values_of_liars = setup.values if setup.scenario.traitors else ()
    account = Account(
        problem=protocol.problem,
        inputs=setup.inputs,
        honest=honest,
        decisions=records,
        over=over,
        tolerance=protocol.tolerance,
        bound=bound_by_safety,
        fallback=protocol.fallback,
        claims=values_of_liars,
    )
    judged = zip(PROPERTIES, judge(account), strict=True)
    return frozenset(prop.name for prop, judgement in judged if judgement.status is Status.VIOLATED)
