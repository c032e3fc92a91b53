"""The caution about Gjerstad-Dickhaut traders in an institution for which they were not designed.

These traders begin with cautious quotes, and concede when they see that quotes are rejected. Other institutions than
the continuous double auction ask each trader only a few times, and hide most quotes.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ...agents.market.traders.gjerstad_dickhaut import GjerstadDickhaut
from ...core.cautions import Caution
from .institutions.continuous_double_auction import ContinuousDoubleAuction

if TYPE_CHECKING:
    from .scenario import MarketScenario

__all__ = ["generate_belief_cautions"]


def generate_belief_cautions(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution if Gjerstad-Dickhaut traders trade outside the continuous double auction."""
    if isinstance(scenario.institution, ContinuousDoubleAuction):
        return
    if any(isinstance(strategy, GjerstadDickhaut) for strategy in scenario.assigned_strategies):
        yield Caution.decisive(
            "trader",
            "gjerstad-dickhaut traders learn from the open quotes of a continuous double auction, and can miss most "
            "trades in other institutions; use institution=continuous-double-auction, or the strategy shaded",
            plain="Gjerstad-Dickhaut traders are designed for the continuous double auction, and can miss most "
            "trades in other institutions",
        )
