"""Observed markets: the efficiency, prices and gains that follow from their deals and induced values."""

import re
from operator import attrgetter
from typing import Any

import numpy as np
import pandas as pd

from ...core.errors import InputError, UnknownNameError, quote_value
from ...models.market.results import Benchmark, Results, early_periods
from ...models.market.scenario import MarketScenario
from ...models.networks.names import spelled_like
from ..questions.fitting.exports import Export
from ..questions.fitting.reader import ReadingOptions, read_export
from .tables import Frames, by_group, column_numbers, lacks_deal, require_columns

__all__ = ["observed_markets"]

_MARKET = ["period", "buyer", "seller", "price", "ending"]
_MOST_PERIODS = 100_000
_UNKNOWN = ["shouts_made", "network_surplus", "network_efficiency"]  # deals do not show them


def observed_markets(
    deals: Any, options: ReadingOptions, parameters: dict[str, Any]
) -> tuple[Frames, Export]:
    """Return the frames of all markets in some deals, and the table that was read."""
    known, optional = [*_MARKET, "quantity"], ["quantity", "accepted"]
    table = read_export(deals, known, needed=_MARKET, optional=optional, is_market=True, **options)
    require_columns(table, _MARKET[:4])
    if all(re.search(r"\bgroup\.", table.sources[name][0]) for name in ("buyer", "seller", "price")):
        table = by_group(table)
    names = [name for name in ("session", "group") if name in table.columns]
    groups = {*table.keys(*names)}
    traders = [({*table.keys("session", side)}, {*table.keys(*names, side)}) for side in ("buyer", "seller")]
    if len(groups) > len({*table.keys("session")}) and all(len(one) == len(other) for one, other in traders):
        names.remove("group")  # the values then describe the whole session, and cannot be divided
        note = "the groups have different traders, and count as one market (where chooses one group)"
        table = table.with_note(note)
    share_no_period = len({*table.keys(*names, "period")}) == len({*table.keys("period")})
    if len({*table.keys(*names)}) > 1 and share_no_period:
        note = f"the {names[-1]}s share no period, and count as consecutive parts of one market"
        table, names = table.with_note(note), []
    rows: dict[tuple[str, ...], set[int]] = {}
    for row, key in enumerate(table.keys(*names)):
        rows.setdefault(key, set()).add(row)
    if len(rows) <= 1:
        return _market(table, parameters), table
    all_rows = set(range(len(table.rows)))
    markets = {key: _market(table.without(all_rows - own, ""), parameters) for key, own in rows.items()}
    stacked = (
        pd.concat(frames, keys=[*markets], names=names) for frames in zip(*markets.values(), strict=True)
    )
    return Frames(*(frame.reset_index(names).reset_index(drop=True) for frame in stacked)), table


def _market(table: Export, parameters: dict[str, Any]) -> Frames:
    counts = np.array(
        column_numbers(table, "quantity", least=0) if "quantity" in table.columns else [1] * len(table.rows)
    )
    periods, prices = column_numbers(table, "period", least=1), np.array(column_numbers(table, "price"))
    last = int(max(periods, default=1))
    if last > _MOST_PERIODS:  # probably a date
        raise InputError(
            f"{table.file}: period {last} exceeds {_MOST_PERIODS:,}", "number the periods from 1"
        )
    # no quotes are simulated, and truthful traders suit every valuation and price range
    scenario = MarketScenario(**{"periods": last, "trader": "truthful", **parameters})
    if "valuation" not in parameters or scenario.valuation.is_random:
        raise InputError("observed deals need known values", "give valuation=TABLE with trader, side, value")
    if scenario.periods < last:
        raise InputError(
            f"periods={scenario.periods}, but period {last} has a deal", f"use periods >= {last}"
        )
    rows_without_deal = np.flatnonzero(lacks_deal(table))
    if len(rows_without_deal):
        row = int(rows_without_deal[0])
        raise table.fault(row, "the ending is not 'agreed'; give only deals that both traders honoured")
    first = scenario.valuation.build()
    stages = [first.at(period + 1) for period in range(scenario.periods)]
    gains, used = np.zeros((len(stages), first.n)), np.zeros((len(stages), first.n), dtype=int)
    places = np.array(periods, dtype=np.intp) - 1
    for side, start, end in (("buyer", 0, first.buyers), ("seller", first.buyers, first.n)):
        nodes = {name: node for node, name in enumerate(first.labels[start:end], start)}
        for row, (at, name) in enumerate(zip(places, spelled_like(table.entries(side), nodes), strict=True)):
            if (node := nodes.get(name)) is None:
                if spelled_like([name], first.labels)[0] in first.labels:
                    fault = f"{quote_value(name)} is no {side} in the table of values, and a trader has only one side"
                    raise table.fault(row, f"{fault}; if it buys and sells, give it a name for each side")
                raise table.fault(row, str(UnknownNameError(side, name, nodes, most=80)))
            units = stages[at].values[node] if side == "buyer" else stages[at].costs[node - start]
            if used[at, node] + counts[row] > len(units):
                fault = f"the {side} {quote_value(name)} has no unit left in period {at + 1}"
                raise table.fault(row, f"{fault}; give each deal once, with its session, and all values")
            margins = np.asarray(units[used[at, node] :][: int(counts[row])]) - prices[row]
            gains[at, node] += (margins if side == "buyer" else -margins - scenario.tax).sum()
            used[at, node] += len(margins)
    places, prices = (np.repeat(column, counts.astype(int)) for column in (places, prices))
    predictions = [scenario.interventions.applied(stage, scenario.tick) for stage in stages]
    held = predictions if first.changes else predictions[:1]
    fields = ("dues", "equilibrium.price", "equilibrium.quantity", "equilibrium.surplus", "greatest")
    results = Results(
        paid=prices[places.argsort(kind="stable")],
        trades=np.bincount(places, minlength=len(stages))[None],
        gained=gains.cumsum(axis=0)[None],
        benchmark=Benchmark(*(np.array([[*map(attrgetter(field), held)]]) for field in fields)),
        shouted=np.zeros(1, dtype=np.intp),
        revenue=(prices - scenario.tax).sum(keepdims=True),
        tax=scenario.tax,
        early=early_periods(len(stages)),
        buys=np.arange(first.n) < first.buyers,
    )
    runs = pd.DataFrame(results.outcomes()).drop(columns=_UNKNOWN)
    steps = pd.DataFrame({name: column[0, 1:] for name, column in results.step_columns().items()})
    return Frames(runs, steps)
