"""The session of a market: everything that an institution needs to hold a trading period.

**State.** Each trader has a list of units, which it trades in order. The *worth* of a unit is its true value or cost,
in money. Its *claim* is the value or cost on which the trader acts; a signal, a tax or a lie can make the two differ.
The claim of the next unit is the trader's *limit* price. Claims and prices are counted in *ticks*, the smallest
difference between two prices. Each part of the state has its own class:

- `Inventory` has the units that are left, and the limit prices.
- `Floor` knows who can deal with whom, and which price each listener hears.
- `BackOffice` finds out who breaks a deal, settles it in the `Accounts`, and records it.
- `TraderPopulation` has the strategies, and what they have learned.

`Session` inherits the first three, so that an institution needs only one object. It connects them with the strategies.

**One step** of `Market` is one trading period:

1. `open` gives all traders their units again. A `Community`, if there is one, then decides who refuses whom.
2. `Institution.trade` asks traders for bids and asks (`prices`), which are also called *shouts*. It passes them on
   (`tell` or `seal`), lets listeners learn from them (`announce`), and matches buyers with sellers (`deal`).
3. The community collects accusations, and `close` reports the gains to the strategies.

**Invariants.** Money moves in whole ticks, so the balances of the traders, the taxes and the fines sum to exactly zero.
A deal uses up one unit of both traders, even if it is broken. Prices follow from claims, and gains from worths. The
order of traders, the strategies, the conduct and the accidents have separate streams of random numbers.

**New rules.** A rule for matching or pricing is a file in `institutions/`, and a bidding strategy is a file in
`agents/market/traders/`. An intervention must work in every institution, so the session applies it: the tax in `endow`
and `Accounts.settle`, and the ceiling, the floor and the reserve price in `prices` and `price`. Compiled loops skip
these methods, so `choose_loops` and `batch.can_run_together` must exclude markets with a new intervention.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import chain
from math import nan
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Claims, Conduct
from ...agents.conducts._several import claims_of
from ...agents.market.stream import read, write
from ...agents.market.traders import Form, Seats, Shout, Trader
from ...core.compiled import choose
from ...core.errors import InputError
from ...core.loop_cache import Loops
from ...core.named_tuples import new_tuple
from ...core.parameters import has_own_code
from ..deals.deal import Catch
from ..networks.network import Network
from ..seeds import Purpose, Seed
from .back_office import BackOffice, Match
from .briefing import MarketBriefing
from .interventions import Interventions, control_price
from .inventory import Amounts
from .minds import TraderPopulation, list_local_loops
from .order_book import LocalBook, OrderBook
from .ticks import limits
lazy from . import loops

__all__ = ["BLOCK", "Session", "choose_lure", "does_conduct_fit_public_loop"]

Values = NDArray[np.float64]

BLOCK = 1024
"""Number of shouts that are drawn together in a continuous double auction if no trader learns from them."""


def does_conduct_fit_public_loop(conduct: Conduct) -> bool:
    """Return whether the loop of a public market can trade for traitors with a conduct, such as `bluff` or `breach`.

    Such traitors may lie about their units before a period, and break their deals. A broken deal uses up the same
    units as an honoured one, so it can be found after the loop.
    """
    return not (conduct.quotes or conduct.schemes or conduct.needs_briefing or has_own_code(conduct))


def choose_lure(buys: Any, low: float, high: float) -> Any:
    """Return the best price for the other side: for an array of traders, or for one trader in compiled loops."""
    return choose(buys, high, low + 0.0)  # 0, and not -0


class Endowment(NamedTuple):
    """The units of all traders in one period. `Inventory` describes the fields."""

    worths: Amounts
    claims: Amounts


class Session(BackOffice):
    """The session of a market. It also has the attributes and the methods of `Inventory`, `Floor` and `BackOffice`.

    Parameters
    ----------
    network
        The network of traders. Buyers and sellers who are neighbours can deal with each other.
    public
        True if all traders see all quotes, False if only neighbours do.
    worths
        For each trader, the values of its units (buyers) or their costs (sellers), in the order in which it trades
        them.
    buys
        True for buyers, False for sellers, (n,).
    prices
        The lowest and the highest permitted price, and the tick.
    traders
        The strategies of buyers and of sellers, and any further strategies.
    traitors, conduct
        The nodes of the traitors, and their behaviour.
    shouts
        Maximum number of shouts (prices that traders name) in a period, for institutions with such a limit.
    seed
        Source of all random numbers of the session.
    catch
        Function that is called when a traitor is caught, with its node and the way in which it was caught.
    signals
        What each trader knows of its `worths`, in their form. By default, traders know them exactly.
    types
        For each trader, the index of its strategy in `traders`, (n,). By default, each side has one strategy.
    interventions
        The ceiling, the floor, the tax and the reserve price.
    wording, details, pricing, periods, reputation
        What language models are told: the rules of the institution, the number of periods, and the reputation system.
    escrow, accidents
        Whether a broken deal moves nothing, and the probability that a trader fails in a deal by accident.

    Attributes
    ----------
    population : TraderPopulation
    history : list of Endowment
        The units of each period so far.
    ranges : list
        `reserve` and `high` of each period so far.
    shouted : int
        Number of shouts so far.
    book : OrderBook, LocalBook, dict or None
        The standing quotes, for language models. A dict has the asks of each seller by listener.
    last_shout : int
        The value of `shouted` at which the period ends; 0 if the institution has no such limit.
    sellers : list of int
        The nodes of the sellers, ascending.
    turns : numpy.random.Generator
        Random numbers for the order of traders.
    lured : set
        The traitors that have ever quoted the best price for the other side.
    steered : set
        The traders whose prices were ever submitted from outside.
    """

    def __init__(
        self,
        network: Network,
        public: bool,
        worths: Amounts,
        buys: NDArray[np.bool_],
        prices: tuple[float, float, float],
        traders: Sequence[Trader],
        traitors: NDArray[np.intp],
        conduct: Conduct,
        shouts: int,
        seed: Seed,
        catch: Callable[[int, Catch], None],
        signals: Amounts = (),
        types: NDArray[np.intp] | None = None,
        interventions: Interventions | None = None,
        wording: str = "",
        periods: int = 1,
        *,
        escrow: bool = True,
        accidents: float = 0.0,
        reputation: str = "",
        details: str = "",
        pricing: str = "",
    ) -> None:
        self.turns = seed.stream(Purpose.SCHEDULE)
        self._strategy_rng = seed.stream(Purpose.COIN)
        super().__init__(
            network,
            public=public,
            buys=buys,
            prices=prices,
            interventions=interventions or Interventions(),
            traitors=traitors,
            conduct=conduct,
            lies=seed.stream(Purpose.CONDUCT),
            catch=catch,
        )
        self._open_accounts(seed, escrow=escrow, accidents=accidents)
        self._has_price_controls = self.interventions.controls_prices
        self._buys: list[bool] = buys.tolist()  # a list is faster for single traders
        self.sellers: list[int] = np.flatnonzero(~buys).tolist()

        self._briefing = None
        if conduct.needs_briefing or any(trader.needs_briefing for trader in traders):
            self._briefing = MarketBriefing(
                self, wording, periods, self._conduct_rng, bool(signals), reputation, details, pricing
            )

        if types is None:
            types = np.where(buys, 0, 1)
        # minds last for all periods, so they must be ready for a crash that begins later
        is_always_public = public and not (self._traitors and conduct.quotes)
        seats = Seats(buys, self.low, self.high, is_always_public, self.tick, self._briefing)
        self._everybody = slice(None) if is_always_public else np.arange(len(buys))
        self.population = TraderPopulation(traders, types, seats, self._strategy_rng)
        self.learns = self.population.learns

        self.shouts = shouts
        self.shouted = self.last_shout = self._middle_shout = 0
        self.book: OrderBook | LocalBook | dict[int, Mapping[int, float]] | None = None
        self.history: list[Endowment] = []
        self.ranges: list[tuple[float, float]] = []

        # These traders do not quote the prices of their strategies.
        self._luring: Sequence[int] = ()
        self.lured: set[int] = set()
        self._submitted: dict[int, Sequence[float]] = {}
        self.steered: set[int] = set()

        self.endow(worths, signals)

    # Periods ------------------------------------------------------------------------------------

    @property
    def luring(self) -> Sequence[int]:
        """The traitors that name the best price for the other side in this period."""
        return self._luring

    def lure(self, traitors: Sequence[int]) -> None:
        """Let these traitors, and no others, name the price that is best for the other side."""
        self._luring = traitors
        self.lured.update(traitors)

    def submit(self, prices: Mapping[int, Sequence[float]]) -> None:
        """Let traders name these prices in this period, one for each unit, in ticks. Their minds are not asked."""
        self._submitted.update(prices)
        self.steered.update(prices)

    def widen(self, low: float, high: float) -> None:
        """Permit the prices from `low` to `high`, in money, from the next period on. They include the earlier ones."""
        if (low, high) != self._valuation_range:
            self._set_price_range(low, high)
            self.population.widen_range(self.low, self.high)

    def endow(self, worths: Amounts, signals: Amounts = ()) -> None:
        """Give the traders the units that they have from the next period on, and find their claims."""
        claimed = [list(units) for units in signals or worths]
        if self._traitors:
            self._falsify_claims(claimed)

        unit_counts = [*map(len, claimed)]
        is_demand = np.repeat(self.buys, unit_counts)  # (units,)
        amounts = np.fromiter(chain(*claimed), float)
        claims = limits(amounts[:, None], is_demand, self.tick)[:, 0]
        claims[~is_demand] += self.accounts.tax  # a seller must recover the tax from the price
        self._set_units(worths, claims, unit_counts)

    def _falsify_claims(self, claimed: list[list[float]]) -> None:
        """Replace the values or costs of the traitors, in money, with those that their conduct claims."""
        traitors = sorted(self._traitors)
        owners = [node for node in traitors for _ in claimed[node]]
        truth = np.array([worth for node in traitors for worth in claimed[node]])
        low, high = (np.full(len(owners), bound) for bound in self._valuation_range)
        request = Claims(truth, self.buys[owners], low, high)

        if self._briefing is None or not self._conduct.defines("claim_by"):
            lies = claims_of(self._conduct, owners, request)
        else:
            lies = self._conduct.claim_by(np.array(owners), request, self._briefing)

        remaining = iter(lies.tolist())
        for node in traitors:
            claimed[node] = [next(remaining) for _ in claimed[node]]

    def open(self) -> None:
        """Start a period, in which all traders have all their units again."""
        self.period += 1
        self._note_liars()
        self._middle_shout = self.shouted + self.shouts // 2
        self.history.append(new_tuple(Endowment, (self.worths, self.claims)))
        self.ranges.append((self.reserve, self.high))

        self._restock_units()
        self._prepare_settlement()
        self.population.begin_period(self.period)

    def close(self) -> None:
        """End a period, and report it to the minds."""
        self._submitted.clear()
        self.population.end_period(self.period, self.accounts.latest, self._own_deals)

    def forget(self) -> None:
        """Delete the deals, the payments and the history so far."""
        for records in (self.deals, self.history, self.ranges, self.payments, self.broken_by, self.lost):
            records.clear()

    # Quotes -------------------------------------------------------------------------------------

    @property
    def strategy_rng(self) -> np.random.Generator:
        """The random numbers of the strategies."""
        return self._strategy_rng

    def luck(self, number: int) -> Values:
        """Return uniform random numbers, one for each request for a price."""
        return self._strategy_rng.random(number)

    def prices(
        self, parties: NDArray[np.intp], luck: Values | None = None, limits: Values | None = None
    ) -> Values:
        """Return the prices that m traders name, in ticks, (m,); NaN if a trader names no price."""
        luck = self.luck(len(parties)) if luck is None else luck
        limits = self.limits[parties] if limits is None else limits
        if self._submitted:
            prices = self._merge_submitted_prices(parties, limits, luck)
        else:
            prices = self.population.prices(parties, limits, luck)
        if self._luring:
            prices = self._insert_lures(parties, limits, prices)

        if self.reserve > self.low:  # a reserve price binds only the sellers
            prices = np.where(self.buys[parties], prices, np.maximum(prices, self.reserve))
        if not (self._has_price_controls or self._submitted):
            return prices
        controlled: Values = control_price(prices, self.buys[parties], self.low, self.high)
        return controlled

    def _merge_submitted_prices(self, parties: NDArray[np.intp], limits: Values, luck: Values) -> Values:
        """Return the prices that were submitted from outside, and ask the strategies for the others."""
        # a trader that occurs several times gets the prices of its successive units
        unused = {node: iter(given[self._units_traded[node] :]) for node, given in self._submitted.items()}
        nodes = parties.tolist()
        prices = np.array([next(unused[node], np.nan) if node in unused else np.nan for node in nodes])

        is_asked = np.array([node not in unused for node in nodes], dtype=bool)
        prices[is_asked] = self.population.prices(parties[is_asked], limits[is_asked], luck[is_asked])
        return prices

    def _insert_lures(self, parties: NDArray[np.intp], limits: Values, prices: Values) -> Values:
        """Return the prices, with the best price for the other side wherever a luring traitor has a unit left."""
        is_luring = np.zeros(len(self.buys), dtype=bool)
        is_luring[self._luring] = True
        best = choose_lure(self.buys[parties], self.low, self.high)
        return np.where(is_luring[parties] & ~np.isnan(limits), best, prices)

    def price(self, node: int) -> float:
        """Return the price that one trader names."""
        if self._luring or self._has_price_controls or self._submitted:
            return float(self.prices(np.array([node]))[0])

        # This is a shortcut for `prices`, whose arrays are slow for a single trader.
        price = self.population.price(node, self.limits.item(node), self._strategy_rng.random())
        if self.reserve > self.low and price < self.reserve and not self._buys[node]:
            return self.reserve
        return price

    def shuffled(self, nodes: Sequence[int]) -> list[int]:
        """Return some traders in random order."""
        order = list(nodes)
        if len(order) > 1:
            self.turns.shuffle(order)
        return order

    def announce(self, node: int, price: float) -> None:
        """Let the traders who hear a standing quote learn from it."""
        if not self.population.listen or price != price:  # NaN: no quote
            return

        hearers: Any = self._everybody
        heard: Any = price
        if self.is_whispered:
            quotes = self._latest_quotes[node]
            if not quotes or node in self.excluded:
                return
            hearers = np.array(list(quotes))
            heard = np.array(list(quotes.values()))
        self.population.hear(Shout(node, self._buys[node], heard, False, hearers, self.limits))

    # Deals --------------------------------------------------------------------------------------

    def deal(
        self, one: int, other: int, price: float, *, makers: Sequence[int], at: int | None = None
    ) -> None:
        """Make a deal between a buyer and a seller for one unit. It is settled or breached immediately.

        After a breach, neither party can trade this unit with another party in the same period.

        Parameters
        ----------
        one, other
            A buyer and a seller, in any order.
        price
            Price in ticks.
        makers
            The traders who quoted the price: one or both. If only one did, the other trader accepted the price.
        at
            Number of the shout that led to the deal; None means the latest shout.
        """
        is_broken = self.complete_deal(one, other, price, at=self.shouted if at is None else at)
        if self.population.listen:
            hearers: Any = self._everybody
            if self.is_whispered:
                hearers = np.unique(self.hearers[one] + self.hearers[other])
            for maker in makers:
                shout = Shout(maker, self._buys[maker], price, True, hearers, self.limits, is_broken)
                self.population.hear(shout)

    def complete_deal(self, one: int, other: int, price: float, *, at: int) -> bool:
        """Make a `deal` without telling the strategies, and return whether it was broken."""
        buyer, seller = self._put_buyer_first(one, other)
        has_refusals = self.reach is not self.opposite
        if has_refusals and seller not in self.reach[buyer]:
            raise InputError(
                f"the institution made a deal between the traders {buyer} and {seller}, who do not deal with each "
                "other",
                "choose partners from session.reach, or use reputation=none",
            )

        broken = self._find_defaulters(buyer, seller, price) if self.can_fail else ()
        self._settle_deal(buyer, seller, price, at, broken)

        for node in (buyer, seller):
            units = self.claims[node]
            traded = self._units_traded[node]
            self.limits[node] = units[traded] if traded < len(units) else nan
        self._active = None
        return bool(broken)

    def deal_all(self, matches: Iterable[Match]) -> None:
        """Make a `deal` for each buyer, seller and price in ticks. Both traders have quoted the price."""
        is_observed = self.population.listen or self.population.take_reports
        if self.can_fail or is_observed or self.reach is not self.opposite:
            for buyer, seller, price in matches:
                self.deal(buyer, seller, price, makers=(buyer, seller))
        else:
            self._settle_safe_deals(matches)

    def _put_buyer_first(self, one: int, other: int) -> tuple[int, int]:
        """Return the buyer and the seller of a deal."""
        return (one, other) if self._buys[one] else (other, one)

    # Compiled loops -----------------------------------------------------------------------------

    def choose_loops(self) -> list[Loops]:
        """Return the compiled loops that a period of the continuous double auction needs; none if no loop fits."""
        population = self.population
        if self._fits_public_loop():
            return population.needed_loops

        is_briefed = self._briefing is not None  # a language model reads the order book
        if is_briefed or self.reserve > self.low or not population.is_built_in:
            return []
        return list_local_loops(
            population.needed_loops,
            traders=len(self.buys),
            minds=len(population.all),
            is_whispered=self.is_whispered,
            learns=self.learns,
        )

    def _fits_public_loop(self) -> bool:
        """Return whether all traders quote the prices of their strategies to all, and nobody needs single shouts."""
        if self.is_whispered or self._has_price_controls or self.offers is not None:
            return False
        return self.population.fits_public_loop and (not self.can_fail or self._can_find_breaches_later())

    def _can_find_breaches_later(self) -> bool:
        """Return whether nobody would react to a broken deal in its period. A user's mind may read `Shout.broken`."""
        does_conduct_fit = not self._traitors or does_conduct_fit_public_loop(self._conduct)
        return self.population.is_built_in and self.keeps is None and does_conduct_fit

    def compile_strategies(self) -> tuple[Form, Form] | None:
        """Return the two compiled forms that the loop of `choose_loops` needs; None if no loop can run the minds."""
        needed_loops = self.choose_loops()
        if Loops.LOCAL_MARKETS in needed_loops:
            return self.population.compile_first_and_last()
        return self.population.compile_strategies() if needed_loops else None

    def run_compiled_period(self, forms: tuple[Form, Form], *, clear: bool) -> None:
        """Run a period of the continuous double auction in the loop of a public market. See `loops.period`."""
        buying, selling = forms
        rules = loops.Rules(
            quote_bid=buying.quote,
            hear_bid=buying.hear,
            quote_ask=selling.quote,
            hear_ask=selling.hear,
            is_shared=len(self.population.all) == 1,
            learns=self.learns,
            clear=clear,
            buys=self.buys,
            low=self.low,
            high=self.high,
            most=self.shouts,
            block=BLOCK,
        )
        claims = self._padded_claims
        deals = np.empty((claims.size, loops.DEAL_FIELDS))

        # The loop draws from copies of the generators, which must then continue where it has stopped.
        turns = read(self.turns, 1)
        coins = read(self._strategy_rng, 2 * len(self.buys))  # see `Form.hear`
        shouts, deal_count, *memories = loops.period(
            rules, buying.memory, selling.memory, claims, turns, coins, deals
        )
        write(turns, self.turns)
        write(coins, self._strategy_rng)
        self.population.restore_memories(memories)

        for taker, maker, price, shout, *_ in deals[:deal_count].tolist():
            buyer, seller = self._put_buyer_first(int(taker), int(maker))
            broken = self._find_defaulters(buyer, seller, price) if self.can_fail else ()
            self._settle_deal(buyer, seller, price, self.shouted + int(shout), broken)
        self.shouted += shouts
        self.limits = claims[np.arange(len(self.buys)), self._units_traded]
        self._active = None
