"""Treaties: deals that countries ratify by voting, and treaties that they may join or leave."""

from ...core.lazy import attach
lazy from ..catalogue.coalition import Coalition as Coalition
lazy from ..catalogue.treaty import Treaty as Treaty

__getattr__, __dir__ = attach(__name__)
