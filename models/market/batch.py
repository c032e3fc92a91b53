"""Batch: simulate many runs of the continuous double auction together.

If a market has few traders, the auction itself takes less time than the creation of a Mesa model, the checks of the
deals and the results. A compiled loop therefore runs all markets, and the deals of all runs are checked at once on
arrays. Each run uses its own random numbers, so its results are exactly those of a single run.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from math import inf, nan
from typing import Any, cast

import numpy as np
from numpy.typing import NDArray

from ...agents.market.stream import begin, read, write
from ...agents.market.traders import Seats, Trader
from ...core.compiled import expect_work, is_worthwhile
from ...core.loop_cache import Loops
from ..networks.built import build
from ..records import Detail, RunColumns
from ..seeds import Purpose, Seed
from ..verdict import Judgement, judgements_to_columns
from .institutions.continuous_double_auction import ContinuousDoubleAuction
from .judge import PROPERTIES, ROUNDING, could_gain, judge_valid
from .minds import follows_periods
from .results import STRETCH, Benchmark, Results, early_periods
from .scenario import MarketScenario
from .session import BLOCK
from .supply_demand import Schedules, all_dues, crossings
from .theft import NO_THEFT
from .ticks import digits, limits, padded, permitted
from .valuations import Valuation

__all__ = ["Runs", "fits", "has_room", "play", "run_columns"]

Values = NDArray[np.float64]
Pairs = list[tuple[int, ...]]

_MOST_UNITS = 2_000_000  # in all periods of all runs; this limits the memory of a batch to about 100 MB


@dataclass(frozen=True)
class Runs:
    """Finished runs without traitors, in which all deals were valid.

    Parameters
    ----------
    results
        The prices and gains.
    pairs
        The results of `could_gain` at the start and at the end of the last period.
    losses
        For each run with losses, the period and the node of the first trader that made a loss in a deal.
    """

    results: Results
    pairs: tuple[Pairs, Pairs]
    losses: dict[int, tuple[int, int]]

    def outcomes(self) -> dict[str, Any]:
        """Return the columns of the frame `runs`, except the verdict. A column has one value, or one for each run."""
        gained, due = self.results.gained, self.results.benchmark.due[:, 0]
        _, periods, n = gained.shape
        return {
            "nodes": n,
            "edges": n * (n - 1) // 2,
            "traitor_nodes": "",
            "honest_gain": gained[:, -1].mean(axis=1),
            "honest_due": (due * periods).mean(axis=1),
            "traitor_gain": nan,
            "traitor_due": nan,
            "breached": 0,
            "caught": 0,
            "caught_by": "",
            **self.results.outcomes(),
            **NO_THEFT,
        }

    def judge(self, steps: dict[str, NDArray[Any]], periods: int, tolerance: float) -> list[list[Judgement]]:
        """Judge all properties of each run.

        Parameters
        ----------
        steps
            The columns of the frame `steps`.
        periods, tolerance
            The planned number of periods and the tolerance of the scenario.
        """
        last = zip(steps["disagreement"][:, -1].tolist(), steps["price"][:, -1].tolist(), strict=True)
        facts = zip(self.results.trades.tolist(), last, zip(*self.pairs, strict=True), strict=True)
        return [
            judge_valid(trades, prices, pairs, self.losses.get(run), periods, tolerance)
            for run, (trades, prices, pairs) in enumerate(facts)
        ]


def run_columns(
    scenario: MarketScenario, seeds: Sequence[Seed], record: Collection[str]
) -> RunColumns | None:
    """Return the columns of a scenario's runs, or None if they cannot be simulated together."""
    if not (len(seeds) > 1 and fits(scenario, len(seeds), record)):
        return None
    first = build(scenario.valuation, seeds[0].stream(Purpose.INITIAL))
    if not has_room(first, len(seeds) * scenario.periods):
        return None
    scenario.check_schedules(first)
    runs = play(scenario, first, seeds)
    if runs is None:
        return None
    steps = runs.results.step_columns()
    judged = runs.judge(steps, scenario.periods, scenario.tolerance)
    outcomes = {"steps": steps["step"].shape[1] - 1, **runs.outcomes()}
    columns = judgements_to_columns(PROPERTIES, judged, first.names or None)
    for name, values in outcomes.items():
        columns[name] = values.tolist() if isinstance(values, np.ndarray) else [values] * len(seeds)
    return RunColumns(columns, steps if Detail.STEPS in record else {})


def fits(scenario: MarketScenario, runs: int, record: Collection[str]) -> bool:
    """Return whether runs of a scenario can be simulated together, and whether this saves time."""
    is_plain = (
        type(scenario.institution) is ContinuousDoubleAuction
        and not scenario.disturbed
        and not scenario.traitors
        and scenario.held_periods <= STRETCH
        and not scenario.valuation.redraws
        and scenario.parties is None
        and not scenario.agent_classes
        and all(type(each).facing is Trader.facing and not each.needs_briefing for each in scenario.sides)
        and not set(record) - {Detail.STEPS}
    )
    if not is_plain:
        return False
    expect_work(runs * scenario.estimate_loop_savings()[Loops.MARKETS], Loops.MARKETS)
    return is_worthwhile(0, Loops.MARKETS)  # without a batch, each period counts its own time


