"""Encounters: the terms of an exchange determine the price and the result of each encounter, and the effects of lies.

At the start, a traitor claims a marginal rate of substitution. It then acts as if its preferences matched this claim.
If its conduct quotes prices, the traitor names a price in each encounter, and an honest party can only trade at this
price. If two such traitors meet, the price is the geometric mean of their two prices. In barter, a traitor signs a deal
only if it would gain from it. Its conduct decides whether it honours the deals that it signs. If parties exchange
money, there is no price, so a traitor can only stay silent or refuse to pay.
"""

from collections.abc import Iterable, Sequence
from copy import copy
from dataclasses import dataclass, field
from math import nan
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Claims, Conduct, View
from ...agents.conducts._several import claims_of, honoured_by, quoters, quotes_of
from ...agents.exchange.edgeworth import walras_price
from ...agents.exchange.exchanges import ExchangeRule, TradingPairs
from ...agents.exchange.exchanges._base import Held, Units, Values
from ...agents.exchange.exchanges._each_pair import apply_rule, compute_transfers
from .pairs import Nodes, Pairs, waves

__all__ = ["Encounters", "Outcome", "Terms"]

# Parties that exchange money have no preferences between goods, so their odds are placeholders.
_ODDS_FOR_MONEY: tuple[Values, Values] = np.ones(1), np.ones(1)
_MOST_LINKS = 1_000_000  # in networks with more links, the search for possible exchanges would take too long


@dataclass
class Encounters:
    """A sequence of encounters and their results.

    Parameters
    ----------
    first, second : (k,)
        Nodes of the two parties of each encounter.
    honest_rates
        The lowest, the highest and the mean marginal rate of substitution of honest parties before the encounters. They
        are used only if traitors quote prices.

    Attributes
    ----------
    luck : (k,)
        Uniform random numbers, for rules that need them.
    draws : (4, k)
        Uniform random numbers for traitors. The first two rows decide whether the first and the second party honour the
        deal. The other two rows are for their quotes.
    price : (k,)
        Price of each encounter; NaN if a party stayed silent; 0 if parties exchange money, or if a traitor named an
        impossible price.
    moved : (k,)
        Amount of the first good that the first party agreed to give, in units; negative if it receives the good.
    broken : (k,)
        Whether the deal was breached.
    """

    first: Nodes
    second: Nodes
    honest_rates: tuple[float, float, float] = (nan, nan, nan)
    luck: Values = field(init=False)
    draws: Values = field(init=False)
    price: Values = field(init=False)
    moved: Units = field(init=False)
    broken: NDArray[np.bool_] = field(init=False)

    def __post_init__(self) -> None:
        count = len(self.first)
        self.luck, self.price = np.zeros((2, count))
        self.moved = np.zeros(count, dtype=np.int64)
        self.broken = np.zeros(count, dtype=bool)

    @property
    def signed(self) -> NDArray[np.bool_]:
        """Whether each encounter led to a signed deal, (k,)."""
        signed: NDArray[np.bool_] = self.moved != 0
        return signed

    @property
    def kept(self) -> NDArray[np.bool_]:
        """Whether each encounter led to a deal that was signed and honoured, (k,)."""
        return self.signed & ~self.broken

    def parties_of(self, which: NDArray[np.bool_]) -> Nodes:
        """Return the parties of the selected encounters."""
        return np.concatenate((self.first[which], self.second[which]))


class Outcome(NamedTuple):
    """Encounters and their results, before any goods are transferred.

    `ends` has the first and the second parties, each (k,). `held` has their holdings, each (goods, k). `breaks` says
    whether they will breach the deal, (2, k).

    `price` has the shape (k,). It is NaN if a party stays silent, and 0 if a traitor names an impossible price. The
    first party agrees to give the amounts in `moved` to the second, (goods, k). They are negative if it receives them.
    """

    ends: tuple[Nodes, Nodes]
    held: tuple[Units, Units]
    price: Values
    moved: Units
    breaks: NDArray[np.bool_]


