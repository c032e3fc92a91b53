"""Protocol: the base class of all message protocols, and the problems, timings and faults that protocols declare.

A protocol makes a `Machine` for each party. It declares which problem it solves, which timing of messages it needs,
which faults it tolerates, and how many parties it needs. Every run is judged by these claims. Thresholds are
parameters, so a user can choose thresholds that are too low and see the protocol fail. The code of a protocol does not
depend on conducts, networks or channels.
"""

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from enum import IntEnum, StrEnum
from typing import Any, ClassVar

from ...core.parameters import Parameters
from ...core.protocol_bounds import PROTOCOL_WITHOUT_PROOF
from .machine import Machine, Message, Seat, State, Value

__all__ = ["Faults", "Problem", "Protocol", "Timing", "at_least", "exactly"]


class Problem(StrEnum):
    """The problem that a protocol solves.

    Each problem has its own condition of validity.
    """

    BROADCAST = "broadcast"  # all decide the same value: the input of party 0, the sender, if it is honest
    CONSENSUS = "consensus"  # all decide the same value; if all inputs are equal, they decide this input
    APPROXIMATE = "approximate"  # all decide nearly equal values within the range of the inputs
    LEDGER = "ledger"  # all servers store the commands of clients in the same order
    REGISTER = "register"  # clients read the latest written value; servers do not order the commands
    DISK = "disk"  # a client reads each of its blocks as it last wrote it, or gets no answer
    # all decide the same value; it is 0 if an input is 0, and it is 1 if all inputs are 1 and nothing fails
    COMMIT = "commit"


class Timing(StrEnum):
    """The timing of messages that a protocol needs for its guarantees."""

    SYNCHRONOUS = "synchronous"  # every message arrives within a round
    # from some time on, every message arrives within a bound; only liveness depends on this
    EVENTUAL = "eventually synchronous"
    ASYNCHRONOUS = "asynchronous"  # every message arrives eventually


class Faults(IntEnum):
    """The kind of fault of a party. Each kind includes the kinds before it."""

    CRASH = 0  # the party stops
    OMISSION = 1  # the party loses messages
    RECOVERY = 2  # the party restarts after a crash, with only the data that it persisted
    LOSS = 3  # the party restarts after a crash, without any data
    BYZANTINE = 4  # the party can send any message


_NO_END = 10**9


def exactly(threshold: int) -> range:
    """Return the range of proven thresholds if a protocol is proven only for this threshold."""
    return range(threshold, threshold + 1)


def at_least(threshold: int) -> range:
    """Return the range of proven thresholds if a protocol is proven for this and all greater thresholds."""
    return range(threshold, _NO_END)


