"""The parts of the model `price-ledger`. Begin with `agents.py`, whose `step` methods show what each agent does."""

from ...lazy import attach

__getattr__, __dir__ = attach(__name__)