class Terms:
    """The parties' claims, and the results of encounters.

    Parameters
    ----------
    rule
        The exchange rule.
    conduct, traitors
        Behaviour and nodes of the traitors.
    pairs
        Determines which parties can meet.
    units : (goods, n)
        Initial holdings, from which the traitors compute their claims.
    exponents : (n,)
        True exponent of the first good in each party's utility.

    Attributes
    ----------
    odds : (n,) array
        The ratio a/(1-a), where `a` is the exponent of the first good in a party's utility. For honest parties, `a` is
        the true exponent. For traitors, it is the claimed exponent.
    lies : (n,) array of bool
        True for traitors.
    any_lie : bool
        Whether there are traitors.
    honest
        Index that selects the honest parties in an array, or all parties if none is honest.
    """

    def __init__(
        self,
        rule: ExchangeRule,
        conduct: Conduct,
        traitors: NDArray[np.intp],
        pairs: Pairs,
        units: Units,
        exponents: Values,
    ) -> None:
        self.rule = rule
        self.conduct = conduct
        self.pairs = pairs
        self.exponents = exponents

        n = len(exponents)
        self.lies = np.isin(np.arange(n), traitors)
        self.honest: Any = ~self.lies if 0 < len(traitors) < n else slice(None)
        self.any_lie = bool(len(traitors))
        self._has_false_quotes = self.any_lie and conduct.quotes
        # A quoter is a traitor whose conduct names a price in each encounter.
        self._is_quoter = np.isin(np.arange(n), quoters(conduct, traitors))

        self._true_odds = exponents / (1 - exponents)
        self.odds = self._true_odds
        true_rates = self.rates(units)
        lowest_rate, highest_rate, _ = self.honest_rates(units)
        self._initial_rate_range = lowest_rate, highest_rate
        # A rule is priced if parties barter goods, and do not exchange money.
        if rule.priced and self.any_lie:
            self.odds = self._compute_claimed_odds(traitors, units, true_rates)
        self._opening = true_rates * self.odds / self._true_odds  # the claimed rates at the start

    def _compute_claimed_odds(self, traitors: NDArray[np.intp], units: Units, true_rates: Values) -> Values:
        """Return the odds of all parties, (n,), after the traitors have claimed their rates."""
        traitor_rates = true_rates[traitors]
        equilibrium_price = walras_price(units.T.astype(np.float64), self.exponents)
        wants_first_good = traitor_rates > equilibrium_price
        lowest_rate = np.full(len(traitors), true_rates.min())
        highest_rate = np.full(len(traitors), true_rates.max())
        claims = Claims(traitor_rates, wants_first_good, lowest_rate, highest_rate)
        claimed_rates = claims_of(self.conduct, traitors, claims)

        odds = self._true_odds.copy()
        odds[traitors] *= claimed_rates / traitor_rates  # a rate is proportional to the odds
        return odds

    @classmethod
    def joined(cls, terms: Sequence[Terms]) -> Terms:
        """Return the terms for the parties of several runs of a scenario. Traitors must not quote prices."""
        joined = copy(terms[0])
        for name in ("lies", "odds", "_true_odds", "exponents"):
            setattr(joined, name, np.concatenate([getattr(of_run, name) for of_run in terms]))
        return joined

    def rates(self, units: Units) -> Values:
        """Return the true marginal rate of substitution of each party, (n,); 1 if the holdings are money."""
        return apply_rule(self.rule, "rates", units, self._true_odds)

    def honest_rates(self, units: Units) -> tuple[float, float, float]:
        """Return the lowest, the highest and the mean marginal rate of substitution of the honest parties."""
        rates = self.rates(units)[self.honest]
        return float(rates.min()), float(rates.max()), float(rates.mean())

    def group_encounters(self, step: Encounters) -> Iterable[Nodes]:
        """Return the indices of encounters to compute together, in the order in which to play them.

        Waves change the order of unrelated encounters, which code of the user could notice.
        """
        singles = self.conduct.singles if self.any_lie else ()
        calls_each_traitor = any(
            single._is_called_for_each_traitor(method)
            for single in singles
            for method in ("quote", "honours")
        )
        if calls_each_traitor or not self.rule.meets_many_pairs:
            return list(np.arange(len(step.first))[:, None])
        return waves(step.first, step.second, len(self.lies))

    def meet(self, units: Units, step: Encounters, wave: Nodes | slice, clock: int) -> Outcome:
        """Return the results of encounters that have no party in common. No goods are transferred yet.

        `units` has the holdings, (goods, n). `wave` has the indices of the encounters of `step` to compute. The
        conduct's quotes may depend on `clock`, the number of the current step.
        """
        # `ends`, `held`, `odds` and `amounts` are pairs of arrays: for the first parties, and for the second parties.
        ends = step.first[wave], step.second[wave]
        held = units.take(ends[0], axis=1), units.take(ends[1], axis=1)
        odds = (self.odds.take(ends[0]), self.odds.take(ends[1])) if self.rule.priced else _ODDS_FOR_MONEY
        amounts: tuple[Held, Held] = held
        if not self.rule.whole:  # the rule computes with floats, and not with whole units
            amounts = held[0].astype(np.float64), held[1].astype(np.float64)

        price = apply_rule(self.rule, "price", *amounts, *odds)
        luck = step.luck[wave]
        if self._has_false_quotes:
            price = self._impose_quotes(step, wave, clock, amounts, odds, price)
            has_price = price > 0
            moved = np.zeros_like(held[0])
            if has_price.any():
                # Encounters without a price are computed with the price 1, and their transfers are then set to 0.
                pairs = TradingPairs(*amounts, *odds, np.where(has_price, price, 1.0), luck)
                moved = compute_transfers(self.rule, pairs) * has_price
        else:
            moved = compute_transfers(self.rule, TradingPairs(*amounts, *odds, price, luck))

        breaks = np.zeros((2, len(ends[0])), dtype=bool)
        if self.any_lie:
            self._cancel_deals_that_traitors_refuse(ends, held, moved)
            for side, handed_over in enumerate((moved, -moved)):
                must_deliver = (handed_over > 0).any(axis=0)
                can_break = self.lies[ends[side]] & must_deliver
                honours_deal = honoured_by(self.conduct, ends[side], step.draws[side][wave], can_break)
                breaks[side] = can_break & ~honours_deal
        return Outcome(ends, held, price, moved, breaks)

    def _cancel_deals_that_traitors_refuse(
        self, ends: tuple[Nodes, Nodes], held: tuple[Units, Units], moved: Units
    ) -> None:
        """Set the amounts in `moved` to 0 for each deal that does not increase the true utility of a traitor in it."""
        for nodes, holdings, handed_over in zip(ends, held, (moved, -moved), strict=True):
            with_traitor = np.flatnonzero(self.lies[nodes])
            is_better_off = apply_rule(
                self.rule,
                "better",
                holdings[:, with_traitor],
                self._true_odds[nodes[with_traitor]],
                handed_over[:, with_traitor],
            )
            moved[:, with_traitor[~is_better_off]] = 0

    def _impose_quotes(
        self,
        step: Encounters,
        wave: Nodes | slice,
        clock: int,
        held: tuple[Held, Held],
        odds: tuple[Values, Values],
        price: Values,
    ) -> Values:
        """Return the price of each encounter if traitors insist on their own quotes; NaN if a party stays silent."""
        ends = step.first[wave], step.second[wave]
        # Each of these pairs has one array for the first parties (side 0), and one for the second parties (side 1).
        asked = price.copy(), price.copy()
        are_quoters = self._is_quoter[ends[0]], self._is_quoter[ends[1]]
        for side, other_side in ((0, 1), (1, 0)):
            with_quoter = np.flatnonzero(are_quoters[side])
            if not len(with_quoter):
                continue
            speaker, listener = ends[side][with_quoter], ends[other_side][with_quoter]
            listener_rates = apply_rule(self.rule, "rates", held[other_side], odds[other_side])
            low, high = (np.full(len(with_quoter), rate) for rate in self._initial_rate_range)
            honest_low, honest_high, honest_mean = (
                np.full(len(with_quoter), value) for value in step.honest_rates
            )
            # The conduct chooses its quotes from this view, whose arrays have one entry for each quoter.
            view = View(
                step=clock,
                own=price[with_quoter],
                opening=self._opening[speaker],
                listener=listener_rates[with_quoter],
                low=low,
                high=high,
                honest_low=honest_low,
                honest_high=honest_high,
                honest_mean=honest_mean,
                turn=self.pairs.turn(speaker, listener),
                luck=step.draws[2 + side][wave][with_quoter],  # rows 2 and 3 have the draws for quotes
            )
            asked[side][with_quoter] = quotes_of(self.conduct, speaker, view)

        for quotes in asked:
            if self.rule.priced:  # An impossible price prevents a deal, but it is not silence.
                quotes[(quotes <= 0) | np.isinf(quotes)] = 0.0
            else:  # Money has no price, so a traitor can only choose whether it speaks.
                quotes[~np.isnan(quotes)] = 1.0
        geometric_mean = np.sqrt(asked[0]) * np.sqrt(asked[1])
        is_first_quoter, is_second_quoter = are_quoters
        one_sided_price = np.where(is_first_quoter, asked[0], asked[1])
        return np.where(is_first_quoter & is_second_quoter, geometric_mean, one_sided_price)

    def _can_try_breaches(self) -> bool:
        """Return whether the traitors' `honours` may be called for deals that nobody has signed."""
        singles = self.conduct.singles if self.any_lie else ()
        return not any(single._is_called_for_each_traitor("honours") for single in singles)

    def nothing_left(self, units: Units, tolerance: float, clock: int) -> bool:
        """Return True if no two neighbours would make another exchange, given these holdings.

        The search ignores pairs whose marginal rates agree within the tolerance, and deals that are certain to be
        breached. The result is False if the network has too many links to check, if quotes are random, or if the
        user's code has not declared that such a trial shows what it will do.
        """
        network = self.pairs.network
        if network.m > _MOST_LINKS or (self._has_false_quotes and self.conduct.needs_luck):
            return False
        if not (self.rule.meets_many_pairs and self._can_try_breaches()):
            return False

        first, second, _ = network.edge_list
        step = Encounters(first.astype(np.int64), second.astype(np.int64), self.honest_rates(units))
        # With the largest possible draws, a traitor breaks only the deals that it is certain to break.
        step.draws = np.full((4, len(step.first)), np.nextafter(1, 0))
        outcome = self.meet(units, step, slice(None), clock)
        first_rates, second_rates = (
            apply_rule(self.rule, "rates", held, self.odds[end])
            for end, held in zip(outcome.ends, outcome.held, strict=True)
        )
        rates_differ = abs(np.log(first_rates / second_rates)) > tolerance
        would_exchange = outcome.moved.any(axis=0) & ~outcome.breaks.any(axis=0)
        return not (would_exchange & rates_differ).any()
