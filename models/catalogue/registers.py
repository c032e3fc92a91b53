"""Registers: several servers store a value for each key, and clients write and read these values.

Clients send their reads and writes to the servers, as the protocol defines. The servers do not order the commands, and
do not talk to each other. Some servers and clients can crash, restart or lie. Each protocol promises safe, regular or
atomic registers (see `Consistency`), and the results of the reads are compared with this promise. One step of the model
is one round of the network. A run ends when all commands of honest clients are answered, when no events are left, or
when it reaches the limit of steps or events.

**Emergence.** The protocol and the faults determine together which values clients read.
**Objectives.** Parties pursue no goal. Clients send random commands, and honest servers follow the protocol.
**Sensing.** A party knows only the messages that it received. It does not know which parties are faulty.

**Names.** Replicated database, key-value store.
"""

from collections import Counter
from typing import TYPE_CHECKING, Annotated, Any, ClassVar

from ...agents.conducts import Conduct, conducts
from ...agents.messages.protocols import Problem, Protocol, protocols
from ...agents.stores.registers.base import Consistency
from ...agents.stores.registers.register import Version
from ...core.columns import Column
from ..declarations import Alternative, ToleranceCriterion
from ..messages.assumptions import MessageAssumptions
from ..stores.base import StoreModel
from ..stores.registers.consistency import CHECKS, wrong_reads
from ..stores.registers.judge import PROPERTIES, Account, judge
from ..stores.scenario import StoreScenario
from ..verdict import Judgement, Property, Status

if TYPE_CHECKING:
    from ...agents.stores.registers.base import RegisterProtocol
else:
    # At run time, the field accepts all protocols. The check of `problems` then explains why a protocol does not fit.
    RegisterProtocol = Protocol

__all__ = ["Registers"]


class RegistersScenario(StoreScenario):
    """Parameters of `Registers`."""

    # Only some protocols promise the optional properties, so a run does not fail if they are inconclusive.
    tolerance_criterion: ClassVar[ToleranceCriterion] = ToleranceCriterion(
        optional=("read_your_writes", "monotonic_reads")
    )
    problems: ClassVar[frozenset[Problem]] = frozenset({Problem.REGISTER})

    protocol: Annotated[RegisterProtocol, *protocols.choice] = protocols.option(
        "abd", "protocol by which clients write and read"
    )
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "crash", "behaviour of the faulty servers"
    )
    client_conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "crash", "behaviour of the faulty clients"
    )


class Registers(StoreModel[RegistersScenario]):
    """Registers that several servers replicate.

    Attributes
    ----------
    network : Network
        The network of the servers, which are the nodes 0..n-1. The node ids of the clients start at n.
    simulation : Simulation
        The event queue, with the machine and the state of each party.
    history : list of Operation
        The commands of the clients, with their results. Times are event numbers.
    operations : DataFrame
        The commands of the clients, with their results and their times in rounds.

    Examples
    --------
    >>> model = Registers(network="complete(n=5)", protocol="masking", traitors=1, conduct="forging", rng=1)
    >>> model.run().verdict.consistency, model.outcome()["wrong_reads"]
    (<Status.HELD: 'held'>, 0)
    """

    Scenario = RegistersScenario
    party_nouns = ("server", "servers")
    headlines = ("served_share", "any_wrong", "all_answered", "latency_median")
    reported_assumptions = MessageAssumptions(
        choices=("protocol", "channel"), alternatives=(Alternative("channel", "exponential(mean=2)"),)
    )
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **StoreModel.outcomes,
        "answered_reads": Column("int64", "reads", "answered reads of honest clients", worse="lower"),
        "wrong_reads": Column(
            "int64",
            "reads",
            "answered reads that are not regular (see `consistency_seen`); if the protocol promises only safe "
            "registers, answered reads that are not safe",
            worse="higher",
            definition="answered reads that are not regular",
        ),
        "blank_reads": Column(
            "int64",
            "reads",
            "reads that returned no value, because the client could not trust any value",
            worse="higher",
        ),
        "consistency_seen": Column.of_text(
            "strongest guarantee that all reads satisfy: atomic (as if reads and writes took place one after another), "
            "regular (a read returns the last written value, or the value of a write that overlaps the read), safe (a "
            "read returns the last written value, or any value if a write overlaps the read) or none"
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column(
            "int64", "servers", "honest servers that lack the latest value of at least one key"
        ),
        **StoreModel.step_outcomes,
    }

    def setup(self) -> None:
        super().setup()
        # A version is a value of a key with a stamp. Of two versions, the one with the higher stamp is the newer one.
        self._newest: dict[int, Version] = {}  # the newest version so far, by key
        self._holders: dict[int, set[int]] = {}  # the servers that have stored this version, by key
        self._up_to_date_keys: Counter[int] = Counter()  # the number of newest versions that each server has
        # The ledger of a server has an entry (time, index, version) for each version that it has stored. `noted`, which
        # runs after each step, has already read so many entries of each ledger.
        self._entries_read = [0] * self.network.n

    def noted(self) -> None:
        """Record the versions that servers have stored since the last step."""
        for node in range(self.network.n):
            entries = self.simulation.ledgers[node]
            for _, _, version in entries.since(self._entries_read[node]):
                self._record_version(node, version)
            self._entries_read[node] = len(entries)
        super().noted()

    def _record_version(self, node: int, version: Version) -> None:
        """Record that a server has stored a version."""
        key = version.key
        newest = self._newest.get(key)
        if newest is None or version.stamp > newest.stamp:
            # the holders of the previous version are now out of date
            self._up_to_date_keys.subtract(self._holders.get(key, ()))
            self._newest[key] = version
            self._holders[key] = set()
        if version.stamp == self._newest[key].stamp:
            self._holders[key].add(node)
            self._up_to_date_keys[node] += 1

    def disagreement(self) -> float:
        """Return the number of honest servers that lack the latest value of at least one key."""
        return sum(self._up_to_date_keys[node] < len(self._newest) for node in self.honest_servers)

    def ledger(self, node: int) -> list[Version]:
        """Return the versions that a server stores, in order of their keys."""
        # a later entry for a key replaces the earlier ones
        by_key = {version.key: version for _, _, version in self.simulation.ledgers[node]}
        return [by_key[key] for key in sorted(by_key)]

    def judge(self) -> list[Judgement]:
        return judge(Account(self.answers(), self.history, self.scenario.protocol.promise))

    def outcome(self) -> dict[str, Any]:
        history = self.history
        # The guarantees are ordered by strength. Only those above `SAFE` restrict a read that overlaps a write.
        checks_overlapping_reads = self.scenario.protocol.promise > Consistency.SAFE
        # a command without a value is a read
        read_results = [
            response.result for command, response in self.returned.items() if command.value is None
        ]
        # `CHECKS` has a test of the history for each guarantee. Before its first write, each key has the value 0.
        satisfied_guarantees = (
            guarantee.name.lower()
            for guarantee in sorted(Consistency, reverse=True)  # the strongest comes first
            if CHECKS[guarantee](history, initial=0).status is Status.HELD
        )
        return {
            **super().outcome(),
            "answered_reads": len(read_results),
            "wrong_reads": len(wrong_reads(history, initial=0, overlapping=checks_overlapping_reads)),
            "blank_reads": sum(result is None for result in read_results),
            "consistency_seen": next(satisfied_guarantees, "none"),
        }
