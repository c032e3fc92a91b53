"""Released methods of the likelihood of a fit."""

import numpy as np
from numpy.typing import NDArray

from ...analysis.questions.fitting.likelihood import Prediction

_FREEDOM = 10


def draws(self: Prediction, rng: np.random.Generator) -> NDArray[np.float64]:
    """Return random means from a multivariate t distribution, with one row for each place."""
    normal = np.linalg.cholesky(self.covariance) @ rng.standard_normal((*self.mean.shape, 1))
    widths = np.sqrt(_FREEDOM / rng.chisquare(_FREEDOM, (len(self.mean), 1)))
    return self.mean + normal[..., 0] * widths
