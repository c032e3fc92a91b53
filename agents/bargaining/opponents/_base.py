"""The base class of opponent models."""

from abc import ABC, abstractmethod
from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from ....core.parameters import Parameters
from ..outcomes import Space

__all__ = ["OpponentModel"]


class OpponentModel(Parameters, ABC):
    """A method of estimating how much a rival likes an outcome."""

    @abstractmethod
    def estimate(self, space: Space, heard: Sequence[int], outcomes: NDArray[np.intp]) -> NDArray[np.float64]:
        """Return how much a rival seems to like each of the given outcomes, from 0 to 1.

        Parameters
        ----------
        space
            The outcome space.
        heard
            The outcome numbers of the rival's offers, in order of time.
        outcomes
            The numbers of the outcomes for which an estimate is wanted, (k,).

        Returns
        -------
        (k,) array
        """
