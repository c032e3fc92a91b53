"""Algorithms: how parties minimise the sum of their private losses. Each file defines one algorithm.

Each party has an *estimate* of the best coefficients. In each step, it sends vectors to its neighbours, and takes their
weighted mean. It changes its estimate by the gradient of its own loss. It never sends its data.
"""

from ....core.catalogue import Catalogue
from ._base import Algorithm, Parties, State

__all__ = ["Algorithm", "Parties", "State", "algorithms"]


algorithms: Catalogue[type[Algorithm]] = Catalogue(__name__, "algorithm")
