"""Negative log-likelihood of the class of a sample.

**Loss.** A sample belongs to the first class if its target is greater than 0, and otherwise to the second class. The
prediction p means that the first class has the probability 1 / (1 + exp(-p)). The loss is the negative logarithm of the
probability of the correct class. Its curvature is at most 1/4.
**Effect.** There is no minimum if coefficients exist that separate the classes, because larger coefficients are then
always better. accord refuses such data, unless `ridge` is positive.
**Names.** Logistic regression, cross-entropy, log loss; classification.

References
----------
.. [1] A. Albert, J. A. Anderson, "On the existence of maximum likelihood estimates in logistic regression models",
       Biometrika 71 (1984) 1-10, doi:10.1093/biomet/71.1.1.

Examples
--------
The classes 1 and 0 have equal probabilities, so the loss is log 2.

>>> import numpy as np
>>> Logistic().value(np.zeros(2), np.array([1.0, 0.0])).round(4)
array([0.6931, 0.6931])
"""

from typing import ClassVar

import numpy as np
from scipy.optimize import linprog
from scipy.special import expit

from ....core.array_types import Values
from . import Loss

__all__ = ["Logistic"]


_ROUNDING = 1e-7


class Logistic(Loss):
    """Negative log-likelihood of one of two classes."""

    takes_arrays: ClassVar[bool] = True

    @property
    def greatest_curvature(self) -> float:
        """The curvature at the prediction 0, which is 1/4."""
        return 0.25

    def value(self, predicted: Values, targets: Values) -> Values:
        """Return the negative logarithm of the probability of the correct class."""
        losses: Values = np.logaddexp(0.0, -_signs(targets) * predicted)
        return losses

    def slope(self, predicted: Values, targets: Values) -> Values:
        """Return the probability of the wrong class, negative for samples of the first class."""
        signs = _signs(targets)
        slopes: Values = -signs * expit(-signs * predicted)
        return slopes

    def curvature(self, predicted: Values, targets: Values) -> Values:
        """Return the product of the probabilities of both classes."""
        curvatures: Values = expit(predicted) * expit(-predicted)
        return curvatures

    def has_minimum(self, features: Values, targets: Values) -> bool:
        """Return False if some coefficients separate the classes, even if samples lie on the border between them [1]_.

        A linear program looks for coefficients with which no sample is on the wrong side, and some are not on the
        border.
        """
        scale = np.abs(features).max(axis=0)
        sides = _signs(targets)[:, None] * features / np.where(scale > 0, scale, 1.0)
        found = linprog(
            -sides.sum(axis=0),
            A_ub=np.concatenate([-sides, sides]),
            b_ub=np.repeat([0.0, 1.0], len(sides)),
            bounds=(None, None),
        )
        return found.fun is not None and bool(found.fun > -_ROUNDING)


def _signs(targets: Values) -> Values:
    """Return 1 for samples of the first class, and -1 for the others."""
    return np.where(targets > 0, 1.0, -1.0)
