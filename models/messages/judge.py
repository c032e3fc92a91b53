"""Properties of one-shot agreement, and a judge that checks them in one run.

The properties are the same for all protocols. The meaning of validity depends on the problem that the protocol solves.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from math import ceil

from ...agents.messages.machine import Value
from ...agents.messages.protocols import Problem
from ..verdict import Judgement, Kind, Property, Status
from .simulation import Decision

__all__ = ["PROPERTIES", "Account", "judge"]

_ROUNDING = 1e-9  # tolerated relative error, because averages of equal numbers may differ in the last bits


@dataclass(frozen=True)
class Account:
    """The data of a run that the judge needs. The run may be unfinished.

    Parameters
    ----------
    problem
        The problem that the protocol solves.
    inputs
        Each party's input, by node.
    honest
        The parties that were never corrupted, ascending.
    decisions
        Each party's decisions, by node, in order of time.
    over
        Whether the run ended because no pending event matters to an honest party.
    unguaranteed
        The reason why termination is not guaranteed; empty if it is guaranteed.
    tolerance
        The largest range of decisions that counts as agreement.
    bound
        The parties to which safety applies, ascending. These are all parties if no party may lie (see
        `is_safety_required_of_traitors`). If this is None, safety applies only to honest parties.
    timely
        Whether all messages arrive in time for the protocol.
    fallback
        The value that parties decide if they know no valid value; None if the protocol has no such value.
    claims
        The values that lying parties sent.
    """

    problem: Problem
    inputs: Sequence[Value]
    honest: Sequence[int]
    decisions: Sequence[Sequence[Decision]]
    over: bool
    unguaranteed: str = ""
    tolerance: float = 0.0
    bound: Sequence[int] | None = None
    timely: bool = True
    fallback: Value | None = None
    claims: Collection[Value] = ()

    @cached_property
    def first(self) -> Mapping[int, Decision]:
        """The first decision of each honest party that has decided, in order of time."""
        made = {node: self.decisions[node][0] for node in self.honest if self.decisions[node]}
        return dict(sorted(made.items(), key=_get_time_and_node))

    @cached_property
    def binding(self) -> Sequence[tuple[int, Decision]]:
        """All decisions of the parties to which safety applies, in order of time, each with its party."""
        bound = self.honest if self.bound is None else self.bound
        made = [(node, decision) for node in bound for decision in self.decisions[node]]
        return sorted(made, key=_get_time_and_node)

    @property
    def faulty(self) -> bool:
        """Whether any party is a traitor."""
        return len(self.honest) < len(self.inputs)

    @property
    def is_abandoned(self) -> bool:
        """Whether the broadcast of a traitor ended without a decision of any honest party."""
        return self.problem is Problem.BROADCAST and 0 not in self.honest and not self.first and self.over


PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "no two honest parties decide differently; approximate agreement allows differences up to a tolerance. "
        "If the protocol assumes that no party lies, and none does, this also applies to the decisions of parties that "
        "fail",
        "two parties decided, or nobody followed a faulty sender",
        violation="two honest parties had decided differently",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "honest parties decide only valid values. Broadcast: the value of the sender, if the sender is honest. "
        "Consensus: the common input, if all honest parties have the same input. Approximate agreement: a value in the "
        "range of the honest inputs. Commit: 1 (commit) only if every honest party voted for it, and 0 (abort) only if "
        "a party voted against it or is a traitor, or if votes can be lost or late. The inputs and decisions of faulty "
        "parties also count in two cases: these parties recover completely, or no party lies and the protocol assumes "
        "this",
        "an honest party decided, and the inputs restricted its decision",
        violation="an honest party decided a value that is not valid",
    ),
    Property(
        "weak_validity",
        Kind.SAFETY,
        "in a run without traitors, parties decide only valid values",
        "an honest party decided, the inputs restricted its decision, and there was no traitor",
        violation="a party decided a value that is not valid, although nobody lied",
    ),
    Property(
        "integrity",
        Kind.SAFETY,
        "no honest party decides twice, and each decision is an input, a value that a traitor sent, or the protocol's "
        "fallback (retreat or abort)",
        "an honest party decided, or nobody followed a faulty sender",
        violation="an honest party decided twice, or decided a value that nobody had proposed",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "every honest party decides; if the sender of a broadcast is a traitor, either all honest parties decide "
        "or none of them",
        "an honest party decided or had to decide",
        violation="some honest parties had not decided",
        success="all honest parties had decided",
    ),
)


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    validity = _judge_validity(account)
    return [
        _judge_agreement(account),
        validity,
        validity if not account.faulty else Judgement(Status.HELD, vacuous=True),
        _judge_integrity(account),
        _judge_termination(account),
    ]


def _judge_agreement(account: Account) -> Judgement:
    decisions = account.binding
    if not decisions:
        return Judgement(Status.HELD, vacuous=not account.is_abandoned)

    # the range grows in order of time, so that a violation has the step at which it began
    lowest_node, lowest = highest_node, highest = decisions[0]
    for node, decision in decisions:
        if decision.value < lowest.value:
            lowest_node, lowest = node, decision
        if decision.value > highest.value:
            highest_node, highest = node, decision
        if highest.value - lowest.value > account.tolerance * (1 + _ROUNDING):
            return Judgement(Status.VIOLATED, _get_step(decision), (lowest_node, highest_node))

    _, last = decisions[-1]
    deciders = {node for node, _ in decisions}
    return Judgement(Status.HELD, _get_step(last), vacuous=len(deciders) < 2)


def _judge_validity(account: Account) -> Judgement:
    bounds = _find_valid_range(account)
    if bounds is None:
        return Judgement(Status.HELD, vacuous=True)

    low, high = bounds
    slack = _ROUNDING * max(abs(low), abs(high), high - low)
    for node, decision in account.binding:
        if not low - slack <= decision.value <= high + slack:
            return Judgement(Status.VIOLATED, _get_step(decision), (node,))
    return Judgement(Status.HELD, vacuous=not account.binding)


def _find_valid_range(account: Account) -> tuple[Value, Value] | None:
    """Return the smallest and the greatest valid decision, or None if all decisions are valid."""
    bound = account.honest if account.bound is None else account.bound
    inputs = [account.inputs[node] for node in bound]
    if account.problem is Problem.BROADCAST:
        return (account.inputs[0],) * 2 if 0 in bound else None
    if not inputs:
        return None

    low, high = min(inputs), max(inputs)
    if account.problem is Problem.APPROXIMATE:
        return low, high
    if account.problem is Problem.COMMIT:
        if low == 0:
            return 0, 0
        return None if account.faulty or not account.timely else (1, 1)
    return (low, high) if low == high else None


def _judge_integrity(account: Account) -> Judgement:
    inputs = account.inputs[:1] if account.problem is Problem.BROADCAST else account.inputs
    possible = {account.fallback, *inputs, *account.claims}
    exact = account.problem is not Problem.APPROXIMATE

    decided = set[int]()
    for node, decision in account.binding:
        if node in decided and node in account.honest:
            return Judgement(Status.VIOLATED, _get_step(decision), (node,), "decided twice")
        if exact and decision.value not in possible:
            return Judgement(
                Status.VIOLATED, _get_step(decision), (node,), f"no party proposed {decision.value:g}"
            )
        decided.add(node)
    return Judgement(Status.HELD, vacuous=not (decided or account.is_abandoned))


def _judge_termination(account: Account) -> Judgement:
    first = account.first
    waiting = tuple(node for node in account.honest if node not in first)
    if not waiting:
        last = max((_get_step(decision) for decision in first.values()), default=None)
        return Judgement(Status.HELD, last, vacuous=not first)
    if account.is_abandoned:
        reason = "the sender is a traitor, and no honest party decided"
        return Judgement(Status.HELD, reason=reason, vacuous=True)

    # a missing decision is a violation only if it was promised and can no longer come
    if account.unguaranteed:
        return Judgement(Status.INCONCLUSIVE, reason=account.unguaranteed)
    if not account.over:
        return Judgement(Status.INCONCLUSIVE, reason="some honest parties have not decided yet")
    return Judgement(
        Status.VIOLATED, witnesses=waiting, reason="the run ended, and these parties had not decided"
    )


def _get_step(decision: Decision) -> int:
    return ceil(decision.time)


def _get_time_and_node(entry: tuple[int, Decision]) -> tuple[float, int]:
    node, decision = entry
    return decision.time, node