def has_room(schedules: Schedules, periods: int) -> bool:
    """Return whether the deals of so many periods fit into the memory of a batch."""
    return (len(schedules.demand) + len(schedules.supply)) * periods <= _MOST_UNITS


def play(scenario: MarketScenario, first: Schedules, seeds: Sequence[Seed]) -> Runs | None:
    """Run a scenario once for each seed. `first` is the supply and demand of the first run.

    Return None if the runs cannot be simulated together, or if a deal was not valid. Single runs then show what
    happened.
    """
    from .loops import Rules, markets

    if first.signals or first.shocks:
        return None
    if any(seed.number >= 2**64 or seed.replicate >= 2**32 for seed in seeds):  # see `begin`
        return None
    tick, buys = scenario.tick, np.arange(first.n) < first.buyers
    worths = _worths(scenario.valuation, first, buys, seeds)
    if worths is None:
        return None
    claims, prices = limits(worths, buys, tick), permitted(first.low, first.high, tick)
    drawn = _prepare_traders(scenario.sides, Seats(buys, *prices), seeds)
    if drawn is None:
        return None
    functions, memories, turns, coins = drawn
    rules = Rules(
        *functions,
        is_shared=scenario.sides[0] == scenario.sides[1],
        learns=any(each.learns for each in scenario.sides),
        clear=cast("ContinuousDoubleAuction", scenario.institution).clear,
        buys=buys,
        low=prices[0],
        high=prices[1],
        most=scenario.shouts,
        block=BLOCK,
    )
    most = min(len(first.demand), len(first.supply))  # deals in a period
    made = np.empty((len(seeds), scenario.held_periods, most, 6))
    counts = markets(rules, *memories, claims, turns, coins, made)
    deals = _Deals(made, counts[:, :, 1], worths, buys, tick)
    if not deals.are_valid(claims, prices, [each.is_constrained for each in scenario.sides]):
        return None
    demand = np.sort(_units(worths[:, buys], -inf))[:, ::-1]
    low, high, quantity, _, surplus = crossings(
        demand, np.sort(_units(worths[:, ~buys], inf)), first.low, first.high
    )
    price = (low + high) / 2
    due = all_dues(worths, buys, price)[:, None]
    left = np.take_along_axis(worths, deals.traded()[:, :, None], axis=2)[:, :, 0]
    return Runs(
        Results(
            deals.paid,
            counts[:, :, 1],
            deals.gained(),
            Benchmark(due, price[:, None], quantity[:, None], surplus[:, None], surplus[:, None]),
            counts[:, :, 0].sum(axis=1),
            np.round(np.bincount(deals.run, deals.ticks, len(seeds)) * tick, digits(tick)),
            early=early_periods(scenario.held_periods),
            buys=buys,
        ),
        (could_gain(worths[:, :, 0], buys, tick), could_gain(left, buys, tick)),
        deals.losses(),
    )


def _worths(
    valuation: Valuation, first: Schedules, buys: NDArray[np.bool_], seeds: Sequence[Seed]
) -> Values | None:
    """Return the values or costs of the units of each trader in the form of `padded`, (runs, n, u + 1).

    Return None if the runs differ in more than these numbers.
    """
    own = padded((*first.values, *first.costs))
    if not valuation.is_random:
        return np.repeat(own[None], len(seeds), axis=0)
    if type(valuation).draw is Valuation.draw:
        schedules = [first, *(valuation.build(seed.stream(Purpose.INITIAL)) for seed in seeds[1:])]
        units = [padded((*each.values, *each.costs)) for each in schedules]
        kinds = zip(schedules, units, strict=True)
        alike = {(each.buyers, each.low, each.high, *one.shape) for each, one in kinds}
        return (
            np.stack(units)
            if len(alike) == 1 and not any(each.signals or each.shocks for each in schedules)
            else None
        )
    rng = np.random.default_rng()
    drawn: list[Any] = []
    for stream in _start_streams(seeds, Purpose.INITIAL, 1):
        write(stream, rng)
        drawn.append(valuation.draw(rng))
    # buyers start with the highest value, sellers with the lowest cost
    signs = np.where(buys, -1, 1)[:, None]
    ordered = np.sort(signs * np.stack(drawn)) * signs
    worths = np.pad(ordered, ((0, 0), (0, 0), (0, 1)), constant_values=nan)
    # a derived class can change `build` without `draw`
    return worths if np.array_equal(worths[0], own, equal_nan=True) else None


def _units(worths: Values, missing: float) -> Values:
    """Return the values or costs of the units of all traders, (runs, units)."""
    return np.where(np.isnan(worths), missing, worths).reshape(len(worths), -1)


