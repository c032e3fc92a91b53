"""Acceptance conditions: rules by which a negotiator accepts offers. Each file defines one condition.

A condition uses only array arithmetic, so it can check one offer or all offers of a negotiation at once. No negotiator
accepts an offer below its reservation value, whatever its condition says.
"""

from ....core.catalogue import Catalogue
from ._base import Acceptance

__all__ = ["Acceptance", "acceptances"]


acceptances: Catalogue[type[Acceptance]] = Catalogue(__name__, "acceptance condition")
