"""Optimisation: the private losses of parties, their data, and what they hear from their neighbours."""

from ...core.lazy import attach
lazy from ..catalogue.optimisation import Optimisation as Optimisation

__getattr__, __dir__ = attach(__name__)
