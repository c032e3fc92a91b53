"""The base class of losses."""

from abc import ABC, abstractmethod
from typing import ClassVar

from ....core.array_types import Values
from ....core.parameters import Parameters

__all__ = ["Loss"]


class Loss(Parameters, ABC):
    """A convex function of the prediction for a sample.

    `value`, `slope` and `curvature` take and return arrays with one entry for each sample of one party.

    Attributes
    ----------
    takes_arrays
        True if these methods take the samples of all parties at once, which is faster. A subclass that overrides one of
        them does not inherit this for that method.
    """

    takes_arrays: ClassVar[bool] = False

    @property
    def greatest_curvature(self) -> float:
        """The greatest second derivative for any prediction; by default 1."""
        return 1.0

    @abstractmethod
    def value(self, predicted: Values, targets: Values) -> Values:
        """Return the losses."""

    @abstractmethod
    def slope(self, predicted: Values, targets: Values) -> Values:
        """Return the first derivatives of the losses by the prediction."""

    @abstractmethod
    def curvature(self, predicted: Values, targets: Values) -> Values:
        """Return the second derivatives of the losses by the prediction."""

    def has_minimum(self, features: Values, targets: Values) -> bool:
        """Return whether some coefficients minimise the sum of the losses; True by default.

        Parameters
        ----------
        features : (samples, coefficients)
        targets : (samples,)
        """
        return True
