"""The refusal of a table whose default price range would decide the results.

By default, a table permits prices from 0 to twice its greatest amount. If the amounts lie close together and far from
0, almost all quotes miss them. accord does not narrow the range itself, because the range would then reveal the limits
of other traders, and move with the values in a sweep.
"""

from functools import reduce
from math import floor, log10

from ...agents.market.traders import ROUNDING
from ...core.errors import InputError
from ..parties.table_parts import find_table_parts
from .price_range import LEAST_SHARE, Spread, find_permitted_range, is_truthful, spreads
from .valuations import Valuation
from .valuations._table import Tabulated
lazy from .scenario import MarketScenario

__all__ = ["check_default_range"]


def check_default_range(scenario: MarketScenario) -> None:
    """Raise InputError if a table has neither `low` nor `high`, and its amounts fill little of the price range."""
    valuation = scenario.valuation
    tables = [part for part in find_table_parts(valuation) if isinstance(part, Tabulated)]
    if not any(table.has_default_range for table in tables) or valuation.is_random or is_truthful(scenario):
        return

    for stage in spreads(valuation):
        low, high = find_permitted_range(scenario, stage)
        extent = stage.most - stage.least
        if stage.span > 0 and extent < LEAST_SHARE * (high - low) * (1 - ROUNDING):
            when = f" from period {stage.period} on" if stage.period > 1 else ""
            raise InputError(
                f"the values and costs{when} ({stage.least:.12g} to {stage.most:.12g}) fill only "
                f"{100 * extent / (high - low):.2g} % of the default price range from {low:.12g} to {high:.12g}, "
                f"which would decide the results; {_suggest_range(valuation, tables)}"
            )


def _suggest_range(valuation: Valuation, tables: list[Tabulated]) -> str:
    """Return a range with equal margins around all amounts. It also includes those of a table before a shift."""
    stages = [stage for part in (valuation, *tables) for stage in spreads(part)]
    whole = reduce(Spread.joined, stages)
    round_margin = 10.0 ** floor(log10((whole.most - whole.least) / 4))
    margin = min(round_margin, whole.least)  # a table has no negative prices
    low, high = f"{whole.least - margin:.15g}", f"{whole.most + margin:.15g}"
    if isinstance(valuation, Tabulated):
        return f"choose a range, such as valuation.low={low} and valuation.high={high}"
    return f"give each table a range, as in file(PATH, low={low}, high={high})"
