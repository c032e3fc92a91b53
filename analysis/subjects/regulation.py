"""Predictions for biased averaging: the disagreement that a bias leaves under each controller."""

from math import inf, nan

import numpy as np

from ...agents.regulation.controllers.average_estimator import AverageEstimator
from ...agents.regulation.controllers.double_integral import DoubleIntegral
from ...agents.regulation.controllers.integral import Integral
from ...agents.regulation.controllers.proportional import Proportional
from ...models.catalogue.biased_averaging import BiasedAveraging
from ..theory.integral_action import proportional_residual

__all__ = ["final_disagreement"]


def final_disagreement(model: BiasedAveraging) -> float:
    """Return the theoretical disagreement at the end of a run; inf if it grows forever, and NaN if it is unknown.

    >>> [final_disagreement(BiasedAveraging(controller=name)) for name in ("integral", "double-integral")]
    [0.0, 0.0]
    """
    controller, kind, bias = model.controller, model.scenario.kind, model.bias
    if not isinstance(controller, Proportional | Integral | AverageEstimator):
        return nan
    if kind == "sensor":  # the parties agree on what their sensors measure
        return float(np.linalg.norm(bias - bias.mean()))
    if isinstance(controller, AverageEstimator):
        return nan if kind == "growing" and bias.any() else 0.0

    if isinstance(controller, Proportional):
        integrators = 0
    elif isinstance(controller, DoubleIntegral):
        integrators = 2
    else:
        integrators = 1
    left = integrators - (kind == "growing")
    if left > 0 or not bias.any():
        return 0.0
    gain = controller.gain("integral" if isinstance(controller, Integral) else "proportional")
    if left < 0:
        return inf
    return float(np.linalg.norm(proportional_residual(model.laplacian.toarray(), bias, gain)))
