"""Exchange: endowments, meetings, and the terms of an exchange."""

from ...core.lazy import attach
lazy from ..catalogue.exchange import Exchange as Exchange

__getattr__, __dir__ = attach(__name__)
