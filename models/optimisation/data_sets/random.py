"""Random samples of a linear model.

**Data.** Features and coefficients are drawn from the standard normal distribution. The target is the sum of the
features, each multiplied by its coefficient, plus normal noise. Without features, each party has only random numbers,
and the least-squares fit is their mean.
**Names.** Synthetic data, linear model with Gaussian noise.
"""

from typing import ClassVar

import numpy as np
from pydantic import Field

from ....core.fields import Number
from ...networks.network import Network
from . import DataSet, Samples

__all__ = ["Random"]


class Random(DataSet):
    """Samples of a random linear model."""

    is_random: ClassVar[bool] = True

    features: int = Field(0, ge=0, le=1000, description="number of features, in addition to the constant")
    rows: int = Field(1, ge=1, le=1_000_000, description="number of samples of each party")
    noise: Number = Field(1.0, ge=0, description="standard deviation of the noise in the targets")

    @property
    def has_same_features(self) -> bool:
        """True if there are no features except the constant."""
        return self.features == 0

    def shape(self, parties: int) -> tuple[int, int]:
        return self.rows * parties, 1 + self.features

    def samples(self, network: Network, rng: np.random.Generator) -> Samples:
        """Return new random samples."""
        size = self.rows * network.n
        noise = self.noise * rng.standard_normal(size)
        coefficients = rng.standard_normal(1 + self.features)
        features = rng.standard_normal((size, self.features))
        return Samples.of(features, coefficients[0] + features @ coefficients[1:] + noise, network)
