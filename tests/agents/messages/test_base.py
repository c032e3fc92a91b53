"""What every protocol says about itself, and how thresholds are compared with what was proven."""

from collections.abc import Mapping

import pytest
from accord.agents.messages.base import Faults, Problem, Protocol, Timing, at_least, exactly

pytestmark = pytest.mark.quick


class Unclaimed(Protocol):
    """A protocol of a user, who has not said which thresholds are proven."""

    problem = Problem.CONSENSUS
    timing = Timing.ASYNCHRONOUS
    binary = True
    quorum: int | None = None
    rounds: int = 2

    def least(self, f: int) -> int:
        return 3 * f + 1

    def machine(self, seat: object) -> None: ...  # type: ignore[override]

    def alphabet(self, seat: object, values: object) -> tuple[()]:  # type: ignore[override]
        return ()


class Counting(Unclaimed):
    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"quorum": at_least(n - f), "rounds": exactly(f + 1)}


def test_nothing_is_claimed_for_a_protocol_without_proven_thresholds() -> None:
    for protocol in (Unclaimed(), Unclaimed(quorum=1)):
        assert protocol.unproven(4, 1) == "not proven, because it does not define the method `proven`"


def test_a_threshold_that_was_not_proven_is_named() -> None:
    assert Counting().unproven(4, 1) == ""  # a quorum of None is the proven one
    assert Counting(quorum=4).unproven(4, 1) == ""
    assert Counting(quorum=2).unproven(4, 1) == "proven for quorum=3 or more, not for quorum=2"
    assert Counting(rounds=3).unproven(4, 1) == "proven for rounds=2, not for rounds=3"


def test_binary_protocols_refuse_other_inputs() -> None:
    assert Counting().unsuited([0, 1, 1]) == ""
    assert "one input is 0.5" in Counting().unsuited([0, 0.5])


def test_each_kind_of_fault_includes_those_before() -> None:
    assert sorted(Faults) == [Faults.CRASH, Faults.OMISSION, Faults.RECOVERY, Faults.LOSS, Faults.BYZANTINE]
