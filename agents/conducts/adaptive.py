"""Corrupt each party that is about to send messages to most of the other parties.

**Lie.** There are no traitors at the start. The adversary corrupts each party that is about to send messages to more
than a `share` of the other parties. It stops when the number of corrupted parties reaches the model's parameter
`traitors`. A corrupted party follows the inner `conduct`, which also changes the messages that the party was about to
send.
**Effect.** The adversary corrupts the parties that speak to all others: senders, coordinators, leaders and kings, each
when its turn comes. It does not help to hide which party speaks next, because the adversary changes the messages before
they are sent. If all parties speak at the same time, the choice of the corrupted parties gives the adversary no
advantage. The servers of registers and disks answer one client at a time, so they are not corrupted.
With `colluding`, a traitor does not cooperate with those that are corrupted later, so the attack can be weaker.
**Names.** Adaptive adversary, rushing corruption, dynamic corruption; with after-the-fact removal, "strongly
rushing".

References
----------
.. [1] I. Abraham, T.-H. H. Chan, D. Dolev, K. Nayak, R. Pass, L. Ren, E. Shi, "Communication complexity of Byzantine
       agreement, revisited", PODC 2019, arXiv:1805.03391 (adaptive adversaries, after-the-fact removal).
"""

from collections.abc import Sequence
from typing import Annotated

from pydantic import Field

from ..messages.base import Faults
from ..messages.faulty_machine import Puppet, Role
from ..messages.machine import Effect, Send
from . import Conduct, conducts

__all__ = ["Adaptive"]


class Adaptive(Conduct):
    """Corrupt parties during the run."""

    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "equivocating", "conduct of the corrupted parties", title="Conduct of corrupted parties"
    )
    share: float = Field(
        0.5,
        ge=0,
        lt=1,
        title="Corruption threshold (share of parties addressed)",
        description="a party is corrupted when it is about to send to more than this share of the other parties",
    )

    @property
    def faults(self) -> Faults:
        """The kind of fault of the inner conduct."""
        return self.conduct.faults

    @property
    def adaptive(self) -> bool:
        """True."""
        return True

    @property
    def singles(self) -> tuple[Conduct, ...]:
        """The conduct itself, which chooses the traitors, and the single conducts that they follow."""
        return (self, *self.conduct.singles)

    def tempted(self, node: int, n: int, effects: Sequence[Effect], corrupted: tuple[int, ...]) -> bool:
        """Return whether the party is about to send to more than a `share` of the other parties."""
        addressees = set()
        for effect in effects:
            if isinstance(effect, Send):
                # A receiver (`hop`) may only have to pass the message on. The final recipient counts.
                addressees.update([effect.message.addressee(hop) for hop in effect.to if hop != node])
        return len(addressees) > self.share * (n - 1)

    def puppet(self, role: Role) -> Puppet:
        """Return the faulty machine of the inner conduct."""
        return self.conduct.puppet(role)

    def check(self, *, opinions: bool, n: int | None = None) -> None:
        """Check this conduct and the inner conduct."""
        super().check(opinions=opinions, n=n)
        self.conduct.check(opinions=opinions, n=n)
