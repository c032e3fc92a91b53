"""Weight schemes: the weights that parties give to their neighbours' opinions and to their own.

Each file defines one scheme. A scheme returns the weights of the neighbours. The weight of a party's own opinion is one
minus the sum of these weights, so the rows of the matrix W always sum to one. A step of averaging changes the opinions
x to W x.
"""

from ....core.catalogue import Catalogue, FileCatalogue
from ..trust_matrix import SUFFIXES
from ._base import Scheme

__all__ = ["Scheme", "schemes"]


schemes: Catalogue[type[Scheme]] = FileCatalogue(__name__, "weight scheme", SUFFIXES, "values", own="trust")
