"""The caution about call auctions in which all traders are ZIP traders.

They hear only the deals. Each deal widens the margins of those who could have made it, until no bid meets an ask.
There is then nothing more to hear, so trade never resumes.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ...agents.market.traders.zip import Zip
from ...core.cautions import Caution
from .institutions.call_auction import CallAuction

if TYPE_CHECKING:
    from .scenario import MarketScenario

__all__ = ["generate_sealed_zip_cautions"]


def generate_sealed_zip_cautions(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution if the margins of ZIP traders can end all trade in a call auction."""
    if type(scenario.institution).trade is not CallAuction.trade:
        return
    if scenario.held_periods == 1 or scenario.valuation.redraws:
        return
    if not all(isinstance(strategy, Zip) for strategy in scenario.assigned_strategies):
        return

    lowest_cost = scenario.valuation.build_example().supply[0]
    if lowest_cost + scenario.tax > 0:  # a seller without costs never raises its ask
        yield Caution.decisive(
            "trader",
            "zip traders do not learn from the rejected orders of a call auction, so their margins can grow until "
            "trade stops for good; use institution=continuous-double-auction, or the strategy shaded",
            plain="ZIP traders do not learn from rejected orders in a call auction, so their margins can grow until "
            "trade stops",
        )
