"""Matching: bargaining on the links of a network."""

from typing import TYPE_CHECKING

from ...lazy import attach

if TYPE_CHECKING:
    from .manea import equilibrium as equilibrium
    from .manea import limit_shares as limit_shares

__getattr__, __dir__ = attach(__name__)
