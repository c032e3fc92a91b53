"""The base class of acceptance conditions."""

from abc import ABC, abstractmethod
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ....core.parameters import Parameters
from ..profile import Profile

__all__ = ["Acceptance"]


Values = NDArray[np.float64] | float


class Acceptance(Parameters, ABC):
    """A condition for accepting an offer."""

    @abstractmethod
    def suffices(self, profile: Profile, time: Values, offered: Values, planned: Values) -> Any:
        """Return whether an offer, or each of several offers, meets the condition.

        Parameters
        ----------
        profile
            The negotiator's own preferences.
        time
            The time of the negotiator's next offer, from 0 at the start to 1 at the deadline. Without a deadline, it is
            always 0.
        offered
            The negotiator's utility of the offer.
        planned
            The utility with which the offer is compared, usually that of the negotiator's own next offer.
        """

    def takes(self, profile: Profile, time: Values, offered: Values, planned: Values) -> Any:
        """Return whether the negotiator accepts an offer, or each of several offers.

        An offer must meet the condition and be worth at least the reservation value.
        """
        return self.suffices(profile, time, offered, planned) & (offered >= profile.reservation)
