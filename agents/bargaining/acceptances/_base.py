"""The base class of acceptance conditions."""

from abc import ABC, abstractmethod
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ....core.parameters import Parameters
from ....core.party_calls import takes_arrays
from ..profile import Profile

__all__ = ["Acceptance"]


Values = NDArray[np.float64] | float


class Acceptance(Parameters, ABC):
    """A condition for accepting an offer.

    Attributes
    ----------
    takes_arrays
        True if `suffices` also takes the offers of all rounds at once. Sessions between tactics with plans can then
        skip their rounds. A subclass that overrides the method does not inherit this.
    """

    takes_arrays: ClassVar[bool] = False

    @property
    def judges_in_advance(self) -> bool:
        """Whether the condition may get the offers of all rounds at once."""
        return takes_arrays(self, "suffices", "takes")

    @abstractmethod
    def suffices(self, profile: Profile, time: Values, offered: Values, planned: Values) -> Any:
        """Return whether an offer meets the condition. With `takes_arrays`, the numbers can be arrays.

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
