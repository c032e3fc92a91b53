"""Equal weights: the weight matrix of a large complete network, as two numbers instead of n² entries."""

from dataclasses import dataclass
from typing import Self

import numpy as np
from scipy.sparse import csr_array

from ...core.array_types import Values
from ...core.parameters import is_of_accord
from ..networks.everybody import is_unlisted
from ..networks.network import Network
from ..networks.schemes import Scheme

__all__ = ["EqualWeights", "Weights", "weights_of"]


@dataclass(frozen=True)
class EqualWeights:
    """The weight that each party gives to itself, and the weight that it gives to each other party.

    Examples
    --------
    >>> (EqualWeights.of(3, 0.25) @ np.array([4.0, 0.0, 8.0])).tolist()
    [4.0, 3.0, 5.0]
    """

    own: float
    other: float

    @classmethod
    def of(cls, n: int, other: float) -> Self:
        """Return the weights of n parties. The own weight has the same rounding error as in `Scheme.matrix`."""
        return cls(1.0 - float(csr_array(np.full((1, n - 1), other)).sum(axis=1)[0]), other)

    @property
    def rate(self) -> float:
        """The factor by which each step of averaging multiplies the disagreement."""
        return abs(self.own - self.other)

    def __matmul__(self, opinions: Values) -> Values:
        """Return the weighted averages of opinions, (n,) or (n, R).

        Each sum takes the parties in ascending order, as the product with a sparse matrix does. The rounding errors are
        therefore the same.
        """
        shares = self.other * opinions
        sums: Values = self.own * opinions
        sums[1:] += np.cumsum(shares[:-1], axis=0)
        for party in range(1, len(opinions)):
            sums[:party] += shares[party]
        return sums


Weights = csr_array | EqualWeights


def weights_of(network: Network, scheme: Scheme) -> Weights:
    """Return the weight matrix of a network, or equal weights if they need no list of the links."""
    # a subclass of the user can have other weights than the scheme from which it inherits
    other = scheme.among_all(network.n) if is_unlisted(network) and is_of_accord(type(scheme)) else None
    return scheme.matrix(network) if other is None else EqualWeights.of(network.n, other)
