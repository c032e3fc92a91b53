"""The session of a market: it connects traders, knows the value of each trader's next unit, and records the deals.

Institutions use a session to ask traders for prices, to pass these prices to other traders, and to make deals. A tick
is the smallest difference between two prices. Prices are whole numbers of ticks, so sums of money are exact. The
conduct of a traitor determines the prices that it quotes to each listener, and whether it honours a deal. In all other
respects, traitors act like honest traders with the values that they claim.

The session also applies the interventions, so that they work in every institution. A tax raises the limits of the
sellers. A ceiling and a floor narrow the permitted prices. A reserve price raises the asks that are lower.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property
from itertools import chain, islice
from math import nan
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Claims, Conduct
from ...agents.conducts._several import Several, claims_of
from ...agents.market.stream import read, write
from ...agents.market.traders import Form, OwnDeal, Seats, Shout, Trader
from ...core.errors import InputError
from ..deals.deal import Catch, Deal, Ending, new_tuple
from ..networks.network import Network
from ..seeds import Purpose, Seed
from . import floor
from .accounts import Accounts, Payment
from .briefing import MarketBriefing
from .interventions import Interventions
from .minds import Minds
from .order_book import LocalBook, OrderBook
from .ticks import limits, padded

__all__ = ["BLOCK", "Session"]

Values = NDArray[np.float64]
Amounts = Sequence[Sequence[float]]  # one for each unit of each trader
Match = tuple[int, int, float]  # a buyer, a seller and their price in ticks

BLOCK = 1024
"""Number of shouts that are drawn together in a continuous double auction if no trader learns from them."""


class Session(floor.Floor):
    """The session of a market. It also has the attributes and the methods of `Floor`.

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
    claims : list of lists
        The claimed value or cost of each unit, in ticks, in the order of `worths`. Costs include the tax.
    history : list
        `worths` and `claims` of each period so far.
    ranges : list
        `reserve` and `high` of each period so far.
    accounts : Accounts
        Its `money`, `goods`, `gains` and `payments` are also attributes of the session.
    deals : list of Deal
    shouted : int
        Number of shouts so far.
    book : OrderBook, LocalBook, dict or None
        The standing quotes, for language models. A dict has the asks of each seller by listener.
    last_shout : int
        The value of `shouted` at which the period ends; 0 if the institution has no such limit.
    can_fail : bool
        Whether traitors or accidents can break a deal.
    sellers : list of int
        The nodes of the sellers, ascending.
    turns : numpy.random.Generator
        Random numbers for the order of traders.
    broken_by, lost : dict
        By the index of a broken deal: the nodes that broke it, and without escrow what its only victim lost.
    lured : set
        The traitors that have ever quoted the best price for the other side.
    steered : set
        The traders whose prices were ever submitted from outside.
    keeps : function or None
        It replaces the conduct's `honours`, and gets the traitor, its partner, the price and a random number.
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
        self.turns, self._coins, lies = map(seed.stream, (Purpose.SCHEDULE, Purpose.COIN, Purpose.CONDUCT))
        super().__init__(
            network, public, buys, prices, interventions or Interventions(), traitors, conduct, lies, catch
        )
        self.shouts = shouts
        self._is_controlled = self.interventions.controls_prices
        self._buys: list[bool] = buys.tolist()  # a list is faster for single traders
        self.sellers: list[int] = np.flatnonzero(~buys).tolist()
        self.accounts = accounts = Accounts(len(buys), self.tick, round(self.interventions.tax / self.tick))
        self.money = accounts.money
        self.goods = accounts.goods
        self.gains = accounts.gains
        self.payments = accounts.payments
        self._briefing = None
        if conduct.needs_briefing or any(trader.needs_briefing for trader in traders):
            self._briefing = MarketBriefing(
                self, wording, periods, self._lies, bool(signals), reputation, details, pricing
            )
        seats = Seats(buys, self.low, self.high, not self.is_whispered, self.tick, self._briefing)
        self.minds = Minds(traders, np.where(buys, 0, 1) if types is None else types, seats, self._coins)
        self.learns = self.minds.learns
        self.deals: list[Deal] = []
        self.history: list[tuple[Amounts, Amounts]] = []
        self.ranges: list[tuple[float, float]] = []
        self.shouted = self.last_shout = 0
        self.book: OrderBook | LocalBook | dict[int, Mapping[int, float]] | None = None
        self.can_fail = bool(len(traitors) or accidents)
        self._able: tuple[NDArray[np.intp], bool] | None = np.arange(0), False  # None if it is out of date
        self.escrow = escrow
        self.accidents = accidents
        self._mishaps = seed.stream(Purpose.MODEL) if accidents else None
        self.broken_by: dict[int, tuple[int, ...]] = {}
        self.lost: dict[int, float] = {}
        self.keeps: Callable[[int, int, float, float], bool] | None = None
        self._lures: Sequence[int] = ()
        self.lured: set[int] = set()
        self.steered: set[int] = set()
        self._submitted: dict[int, Sequence[float]] = {}
        self.endow(worths, signals)

    def lure(self, traitors: Sequence[int]) -> None:
        """Let these traitors, and no others, name the price that is best for the other side."""
        self._lures = traitors
        self.lured.update(traitors)

    def submit(self, prices: Mapping[int, Sequence[float]]) -> None:
        """Let traders name these prices in this period, one for each unit, in ticks. Their minds are not asked."""
        self._submitted.update(prices)
        self.steered.update(prices)

    def widen(self, low: float, high: float) -> None:
        """Permit the prices from `low` to `high`, in money, from the next period on. They include the earlier ones."""
        if (low, high) != self._believed:
            self._permit(low, high)
            self.minds.widen(self.low, self.high)

    def endow(self, worths: Amounts, signals: Amounts = ()) -> None:
        """Give the traders the units that they have from the next period on, and find their claims."""
        claimed = [list(units) for units in signals or worths]
        traitors = sorted(self._traitors)
        owners = [node for node in traitors for _ in claimed[node]]
        if owners:
            low, high = (np.full(len(owners), bound) for bound in self._believed)
            truth = np.array([worth for node in traitors for worth in claimed[node]])
            asked = Claims(truth, self.buys[owners], low, high)
            if self._briefing is None or isinstance(self._conduct, Several):
                claims = iter(claims_of(self._conduct, owners, asked).tolist())
            else:
                claims = iter(self._conduct.claim_by(np.array(owners), asked, self._briefing).tolist())
            for node in traitors:
                claimed[node] = [next(claims) for _ in claimed[node]]
        counts = [*map(len, claimed)]
        buys = np.repeat(self.buys, counts)
        ticks = limits(np.fromiter(chain(*claimed), float)[:, None], buys, self.tick)[:, 0]
        ticks[~buys] += self.accounts.tax
        flat = iter(ticks.tolist())
        self.worths = worths
        self.claims: list[list[float]] = [[*islice(flat, count)] for count in counts]
        self._orders = np.repeat(np.arange(len(counts)), counts), ticks
        self._firsts = np.array([units[0] for units in self.claims])
        vars(self).pop("_units", None)

    @cached_property
    def _units(self) -> Values:
        """The claims in the form of `padded`. This matrix is large if one of many traders has many units."""
        return padded(self.claims)

    def open(self) -> None:
        """Start a period, in which all traders have all their units again."""
        self.period += 1
        self.history.append((self.worths, self.claims))
        self.ranges.append((self.reserve, self.high))
        self._traded = [0] * len(self._buys)
        self.limits = self._firsts.copy()
        if self._mishaps is not None:
            # one number for each unit, so that the accidents do not depend on the deals
            self._fails = self._mishaps.random(self._units.shape) < self.accidents
        self._able = None
        self._own_deals: list[OwnDeal] = []
        self.accounts.open()
        self.minds.begin(self.period)

    def close(self) -> None:
        """End a period, and report it to the minds."""
        self._submitted.clear()
        self.minds.end(self.period, self.accounts.latest, self._own_deals)

    def forget(self) -> None:
        """Delete the deals, the payments and the history so far."""
        for records in (self.deals, self.history, self.ranges, self.payments, self.broken_by, self.lost):
            records.clear()

    @property
    def able(self) -> NDArray[np.intp]:
        """The traders with units left, ascending."""
        return self._find_able()[0]

    @property
    def is_open(self) -> bool:
        """Whether at least one buyer and one seller have units left."""
        return self._find_able()[1]

    def _find_able(self) -> tuple[NDArray[np.intp], bool]:
        """Return `able` and `is_open`. Only a deal changes them, and most institutions never ask for them."""
        if self._able is None:
            able = np.flatnonzero(~np.isnan(self.limits))
            buys = self.buys[able]
            self._able = able, bool(buys.any() and not buys.all())
        return self._able

    def left(self, node: int) -> list[float]:
        """Return the claimed values or costs of a trader's remaining units, in ticks."""
        return self.claims[node][self._traded[node] :]

    def all_left(self) -> tuple[NDArray[np.intp], Values]:
        """Return the owner and the claim of each remaining unit, in the order of the traders and of `left`."""
        owners, claims = self._orders
        if not any(self._traded):
            return owners.copy(), claims.copy()
        is_left = np.arange(len(owners)) - owners.searchsorted(owners) >= np.array(self._traded)[owners]
        return owners[is_left], claims[is_left]

    def has_units(self, node: int) -> bool:
        """Return whether a trader has units left. Unlike `left`, this copies nothing."""
        return self._traded[node] < len(self.claims[node])

    # Quotes -------------------------------------------------------------------------------------

    def luck(self, number: int) -> Values:
        """Return uniform random numbers, one for each request for a price."""
        return self._coins.random(number)

    def prices(
        self, parties: NDArray[np.intp], luck: Values | None = None, limits: Values | None = None
    ) -> Values:
        """Return the prices that m traders name, in ticks, (m,); NaN if a trader names no price."""
        luck = self.luck(len(parties)) if luck is None else luck
        limits = self.limits[parties] if limits is None else limits
        if self._submitted:
            units = {node: iter(given[self._traded[node] :]) for node, given in self._submitted.items()}
            nodes = parties.tolist()
            prices = np.array([next(units[node], np.nan) if node in units else np.nan for node in nodes])
            asked = np.array([node not in units for node in nodes], dtype=bool)
            prices[asked] = self.minds.prices(parties[asked], limits[asked], luck[asked])
        else:
            prices = self.minds.prices(parties, limits, luck)
        if self._lures:
            lures = np.zeros(len(self.buys), dtype=bool)
            lures[self._lures] = True
            best = np.where(self.buys[parties], self.high, self.low + 0.0)  # 0, and not -0
            prices = np.where(lures[parties] & ~np.isnan(limits), best, prices)
        if self.reserve > self.low:
            prices = np.where(self.buys[parties], prices, np.maximum(prices, self.reserve))
        if not (self._is_controlled or self._submitted):
            return prices
        # a bid above the ceiling becomes a bid at the ceiling, but an ask above the ceiling is withdrawn
        prices = np.where(self.buys[parties], np.minimum(prices, self.high), np.maximum(prices, self.low))
        return np.where((prices >= self.low) & (prices <= self.high), prices, np.nan)

    def price(self, node: int) -> float:
        """Return the price that one trader names."""
        if self._lures or self._is_controlled or self._submitted:
            return float(self.prices(np.array([node]))[0])
        price = self.minds.price(node, self.limits.item(node), self._coins.random())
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
        if not self.minds.listen or price != price:
            return
        hearers: Any = slice(None)
        heard: Any = price
        if self.is_whispered:
            quotes = self._told[node]
            if not quotes:
                return
            hearers = np.array(list(quotes))
            heard = np.array(list(quotes.values()))
        self.minds.hear(Shout(node, self._buys[node], heard, False, hearers, self.limits))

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
        buyer, seller = self._sides(one, other)
        if self.reach is not self.opposite and seller not in self.reach[buyer]:
            raise InputError(
                f"the institution made a deal between the traders {buyer} and {seller}, who do not deal with each "
                "other; choose partners from session.reach, or use reputation=none"
            )
        broken = []
        if self._traitors or self.accidents:
            for node, partner in ((buyer, seller), (seller, buyer)):
                is_refused = self._breaches(node, partner, price)
                if is_refused or (self.accidents and self._fails[node, self._traded[node]]):
                    broken.append(node)
        self._record(buyer, seller, price, self.shouted if at is None else at, broken)
        for node in (buyer, seller):
            units = self.claims[node]
            traded = self._traded[node]
            self.limits[node] = units[traded] if traded < len(units) else nan
        self._able = None
        if self.minds.listen:
            hearers: Any = slice(None)
            if self.is_whispered:
                hearers = np.unique(self._hearers[buyer] + self._hearers[seller])
            for maker in makers:
                shout = Shout(maker, self._buys[maker], price, True, hearers, self.limits, bool(broken))
                self.minds.hear(shout)

    def deal_all(self, matches: Iterable[Match]) -> None:
        """Make a `deal` for each buyer, seller and price in ticks. Both traders have quoted the price."""
        if self.can_fail or self.minds.listen or self.minds.take_reports or self.reach is not self.opposite:
            for buyer, seller, price in matches:
                self.deal(buyer, seller, price, makers=(buyer, seller))
        else:
            self._record_kept(matches)

    def _record_kept(self, matches: Iterable[Match]) -> None:
        """Settle and record deals that nobody can break, and that no mind hears of."""
        worths, traded, settle, agreed = self.worths, self._traded, self.accounts.settle, Ending.AGREED
        for buyer, seller, price in matches:
            paid = settle(buyer, seller, price, worths[buyer][traded[buyer]], worths[seller][traded[seller]])
            self.deals.append(new_tuple(Deal, ((buyer, seller), paid, self.shouted, agreed)))
            for node in (buyer, seller):
                units, place = self.claims[node], traded[node] + 1
                traded[node], self.limits[node] = place, units[place] if place < len(units) else nan
        self._able = None

    def pay(self, buyer: int, seller: int, price: float) -> None:
        """Let a buyer pay a number of ticks to a seller without getting a unit, as in an all-pay auction."""
        if not (price and self._breaches(buyer, seller, price, gets_unit=False)):
            self.accounts.pay(Payment(self.period, buyer, seller, int(price)))

    def _breaches(self, node: int, partner: int, price: float, *, gets_unit: bool = True) -> bool:
        """Return whether a trader refuses to deliver or to pay what it owes. It is then caught."""
        if node not in self._traitors:
            return False
        if self.keeps is not None and not self.conducts[node].needs_briefing:
            refuses = not self.keeps(node, partner, self.accounts.amount(price), self._lies.random())
        elif self._briefing is None:
            refuses = not self.conducts[node].honours(self._lies.random(1))[0]
        else:
            deal = self._briefing.promise(node, price, self._traded[node] if gets_unit else None)
            refuses = not self.conducts[node].honours_by(node, deal, self._briefing)
        if refuses:
            self._catch(node, Catch.SETTLEMENT)
        return refuses

    def forms(self) -> tuple[Form, Form] | None:
        """Return the compiled forms of the buyers' and of the sellers' minds.

        The result is None if `Minds.forms` has none, or with traitors, accidents, private quotes, price controls
        or recorded offers.
        """
        is_plain = not (self._traitors or self.accidents or self.is_whispered or self._is_controlled)
        return self.minds.forms() if is_plain and self.offers is None else None

    def play(self, forms: tuple[Form, Form], *, clear: bool) -> None:
        """Run a period of the continuous double auction in a compiled loop. See `loops.period`."""
        from .loops import Rules, period

        bid, ask = forms
        rules = Rules(
            *(bid.quote, bid.hear, ask.quote, ask.hear),
            is_shared=len(self.minds.all) == 1,
            learns=self.learns,
            clear=clear,
            buys=self.buys,
            low=self.low,
            high=self.high,
            most=self.shouts,
            block=BLOCK,
        )
        turns, coins = read(self.turns, 1), read(self._coins, 2 * len(self.buys))
        deals = np.empty((self._units.size, 6))
        shouts, count, *memories = period(rules, bid.memory, ask.memory, self._units, turns, coins, deals)
        write(turns, self.turns)
        write(coins, self._coins)
        self.minds.remember(memories)
        for taker, maker, price, at, *_ in deals[:count].tolist():
            buyer, seller = self._sides(int(taker), int(maker))
            self._record(buyer, seller, price, self.shouted + int(at))
        self.shouted += shouts
        self.limits = self._units[np.arange(len(self.buys)), self._traded]
        self._able = None

    def _sides(self, one: int, other: int) -> tuple[int, int]:
        """Return the buyer and the seller of a deal."""
        return (one, other) if self._buys[one] else (other, one)

    def _record(self, buyer: int, seller: int, price: float, at: int, broken: Sequence[int] = ()) -> None:
        """Record and settle a deal that the nodes in `broken` break."""
        paid = self.accounts.amount(price)
        place = len(self.deals)
        if broken:
            self.broken_by[place] = tuple(broken)
        if not broken or (len(broken) == 1 and not self.escrow):
            value = self.worths[buyer][self._traded[buyer]]
            cost = self.worths[seller][self._traded[seller]]
            if not broken:
                self.accounts.settle(buyer, seller, price, value, cost)
            elif broken[0] == buyer:
                self.accounts.deliver(buyer, seller, value, cost)
                self.lost[place] = cost
            else:
                self.accounts.transfer(buyer, seller, int(price))
                self.lost[place] = paid
        self.deals.append(Deal((buyer, seller), paid, at, Ending.BREACHED if broken else Ending.AGREED))
        if self.minds.take_reports:
            terms = float(price), tuple(broken)
            self._own_deals += OwnDeal(buyer, seller, *terms), OwnDeal(seller, buyer, *terms)
        self._traded[buyer] += 1
        self._traded[seller] += 1
