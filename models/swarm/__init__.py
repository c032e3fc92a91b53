"""Swarm: the plane in which robots move, who sees whom, and how they avoid collisions."""

from ...core.lazy import attach
lazy from ..catalogue.swarm import Swarm as Swarm

__getattr__, __dir__ = attach(__name__)
