"""Settlement: traders that agree on a price, and a ledger that settles their deals."""

from ...core.lazy import attach
lazy from ..catalogue.settlement import Settlement as Settlement

__getattr__, __dir__ = attach(__name__)
