"""The search for a price: traders exchange signed bids, compute the price that clears them, and average these prices.

Each trader signs one bid for each unit that it can prove. A buyer bids its value, and a seller its cost. All traders
get all bids, and the ledger proves the number S of units on sale. Bids clear at every price between the S-th and
the next highest of them, so each trader computes the midpoint.

Honest traders know the same bids unless a liar tells them different ones. They therefore average their prices for some
rounds, with a rule that can ignore extreme prices. A trader that signed two bids for the same unit is convicted, and
its bids and prices no longer count.

**Guarantee.** Assume that all messages are signed and forwarded, that the honest traders are connected, and that the
rule ignores at least as many prices on each side as there are liars. Then honest demand and supply differ by at most
the number of the liars' units, at the price of every honest trader. The reason is that each honest trader knows all
honest bids, and u false bids move a price by at most u places in the sorted list. Averaging never leaves the range of
honest prices. A rule that ignores all other prices does not average, and has the guarantee for any number of liars.
The bound is related to median validity [1]_.

References
----------
.. [1] D. Stolz, R. Wattenhofer, "Byzantine agreement with median validity", OPODIS 2015, LIPIcs 46,
       doi:10.4230/LIPIcs.OPODIS.2015.22.
"""

from collections.abc import Collection, Sequence

import numpy as np

from ...agents.opinions.resilient import ResilientRule
from ...agents.opinions.rules import Rule
from ...core.array_types import Flags, Values
from ..deals.quotes import average_quotes
from ..opinions.neighbour_table import NeighbourTable
from .forwarding import Forwarding

__all__ = ["PriceSearch", "ignored", "tolerated"]


_ROUNDS = 4  # rounds of averaging in a period


def tolerated(n: int) -> int:
    """Return the greatest number of liars among n traders that is less than a third."""
    return (n - 1) // 3


def ignored(rule: Rule) -> int:
    """Return how many prices on each side a rule ignores for certain."""
    return rule.surely_trimmed if isinstance(rule, ResilientRule) else 0


