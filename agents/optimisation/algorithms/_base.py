"""The base class of algorithms, and the definitions that they share."""

from abc import ABC, abstractmethod
from typing import ClassVar, Protocol

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.parameters import Parameters

__all__ = ["Algorithm", "Parties", "State"]


Values = NDArray[np.float64]
State = tuple[Values, ...]
"""The vectors that all parties remember, each (n, coefficients). The first ones are their estimates."""


class Parties(Protocol):
    """What the parties can do in a step. All arrays have one row for each party.

    Attributes
    ----------
    influence : (n, 1)
        The sum of the weights that each party gives to its neighbours.
    """

    influence: Values

    def mean(self, vectors: Values, place: int = 0) -> Values:
        """Let all parties send a vector to their neighbours, and return the weighted means of what each one hears.

        `place` is 0 for estimates. If parties send further vectors in a step, these are 1, 2 and so on.
        """

    def gradient(self, points: Values) -> Values:
        """Return the gradient of each party's loss at its own point."""

    def minimum(self, slopes: Values, strengths: Values, centres: Values) -> Values:
        """Return the point x where each party's loss + slope x + strength (x - centre)² / 2 is least."""


class Algorithm(Parameters, ABC):
    """A distributed algorithm.

    Attributes
    ----------
    vectors : int
        Number of vectors that a party sends to each neighbour in a step.
    settles
        True if parties that are at rest stay at rest. Otherwise, a run with your own class waits for `patience` quiet
        steps. A subclass with its own `advance` must repeat it.
    """

    vectors: ClassVar[int] = 1
    settles: ClassVar[bool | None] = None

    step: float | None = Field(
        None, gt=0, description="step size; by default, half of the largest stable step size"
    )

    @abstractmethod
    def largest_step(self, smallest: float, curvature: float) -> float:
        """Return the step size from which the estimates oscillate with growing distance.

        Parameters
        ----------
        smallest
            The smallest eigenvalue of the matrix of weights W, which is symmetric.
        curvature
            The greatest curvature of the parties' losses.
        """

    def default_step(self, smallest: float, curvature: float) -> float:
        """Return the step size that is used if `step` is None. The parameters are those of `largest_step`."""
        return self.largest_step(smallest, curvature) / 2

    def start(self, estimates: Values, parties: Parties) -> State:
        """Return the first state. By default, parties remember only their estimates."""
        return (estimates,)

    @abstractmethod
    def advance(self, state: State, parties: Parties, step: float, time: int) -> State:
        """Return the next state.

        Parameters
        ----------
        state
            The current state.
        parties
            What the parties can do.
        step
            The step size.
        time
            Number of the current step, from 1.
        """
