"""Shortfalls: the ways in which a run can miss the conditions of its protocol's proof.

Their texts are those of the column `uncovered`. The browser writes its own sentences from their fields.
"""

from dataclasses import dataclass

from ...agents.messages.base import Faults

__all__ = [
    "ProtocolLimit",
    "Shortfall",
    "TooFewParties",
    "TooFewRoutes",
    "TooManyTraitors",
    "TooSevereFaults",
    "write_traitors",
]


def write_traitors(count: int) -> str:
    """Return a number of traitors with its noun."""
    return "1 traitor" if count == 1 else f"{count} traitors"


@dataclass(frozen=True)
class TooFewParties:
    """A protocol needs more than `n` parties to tolerate `f` traitors."""

    protocol: str
    f: int
    needed: int
    n: int

    def __str__(self) -> str:
        return (
            f"{self.protocol} needs n >= {self.needed} to tolerate {write_traitors(self.f)}, and n={self.n}"
        )


@dataclass(frozen=True)
class TooFewRoutes:
    """The relays need a greater connectivity to tolerate `f` traitors."""

    network: str
    f: int
    needed: int
    connectivity: int

    def __str__(self) -> str:
        demand = f"relays need connectivity {self.needed} to tolerate {write_traitors(self.f)}"
        return f"{demand}, and {self.network} has {self.connectivity}"


@dataclass(frozen=True)
class TooManyTraitors:
    """A run has more traitors than the `f` of its protocol."""

    protocol: str
    f: int
    traitors: int

    def __str__(self) -> str:
        are = "is" if self.traitors == 1 else "are"
        return f"{self.protocol} is configured to tolerate {write_traitors(self.f)}, and there {are} {self.traitors}"


@dataclass(frozen=True)
class TooSevereFaults:
    """The traitors of a run have a worse kind of fault than their protocol tolerates."""

    protocol: str
    tolerated: Faults
    faults: Faults

    def __str__(self) -> str:
        return f"{self.protocol} tolerates only {self.tolerated.name.lower()} faults"


@dataclass(frozen=True)
class ProtocolLimit:
    """Any other limit of a protocol. The `predicate` follows its name, as in "may block if a party fails"."""

    protocol: str
    predicate: str
    depends_on_f: bool = False

    def __str__(self) -> str:
        return f"{self.protocol} {self.predicate}"


Shortfall = TooFewParties | TooFewRoutes | TooManyTraitors | TooSevereFaults | ProtocolLimit
