"""Concede as time passes, whatever the rivals do.

**Tactic.** The party wants the utility ``best - alpha(t) (best - reservation)``, where t is the share of the time that
has passed. The conceded share alpha is polynomial, ``alpha = k + (1 - k) t**(1 / beta)``, or exponential,
``alpha = exp((1 - t)**beta ln k)``. It rises from k at the start to 1 at the deadline. Without a deadline, t stays 0
and alpha stays k.
**Effect.** In the polynomial form, the party makes most of its concessions shortly before the deadline if ``beta < 1``
(Boulware). It concedes steadily if ``beta = 1``, and early if ``beta > 1`` (Conceder). In the exponential form, the
party still concedes late if ``beta = 1``. It concedes early only with a greater beta. If two parties with this tactic
reach a deal, the party that concedes later usually gets more. If both concede late, they may reach the deadline without
a deal.
**Other programs.** In Genius, beta is the parameter `e`. In NegMAS, the parameter `aspiration_type` is 1 / beta. Both
programs concede only to the utility of the worst outcome, if this utility is above the reservation value. Use
``floor=worst`` for their curve. Genius offers the outcome that is nearest to the wanted utility, even if it is worth
less; accord never offers less than it wants. NegMAS counts time differently. One of its n steps is one offer by each
party, so two parties with `alternating-offers` need ``deadline = 2 n`` here. In step s, from 0, both parties have the
time ``(s + 1) / (n + 1)`` in NegMAS 0.16, so the first offer can already be a concession. Here, the first party has
the time ``s / n``, and the second party has ``(s + 1/2) / n``. The difference is at most 1 / n.
**Names.** Time-dependent tactic, Boulware, Linear, Conceder.

References
----------
.. [1] P. Faratin, C. Sierra, N. R. Jennings, "Negotiation decision functions for autonomous agents", Robotics and
       Autonomous Systems 24 (1998) 159-182, doi:10.1016/S0921-8890(98)00029-3.
"""

from typing import Any, ClassVar, Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError
from ....core.fields import Proportion
from ..profile import Profile
from ..view import View
from . import Aspiring

__all__ = ["TimeDependent"]


class TimeDependent(Aspiring):
    """Concede as time passes, whatever the rivals do."""

    _bidding_methods: ClassVar[tuple[str, ...]] = ("bid", "aspiration", "conceded", "lowest")

    beta: float = Field(
        0.2,
        gt=0,
        le=1000,
        title="Concession exponent β",
        description="when the party concedes in the polynomial form: below 1 late (Boulware), 1 steadily, above 1 "
        "early (Conceder)",
    )
    k: Proportion = Field(
        0.0,
        title="Initial concession (share of maximum)",
        description="share of the possible concession that is made at the start",
    )
    form: Literal["polynomial", "exponential"] = Field(
        "polynomial", title="Concession curve", description="form of the concession curve"
    )
    floor: Literal["reservation", "worst"] = Field(
        "reservation",
        title="Target utility at the deadline",
        description="utility that the party wants at the deadline: its reservation value, or the utility of its worst "
        "outcome if this is greater, as in Genius and NegMAS",
    )

    @model_validator(mode="after")
    def _check_initial_concession(self) -> TimeDependent:
        if self.form == "exponential" and self.k == 0:
            raise InputError(
                "k=0 is not possible with form=exponential",
                "use k > 0, such as k=0.01",
                changes=[("k", 0.01)],
            )
        return self

    def conceded(self, times: Any) -> Any:
        """Return the share alpha that has been conceded, for one time from 0 to 1 or for an array of times.

        >>> [float(TimeDependent(beta=beta).conceded(0.25)) for beta in (0.5, 1, 2)]
        [0.0625, 0.25, 0.5]
        """
        # unlike `**`, np.power returns exactly the same result for a single time as for an array
        if self.form == "exponential":
            return np.exp(np.power(1 - times, self.beta) * np.log(self.k))
        return self.k + (1 - self.k) * np.power(times, 1 / self.beta)

    def lowest(self, profile: Profile) -> float:
        """Return the utility that the party wants at the deadline."""
        if self.floor == "worst":
            return max(profile.reservation, float(profile.ranked[-1]))
        return profile.reservation

    def _compute_aspiration(self, profile: Profile, times: Any) -> Any:
        """Return the utility that the party wants at one time, or at an array of times."""
        lowest = self.lowest(profile)
        return lowest + (profile.best - lowest) * (1 - self.conceded(times))

    def aspiration(self, view: View) -> float:
        """Return the utility that the party wants now."""
        return float(self._compute_aspiration(view.profile, view.time))

    def plan(self, profile: Profile, times: NDArray[np.float64]) -> NDArray[np.intp] | None:
        """Return the bids at the given times, or None if they depend on the rival's offers."""
        if self.trade_off and self.opponent:
            return None
        aspired = self._compute_aspiration(profile, times) - profile.rounding
        return profile.above(np.maximum(aspired, profile.reservation))
