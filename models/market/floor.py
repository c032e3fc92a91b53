"""The trading floor: who can deal with whom, who hears a quote, and which price each listener hears."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from math import isnan
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Conduct, View
from ...agents.conducts._crashes import changes_quotes
from ...agents.conducts._each_traitor import quote_for_traitors
from ...agents.conducts._repeated_quotes import has_fixed_quotes, ignores_own_quote
from ...agents.conducts._several import map_nodes_to_conducts
from ...core.lazy_attribute import LazyAttribute
from ..deals.deal import Catch, Deal
from ..networks.network import Network
from .interventions import Interventions
from .trader_lists import TraderLists, pack_lists

__all__ = ["Floor"]


class _PublicQuote(Mapping[int, float]):
    """A price that all n traders hear, by listener. Unlike a dict, it needs no entry for each trader."""

    __slots__ = ("_n", "_price")

    def __init__(self, n: int, price: float) -> None:
        self._n, self._price = n, price

    def __getitem__(self, listener: int) -> float:
        if not 0 <= listener < self._n:
            raise KeyError(listener)
        return self._price

    def __iter__(self) -> Iterator[int]:
        return iter(range(self._n))

    def __len__(self) -> int:
        return self._n


class _Lie(NamedTuple):
    """What a liar quotes, in ticks.

    Parameters
    ----------
    prices
        The price for each of its partners, in the order of `Floor.reach`; NaN for those who hear nothing.
    quotes
        The same prices by listener, without NaN.
    can_be_exposed
        Whether listeners can find out that the prices differ.
    occasion
        The circumstances under which the liar would quote the same again; None if this is not known.
    """

    prices: NDArray[np.float64]
    quotes: dict[int, float]
    can_be_exposed: bool
    occasion: tuple[object, ...] | None


class Floor:
    """The part of a `Session` that passes quotes on.

    `lies` has the random numbers of the conduct. `Session` describes the other parameters.

    Attributes
    ----------
    low, high : float
        The lowest and the highest permitted price, in ticks.
    reserve : float
        The lowest price of a deal, in ticks. Without a reserve price, it equals `low`.
    period : int
        Number of the current period, from 1; 0 before the first period.
    opposite : list of lists
        The neighbours of each trader on the other side.
    reach : list of lists
        The traders with whom each trader can deal in this period: those of `opposite`, unless one refuses the other.
    excluded : collection of int
        The traders that a public ban keeps out of the market in this period. Nobody learns from their quotes.
    offers : list or None
        The period, the number of earlier deals, the trader, the listener and the price of each offer, if recorded.
    """

    excluded: Collection[int] = ()
    _packed_lists: tuple[TraderLists, TraderLists] | None = None

    # The other parts of the session set these attributes.
    limits: NDArray[np.float64]
    deals: list[Deal]

    def __init__(
        self,
        network: Network,
        public: bool,
        buys: NDArray[np.bool_],
        prices: tuple[float, float, float],
        interventions: Interventions,
        traitors: NDArray[np.intp],
        conduct: Conduct,
        lies: np.random.Generator,
        catch: Callable[[int, Catch], None],
    ) -> None:
        self.network = network
        self.public = public
        self.buys = buys
        self._audiences, self.opposite = self._list_audiences_and_partners()
        self.reach = self.opposite  # the same object, until somebody refuses a partner
        self._cached_hearers = self._audiences

        self.interventions = interventions
        low, high, self.tick = prices
        self._set_price_range(low, high)

        self._traitors = frozenset(traitors.tolist())
        self._is_honest = np.ones(len(buys), dtype=bool)
        self._is_honest[traitors] = False
        self._conduct = conduct
        self.conducts = map_nodes_to_conducts(conduct, traitors)
        self._conduct_rng = lies
        self._catch = catch

        self.period = 0
        self._note_liars()
        self.offers: list[tuple[int, int, int, int, float]] | None = None
        self._opening_prices: dict[int, float] = {}  # by traitor
        self._latest_quotes: dict[int, Mapping[int, float]] = {}  # by speaker and listener

    def _set_price_range(self, low: float, high: float) -> None:
        """Set the permitted prices, given the range of the valuation in money."""
        self.low, self.reserve, self.high = self.interventions.prices(low, high, self.tick)
        self._valuation_range = low, high

    def _list_audiences_and_partners(self) -> tuple[list[list[int]], list[list[int]]]:
        """Return two lists for each trader: who sees its quotes (including itself), and with whom it can deal."""
        buys = self.buys.tolist()
        if self.public:  # the traders share their lists, which would otherwise need n * n entries
            everybody = list(range(len(buys)))
            buyers = np.flatnonzero(self.buys).tolist()
            sellers = np.flatnonzero(~self.buys).tolist()
            return [everybody] * len(buys), [sellers if is_buyer else buyers for is_buyer in buys]

        audiences, partners = [], []
        for node in range(self.network.n):
            neighbours = self.network.neighbours(node).tolist()
            audiences.append([node, *neighbours])
            partners.append([other for other in neighbours if buys[other] != buys[node]])
        return audiences, partners

    def restrict(self, reach: list[list[int]]) -> None:
        """Let traders deal only with these partners. Those who refuse each other do not see each other's quotes."""
        if reach != self.reach:
            self.reach = reach
            self._cached_hearers = []
            self._packed_lists = None

    @property
    def hearers(self) -> list[list[int]]:
        """For each trader, who sees its quotes. Sealed orders need no such lists, so they are made on demand."""
        if not self._cached_hearers:
            for audience, opposite, reach in zip(self._audiences, self.opposite, self.reach, strict=True):
                refused = len(reach) < len(opposite) and set(opposite).difference(reach)
                self._cached_hearers.append(
                    [hearer for hearer in audience if hearer not in refused] if refused else audience
                )
        return self._cached_hearers

    def pack_partners_and_hearers(self) -> tuple[TraderLists, TraderLists]:
        """Return `reach` and `hearers` for compiled loops."""
        if self._packed_lists is None:
            self._packed_lists = pack_lists(self.reach), pack_lists(self.hearers)
        return self._packed_lists

    def _note_liars(self) -> None:
        """Find the traitors that may quote false prices in this period. The others quote like honest traders."""
        self._liars = {
            node for node, conduct in self.conducts.items() if changes_quotes(conduct, self.period)
        }
        self._is_whispered = not self.public or bool(self._liars)

    def lies(self, node: int) -> bool:
        """Return whether a trader may quote false prices in this period."""
        return node in self._liars

    @property
    def is_whispered(self) -> bool:
        """Whether listeners may receive different quotes in this period."""
        return self._is_whispered

    def note(self, nodes: Iterable[int], prices: Iterable[float], listener: int = -1) -> None:
        """Record the bids or asks of traders, in ticks, if the run records offers. `tell` and `seal` call it."""
        if self.offers is not None:
            named = ((node, price) for node, price in zip(nodes, prices, strict=True) if not isnan(price))
            self.offers += [(self.period, len(self.deals), node, listener, price) for node, price in named]

    def tell(self, node: int, price: float, *, aloud: bool = True) -> Mapping[int, float]:
        """Return the prices that a trader quotes, by listener.

        An honest trader quotes the same price to all traders who see its quotes, including itself. So does a traitor
        until its crash. If the conduct of a traitor changes quotes, the traitor quotes only to traders with whom it can
        deal, and the conduct chooses the prices.

        Parameters
        ----------
        aloud
            Whether listeners can compare the prices that they hear.
        """
        if price != price:  # NaN: no quote
            return {}
        if self.offers is not None and not self.lies(node):
            self.note([node], [price])
        if not self.is_whispered:
            return _PublicQuote(len(self.buys), price)

        if not self.lies(node):
            quotes: Mapping[int, float] = dict.fromkeys(self.hearers[node], price)
        else:
            lie = self._compose_lie(node, price)
            quotes = dict(lie.quotes)
            if self.offers is not None:
                for listener in quotes:
                    self.note([node], [quotes[listener]], listener)
            if aloud and lie.can_be_exposed:
                self._catch(node, Catch.COMPARISON)

        self._latest_quotes[node] = quotes
        return quotes

    def _compose_lie(self, node: int, price: float) -> _Lie:
        """Return what a liar tells its partners. Most conducts need not be asked again until the market changes."""
        occasion = self._describe_occasion(node)
        latest = self._latest_lies.get(node)
        if occasion is not None and latest is not None and latest.occasion == occasion:
            return latest

        listeners = self.reach[node]
        prices = self._falsify_quote(node, price, listeners)
        quotes = {listener: lie for listener, lie in zip(listeners, prices, strict=True) if not isnan(lie)}
        lie = _Lie(np.array(prices), quotes, self._can_expose_lie(quotes), occasion)
        self._latest_lies[node] = lie
        return lie

    def get_latest_lie(self, node: int) -> NDArray[np.float64]:
        """Return the price that a liar last told each trader of its `reach`; NaN for those who heard nothing."""
        return self._latest_lies[node].prices

    def _describe_occasion(self, node: int) -> tuple[object, ...] | None:
        """Return all that decides a liar's quotes; None if it must be asked each time."""
        if node not in self._repeating_liars:
            return None
        listeners_and_range = self.reach[node], self._valuation_range
        if node in self._steady_liars:
            return listeners_and_range
        return *listeners_and_range, self.period, len(self.deals)  # only a deal changes the limit prices

    @LazyAttribute
    def _latest_lies(self) -> dict[int, _Lie]:
        """Return the latest lie of each traitor that has told one."""
        return {}

    @LazyAttribute
    def _repeating_liars(self) -> set[int]:
        """Return the traitors whose lies depend neither on chance nor on the price that they would name."""
        return {node for node, conduct in self.conducts.items() if ignores_own_quote(conduct)}

    @LazyAttribute
    def _steady_liars(self) -> set[int]:
        """Return the repeating liars whose lies depend neither on the period nor on the limit prices."""
        return {node for node in self._repeating_liars if has_fixed_quotes(self.conducts[node])}

    def keep_opening_prices(self, nodes: NDArray[np.intp], prices: NDArray[np.float64]) -> None:
        """Store the first price of each lying trader as its initial opinion, unless it already has one."""
        if not self._liars:
            return
        for node, price in zip(nodes.tolist(), prices.tolist(), strict=True):
            if self.lies(node) and not isnan(price):
                self._opening_prices.setdefault(node, price)

    def seal(self, node: int, price: float) -> float:
        """Return the price that a trader submits to an auctioneer in a sealed order; NaN if it submits no order."""
        order = self._falsify_quote(node, price, [node])[0] if self.lies(node) and not isnan(price) else price
        if self.offers is not None:
            self.note([node], [order])
        return order

    def _falsify_quote(self, node: int, price: float, listeners: list[int]) -> list[float]:
        """Return the prices that a traitor's conduct quotes instead of `price`, one for each listener, in ticks."""
        count = len(listeners)
        if not count:
            return []

        # A conduct sees amounts of money, and takes the limit prices for the opinions of the traders.
        limits = self.limits[self._is_honest & ~np.isnan(self.limits)] * self.tick
        conduct = self.conducts[node]
        low, high = self._valuation_range
        if not len(limits):  # no honest trader has a unit left
            limits = np.array([low, high])
        opening = self._opening_prices.setdefault(node, price)
        heard = self.limits[listeners] * self.tick
        if not np.isfinite(heard).all():
            heard = np.nan_to_num(heard, nan=low)
        view = View(
            step=self.period,
            own=np.full(count, price * self.tick),
            opening=np.full(count, opening * self.tick),
            listener=heard,
            low=np.full(count, low),
            high=np.full(count, high),
            honest_low=np.full(count, limits.min(initial=high)),
            honest_high=np.full(count, limits.max(initial=low)),
            honest_mean=np.full(count, limits.mean()),
            turn=np.linspace(0, 1, count) if count > 1 else np.zeros(1),
            luck=self._conduct_rng.random(count) if conduct.needs_luck else np.zeros(count),
        )

        # Even a lie must be a permitted price.
        quoted = np.round(np.clip(quote_for_traitors(conduct, node, view), low, high) / self.tick)
        quoted = np.clip(quoted, self.low if self.buys[node] else self.reserve, self.high)
        if np.isnan(quoted).all():
            self._catch(node, Catch.SILENCE)
        quotes: list[float] = quoted.tolist()
        return quotes

    def _can_expose_lie(self, quotes: Mapping[int, float]) -> bool:
        """Return whether two listeners who can talk to each other received different prices."""
        differ = len(set(quotes.values())) > 1
        if self.public or not differ:
            return differ
        return any(
            other in quotes and quotes[other] != price
            for listener, price in quotes.items()
            for other in self._audiences[listener]
        )
