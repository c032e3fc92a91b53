"""Send messages to some parties, and never to the others.

**Lie.** The traitor sends nothing to a `share` of the other parties. These are the parties with the highest ids, among
the servers and among the clients separately. Alternatively, `nodes` lists these parties. All remaining parties receive
the messages that an honest party would send.
**Effect.** Some parties hear a message and others do not, so they may count different votes. A protocol that waits
for all parties waits forever. Raft can stall under a selective leader, on a ring as on a complete network: if the
leader ignores a client but still reaches its followers, they do not replace it.
**Names.** Send omission, selective omission, faulty link, partial silence, eclipse.

References
----------
.. [1] C. Cachin, R. Guerraoui, L. Rodrigues, "Introduction to Reliable and Secure Distributed Programming",
       2nd ed., Springer 2011, doi:10.1007/978-3-642-15260-3, chapter 2 (omissions).
"""

from typing import Any, ClassVar, Self

from pydantic import Field, model_validator

from ...core.errors import InputError
from ...core.fields import Proportion
from ...core.nodes import WithNodes
from ...core.parameters import list_changed_parameters
from ..messages.base import Faults
from ..messages.faulty_machine import HonestCopy, Puppet, Role
from ..messages.machine import Send, Step
from . import Conduct

__all__ = ["Selective"]


class Selective(Conduct, WithNodes):
    """Send nothing to some parties."""

    node_field: ClassVar[str] = "nodes"

    share: Proportion = Field(
        0.5,
        title="Share of parties that receive nothing",
        description="share of the other parties that receive nothing",
    )
    nodes: tuple[int | str, ...] | None = Field(
        None,
        title="Parties that receive nothing",
        description="ids or names of the parties that receive nothing; by default, `share` determines them",
    )

    @model_validator(mode="after")
    def _chosen_once(self) -> Self:
        if self.nodes is not None and "share" in list_changed_parameters(self):
            raise InputError(
                f"share={self.share:g}: `nodes` already lists the parties that receive nothing",
                "use share or nodes, not both",
            )
        return self

    @property
    def faults(self) -> Faults:
        """Omission."""
        return Faults.OMISSION

    def check(self, *, opinions: bool, n: int | None = None) -> None:
        """Check that the parties send messages, and that all `nodes` exist."""
        super().check(opinions=opinions, n=n)
        if n is None:
            return
        beyond = [node for node in self.find_ids(self.nodes or ()) if not 0 <= node < n]
        if beyond:
            raise InputError(
                f"conduct={self}: there is no party {beyond[0]}",
                f"use nodes from 0 to {n - 1}, or names in quotes",
            )

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that sends nothing to some parties."""
        if self.nodes is not None:
            return _Selective(role, frozenset(self.find_ids(self.nodes)))
        deaf: list[int] = []
        for kind in role.seat.kinds:
            others = [node for node in kind if node != role.seat.node]
            deaf += others[len(others) - round(self.share * len(others)) :]
        return _Selective(role, frozenset(deaf))


class _Selective(Puppet):
    truthful: ClassVar[bool] = True

    def __init__(self, role: Role, deaf: frozenset[int]) -> None:
        super().__init__(role)
        self.deaf = deaf

    def speak(self, memory: Any, effect: Send) -> Step:
        to = tuple(node for node in effect.to if node not in self.deaf)
        return memory, (Send(to, effect.message),) if to else ()

    def honest_copies(self) -> tuple[HonestCopy, ...] | None:
        seat = self.seat
        return self.alone(HonestCopy(seat.value, frozenset(seat.others) - self.deaf, frozenset({seat.node})))
