"""Batch: simulate many runs of the continuous double auction together.

If a market has few traders, the auction itself takes less time than the creation of a Mesa model, the checks of the
deals and the results. A compiled loop therefore runs all markets, and the deals of all runs are checked at once on
arrays. Each run uses its own random numbers, so its results are exactly those of a single run.

`run_columns` is the entry. It draws the units of all runs, holds the auctions, checks the deals, and compares them with
the equilibria. If one of these stages finds something that only a `Session` can handle, the result is None, and the
model simulates the runs one by one. In the shapes of arrays, n counts the traders, and u the most units of a trader.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from math import inf, nan
from typing import Any, NamedTuple, cast

import numpy as np
from numpy.typing import NDArray

from ...agents.market.stream import begin, read, write
from ...agents.market.traders import Form, Seats, Trader
from ...core.compiled import expect_work, is_worthwhile
from ..deals.party_gains import GAINS_COLUMN, describe_parties, encode_gains_without_traitors
from ..networks.built import build
from ..records import Detail, RunColumns
from ..seeds import Purpose, Seed
from ..verdict import Judgement, judgements_to_columns
from .checks import check_schedules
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
lazy from . import loops

__all__ = ["Runs", "can_run_together", "has_room", "run_columns", "simulate_runs"]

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
    late_surplus, market_units
        See `SHOUT_OUTCOMES`. The first has one value for each run.
    """

    results: Results
    pairs: tuple[Pairs, Pairs]
    losses: dict[int, tuple[int, int]]
    late_surplus: Values
    market_units: int

    def outcomes(self) -> dict[str, Any]:
        """Return the columns of the frame `runs`, except the verdict. A column has one value, or one for each run."""
        gained = self.results.gained
        due = self.results.benchmark.due.squeeze(axis=1)  # in one period, (runs, n)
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
            "late_surplus": self.late_surplus,
            "market_units": self.market_units,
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


class _CompiledTraders(NamedTuple):
    """The strategies of both sides, with their memories and random numbers. The first axis of each array is the run."""

    buying: Form
    selling: Form
    buyer_memories: Values
    seller_memories: Values
    coins: NDArray[np.uint64]


class _Tape(NamedTuple):
    """What the compiled loop has recorded."""

    deals: Values  # (runs, periods, most deals, fields); `loops.period` lists the fields
    deal_counts: NDArray[np.intp]  # (runs, periods); later rows of `deals` are undefined
    shout_counts: NDArray[np.intp]  # (runs, periods)


def run_columns(
    scenario: MarketScenario, seeds: Sequence[Seed], record: Collection[str]
) -> RunColumns | None:
    """Return the columns of a scenario's runs, or None if they cannot be simulated together."""
    if not (len(seeds) > 1 and can_run_together(scenario, len(seeds), record)):
        return None
    first = build(scenario.valuation, seeds[0].stream(Purpose.INITIAL))
    if not has_room(first, len(seeds) * scenario.periods):
        return None

    check_schedules(scenario, first)
    runs = simulate_runs(scenario, first, seeds)
    if runs is None:
        return None

    steps = runs.results.step_columns()
    judged = runs.judge(steps, scenario.periods, scenario.tolerance)
    outcomes = {"steps": steps["step"].shape[1] - 1, **runs.outcomes()}
    columns = judgements_to_columns(PROPERTIES, judged, first.names or None)
    for name, values in outcomes.items():
        columns[name] = values.tolist() if isinstance(values, np.ndarray) else [values] * len(seeds)

    sides = first.sides(np.arange(first.n))
    parties = describe_parties(scenario.build_all_to_all_network(first), sides, groups=sides)
    hidden = {GAINS_COLUMN: encode_gains_without_traitors(parties, runs.results.gained[:, -1])}
    return RunColumns(columns, steps if Detail.STEPS in record else {}, hidden)


