"""Settings that a market accepts, but that cannot change its runs."""

from collections.abc import Iterator

from ...agents.market.traders import Trader, traders
from ...core.by_party import PerParty
from ...core.cautions import Caution
from ..seeds import UNUSED
from .institutions.call_auction import CallAuction
from .institutions.uniform_price import UniformPrice
from .supply_demand import Schedules
lazy from .scenario import MarketScenario

__all__ = ["idle_settings"]


def idle_settings(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution for each setting of a `MarketScenario` that has no effect."""
    if not scenario.institution.counts_shouts and scenario.shouts != scenario.default_of("shouts"):
        yield Caution.idle(
            "shouts",
            "shouts has no effect outside the continuous double auction",
            reason="other institutions ask all traders for their prices",
            fix="omit shouts, or use institution=continuous-double-auction",
            plain="the limit on bids and asks has no effect outside the continuous double auction",
        )
    has_mix, has_tolerance = bool(scenario.mix.shares), scenario.tolerance != scenario.default_of("tolerance")
    if scenario.mix_side != "both" and not has_mix:
        yield Caution.idle(
            "mix_side",
            "mix_side has no effect without a mix",
            fix="give one, such as mix={zip: 0.5}, or omit mix_side",
            plain="without a mix of strategies, the choice of the mixed side has no effect",
        )
    later, valuation = range(2, scenario.held_periods + 1), scenario.valuation
    if valuation.redraws and not any(valuation.redrawn(period, UNUSED) for period in later):
        yield Caution.idle(
            "redraw",
            "redraw has no effect if its valuation applies only in the first period",
            fix="add periods, or omit redraw",
            plain="values and costs are never redrawn, because their distribution applies only in the first period",
        )
    is_mixed = has_mix or bool(scenario.traders.by_name)
    limits = scenario.interventions
    if not (has_tolerance or is_mixed or limits.controls_prices or limits.reserve):
        return  # a random valuation costs time
    schedules = scenario.valuation.build_example()
    if has_tolerance and _has_one_price(scenario, schedules):
        yield Caution.idle(
            "tolerance",
            "tolerance has no effect if a period has only one price, as in a call auction or with a single unit",
            fix="omit tolerance",
            plain="the tolerance for differences between prices has no effect if a period has only one price",
        )
    widest = schedules.stages[-1]
    # 0 is the usual first level of a sweep, even if prices begin higher
    for name, title, price in (
        ("floor", "price floor", limits.floor),
        ("reserve", "reserve price", limits.reserve),
    ):
        if price and price < widest.low:
            yield Caution.idle(
                name,
                f"{name} has no effect below the lowest price of the valuation",
                fix="raise or omit it",
                plain=f"the {title} has no effect, because it is below the lowest possible price",
            )
    if limits.ceiling is not None and limits.ceiling > widest.high:
        yield Caution.idle(
            "ceiling",
            "ceiling has no effect above the highest price of the valuation",
            fix="lower or omit it",
            plain="the price ceiling has no effect, because it is above the highest possible price",
        )
    if is_mixed and not isinstance(scenario.trader, PerParty):
        yield from _strategies(scenario, schedules)


def _has_one_price(scenario: MarketScenario, schedules: Schedules) -> bool:
    """Return whether all deals of the last period must have the same price."""
    auction = scenario.institution
    if type(auction) is UniformPrice:
        return True
    if type(auction).trade is CallAuction.trade and scenario.network is None:
        assert hasattr(auction, "price_rule")  # the method `trade` of a call auction reads it
        return bool(auction.price_rule != "pairs")
    last = schedules.at(scenario.held_periods)
    return min(len(last.demand), len(last.supply)) == 1


def _strategies(scenario: MarketScenario, schedules: Schedules) -> Iterator[Caution]:
    """Yield the cautions about strategies that `mix` and `traders` replace, and about shares without a trader."""
    own = scenario.traders.by_name
    labels = _labels(scenario, schedules)
    if not own.keys() <= set(labels):
        return  # the side of a node can differ between runs
    mix, mixed = scenario.mix, scenario.does_mix_apply_to_each_side(schedules)
    used: list[list[Trader]] = []
    for names, usual, is_mixed in zip(
        (labels[: schedules.buyers], labels[schedules.buyers :]), scenario.sides, mixed, strict=True
    ):
        named = [strategy for name, strategy in own.items() if name in names]
        others = len(names) - len(named)
        counts = (
            zip((*mix.strategies, usual), mix.counts(others), strict=True) if is_mixed else [(usual, others)]
        )
        used.append([*named, *(strategy for strategy, count in counts if count)])
    buyers, sellers = used
    if any(
        share and strategy not in buyers + sellers
        for strategy, share in zip(mix.strategies, mix.shares, strict=True)
    ):
        yield Caution.idle(
            "mix",
            "a share of mix has no effect",
            reason="it is rounded to no trader",
            fix="raise it, or add traders",
            plain="a share in the mix of strategies is so small that no trader has this strategy",
        )
    if scenario.sellers is not None and scenario.sellers not in sellers:
        yield Caution.idle(
            "sellers",
            "sellers has no effect",
            reason="mix or traders gives all sellers other strategies",
            fix="omit sellers, use mix_side=buyers, or name fewer traders",
            plain="where other strategies replace it for all sellers, the sellers' stated strategy has no effect",
        )
    default = scenario.default_of("trader")
    if default is not None and scenario.trader == traders.choose(default):
        return
    if scenario.trader not in (buyers + sellers if scenario.sellers is None else buyers):
        yield Caution.idle(
            "trader",
            "trader has no effect",
            reason="mix or traders gives all its traders other strategies",
            fix="omit trader, lower the shares, or name fewer traders",
            plain="where other strategies replace it for all traders, the stated strategy has no effect",
        )
    elif scenario.mix_side == "both" and scenario.sellers is None:
        for side, other, count, strategies, name in (
            ("buyer", "sellers", schedules.buyers, buyers, labels[0]),
            ("seller", "buyers", schedules.sellers, sellers, labels[-1]),
        ):
            if count == 1 and name not in own and scenario.trader not in strategies:
                yield Caution.idle(
                    "mix",
                    f"mix replaces the strategy of the only {side}",
                    consequence="trader has no effect on it",
                    fix=f"use mix_side={other}, or give the {side} its strategy in traders",
                    plain=f"the only {side} has a strategy from the mix, and not the stated one",
                )


def _labels(scenario: MarketScenario, schedules: Schedules) -> tuple[str, ...]:
    """Return the names of the traders, buyers first. On a network, their nodes can have other names."""
    if scenario.topology is None and scenario.parties is not None:
        return tuple(scenario.build_all_to_all_network(schedules).node_labels)
    return schedules.labels