class Protocol(Parameters, ABC):
    """A protocol by which parties agree through messages.

    Attributes
    ----------
    problem : Problem
    timing : Timing
    faults : Faults
        The worst kind of fault that the protocol tolerates in up to f parties. If there are clients, these f parties
        are servers.
    client_faults : Faults
        The worst kind of fault that the protocol tolerates in any number of clients.
    blocks : bool
        True if parties may wait forever after one party has failed.
    binary : bool
        True if inputs must be 0 or 1.
    persists : bool
        True if a party persists all data that others rely on, and sends this data only afterwards. If the party
        crashes and restarts, it has then lost only the messages that arrived in the meantime.
    signed : bool
        True if signatures protect all messages, so that parties that pass them on cannot change them unnoticed.
    concurrent : bool
        True if servers accept several commands of one client at the same time, in any order. Open-loop clients then do
        not wait for answers.
    all_to_all : bool
        True if each party sends messages to all others, so that a run needs memory for n² messages.
    fallback : int, float or None
        The value that a party decides if it knows no valid value, such as 0 for retreat or abort; None if there is no
        such value.
    first_node_leads : bool
        True if the leader, king or coordinator is party 0, or if the parties take this role in the order of their ids.
    sender_listens : bool
        False if the sender of a broadcast ignores all messages, so that lies to it are wasted.
    """

    problem: ClassVar[Problem]
    timing: ClassVar[Timing]
    faults: ClassVar[Faults] = Faults.BYZANTINE
    client_faults: ClassVar[Faults] = Faults.CRASH
    blocks: ClassVar[bool] = False
    binary: ClassVar[bool] = False
    persists: ClassVar[bool] = False
    signed: ClassVar[bool] = False
    concurrent: ClassVar[bool] = False
    all_to_all: ClassVar[bool] = False
    fallback: ClassVar[Value | None] = None
    first_node_leads: ClassVar[bool] = False
    sender_listens: ClassVar[bool] = True

    @property
    def authenticates(self) -> bool:
        """Whether a recipient can check who wrote a message that others have passed on.

        Protocols for servers assume this. PBFT, for example, adds an authentication code to each message.
        """
        return self.problem in (Problem.LEDGER, Problem.REGISTER, Problem.DISK)

    @property
    def relays_can_lie(self) -> bool:
        """Whether a party that passes a message on can change it unnoticed."""
        return self.faults is Faults.BYZANTINE and not (self.signed or self.authenticates)

    @property
    def tolerance(self) -> float:
        """Greatest distance between decisions that counts as agreement."""
        return 0.0

    def unsuited(self, inputs: Sequence[Value]) -> str:
        """Return the reason why the protocol does not accept these inputs; empty if it accepts them."""
        invalid = [value for value in inputs if value not in (0, 1)] if self.binary else []
        return f"it agrees on 0 or 1, and one input is {invalid[0]:g}" if invalid else ""

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        """Return the proven thresholds for each parameter. They always include the default.

        A protocol without thresholds returns an empty dict. accord claims no guarantee for a protocol that does not
        define this method.
        """
        return {}

    def unproven(self, n: int, f: int) -> str:
        """Return a text that names an unproven threshold; empty if all thresholds are proven."""
        if type(self).proven is Protocol.proven:
            return PROTOCOL_WITHOUT_PROOF
        for name, bounds in self.proven(n, f).items():
            given = getattr(self, name)
            if given is not None and given not in bounds:
                if len(bounds) == 1:
                    most = ""
                elif bounds.stop < _NO_END:
                    most = f" to {bounds[-1]}"
                else:
                    most = " or more"
                return f"proven for {name}={bounds.start}{most}, not for {name}={given}"
        return ""

    def check(self, n: int, f: int) -> None:
        """Raise InputError if the parameters do not fit n and f.

        The smallest number of parties (`least`) is checked separately.
        """

    def needed(self, n: int, f: int) -> int | None:
        """Return the number of votes that a broadcast value needs; None if the protocol has no votes."""
        return None

    def count_quorum(self, n: int, f: int) -> int:
        """Return the number of servers that a write to a store needs; 1 if this number is unknown."""
        return 1

    def reign(self, state: State) -> int:
        """Return the number of the term or view that a server has reached; 0 if the protocol has no leaders."""
        return 0

    def phase(self, message: Message) -> int | None:
        """Return the number of the phase to which a message belongs; None if the protocol has no phases.

        In each phase, a party sends one message to all, and waits for enough messages of this phase. Afterwards, it
        ignores all other messages of the phase. accord can then explore the protocol phase by phase.
        """
        return None

    def renumbered(self, part: Any, rounds: int) -> Any:
        """Return a machine's state or a message with all round numbers reduced by `rounds`.

        A protocol with phases defines this method if all its rounds are alike. Its runs can then repeat a state.
        """
        return part

    @abstractmethod
    def least(self, f: int) -> int:
        """Return the smallest number of parties with which the protocol tolerates `f` faulty parties."""

    @abstractmethod
    def machine(self, seat: Seat) -> Machine:
        """Return the machine of an honest party."""

    @abstractmethod
    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return the messages that a traitor on this seat can invent about the given values.

        The traitor signs the messages with its own keys. The messages include every kind of message of the protocol. If
        there are too many of them, only a part is returned.
        """
