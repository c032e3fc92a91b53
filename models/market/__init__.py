"""Markets: supply and demand, institutions and trading sessions."""

from ...core.lazy import attach
lazy from ..catalogue.market import Market as Market
lazy from .supply_demand import dues as dues
lazy from .supply_demand import equilibrium as equilibrium

__getattr__, __dir__ = attach(__name__)
