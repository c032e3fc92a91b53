"""The cautions about learning traders in markets for which they were not designed."""

from collections.abc import Iterator

import numpy as np

from ...agents.market.traders.gjerstad_dickhaut import GjerstadDickhaut
from ...agents.market.traders.zip import Zip
from ...core.by_party import PerParty
from ...core.cautions import Caution
from .institutions.call_auction import CallAuction
from .institutions.continuous_double_auction import ContinuousDoubleAuction
from .institutions.posted_prices import PostedPrices
from .supply_demand import Schedules
lazy from .scenario import MarketScenario

__all__ = ["generate_trader_cautions"]

_MIN_SHARE = 0.1  # of the units that trade in equilibrium


def generate_trader_cautions(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution for each reason why learning traders can fail in this market."""
    yield from _generate_zero_cost_cautions(scenario)
    yield from _generate_belief_cautions(scenario)
    yield from _generate_sealed_zip_cautions(scenario)


def _generate_zero_cost_cautions(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution if the asks of ZIP sellers without costs hold prices below the equilibrium.

    Their margin is a share of the cost, so they cannot learn a price. The caution appears if such units make up at
    least a tenth of the equilibrium quantity, and each ask can set a price. In the continuous double auction, it
    recommends `gjerstad-dickhaut`, which can learn whatever its cost. Elsewhere, it recommends `shaded`, whose margin
    is fixed, but does not vanish with the cost.
    """
    has_zip = any(isinstance(strategy, Zip) for strategy in scenario.used_strategies)
    if not (has_zip and _does_each_ask_set_a_price(scenario)):
        return
    stages = scenario.valuation.build_example().stages
    if not any(_has_many_stuck_asks(scenario, stage) for stage in stages):
        return

    better = "gjerstad-dickhaut" if isinstance(scenario.institution, ContinuousDoubleAuction) else "shaded"
    fix = f'use sellers="{better}"'
    if scenario.mix.shares or scenario.traders.by_name or isinstance(scenario.trader, PerParty):
        fix = f"give these sellers the strategy {better}"
    yield Caution.decisive(
        "sellers",
        "zip sellers with a cost of 0 or less never learn to ask for more",
        reason="their margin is a share of the cost",
        consequence="prices can stay far below the equilibrium",
        fix=fix,
        results=("price", "price_at_end", "alpha", "revenue", "buyer_surplus", "seller_surplus"),
        caption="zip sellers with a cost of 0 never learn",
        plain="ZIP sellers without a positive cost never raise their asks, so prices can stay far below equilibrium",
    )


def _does_each_ask_set_a_price(scenario: MarketScenario) -> bool:
    """Return whether a low ask lowers its own deal's price. Otherwise, competing bids still raise that price."""
    rules = scenario.institution
    if type(rules) is CallAuction:
        return rules.price_rule == "pairs"
    return isinstance(rules, ContinuousDoubleAuction | PostedPrices)


def _has_many_stuck_asks(scenario: MarketScenario, schedules: Schedules) -> bool:
    """Return whether the free units of ZIP sellers are a notable part of an equilibrium with a higher price."""
    if schedules.supply[0] + scenario.tax > 0:  # sellers treat the tax as a cost
        return False
    free_units = [sum(cost + scenario.tax <= 0 for cost in costs) for costs in schedules.costs]
    stuck = float(np.dot(free_units, _estimate_zip_chances(scenario, schedules)))
    equilibrium = scenario.interventions.applied(schedules, scenario.tick).equilibrium
    lowest_ask = max(scenario.floor or 0.0, 0.0)
    return equilibrium.price > lowest_ask and stuck >= _MIN_SHARE * equilibrium.quantity > 0


def _estimate_zip_chances(scenario: MarketScenario, schedules: Schedules) -> list[float]:
    """Return for each seller the probability that its strategy is ZIP."""
    own = dict(scenario.traders.by_name)
    _, usual = scenario.sides
    _, is_mixed = scenario.does_mix_apply_to_each_side(schedules)
    shares = [(usual, 1.0)]
    if isinstance(scenario.trader, PerParty):
        own = {**scenario.trader.by_name, **own}
        shares = [(strategy, 1 / schedules.n) for strategy in scenario.trader.by_node]
    elif is_mixed:
        mix = scenario.mix
        shares = [*zip(mix.strategies, mix.shares, strict=True), (usual, mix.rest)]

    chance = sum(share for strategy, share in shares if isinstance(strategy, Zip))
    sellers = schedules.labels[schedules.buyers :]
    return [float(isinstance(own[name], Zip)) if name in own else chance for name in sellers]


def _generate_belief_cautions(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution if Gjerstad-Dickhaut traders trade outside the continuous double auction.

    These traders begin with cautious quotes, and concede when they see that quotes are rejected. Other institutions ask
    each trader only a few times, and hide most quotes.
    """
    if isinstance(scenario.institution, ContinuousDoubleAuction):
        return
    if any(isinstance(strategy, GjerstadDickhaut) for strategy in scenario.assigned_strategies):
        yield Caution.decisive(
            "trader",
            "gjerstad-dickhaut traders learn from the open quotes of a continuous double auction, and can miss most "
            "trades in other institutions",
            fix="use institution=continuous-double-auction, or the strategy shaded",
            plain="Gjerstad-Dickhaut traders are designed for the continuous double auction, and can miss most trades "
            "in other institutions",
        )


def _generate_sealed_zip_cautions(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution if the margins of ZIP traders can end all trade in a call auction.

    They hear only the deals. Each deal widens the margins of those who could have made it, until no bid meets an ask.
    There is then nothing more to hear, so trade never resumes.
    """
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
            "zip traders do not learn from the rejected orders of a call auction",
            consequence="their margins can grow until trade stops for good",
            fix="use institution=continuous-double-auction, or the strategy shaded",
            plain="ZIP traders do not learn from rejected orders in a call auction, so their margins can grow until "
            "trade stops",
        )
