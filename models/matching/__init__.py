"""Matching: bargaining on the links of a network."""

from ...core.lazy import attach
lazy from ..catalogue.matching import Matching as Matching
lazy from .manea import equilibrium as equilibrium
lazy from .manea import limit_shares as limit_shares

__getattr__, __dir__ = attach(__name__)