def _start_streams(seeds: Sequence[Seed], purpose: Purpose, most: int) -> NDArray[np.uint64]:
    """Return the streams of all runs for a purpose, from which loops can take `most` numbers at a time."""
    return begin([(seed.number, seed.replicate, purpose) for seed in seeds], most)


def _prepare_traders(
    sides: tuple[Trader, Trader], seats: Seats, seeds: Sequence[Seed]
) -> tuple[tuple[Any, Any, Any, Any], tuple[Values, Values], Any, Any] | None:
    """Return the functions of the traders for `Rules`, their memories, and the two streams of random numbers.

    The memories and the streams have one entry for each run. Return None if the traders have no compiled forms.
    """
    buying, selling = sides
    most = 2 * seats.n if buying.learns or selling.learns else 1
    forms: list[Any] = []
    coins: Any = []
    for seed in seeds:
        luck = seed.stream(Purpose.COIN)
        mind: Any = buying.mind(seats, luck)
        minds = mind, mind if selling == buying else selling.mind(seats, luck)
        forms.append([each.form() if hasattr(each, "form") else None for each in minds])
        if None in forms[-1] or any(map(follows_periods, minds)):
            return None
        if minds == sides:  # traders without a state, which are the same in all runs
            forms *= len(seeds)
            coins = _start_streams(seeds, Purpose.COIN, most)
            break
        coins.append(read(luck, most))
    bid, ask = forms[0]
    memories = np.stack([each[0].memory for each in forms]), np.stack([each[1].memory for each in forms])
    turns = _start_streams(seeds, Purpose.SCHEDULE, 1)
    return (bid.quote, bid.hear, ask.quote, ask.hear), memories, turns, np.asarray(coins)


class _Deals:
    """The d deals of all runs, sorted by run, period and time.

    Attributes
    ----------
    run, period : (d,)
        The run and the period of each deal, from 0.
    parties : (2, d)
        The buyers and the sellers.
    units : (2, d)
        The number of units that the buyer and the seller had traded before in the period.
    ticks, paid : (d,)
        The prices, in ticks and in money.
    gains : (2, d)
        The gains of the buyers and of the sellers.
    """

    def __init__(
        self, made: Values, counts: NDArray[np.intp], worths: Values, buys: NDArray[np.bool_], tick: float
    ) -> None:
        is_made = np.arange(made.shape[2]) < counts[:, :, None]
        self.run, self.period, _ = np.nonzero(is_made)
        taker, maker, self.ticks, _, taken, given = made[is_made].T
        taker_buys = buys[taker.astype(np.intp)]
        self.parties = np.where(taker_buys, [taker, maker], [maker, taker]).astype(np.intp)
        self.units = np.where(taker_buys, [taken, given], [given, taken]).astype(np.intp)
        different, places = np.unique(self.ticks, return_inverse=True)
        places_of_decimals = digits(tick)
        self.paid = np.array([round(each * tick, places_of_decimals) for each in different.tolist()])[places]
        own = worths[self.run, self.parties, self.units]
        self.gains = np.stack([own[0] - self.paid, self.paid - own[1]])
        self._shape, self._buys, self._tick = (*counts.shape, len(buys)), buys, tick

    def are_valid(self, claims: Values, prices: tuple[float, float], constrained: Sequence[bool]) -> bool:
        """Return whether all deals have the property `validity` of `judge.PROPERTIES`."""
        buyer, seller = self.parties
        highest, lowest = claims[self.run, self.parties, self.units]  # NaN if a party had no units left
        valid = self._buys[buyer] & ~self._buys[seller] & ~np.isnan(highest) & ~np.isnan(lowest)
        valid &= (self.ticks >= prices[0]) & (self.ticks <= prices[1])
        if constrained[0]:
            valid &= self.ticks <= highest
        if constrained[1]:
            valid &= self.ticks >= lowest
        return bool(valid.all())

    def gained(self) -> Values:
        """Return the total gain of each trader at the end of each period, (runs, periods, n)."""
        runs, periods, n = self._shape
        gained, total = np.empty(self._shape), np.zeros((runs, n))
        for period in range(periods):
            now = self.period == period
            np.add.at(total, (self.run[now], self.parties[:, now]), self.gains[:, now])
            gained[:, period] = total
        return gained

    def traded(self) -> NDArray[np.intp]:
        """Return the number of units that each trader traded in the last period, (runs, n)."""
        runs, periods, n = self._shape
        traded, now = np.zeros((runs, n), dtype=np.intp), self.period == periods - 1
        np.add.at(traded, (self.run[now], self.parties[:, now]), 1)
        return traded

    def losses(self) -> dict[int, tuple[int, int]]:
        """Return, for each run with losses, the period and the node of the first trader that made a loss."""
        lost = -self.gains > ROUNDING * self._tick
        found: dict[int, tuple[int, int]] = {}
        for deal in np.flatnonzero(lost.any(axis=0)).tolist():
            side = int(lost[:, deal].argmax())
            found.setdefault(int(self.run[deal]), (int(self.period[deal]) + 1, int(self.parties[side, deal])))
        return found
