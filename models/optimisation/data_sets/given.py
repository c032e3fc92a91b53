"""Samples given as numbers.

**Data.** The targets, and optionally a row of features for each target. Parties get the samples in turn: the first
party gets the first sample, the second party the second one, and so on.
**Names.** Custom, user-defined data.

Examples
--------
Three parties have one number each.

>>> from accord.models.networks import network
>>> Given(targets=[1, 2, 6]).samples(network("complete", n=3), None).targets
array([1., 2., 6.])
"""

from collections.abc import Mapping
from typing import ClassVar, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ...networks.network import Network
from . import DataSet, Samples
from ._base import require_finite

__all__ = ["Given"]


class Given(DataSet):
    """Samples from lists of numbers."""

    targets: tuple[float, ...] = Field(min_length=1, description="target of each sample")
    features: tuple[tuple[float, ...], ...] = Field(
        (), description="features of each sample, one list for each target; none: only the constant"
    )

    _advice_on_ids: ClassVar[Mapping[str, str]] = {
        "targets": "put the targets and their features in the order of the nodes, with .loc"
    }

    @model_validator(mode="after")
    def _fits(self) -> Self:
        if self.features and len(self.features) != len(self.targets):
            raise InputError(
                f"features has {len(self.features)} rows, but there are {len(self.targets)} targets",
                "give one row of features for each target",
            )
        if len({len(row) for row in self.features}) > 1:
            raise InputError(
                "the rows of features have different lengths", "give each sample the same features"
            )
        require_finite(np.array(self.targets), "targets")
        require_finite(np.array(self.features, dtype=float), "features")
        return self

    def samples(self, network: Network, rng: np.random.Generator) -> Samples:
        features = np.array(self.features, dtype=float).reshape(len(self.targets), -1)
        return Samples.of(features, np.array(self.targets, dtype=float), network)
