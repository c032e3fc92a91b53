"""Bargaining: domains, procedures and bargaining sessions."""

from ...core.lazy import attach
lazy from ..catalogue.legislature import Legislature as Legislature
lazy from ..catalogue.negotiation import Negotiation as Negotiation

__getattr__, __dir__ = attach(__name__)
