"""Opinions: the array engine for opinion dynamics, batches of runs, and the judge of a run."""

from ...core.lazy import attach
lazy from ..catalogue.averaging import Averaging as Averaging
lazy from ..catalogue.biased_averaging import BiasedAveraging as BiasedAveraging
lazy from ..catalogue.vectors import Vectors as Vectors

__getattr__, __dir__ = attach(__name__)
