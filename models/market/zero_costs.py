"""The caution about ZIP sellers without costs. Their margin is a share of the cost, so they cannot learn a price.

The caution appears if such units make up at least a tenth of the equilibrium quantity, and each ask can set a price.
In the continuous double auction, it recommends `gjerstad-dickhaut`, which can learn whatever its cost. Elsewhere, it
recommends `shaded`, whose margin is fixed, but does not vanish with the cost.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

import numpy as np

from ...agents.market.traders.zip import Zip
from ...core.by_party import PerParty
from ...core.cautions import Caution
from .institutions.call_auction import CallAuction
from .institutions.continuous_double_auction import ContinuousDoubleAuction
from .institutions.posted_prices import PostedPrices
from .supply_demand import Schedules

if TYPE_CHECKING:
    from .scenario import MarketScenario

__all__ = ["generate_zero_cost_cautions"]

_MIN_SHARE = 0.1  # of the units that trade in equilibrium


def generate_zero_cost_cautions(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution if the asks of ZIP sellers who cannot learn hold prices below the equilibrium."""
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
        "zip sellers with a cost of 0 or less never learn to ask for more, because their margin is a share of the "
        f"cost, so prices can stay far below the equilibrium; {fix}",
        results=("price", "price_at_end", "alpha", "revenue", "buyer_surplus", "seller_surplus"),
        caption="zip sellers with a cost of 0 never learn",
        plain="ZIP sellers without a positive cost never raise their asks, so prices can stay far below equilibrium",
    )


def _does_each_ask_set_a_price(scenario: MarketScenario) -> bool:
    """Return whether a low ask lowers its own deal's price. Otherwise, competing bids still raise that price."""
    rules = scenario.rules
    if type(rules) is CallAuction:
        return rules.price_rule == "pairs" or (rules.price_rule is None and scenario.network is not None)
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
