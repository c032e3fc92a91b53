"""The price range and the tick size in a market, and the warnings if they do not suit the values.

Most strategies start from the ends of the range. If the values that can trade fill little of it, few quotes meet. If
these values span few ticks, rounding decides the prices.

Efficiency suffers even before accord warns. These are its means in a double auction with 200 shouts, for seeds 0 to 19:

=====================================  =====  ====  ====  ====
Share of the range that `smith` fills  62 %   25 %  20 %  10 %
=====================================  =====  ====  ====  ====
`zero-intelligence`                    0.93   0.79  0.74  0.51
`shaded`                               0.88   0.93  0.87  0
=====================================  =====  ====  ====  ====

=====================================  =====  ====  ====  ====
Ticks that `uniform` spans             1,000  100   50    10
=====================================  =====  ====  ====  ====
`zip`                                  0.94   0.93  0.71  0.38
`zip(nudge=5)`                         0.96   0.97  0.98  0.96
`gjerstad-dickhaut`                    0.98   0.98  0.98  0.96
=====================================  =====  ====  ====  ====
"""

from collections.abc import Iterator
from functools import lru_cache, reduce
from math import floor, log10
from typing import Final, NamedTuple

import numpy as np

from ...agents.market.traders import ROUNDING
from ...agents.market.traders.truthful import Truthful
from ...agents.market.traders.zip import Zip
from ...core.cautions import Caution
from ..deals.ranges import range_text
from ..networks.built import Same, build
from .institutions.continuous_double_auction import ContinuousDoubleAuction
from .supply_demand import Schedules
from .ticks import digits
from .valuations import Valuation
from .valuations._table import Tabulated
from .valuations.given import Given
lazy from .scenario import MarketScenario

__all__ = [
    "LEAST_SHARE",
    "Spread",
    "find_permitted_range",
    "is_truthful",
    "price_ranges",
    "range_cautions",
    "spreads",
]

LEAST_SHARE: Final = 0.2  # of the range, for the values that can trade
_FEW_TICKS: Final = 50
_FEW_CHOSEN_TICKS: Final = 4  # users who choose a tick often want a coarse grid
_DRAWS: Final = 30  # most draws of a random valuation


class Spread(NamedTuple):
    """The amounts of one stage of a valuation, from its first period on.

    Values and costs can trade from `cheapest`, the lowest cost, to `dearest`, the highest value. All of them lie
    between `least` and `most`, and the valuation permits the prices from `low` to `high`.
    """

    period: int
    low: float
    high: float
    cheapest: float
    dearest: float
    least: float
    most: float

    @property
    def span(self) -> float:
        """The greatest gain of a deal."""
        return self.dearest - self.cheapest

    @property
    def text(self) -> str:
        """The values and costs that can trade, in words."""
        when = f" from period {self.period} on" if self.period > 1 else ""
        return f"the values and costs that can trade{when} ({self.cheapest:g} to {self.dearest:g})"

    def joined(self, other: Spread) -> Spread:
        """Return the spread that covers this one and another one."""
        lower = {
            name: min(getattr(self, name), getattr(other, name)) for name in ("low", "cheapest", "least")
        }
        upper = {name: max(getattr(self, name), getattr(other, name)) for name in ("high", "dearest", "most")}
        return Spread(self.period, **lower, **upper)


def spreads(valuation: Valuation) -> tuple[Spread, ...]:
    """Return the spread of each stage. For a random valuation, it covers several draws.

    >>> from accord.models.market.valuations.smith import Smith
    >>> spreads(Smith())
    (Spread(period=1, low=0.0, high=4.0, cheapest=0.75, dearest=3.25, least=0.75, most=3.25),)
    """
    return _spreads(Same(valuation))


@lru_cache(maxsize=256)
def _spreads(same: Same) -> tuple[Spread, ...]:
    rng, found = np.random.default_rng(0), dict[int, Spread]()
    for _ in range(_DRAWS if same.part.is_random else 1):
        schedules: Schedules = build(same.part, rng)
        for period, stage in ((1, schedules), *schedules.shocks):
            values, costs = stage.demand, stage.supply
            ends = costs[0], values[0], min(values[-1], costs[0]), max(values[0], costs[-1])
            drawn = Spread(period, stage.low, stage.high, *map(float, ends))
            found[period] = drawn.joined(found.get(period, drawn))
        is_large = len(schedules.demand) + len(schedules.supply) > 1_000
        if is_large or all(stage.span > 0.8 * (stage.high - stage.low) for stage in found.values()):
            break  # further draws would add little
    return tuple(found.values())


