"""Dislike unequal deals, and choose offers with noise.

**Tactic.** The party feels its utility of an outcome, less `envy` for each unit that the other party gets more, and
less `guilt` for each unit that it gets more itself [1]_. With several rivals, it subtracts the mean of these losses. It
offers an acceptable outcome with a probability proportional to exp(felt utility / noise). It accepts an offer that
feels as good as its own next offer, less a tolerance that grows from 0 until the deadline. It votes for a mediator's
text that feels no worse. The columns of a run have the plain utilities, and not the felt ones.
**Needs.** The party must know the other party's utilities, so use `information=utilities`. It compares utilities and
not gains, so all parties need the same unit, such as points or money.
**Effect.** The defaults were tuned on people who divide goods; see `docs/compared-with-people.md`. The tactic predicts
their single deals worse than the egalitarian solution. Each move reads all outcomes.
**Names.** Inequity aversion, Fehr-Schmidt preferences, with logit choice.

References
----------
.. [1] E. Fehr, K. M. Schmidt, "A theory of fairness, competition, and cooperation", Quarterly Journal of Economics 114
       (1999) 817-868, doi:10.1162/003355399556151.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat

from ..view import Act, Answer, View
from . import Tactic

__all__ = ["Fair"]


class Fair(Tactic):
    """Dislike unequal deals, and choose offers with noise."""

    needs_utilities: ClassVar[bool] = True

    envy: NonNegativeFloat = Field(
        1.0,
        title="Envy coefficient",
        description="loss for each unit of utility that the other party gets more",
    )
    guilt: NonNegativeFloat = Field(
        0.5, title="Guilt coefficient", description="loss for each unit of utility that the party gets more"
    )
    noise: NonNegativeFloat = Field(
        0.04,
        title="Choice noise (share of utility range)",
        description="temperature of the choice, as a share of the party's utility range",
    )
    tolerance: NonNegativeFloat = Field(
        1.0,
        title="Tolerated loss (share of utility range)",
        description="felt loss accepted at the deadline, as a share of the same range",
    )

    def respond(self, view: View, offer: int | None) -> Act:
        """Draw the next offer, and accept the rival's offer instead if it feels good enough."""
        profile, options = view.profile, view.profile.acceptable
        if not options.size:
            return super().respond(view, offer)

        felt = self._compute_felt_utilities(view)
        span = profile.best - profile.ranked[-1]
        losses = felt[options].max() - felt[options]
        noise = self.noise * span

        # Logit choice. Without noise, all outcomes that feel best are equally likely.
        weights = np.exp(-losses / noise) if noise > profile.rounding else losses <= profile.rounding
        sums = weights.cumsum()
        bid = int(options[sums.searchsorted(view.luck * sums[-1], side="right")])
        if offer is None:
            return bid

        offered = profile.utilities[offer]
        # the acceptance condition reads plain utilities, so the offer must also make up for its inequality
        needed = felt[bid] - self.tolerance * span * view.time + (offered - felt[offer])
        is_enough = self.accept.takes(view.answering or profile, view.time, offered, needed)
        return Answer.ACCEPT if is_enough else bid

    def approves(self, view: View, text: int, standing: int) -> bool:
        """Return whether the new text feels at least as good as the current one."""
        felt = self._compute_felt_utilities(view)
        return bool(felt[text] >= felt[standing] - view.profile.rounding)

    def _compute_felt_utilities(self, view: View) -> NDArray[np.float64]:
        """Return the utility of each outcome less the losses from inequality, (outcomes,)."""
        others = view.rival_utilities or [rival.utilities for rival in view.rivals]
        leads = view.profile.utilities - np.array(others)
        losses: NDArray[np.float64] = np.where(leads > 0, self.guilt * leads, -self.envy * leads).mean(axis=0)
        return view.profile.utilities - losses
