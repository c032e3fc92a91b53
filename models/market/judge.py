"""The properties of a market, and the function that judges a run by them."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import accumulate, chain
from math import nan

import numpy as np
from numpy.typing import NDArray

from ..deals.deal import Deal, Ending
from ..verdict import Judgement, Kind, Property, Status
from .community import Community
from .session import Session
from .theft import THEFT_PROPERTIES, Thefts
from .ticks import limits

__all__ = [
    "PROPERTIES",
    "ROUNDING",
    "Account",
    "Checked",
    "check_deals",
    "could_gain",
    "judge",
    "judge_valid",
    "prices",
    "select_honoured_deals",
]

ROUNDING = 1e-5  # in ticks; a smaller loss is only a rounding error
_ONE_TICK = 1 - ROUNDING  # the smallest gain that counts, in ticks
_EQUAL = 1e-9  # prices are multiples of the tick, and can differ by exactly the tolerance
_HELD, _NOT_TESTED = Judgement(Status.HELD), Judgement(Status.HELD, vacuous=True)

Values = NDArray[np.float64]

PROPERTIES = (
    Property(
        "agreement",
        Kind.LIVENESS,
        "all deals of the last period have the same price, within the tolerance",
        "the last period had at least two deals",
        "no common price",
        violation="the last period ended, and its deals had different prices",
        success="all deals of the last period had the same price",
        title="Price agreement",
        dates_violation=False,
    ),
    Property(
        "clearing",
        Kind.LIVENESS,
        "after the last period, no buyer and seller who can deal with each other could still gain a tick or more from "
        "a deal",
        "some buyer and seller could gain from a deal at the start of the period",
        violation="the last period ended, although a buyer and a seller could still gain from a deal",
        title="Market clearing",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "each deal is between a buyer and a seller who are neighbours, at a price that the market and "
        "their strategies permit, and no trader trades more units than it has",
        "there was a deal",
        violation="there was a deal against the rules",
    ),
    Property(
        "budget",
        Kind.SAFETY,
        "sellers receive exactly the money that buyers pay, less any tax, and buyers receive exactly the units that "
        "sellers sell",
        "there was a deal",
        violation="sellers did not receive exactly what buyers paid",
        title="Budget balance",
    ),
    Property(
        "rationality",
        Kind.SAFETY,
        "no honest trader makes a loss in a deal that both traders honour",
        "an honest trader made a deal",
        violation="an honest trader made a loss",
        title="Individual rationality",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "all trading periods take place",
        "at least one period took place",
        violation="a trading period did not take place",
        success="the last trading period ended",
    ),
    *THEFT_PROPERTIES,
)


@dataclass(frozen=True)
class Checked:
    """What the judge must know of periods whose deals are forgotten.

    Parameters
    ----------
    periods
        The number of these periods.
    validity, deals, payments
        The judgement on validity, and those on the rationality of the deals and of the payments outside deals.
    money, goods
        The balances that follow from the deals and the payments, for each trader; empty before the first period.
    """

    periods: int = 0
    validity: Judgement = _NOT_TESTED
    deals: Judgement = _NOT_TESTED
    payments: Judgement = _NOT_TESTED
    money: Sequence[int] = ()
    goods: Sequence[int] = ()


@dataclass(frozen=True)
class Account:
    """The facts about a run, finished or not, that the judge needs.

    Parameters
    ----------
    session
        The session, which knows the traders, their values and the permitted prices.
    periods
        The deals of each finished period.
    planned
        Planned number of periods.
    running
        True if another period will follow.
    tolerance
        Greatest price difference that counts as agreement, as a share of the mean price.
    constrained
        For each trader: True if its strategy excludes prices at which it would make a loss.
    traitors
        Nodes of the traitors.
    risky
        True if the rules can cause losses: losers pay, or buyers know only signals of their values.
    community
        The accusations and bans, if there is a reputation system.
    earlier
        The periods before `periods`, which the session has forgotten.
    """

    session: Session
    periods: Sequence[Sequence[Deal]]
    planned: int
    running: bool
    tolerance: float
    constrained: Sequence[bool]
    traitors: frozenset[int]
    risky: bool = False
    community: Community | None = None
    earlier: Checked = Checked()

    @property
    def clock(self) -> int:
        """Number of finished periods."""
        return self.earlier.periods + len(self.periods)

    @property
    def deals(self) -> Iterator[Deal]:
        """All deals, in order of time."""
        return chain.from_iterable(self.periods)

    @property
    def thefts(self) -> Thefts:
        """The broken deals and the bans."""
        return Thefts(self.session, self.community, self.traitors, [*accumulate(map(len, self.periods))])

    @property
    def last(self) -> Sequence[Deal]:
        """The deals of the last period."""
        return self.periods[-1] if self.periods else ()

    def entries(self) -> Iterator[tuple[int, Deal, tuple[tuple[int, int], tuple[int, int]]]]:
        """Yield each deal with its period, and with the node and the unit index of the buyer and of the seller."""
        n = self.session.network.n
        for period, deals in enumerate(self.periods, self.earlier.periods + 1):
            units = [0] * n
            for deal in deals:
                buyer, seller = deal.parties
                yield period, deal, ((buyer, units[buyer]), (seller, units[seller]))
                units[buyer] += 1
                units[seller] += 1

    def could_gain(self, deals: Iterable[Deal]) -> tuple[int, ...]:
        """Return a buyer and a seller who could still gain from a deal after the given deals of a period.

        The result is empty if there is no such pair. A unit of a broken deal cannot be traded again in the period.
        The deal must have a permitted price that is not below the reserve price, and its gain must exceed the tax.
        """
        session = self.session
        units = np.zeros(session.network.n, dtype=int)
        for deal in deals:
            units[list(deal.parties)] += 1
        worths = np.array(
            [own[at] if at < len(own) else nan for own, at in zip(session.worths, units, strict=True)]
        )

        if session.interventions:
            worths[~session.buys] += session.interventions.tax
            ticks = limits(worths[:, None], session.buys, session.tick)[:, 0]
            worths[np.where(session.buys, ticks < session.reserve, ticks > session.high)] = nan

        if session.public:
            return could_gain(worths[None], session.buys, session.tick)[0]
        for buyer in np.flatnonzero(session.buys & ~np.isnan(worths)).tolist():
            costs = worths[session.reach[buyer]]
            if (worths[buyer] - costs >= session.tick * _ONE_TICK).any():
                return buyer, session.reach[buyer][int(np.nanargmin(costs))]
        return ()


def could_gain(worths: Values, buys: NDArray[np.bool_], tick: float) -> list[tuple[int, ...]]:
    """Return, for each run, the first buyer who could gain from a deal, and the seller with the lowest cost.

    The tuple of a run is empty if nobody could gain. Every buyer can deal with every seller.

    Parameters
    ----------
    worths : (runs, n)
        The value or cost of each trader's next unit; NaN if the trader has no units left.
    buys : (n,)
        True for buyers, False for sellers.
    tick
        The smallest gain that counts.
    """
    costs = np.where(buys | np.isnan(worths), np.inf, worths)
    gains = buys & (worths - costs.min(axis=1, keepdims=True) >= tick * _ONE_TICK)
    pairs = zip(gains.argmax(axis=1).tolist(), costs.argmin(axis=1).tolist(), strict=True)
    return [pair if found else () for pair, found in zip(pairs, gains.any(axis=1).tolist(), strict=True)]


def select_honoured_deals(deals: Iterable[Deal]) -> list[Deal]:
    """Return the deals that were honoured."""
    return [deal for deal in deals if deal.ending is Ending.AGREED]


def prices(deals: Iterable[Deal]) -> Values:
    """Return the prices of the deals that were honoured."""
    return np.array([deal.outcome for deal in select_honoured_deals(deals)], dtype=float)


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    checked = check_deals(account)
    return [
        _judge_prices(prices(account.last), account.clock, account.tolerance, running=account.running),
        _judge_clearing(
            account.could_gain(()), account.could_gain(account.last), account.clock, running=account.running
        ),
        checked.validity,
        _judge_budget(account, checked),
        _combine_judgements(checked.deals, checked.payments),
        _judge_termination(account.clock, account.planned, running=account.running),
        *account.thefts.judge(),
    ]


def check_deals(account: Account) -> Checked:
    """Check all deals and payments so far."""
    earlier = account.earlier
    return Checked(
        account.clock,
        _combine_judgements(earlier.validity, _judge_validity(account)),
        _combine_judgements(earlier.deals, _judge_rationality(account)),
        _combine_judgements(earlier.payments, _judge_payments(account)),
        *_recompute_balances(account),
    )


def _combine_judgements(first: Judgement, second: Judgement) -> Judgement:
    """Return the judgement on two parts of a run: the first fault, or else whether one part tested the property."""
    return second if first.status is Status.HELD and second != _NOT_TESTED else first


def judge_valid(
    trades: Sequence[int],
    last: tuple[float, float],
    pairs: tuple[tuple[int, ...], tuple[int, ...]],
    loss: tuple[int, int] | None,
    planned: int,
    tolerance: float,
) -> list[Judgement]:
    """Return the judgements on a finished run without traitors, whose deals are known to be valid.

    Parameters
    ----------
    trades
        The number of deals in each period.
    last
        The difference between the highest and the lowest price of the last period, and the mean price.
    pairs
        The results of `could_gain` at the start and at the end of the last period.
    loss
        The period of the first deal in which a trader made a loss, and the node of this trader; None without a loss.
    planned, tolerance
        See `Account`.
    """
    clock = len(trades)
    validity = budget = rationality = _HELD if any(trades) else _NOT_TESTED
    if loss is not None:
        period, node = loss
        rationality = Judgement(Status.VIOLATED, period, (node,))

    return [
        _judge_agreement(trades[-1], *last, clock, tolerance, running=False),
        _judge_clearing(*pairs, clock, running=False),
        validity,
        budget,
        rationality,
        _judge_termination(clock, planned, running=False),
        *(_NOT_TESTED for _ in THEFT_PROPERTIES),
    ]


def _judge_prices(paid: Values, clock: int, tolerance: float, *, running: bool) -> Judgement:
    spread, mean = (float(np.ptp(paid)), float(paid.mean())) if len(paid) else (0.0, nan)
    return _judge_agreement(len(paid), spread, mean, clock, tolerance, running=running)


def _judge_agreement(
    trades: int, spread: float, mean: float, clock: int, tolerance: float, *, running: bool
) -> Judgement:
    vacuous = trades < 2
    if running:
        return Judgement(Status.INCONCLUSIVE, reason="the market is still open", vacuous=vacuous)
    if not trades:
        return Judgement(Status.INCONCLUSIVE, reason="the last period had no honoured deals", vacuous=True)
    if spread <= tolerance * abs(mean) * (1 + _EQUAL):
        return Judgement(Status.HELD, clock, vacuous=vacuous)
    reason = f"prices differ by {spread:g}; a common price is not guaranteed"
    return Judgement(Status.INCONCLUSIVE, reason=reason)


@lru_cache(maxsize=1_000)  # many runs of a batch have equal judgements
def _judge_clearing(
    before: tuple[int, ...], left: tuple[int, ...], clock: int, *, running: bool
) -> Judgement:
    vacuous = not before
    if running:
        return Judgement(Status.INCONCLUSIVE, reason="the market is still open", vacuous=vacuous)
    if not left:
        return Judgement(Status.HELD, clock, vacuous=vacuous)
    reason = "these traders could still gain from a deal; clearing is not guaranteed"
    return Judgement(Status.INCONCLUSIVE, witnesses=left, reason=reason)


def _judge_validity(account: Account) -> Judgement:
    session, skipped = account.session, account.earlier.periods
    buys = session.buys.tolist()

    def is_bound(node: int) -> bool:
        is_free = session.lies(node) or node in session.lured or node in session.steered
        return account.constrained[node] and not is_free

    for period, deal, ((buyer, bought), (seller, sold)) in account.entries():
        price = round(deal.outcome / session.tick)
        worths, claims = session.history[period - 1 - skipped]
        lowest, highest = session.ranges[period - 1 - skipped]
        is_near = session.public or seller in session.opposite[buyer]

        if not buys[buyer] or buys[seller] or not is_near:
            reason = "the parties are not a buyer and a seller who are neighbours"
        elif not lowest <= price <= highest:
            reason = f"the price {deal.outcome:g} is not permitted"
        elif bought >= len(worths[buyer]) or sold >= len(worths[seller]):
            reason = "a party had no units left"
        elif (price > claims[buyer][bought] and is_bound(buyer)) or (
            price < claims[seller][sold] and is_bound(seller)
        ):
            reason = f"at the price {deal.outcome:g}, a party would make a loss if its claims were true"
        else:
            continue
        return Judgement(Status.VIOLATED, period, deal.parties, reason)
    return Judgement(Status.HELD, vacuous=not any(account.periods))


def _recompute_balances(account: Account) -> tuple[list[int], list[int]]:
    """Return the money and the goods that each trader must have."""
    session, earlier = account.session, account.earlier
    money = list(earlier.money or [0] * session.network.n)
    goods = list(earlier.goods or [0] * session.network.n)
    tax = session.accounts.tax

    for deal in select_honoured_deals(account.deals):
        buyer, seller = deal.parties
        price = round(deal.outcome / session.tick)
        money[buyer] -= price
        money[seller] += price - tax
        goods[buyer] += 1
        goods[seller] -= 1

    if not session.escrow:  # the victim of a broken deal has done its part
        for index, defaulters in session.broken_by.items():
            deal = session.deals[index]
            buyer, seller = deal.parties
            if buyer not in defaulters:
                price = round(deal.outcome / session.tick)
                money[buyer] -= price
                money[seller] += price
            if seller not in defaulters:
                goods[buyer] += 1
                goods[seller] -= 1

    for _, buyer, seller, price in session.payments:
        money[buyer] -= price
        money[seller] += price
    return money, goods


def _judge_budget(account: Account, checked: Checked) -> Judgement:
    session, money, goods = account.session, checked.money, checked.goods
    fines = session.accounts.fines
    n = session.network.n
    taxes = session.accounts.taxes + sum(fines)  # the money that has left the traders
    money = [balance - fine for balance, fine in zip(money, fines, strict=True)]

    wrong = [
        node for node in range(n) if (money[node], goods[node]) != (session.money[node], session.goods[node])
    ]
    if wrong or sum(session.money) + taxes or sum(session.goods):
        reason = (
            f"money or goods do not match the deals; the totals are {sum(session.money) + taxes} ticks and "
            f"{sum(session.goods)} units, and must be 0"
        )
        return Judgement(Status.VIOLATED, account.clock, tuple(wrong), reason)
    return Judgement(Status.HELD, vacuous=checked.validity.vacuous)


def _judge_rationality(account: Account) -> Judgement:
    session = account.session
    tax = session.interventions.tax
    rounding = ROUNDING * session.tick

    tested = False
    for period, deal, (purchase, sale) in account.entries():
        if deal.ending is not Ending.AGREED:
            continue
        worths, _ = session.history[period - 1 - account.earlier.periods]
        for sign, (node, unit) in ((1, purchase), (-1, sale)):
            had = unit < len(worths[node])  # otherwise `validity` is violated
            if node in account.traitors or not had:
                continue

            tested = True
            worth = worths[node][unit] + (tax if sign < 0 else 0)
            if sign * (deal.outcome - worth) > rounding:
                reason = (
                    f"the price {deal.outcome:g} is worse than the true value or cost of the unit, {worth:g}"
                )
                return _judge_loss(account, period, node, reason)
    return Judgement(Status.HELD, vacuous=not tested)


def _judge_payments(account: Account) -> Judgement:
    session = account.session
    for period, buyer, _, price in session.payments:
        if price > 0 and buyer not in account.traitors:
            reason = f"the buyer paid {price * session.tick:g} and got no unit"
            return _judge_loss(account, period, buyer, reason)
    return _NOT_TESTED


def _judge_loss(account: Account, period: int, node: int, reason: str) -> Judgement:
    """Judge the loss of an honest trader. If the rules can cause losses, it does not show that the trader erred."""
    if account.risky:
        return Judgement(
            Status.INCONCLUSIVE, None, (node,), f"{reason}; the rules of this market can cause losses"
        )
    return Judgement(Status.VIOLATED, period, (node,), reason)


@lru_cache(maxsize=1_000)
def _judge_termination(clock: int, planned: int, *, running: bool) -> Judgement:
    if not running and clock >= planned:
        return Judgement(Status.HELD, clock)
    reason = f"{clock} of {planned} periods have taken place"
    return Judgement(Status.INCONCLUSIVE, reason=reason, vacuous=not clock)