def price_ranges(scenario: MarketScenario) -> list[str]:
    """Return each range of permitted prices of a `MarketScenario` in words."""
    tick, ranges = scenario.tick, dict[tuple[float, float], int]()
    for stage in spreads(scenario.valuation):
        ranges.setdefault(find_permitted_range(scenario, stage), stage.period)
    return [
        range_text("prices", low, high, tick) + (f" from period {period} on" if period > 1 else "")
        for (low, high), period in ranges.items()
    ]


def range_cautions(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution if the price range of a `MarketScenario` is too wide, and one if its tick is too coarse."""
    tick, stages = scenario.tick, [stage for stage in spreads(scenario.valuation) if stage.span > 0]
    if not stages:
        return
    few = _FEW_TICKS if tick == scenario.default_of("tick") else _FEW_CHOSEN_TICKS
    coarse = min(stages, key=lambda stage: stage.span)
    if coarse.span / tick < few + ROUNDING and not (is_truthful(scenario) and _is_on_grid(scenario)):
        yield Caution.decisive(
            "tick",
            f"{coarse.text} span only {coarse.span / tick:.2g} times the tick of {tick:g}",
            value=f"{tick:g}",
            consequence="rounding can decide the results",
            fix=f"use tick={10.0 ** floor(log10(coarse.span / 100)):g}",
            plain="the tick size is large for the spread of values and costs, so rounding can decide the results",
        )
    elif coarse.span / tick < _FEW_TICKS + ROUNDING and _has_slow_zip_traders(scenario):
        yield Caution.decisive(
            "trader",
            "zip traders with the default nudge can miss many trades",
            reason=f"{coarse.text} span only {coarse.span / tick:.2g} ticks",
            fix="use zip(nudge=5), or a smaller tick",
            plain="ZIP traders can miss many trades, because the values and costs span only a few ticks",
        )
    for stage in stages:
        low, high = find_permitted_range(scenario, stage)
        if stage.span < LEAST_SHARE * (high - low) * (1 - ROUNDING) and not is_truthful(scenario):
            yield Caution.decisive(
                "valuation",
                f"{stage.text} fill only {100 * stage.span / (high - low):.2g} % of the price range from {low:.12g} to "
                f"{high:.12g}",
                consequence="the range can decide the results, because traders start from its ends",
                fix=_narrower(scenario.valuation, tick),
                plain="the price range is much wider than the spread of values and costs, which can decide the results",
            )
            return


def find_permitted_range(scenario: MarketScenario, stage: Spread) -> tuple[float, float]:
    """Return the lowest and the highest price that traders may name, in money."""
    tick = scenario.tick
    low, _, high = scenario.interventions.prices(stage.low, stage.high, tick)
    return round(low * tick, digits(tick)) + 0.0, round(high * tick, digits(tick))  # 0, and not -0


def _narrower(valuation: Valuation, tick: float) -> str:
    """Return the settings that narrow the range, and that exclude no deal."""
    *_, cheapest, dearest, least, most = reduce(Spread.joined, spreads(valuation))
    if isinstance(valuation, Tabulated | Given) and dearest - cheapest >= 2 * LEAST_SHARE * (most - least):
        owner = "valuation." if isinstance(valuation, Tabulated) else ""
        return f"use {owner}low={least:.15g} and {owner}high={most:.15g}{'' if owner else ' in Schedules'}"
    lowest, highest = np.floor(cheapest / tick + ROUNDING) * tick, np.ceil(dearest / tick - ROUNDING) * tick
    return (
        f"the valuation's low and high must include all units, so narrow the range with floor={lowest:.12g} and "
        f"ceiling={highest:.12g}"
    )


def is_truthful(scenario: MarketScenario) -> bool:
    """Return whether all quotes are true values and costs, which do not depend on the range."""
    lies = scenario.traitors and scenario.conduct.lies
    return not lies and all(type(trader) is Truthful for trader in scenario.used_strategies)


def _has_slow_zip_traders(scenario: MarketScenario) -> bool:
    """Return whether ZIP traders in a continuous double auction aim only a fraction of a tick beyond a heard price."""
    if not isinstance(scenario.institution, ContinuousDoubleAuction):
        return False
    nudges = [trader.nudge for trader in scenario.assigned_strategies if isinstance(trader, Zip)]
    return Zip.model_fields["nudge"].default in nudges


def _is_on_grid(scenario: MarketScenario) -> bool:
    """Return whether all values and costs are multiples of the tick."""
    stages = scenario.valuation.build_example().stages
    worths = np.concatenate([side for stage in stages for side in (stage.demand, stage.supply)])
    ticks = worths / scenario.tick
    return bool(np.abs(ticks - ticks.round()).max() < ROUNDING)
