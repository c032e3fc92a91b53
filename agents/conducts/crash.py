"""Crash at a given time, and optionally restart, lose data or crash again.

**Lie.** None. The party is honest for `at` rounds, and then it crashes. If `reach` is 0, it stops at once. Otherwise,
it stops while it sends its next messages, and only the share `reach` of these messages is sent. If `recover` is set,
the party restarts `recover` rounds after the crash. It never receives the messages that arrived while it was down.
If timers expired in this time, the party handles them at the restart. With ``loses=memory`` the party keeps only the
data that it persisted, and ignores its old timers. With ``loses=disk`` it keeps no data. With `stagger`, the traitors
crash one after the other, in the order of their ids. With `every`, each traitor crashes repeatedly, once in `every`
rounds. Like the times of all conducts, these are multiplied by `pace`, but not by the length of a relay's routes.
In ``delaying + crash``, `reach` applies only to the recipients of the next delayed message. A restart after a loss of
data also restarts the conducts that are joined before `crash`, whose times then count from this restart.
In a model without messages, the party quotes honestly for `at` steps and is then `silent`, and the other
parameters are refused. In `settlement`, `at` counts the rounds of the price search. In alternating offers, the party
can still accept an offer in step `at`. A counteroffer would belong to the next step, so the party leaves instead,
even if a rival deal, a breakdown or the step limit would have ended its session in this step.
**Effect.** If `reach` is above 0, some parties receive the last messages and others do not. For this reason,
synchronous consensus needs f + 1 rounds if f parties can crash [1]_. A protocol that waits for all parties waits for
ever. If parties keep all essential data, only the number of parties that are down at the same time matters. All parties
can then restart one after another. A party that lost its disk may contradict its earlier messages.
**Names.** Crash-stop, fail-stop, crash-recovery, omission of messages while down; partial broadcast; rolling restart;
amnesia, lost disk, wiped node.

References
----------
.. [1] M. K. Aguilera, S. Toueg, "A simple bivalency proof that t-resilient consensus requires t + 1 rounds",
       Information Processing Letters 71 (1999).
.. [2] C. Cachin, R. Guerraoui, L. Rodrigues, "Introduction to Reliable and Secure Distributed Programming",
       2nd ed., Springer 2011, doi:10.1007/978-3-642-15260-3, chapter 2 (crashes, omissions, crashes with recoveries).
"""

from math import ceil, inf
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat, model_validator

from ...core.errors import InputError
from ...core.fields import Proportion
from ...core.parameters import list_changed_parameters
from ..messages.faulty_machine import Puppet, Role
from ..messages.machine import Step
from ..messages.outage import Falling, Life, Outage
from . import Conduct, QuotePattern, View

__all__ = ["Crash"]

_DIGITS = 9  # times are rounded to this number of decimals, so that 0.1 + 0.2 equals 0.3


class Crash(Outage, Conduct):
    """Crash at a given time."""

    takes_arrays: ClassVar[bool] = True
    quote_pattern: ClassVar[QuotePattern] = QuotePattern.MEMORYLESS

    at: NonNegativeFloat = Field(
        1.0,
        title="Time of the crash",
        description="rounds until the crash; 0: the party crashes at the start",
    )
    reach: Proportion = Field(
        0.0,
        title="Share of last messages sent",
        description="share of the next messages that is still sent; 0: the party stops at once",
    )
    stagger: NonNegativeFloat = Field(
        0.0,
        title="Time between traitors' crashes (rounds)",
        description="rounds between the crashes of two successive traitors",
    )
    every: float | None = Field(
        None,
        gt=0,
        title="Time between repeated crashes (rounds)",
        description="rounds between two crashes of the same traitor; by default it crashes once",
    )

    @model_validator(mode="after")
    def _falls_again(self) -> Crash:
        if self.every is not None and self.every <= (self.recover or inf):
            raise InputError(
                f"every={self.every:g}: a party must restart before its next crash; "
                + ("give recover=..." if self.recover is None else f"use every > recover={self.recover:g}")
            )
        return self

    def at_once(self, traitors: int) -> int:
        """Return the greatest number of parties that are down at the same time, including those that just restart."""
        rise, period = self.recover, self.every
        # all stay down, or each one crashes with its next message, whose time is unknown
        if rise is None or self.reach > 0:
            return traitors

        def are_together(one: int, other: int) -> bool:
            """Return whether the party `one` is down when the party `other` crashes."""
            since = round((other - one) * self.stagger, _DIGITS)
            if period is not None:
                since = round(since % period, _DIGITS) % period
            return 0 <= since <= rise

        others = range(traitors)
        return max((sum(are_together(one, other) for one in others) for other in others), default=0)

    @property
    def passes(self) -> bool:
        """Whether all traitors restart and then never crash again."""
        return self.recover is not None and self.every is None

    @property
    def fault_delay(self) -> float:
        """The rounds until the first crash."""
        return self.at

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that crashes."""
        return _Crash(role, self)

    def is_down(self, step: int) -> bool:
        """Return whether the party has crashed before a step of a model without messages. Steps count from 1."""
        return max(step, 1) > ceil(round(self.at, _DIGITS))

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return the honest quotes before the crash, and NaN after it."""
        return np.full_like(view.own, np.nan) if self.is_down(view.step) else view.own

    def check(self, *, opinions: bool, n: int | None = None) -> None:
        """Raise InputError if a model of opinions cannot use a parameter."""
        if opinions:
            self._refuse_message_options()

    def check_dealing(self) -> None:
        """Raise InputError if a model with deals cannot use a parameter."""
        self._refuse_message_options()

    def _refuse_message_options(self) -> None:
        options = sorted(list_changed_parameters(self) & {"recover", "reach", "stagger"})
        if options and type(self).quote is Crash.quote:
            raise InputError(
                f"conduct={self}: {options[0]} needs a model with messages, such as generals",
                f"use crash(at={self.at:g})",
                setting="conduct",
            )


class _Crash(Falling):
    def __init__(self, role: Role, conduct: Crash) -> None:
        super().__init__(role, conduct, conduct.reach)
        self.every = conduct.every
        self.begins = conduct.at + role.coalition.index(role.seat.node) * conduct.stagger

    def first(self, kept: Any) -> Step:
        life, _ = super().first(kept)
        return (life, (self.plan_fault("crash", self.begins),)) if self.begins else self.rang(life, "crash")

    def rang(self, memory: Life, name: Any) -> Step:
        life, later = self.struck(memory)
        return life, later if self.every is None else (*later, self.plan_fault("crash", self.every))
