"""Economic dispatch: generating units that meet a demand together."""

from ...core.lazy import attach
lazy from ..catalogue.dispatch import Dispatch as Dispatch
lazy from .economic_dispatch import optimum as optimum

__getattr__, __dir__ = attach(__name__)
