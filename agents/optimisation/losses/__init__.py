"""Losses: how much a wrong prediction costs. Each file defines one loss.

A party has samples, and each sample has features and a target. The prediction for a sample is the sum of its features,
each multiplied by a coefficient. The parties look for the coefficients with the least mean loss.
"""

from ....core.catalogue import Catalogue
from ._base import Loss

__all__ = ["Loss", "losses"]


losses: Catalogue[type[Loss]] = Catalogue(__name__, "loss")
