"""The parts of the model `price-ledger`. Begin with `agents.py`, whose `step` methods show what each agent does."""

from ...core.lazy import attach
lazy from ..catalogue.price_ledger import PriceLedger as PriceLedger

__getattr__, __dir__ = attach(__name__)