def can_run_together(scenario: MarketScenario, runs: int, record: Collection[str]) -> bool:
    """Return whether runs of a scenario can be simulated together, and whether this saves time."""
    is_plain = (
        type(scenario.institution) is ContinuousDoubleAuction
        and not scenario.disturbed
        and not scenario.traitors
        and scenario.held_periods <= STRETCH
        and not scenario.valuation.redraws
        and scenario.parties is None
        and not scenario.agent_classes
        and all(
            type(strategy).facing is Trader.facing and not strategy.needs_briefing
            for strategy in scenario.sides
        )
        and not set(record) - {Detail.STEPS}
    )
    if not is_plain:
        return False

    savings = scenario.estimate_loop_savings()
    for group, microseconds in savings.items():
        expect_work(runs * microseconds, group)
    # without a batch, each period counts its own time
    return all(is_worthwhile(0, group) for group in savings)


def has_room(schedules: Schedules, periods: int) -> bool:
    """Return whether the deals of so many periods fit into the memory of a batch."""
    return (len(schedules.demand) + len(schedules.supply)) * periods <= _MOST_UNITS


def simulate_runs(scenario: MarketScenario, first: Schedules, seeds: Sequence[Seed]) -> Runs | None:
    """Run a scenario once for each seed. `first` is the supply and demand of the first run.

    Return None if the runs cannot be simulated together, or if a deal was not valid. Single runs then show what
    happened.
    """
    if first.signals or first.shocks:
        return None
    if any(seed.number >= 2**64 or seed.replicate >= 2**32 for seed in seeds):  # see `begin`
        return None

    tick = scenario.tick
    buys = np.arange(first.n) < first.buyers
    worths = _draw_worths(scenario.valuation, first, buys, seeds)  # (runs, n, u + 1)
    if worths is None:
        return None

    claims = limits(worths, buys, tick)
    price_range = permitted(first.low, first.high, tick)
    most_deals = min(len(first.demand), len(first.supply))
    tape = _hold_auctions(scenario, Seats(buys, *price_range), claims, seeds, most_deals)
    if tape is None:
        return None

    deals = _Deals(tape, worths, buys, tick)
    if not deals.are_valid(claims, price_range, scenario.sides):
        return None

    revenue_in_ticks = np.bincount(deals.run, weights=deals.ticks, minlength=len(seeds))
    results = Results(
        paid=deals.paid,
        trades=tape.deal_counts,
        gained=deals.accumulate_gains(),
        benchmark=_find_equilibria(worths, buys, first.low, first.high),
        shouted=tape.shout_counts.sum(axis=1),
        revenue=np.round(revenue_in_ticks * tick, digits(tick)),
        early=early_periods(scenario.held_periods),
        buys=buys,
    )
    pairs = _find_gainful_pairs(worths, deals.count_last_units(), buys, tick)
    late_surplus = deals.sum_surplus_after(scenario.shout_limit // 2)
    return Runs(results, pairs, deals.find_first_losses(), late_surplus, first.most_units)


def _hold_auctions(
    scenario: MarketScenario, seats: Seats, claims: Values, seeds: Sequence[Seed], most_deals: int
) -> _Tape | None:
    """Hold all periods of all runs, with room for `most_deals` in a period. Return None without compiled traders."""
    traders = _compile_traders(scenario.sides, seats, seeds)
    if traders is None:
        return None

    buying, selling = scenario.sides
    rules = loops.Rules(
        quote_bid=traders.buying.quote,
        hear_bid=traders.buying.hear,
        quote_ask=traders.selling.quote,
        hear_ask=traders.selling.hear,
        is_shared=buying == selling,
        learns=buying.learns or selling.learns,
        clear=cast("ContinuousDoubleAuction", scenario.institution).clear,
        buys=seats.buys,
        low=seats.low,
        high=seats.high,
        most=scenario.shout_limit,
        block=BLOCK,
    )

    turns = _start_streams(seeds, Purpose.SCHEDULE, 1)
    deals = np.empty((len(seeds), scenario.held_periods, most_deals, loops.DEAL_FIELDS))
    counts = loops.markets(
        rules, traders.buyer_memories, traders.seller_memories, claims, turns, traders.coins, deals
    )
    shout_counts, deal_counts = np.moveaxis(counts, -1, 0)
    return _Tape(deals, deal_counts, shout_counts)


def _find_equilibria(worths: Values, buys: NDArray[np.bool_], low: float, high: float) -> Benchmark:
    """Return the competitive equilibrium of each run, for prices from `low` to `high`."""
    # missing units get a value or cost at which they never trade
    demand = np.sort(_pool_units(worths[:, buys], -inf))[:, ::-1]
    supply = np.sort(_pool_units(worths[:, ~buys], inf))
    lowest, highest, quantity, _, surplus = crossings(demand, supply, low, high)
    price = (lowest + highest) / 2

    # all periods have the same equilibrium, so their axis has length 1
    return Benchmark(
        due=all_dues(worths, buys, price)[:, None],
        price=price[:, None],
        quantity=quantity[:, None],
        surplus=surplus[:, None],
        greatest=surplus[:, None],
    )


def _find_gainful_pairs(
    worths: Values, traded: NDArray[np.intp], buys: NDArray[np.bool_], tick: float
) -> tuple[Pairs, Pairs]:
    """Return who could gain from a deal before and after a period. `traded` counts its units, (runs, n)."""
    first_units = worths[:, :, 0]
    next_units = np.take_along_axis(worths, traded[:, :, None], axis=2).squeeze(axis=2)
    return could_gain(first_units, buys, tick), could_gain(next_units, buys, tick)


def _draw_worths(
    valuation: Valuation, first: Schedules, buys: NDArray[np.bool_], seeds: Sequence[Seed]
) -> Values | None:
    """Return the values or costs of the units of each trader in the form of `padded`, (runs, n, u + 1).

    Return None if the runs differ in more than these numbers.
    """
    own = padded((*first.values, *first.costs))
    if not valuation.is_random:
        return np.repeat(own[None], len(seeds), axis=0)
    if type(valuation).draw is Valuation.draw:  # it cannot draw bare numbers, which is faster
        later = [valuation.build(seed.stream(Purpose.INITIAL)) for seed in seeds[1:]]
        return _stack_worths([first, *later])

    rng = np.random.default_rng(0)  # each stream replaces its state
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


def _stack_worths(markets: Sequence[Schedules]) -> Values | None:
    """Return the values or costs of several markets, (runs, n, u + 1); None if they differ in anything else."""
    if any(market.signals or market.shocks for market in markets):
        return None

    worths = [padded((*market.values, *market.costs)) for market in markets]
    shapes = {units.shape for units in worths}
    settings = {(market.buyers, market.low, market.high, market.most_units) for market in markets}
    return np.stack(worths) if len(shapes) == len(settings) == 1 else None


def _pool_units(worths: Values, missing: float) -> Values:
    """Return the values or costs of the units of all traders, (runs, units)."""
    return np.where(np.isnan(worths), missing, worths).reshape(len(worths), -1)


def _start_streams(seeds: Sequence[Seed], purpose: Purpose, most: int) -> NDArray[np.uint64]:
    """Return the streams of all runs for a purpose, from which loops can take `most` numbers at a time."""
    return begin([(seed.number, seed.replicate, purpose) for seed in seeds], most)


def _compile_traders(
    sides: tuple[Trader, Trader], seats: Seats, seeds: Sequence[Seed]
) -> _CompiledTraders | None:
    """Return the traders at the start of each run; None if the compiled loop cannot run their strategies."""
    buying, selling = sides
    draws_at_a_time = 2 * seats.n if buying.learns or selling.learns else 1  # see `Form.hear`

    forms: list[Any] = []  # of both sides, for each run
    coins: Any = []
    for seed in seeds:
        rng = seed.stream(Purpose.COIN)
        buyer_mind: Any = buying.mind(seats, rng)
        seller_mind: Any = buyer_mind if selling == buying else selling.mind(seats, rng)
        minds = buyer_mind, seller_mind
        forms.append([mind.form() if hasattr(mind, "form") else None for mind in minds])
        if None in forms[-1] or any(map(follows_periods, minds)):
            return None

        if minds == sides:  # a strategy without a state is its own mind, and is the same in all runs
            forms *= len(seeds)
            coins = _start_streams(seeds, Purpose.COIN, draws_at_a_time)
            break
        coins.append(read(rng, draws_at_a_time))

    buyer_forms, seller_forms = zip(*forms, strict=True)
    return _CompiledTraders(
        buying=buyer_forms[0],
        selling=seller_forms[0],
        buyer_memories=np.stack([form.memory for form in buyer_forms]),
        seller_memories=np.stack([form.memory for form in seller_forms]),
        coins=np.asarray(coins),
    )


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

    def __init__(self, tape: _Tape, worths: Values, buys: NDArray[np.bool_], tick: float) -> None:
        runs, periods, most_deals, _ = tape.deals.shape
        self._shape = runs, periods, len(buys)
        self._buys = buys
        self._tick = tick

        is_made = np.arange(most_deals) < tape.deal_counts[:, :, None]
        self.run, self.period, _ = np.nonzero(is_made)
        taker, maker, self.ticks, self._shout, taker_unit, maker_unit = tape.deals[is_made].T
        taker_buys = buys[taker.astype(np.intp)]
        self.parties = np.where(taker_buys, [taker, maker], [maker, taker]).astype(np.intp)
        self.units = np.where(taker_buys, [taker_unit, maker_unit], [maker_unit, taker_unit]).astype(np.intp)

        # Single runs use Python's `round`, which can differ from numpy's. It is slow, so each price is rounded once.
        distinct, places = np.unique(self.ticks, return_inverse=True)
        decimals = digits(tick)
        amounts = np.array([round(price * tick, decimals) for price in distinct.tolist()])
        self.paid = amounts[places]

        values, costs = worths[self.run, self.parties, self.units]
        self.gains = np.stack([values - self.paid, self.paid - costs])
        self._surplus = values - costs

    def sum_surplus_after(self, shout: int) -> Values:
        """Return the surplus of the deals that came after this shout of their period, (runs,)."""
        runs, _, _ = self._shape
        late = np.where(self._shout > shout, self._surplus, 0.0)
        return np.bincount(self.run, weights=late, minlength=runs).astype(np.float64)

    def are_valid(
        self, claims: Values, price_range: tuple[float, float], sides: tuple[Trader, Trader]
    ) -> bool:
        """Return whether all deals have the property `validity` of `judge.PROPERTIES`."""
        buyer, seller = self.parties
        highest, lowest = claims[self.run, self.parties, self.units]  # NaN if a party had no units left
        valid = self._buys[buyer] & ~self._buys[seller] & ~np.isnan(highest) & ~np.isnan(lowest)

        low, high = price_range
        valid &= (self.ticks >= low) & (self.ticks <= high)

        buying, selling = sides
        if buying.is_constrained:
            valid &= self.ticks <= highest
        if selling.is_constrained:
            valid &= self.ticks >= lowest
        return bool(valid.all())

    def accumulate_gains(self) -> Values:
        """Return the total gain of each trader at the end of each period, (runs, periods, n)."""
        runs, periods, n = self._shape
        gained = np.empty(self._shape)
        total = np.zeros((runs, n))
        for period in range(periods):
            now = self.period == period
            np.add.at(total, (self.run[now], self.parties[:, now]), self.gains[:, now])
            gained[:, period] = total
        return gained

    def count_last_units(self) -> NDArray[np.intp]:
        """Return the number of units that each trader traded in the last period, (runs, n)."""
        runs, periods, n = self._shape
        traded = np.zeros((runs, n), dtype=np.intp)
        now = self.period == periods - 1
        np.add.at(traded, (self.run[now], self.parties[:, now]), 1)
        return traded

    def find_first_losses(self) -> dict[int, tuple[int, int]]:
        """Return, for each run with losses, the period and the node of the first trader that made a loss."""
        lost = -self.gains > ROUNDING * self._tick
        found: dict[int, tuple[int, int]] = {}
        for deal in np.flatnonzero(lost.any(axis=0)).tolist():
            side = int(lost[:, deal].argmax())
            found.setdefault(int(self.run[deal]), (int(self.period[deal]) + 1, int(self.parties[side, deal])))
        return found
