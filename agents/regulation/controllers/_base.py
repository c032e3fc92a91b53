"""The base class of controllers."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field
from scipy.sparse import csr_array

from ....core.parameters import Parameters

__all__ = ["Controller", "State"]


Values = NDArray[np.float64]
State = tuple[Values, ...]
"""The numbers that all parties remember, each (n,). The first ones are their opinions."""

_ROUNDING = 1e-12


class Controller(Parameters, ABC):
    """A linear rule for the opinions of parties on a network with the Laplacian matrix L.

    Attributes
    ----------
    settles
        True if parties that are at rest stay at rest. Otherwise, a run with your own class waits for `patience` quiet
        steps. A subclass with its own `advance` must repeat it.
    """

    settles: ClassVar[bool | None] = None

    proportional: float | None = Field(
        None,
        gt=0,
        description="gain a: how much a party reacts to its present disagreement with its neighbours; by default, "
        "1 / lambda_n for the largest eigenvalue lambda_n of L",
    )

    def tuned(self, smallest: float, largest: float) -> Self:
        """Return the controller with its default gains, for the smallest and largest positive eigenvalue of L."""
        return self.filled(proportional=1 / largest)

    def gain(self, name: str) -> float:
        """Return a gain of a tuned controller."""
        value = getattr(self, name)
        assert value is not None, "the controller is not tuned"
        return float(value)

    def filled(self, **gains: float) -> Self:
        """Return the controller with values for the gains that are None."""
        missing = {name: value for name, value in gains.items() if getattr(self, name) is None}
        changed: Self = self.but(**missing) if missing else self
        return changed

    def start(self, opinions: Values) -> State:
        """Return the first state. By default, parties remember only their opinions."""
        return (opinions,)

    @abstractmethod
    def advance(self, state: State, laplacian: csr_array, initial: Values, error: Values) -> State:
        """Return the next state, without the bias of the opinions.

        Parameters
        ----------
        state
            The current state.
        laplacian : (n, n)
            The matrix L. Its product with the opinions is the disagreement of each party with its neighbours.
        initial : (n,)
            The initial opinions.
        error : (n,)
            The error of each party's sensor.
        """

    @abstractmethod
    def mode(self, eigenvalue: float) -> Sequence[Sequence[float]]:
        """Return the matrix that changes the state in a step, for a component of the opinions.

        The component is an eigenvector of L with the given eigenvalue.
        """

    def is_stable(self, eigenvalues: NDArray[np.float64]) -> bool:
        """Return whether all disagreement vanishes if there is no bias, for the positive eigenvalues of L."""
        matrices: Any = np.array([self.mode(float(eigenvalue)) for eigenvalue in eigenvalues])
        # A component vanishes if all eigenvalues of its matrix are inside the unit circle. One that is within a
        # rounding error of the circle counts as unstable.
        return bool(np.abs(np.linalg.eigvals(matrices)).max() < 1 - _ROUNDING)