class PriceSearch:
    """Traders that search for the price at which supply meets demand.

    `ends` has the lowest and the highest permitted price. `opening` has the price that each trader expects before it
    hears any bid. All prices have the same weight in the rule.

    Attributes
    ----------
    prices : (n,)
        The price that each trader holds. A liar holds the price that an honest trader in its place would hold. It also
        deals at this price, because honest partners accept no other one.
    contradictions : dict
        The traders whose bids for one unit differ between honest traders that can compare them. Each entry has the
        number of the unit, and the lowest and the highest of these bids.
    misquoting : set of int
        The liars that told an honest trader a false price in the latest period, and were not excluded.
    rounds : int
        Number of rounds so far. The bids are round 1.
    sent : int
        Number of bids, prices and hashes that traders have sent to each other.
    """

    def __init__(
        self,
        buys: Flags,
        ends: tuple[float, float],
        rule: Rule,
        forwarding: Forwarding,
        opening: Values,
    ) -> None:
        self._buys = buys
        self._price_range = ends
        # `forwarding` carries the messages. Its array `camp` numbers the groups of honest traders that can reach each
        # other, and has -1 for liars. Its `copies` is the number of messages that are needed to tell all traders.
        self._forwarding = forwarding
        # `_table` applies the rule for all traders at once. Each trader hears all others, with the weight 1/n.
        is_self = np.eye(len(buys), dtype=np.bool_)
        self._table = NeighbourTable(rule, is_self)
        self._weights = (1 - np.eye(len(buys))) / len(buys)
        self._opening = opening

        self.prices = opening
        self.sent = 0
        # One row for each bid: its owner, the number of its unit, and what each trader heard (NaN is silence).
        self._bid_owners = self._bid_units = np.empty(0, dtype=np.intp)
        self._bids = np.empty((0, len(buys)))
        self.contradictions: dict[int, tuple[int, float, float]] = {}
        self.misquoting: set[int] = set()
        # the traders excluded in the last `run`; None before the first
        self._excluded: frozenset[int] | None = None
        self.rounds = 1
        # the latest price that each trader heard from each liar, (liar, listener)
        self._liar_prices = np.full((len(forwarding.liars), len(buys)), np.nan)

    def collect(self, bids: Sequence[Sequence[float]]) -> None:
        """Let all traders send and forward their bids.

        `bids` has one bid for each unit of each trader, the best unit first.
        """
        unit_counts = np.array([len(own_bids) for own_bids in bids])
        owners, unit_numbers, heard = [], [], []
        for unit in range(unit_counts.max()):
            # A liar without such a unit can still change the bids of others. So each trader gets a number, if
            # necessary its last bid, and only those of the real bidders are kept.
            said = np.array(
                [own_bids[min(unit, len(own_bids) - 1)] if own_bids else np.nan for own_bids in bids]
            )
            bidders = np.flatnonzero(unit_counts > unit)
            owners.append(bidders)
            unit_numbers.append(np.full(len(bidders), unit))
            heard_by_speaker = self._forwarding.heard(1, said=said, opening=said)  # the bids are round 1
            heard.append(heard_by_speaker[bidders])
        self._bid_owners = np.concatenate(owners)
        self._bid_units = np.concatenate(unit_numbers)
        self._bids = np.concatenate(heard)
        self._compare_bids()

    def _compare_bids(self) -> None:
        """Record the bids for which honest traders in one camp heard different prices, and count the messages."""
        camps = self._forwarding.camp
        n_bids = len(self._bid_owners)
        self.sent += n_bids * self._forwarding.copies
        if not self._forwarding.signed:  # anybody could have changed the bids, so a difference proves nothing
            return

        for camp in range(camps.max() + 1):
            heard = self._bids[:, camps == camp]
            low, high = np.fmin.reduce(heard, axis=1), np.fmax.reduce(heard, axis=1)  # these ignore NaN
            for bid in np.flatnonzero(high > low).tolist():
                contradiction = int(self._bid_units[bid]), float(low[bid]), float(high[bid])
                self.contradictions.setdefault(int(self._bid_owners[bid]), contradiction)

        # If all traders are linked directly, each sends a hash of its bids to each other one. If the hashes differ, it
        # also sends all bids.
        if self._forwarding.direct:
            messages_per_pair = 1 + n_bids if self.contradictions else 1
            self.sent += messages_per_pair * len(self.prices) * self._forwarding.copies

    @property
    def _is_honest(self) -> Flags:
        """Whether each trader tells the truth in its messages, (n,)."""
        return self._forwarding.camp >= 0

    @property
    def heard(self) -> list[tuple[int, int, float, float]]:
        """The bids that honest traders heard: the bidder, its unit, and the lowest and the highest price."""
        bids = self._bids[:, self._is_honest]
        low = np.fmin.reduce(bids, axis=1, initial=np.nan)
        high = np.fmax.reduce(bids, axis=1, initial=np.nan)
        is_heard = ~np.isnan(low)
        columns = (column[is_heard].tolist() for column in (self._bid_owners, self._bid_units, low, high))
        return list(zip(*columns, strict=True))

    @property
    def liars(self) -> int:
        """Number of traders that lie in their bids and prices."""
        return len(self._forwarding.liars)

    @property
    def connected(self) -> bool:
        """Whether all honest traders hear each other."""
        return int(self._forwarding.camp.max()) <= 0  # there is at most the camp 0

    @property
    def silent(self) -> list[int]:
        """The liars that told no honest trader any bid."""
        is_unheard = np.isnan(self._bids[:, self._is_honest]).all(axis=1)
        heard_bidders = self._bid_owners[~is_unheard]
        return sorted(set(self._forwarding.liars.tolist()) - set(heard_bidders.tolist()))

    @property
    def stated(self) -> Values:
        """The `prices`, with the mean of what honest traders last heard from each liar; NaN is silence."""
        quotes = self._liar_prices[:, self._is_honest]  # (liar, honest listener)
        speakers = np.repeat(self._forwarding.liars, quotes.shape[1])
        return average_quotes(self.prices, speakers, quotes.ravel())

    def run(self, excluded: Collection[int]) -> None:
        """Find a price for this period. Some traders can be excluded; their bids and prices then do not count."""
        excluded = frozenset(excluded)
        # Start again from the bids only if other traders are excluded. Otherwise, go on averaging the last prices.
        if self._excluded != excluded:
            self._excluded = excluded
            self.prices = self._compute_clearing_prices(excluded)

        self.misquoting = set()
        for _ in range(_ROUNDS):
            self.rounds += 1
            heard = self._forwarding.heard(self.rounds, self.prices, self._opening)  # (speaker, listener)
            liars = self._forwarding.liars
            self._liar_prices = heard[liars]
            heard[list(excluded)] = np.nan
            if len(liars):
                errors = np.abs(heard[liars][:, self._is_honest] - self.prices[liars, None])
                has_misquoted = (errors > 0).any(axis=1)  # silence is NaN, and counts as no false price
                self.misquoting.update(liars[has_misquoted].tolist())
            np.fill_diagonal(heard, np.nan)  # the rule gets each trader's own price separately
            averages = self._table.apply_rule(self.prices, heard, self._weights)
            self.prices = np.clip(averages, *self._price_range)
            self.sent += len(self.prices) * self._forwarding.copies

    def _compute_clearing_prices(self, excluded: frozenset[int]) -> Values:
        """Return the price at which the bids that each trader knows clear the market, (n,)."""
        low, high = self._price_range
        is_counted = ~np.isin(self._bid_owners, list(excluded))
        is_buyer_bid = self._buys[self._bid_owners[is_counted]]
        heard_bids = self._bids[is_counted]

        # A missing bid counts as the worst one: the lowest price for a buyer, and the highest for a seller.
        worst_bids = np.where(is_buyer_bid, low, high)[:, None]
        bids = np.where(np.isnan(heard_bids), worst_bids, heard_bids)

        # Each trader sorts its bids, (bid, trader), and puts the ends of the price range before and after them. The
        # market clears if the number of bids below the price equals the number of units that buyers want.
        ranked = np.pad(np.sort(bids, axis=0), ((1, 1), (0, 0)), constant_values=((low, high), (low, high)))
        n_wanted = int(is_buyer_bid.sum())
        prices: Values = (ranked[n_wanted] + ranked[n_wanted + 1]) / 2
        return prices
