"""Crash each party that becomes leader.

**Lie.** None. There are no traitors at the start. Each party that becomes leader turns into a traitor, until the number
of traitors reaches the model's parameter `traitors`. A traitor crashes `at` rounds after its term or view begins. With
``at=0``, it crashes in the same step in which it becomes leader. If `recover` is set, it restarts `recover` rounds
later, and crashes again if it wins another election or leads another view. `loses` has the same meaning as in the
conduct `crash`.
**Effect.** Each crash causes an election or a view change, and interrupts the commands in progress. With ``at=0`` the
leader crashes before any party hears from it. Only the protocols of ledgers have such leaders. With other protocols,
use the conduct `crash`. The times of the crashes are unknown in advance, so the proven bounds assume that all traitors
are down at once, even with `recover`.
**Names.** Crash and restart of leaders, leader assassination, primary failure; an adaptive adversary.

References
----------
.. [1] S. Cohen, R. Gelashvili, L. Kokoris-Kogias, Z. Li, D. Malkhi, A. Sonnino, A. Spiegelman, "Be aware of your
       leaders", Financial Cryptography 2022, LNCS 13411, 279-295, doi:10.1007/978-3-031-18283-9_13 (the cost of crashed
       leaders).
"""

from collections.abc import Sequence
from typing import Any

from pydantic import Field, NonNegativeFloat

from ..messages.faulty_machine import Puppet, Role
from ..messages.machine import Effect, Elected, Lead, Step
from ..messages.outage import Falling, Life, Outage
from . import Conduct

__all__ = ["Hunting"]


class Hunting(Outage, Conduct):
    """Crash leaders."""

    at: NonNegativeFloat = Field(
        0.0,
        title="Time until a leader crashes (rounds)",
        description="rounds from the start of a leader's term or view to the leader's crash",
    )

    @property
    def adaptive(self) -> bool:
        """True."""
        return True

    def tempted(self, node: int, n: int, effects: Sequence[Effect], corrupted: tuple[int, ...]) -> bool:
        """Return whether the party is about to become leader."""
        return any(isinstance(effect, Lead) for effect in effects)

    @property
    def fault_delay(self) -> float:
        """The rounds from the start of a term or view to the crash."""
        return self.at

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that crashes each time it becomes leader."""
        return _Hunted(role, self)


class _Hunted(Falling):
    def __init__(self, role: Role, conduct: Hunting) -> None:
        super().__init__(role, conduct)
        self.at = conduct.at

    def rewrite(self, memory: Life, effects: Sequence[Effect]) -> Step:
        reigns = [effect.reign for effect in effects if isinstance(effect, Lead) and _is_new(effect, memory)]
        if not reigns:
            return super().rewrite(memory, effects)

        memory = memory._replace(reigns=(*memory.reigns, *reigns))
        life, later = (memory, (self.plan_fault("crash", self.at),)) if self.at else self.struck(memory)
        life, left = super().rewrite(life, effects)
        return life, (*left, *later)

    def rang(self, memory: Life, name: Any) -> Step:
        return self.struck(memory)


def _is_new(lead: Lead, life: Life) -> bool:
    """Return whether a party really becomes leader. After a loss of data, it can announce a reign that has ended."""
    return isinstance(lead, Elected) or lead.reign not in life.reigns
