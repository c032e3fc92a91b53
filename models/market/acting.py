"""A market with acting agents. They name prices in money, choose partners, and learn how their deals ended."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from math import isfinite, nan
from numbers import Real
from typing import Any, cast

import numpy as np

from ...agents.market.traders import ROUNDING, Asked, Seats, Unlearning, in_ticks
from ...agents.party.deal_stage import DealStage
from ...agents.party.dealing import KnownDeal, MarketTurn, call, sold
from ...agents.trader import Buyer, Seller
from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError, quote_value
from ...core.named_tuples import new_tuple
from ..deals.deal import Catch
from ..networks.network import Network
from .back_office import Match
from .inventory import Amounts
from .session import Session, Values
lazy from ..catalogue.market import Market

__all__ = ["ActingSession", "wrong_side"]


def wrong_side(kind: type) -> InputError:
    """Return the error for a class of buyers that would sell, or one of sellers that would buy."""
    return InputError(
        f"{kind.__name__} is for one side of the market, but would act on the other",
        "give trader for the buyers and "
        "sellers for the sellers, use mix_side, or derive the class from accord.agents.Dealer",
    )


class ActingSession(Session):
    """A session that asks the agents of a stage.

    `names` has the name under which others know each node, because a node would unmask a traitor with a new name.
    `choosers` are the nodes with ``deals_with``. `heard` has the prices of the deals that each follower has heard of.
    The community sets `deposit` and `stake`.
    """

    deposit = 0.0
    stake: Callable[[int, int], float]

    def __init__(
        self, stage: DealStage[Market], network: Network, *, traders: list[Any], types: Any, **settings: Any
    ) -> None:
        self.stage = stage

        # The agents count as one more strategy. It has all that the population needs of a `Trader`.
        self._mind = cast("Any", _AgentsMind(self))
        types = types.copy()
        types[[*stage.followers]] = len(traders)
        super().__init__(network, traders=[*traders, self._mind], types=types, **settings)

        for agent in stage.everybody:
            if isinstance(agent, Seller if self.buys[agent.node] else Buyer):
                raise wrong_side(type(agent))
        self.steered.update(node for node, liar in stage.liars.items() if liar.defines("name_price"))

        self.names: Sequence[int] = range(len(self.buys))
        self.choosers = {agent.node for agent in stage.everybody if agent.defines("deals_with")}
        self._answers: dict[tuple[int, int], bool] = {}  # by node and by the name of its partner
        self._stepping = [agent for agent in stage.everybody if agent.defines("step")]
        self._remembering = [
            [agent for agent in stage.at(node) if agent.defines("remember_deal")] for node in self.names
        ]

        self._prices = _Prices()  # of all deals
        self.heard = {node: self._prices if self.public else _Prices() for node in stage.followers}

    def endow(self, worths: Amounts, signals: Amounts = ()) -> None:
        self._known_worths = signals or worths  # with common values, a trader does not know the true value
        super().endow(worths, signals)

    def refused_by(self, node: int) -> set[int]:
        """Return the names of the partners that a node's agents refuse. They are asked once a period for each name."""
        names = [self.names[partner] for partner in self.opposite[node]]
        agents, answers = self.stage.at(node), self._answers
        for name in names:
            if (node, name) not in answers:
                answers[node, name] = all(call(agent, "deals_with", name, otherwise=True) for agent in agents)
        return {name for name in names if not answers[node, name]}

    def close(self) -> None:
        super().close()
        self._answers.clear()
        for agent in self._stepping:
            self.stage.call(agent, type(agent).step)

        if self.period == self.stage.model.scenario.held_periods:
            self.stage.check_names()
            self._warn_of_silent_classes()

    def _warn_of_silent_classes(self) -> None:
        for kind, has_quoted in self._mind.has_quoted.items():
            if not has_quoted:
                self.stage.names.tell(
                    Caution(
                        f"{kind.__name__}.name_price never returned a price",
                        CautionKind.IDLE_SETTING,
                        fix="return an amount of money",
                        plain="a class of traders never named a price",
                    )
                )

    def _describe_deal(self, node: int, partner: int, price: float, broken: Sequence[int] = ()) -> KnownDeal:
        """Return the sale of a trader's next unit as this trader knows it."""
        name = self.names[partner]
        paid = self.accounts.amount(price)
        tax = self.interventions.tax
        worth = self._known_worths[node][self._units_traded[node]]
        broke = node in broken, partner in broken

        deal = sold(name, paid, worth, broke, buys=self._buys[node], escrow=self.escrow, tax=tax)
        if not self.deposit:
            return deal
        return deal._replace(
            deposit=self.deposit, stake=self.stake(node, partner), fines=self.accounts.fined(node)
        )

    def _describe_payment(self, node: int, partner: int, price: float) -> KnownDeal:
        """Return the payment of a losing bidder as one side knows it."""
        paid = self.accounts.amount(price)
        gain = -paid if self._buys[node] else paid
        deal = KnownDeal(self.names[partner], {"price": paid}, gain, ending="paid")
        # there is no stake, because nobody accuses for a payment
        return deal._replace(deposit=self.deposit, fines=self.accounts.fined(node))

    def _refuses_deal(self, node: int, partner: int, price: float, *, gets_unit: bool = True) -> bool:
        refuses = super()._refuses_deal(node, partner, price, gets_unit=gets_unit)
        if node in self.stage.liars:
            describe = self._describe_deal if gets_unit else self._describe_payment
            deal = describe(node, partner, price)
            if not call(self.stage.liars[node], "honours", deal, otherwise=True):
                self._catch(node, Catch.SETTLEMENT)
                return True
        return refuses

    def pay(self, buyer: int, seller: int, price: float) -> None:
        before = len(self.payments)
        super().pay(buyer, seller, price)
        if not price:
            return

        is_refused = len(self.payments) == before
        for node, partner in ((buyer, seller), (seller, buyer)):
            payment = self._describe_payment(node, partner, price)
            if is_refused:
                payment = payment._replace(gain=0.0, ending="breached", cheated=node == seller)
            for agent in self._remembering[node]:
                self.stage.call(agent, type(agent).remember_deal, payment)

    def _settle_deal(
        self, buyer: int, seller: int, price: float, at: int, broken: Sequence[int] = ()
    ) -> None:
        # The agents hear of the deal first, because settlement moves on to their next units.
        for node, partner in ((buyer, seller), (seller, buyer)):
            for agent in self._remembering[node]:
                deal = self._describe_deal(node, partner, price, broken)
                self.stage.call(agent, type(agent).remember_deal, deal)
        super()._settle_deal(buyer, seller, price, at, broken)

        if self.public:
            self._prices._amounts.append(self.deals[-1].outcome)
            return
        for node in self.heard.keys() & {*self.hearers[buyer], *self.hearers[seller]}:
            self.heard[node]._amounts.append(self.deals[-1].outcome)

    def _settle_safe_deals(self, matches: Iterable[Match]) -> None:
        if self.public and self.escrow and not self.deposit:
            super()._settle_safe_deals(self._report_matches(matches))
        else:
            for buyer, seller, price in matches:
                self.deal(buyer, seller, price, makers=())

    def _report_matches(self, matches: Iterable[Match]) -> Iterator[Match]:
        """Yield each match after its agents have heard of it. This is a shortcut for `_settle_deal`."""
        ask, names, known, traded = self.stage.call, self.names, self._known_worths, self._units_traded
        remembering, tax, amount = self._remembering, self.interventions.tax, cache(self.accounts.amount)

        for match in matches:
            buyer, seller, price = match
            paid = amount(price)
            value, cost = known[buyer][traded[buyer]], known[seller][traded[seller]]
            for node, partner, gain in ((buyer, seller, value - paid), (seller, buyer, paid - tax - cost)):
                for agent in remembering[node]:
                    fields = names[partner], {"price": paid}, gain, 0.0, "agreed", False, 0.0, 0.0, 0.0
                    ask(agent, type(agent).remember_deal, new_tuple(KnownDeal, fields))
            self._prices._amounts.append(paid)
            yield match

    def best_quote(self, node: int) -> float | None:
        """Return the best standing quote that a trader can meet, in money; None if there is none."""
        buys, book = self._buys[node], self.book or {}
        if isinstance(book, dict):
            seen = [asks[node] for asks in book.values() if buys and node in asks]
        else:
            seen = [quote for name, quote in book.seen_by(node).items() if ("ask" if buys else "bid") in name]
        return min(map(self.accounts.amount, filter(isfinite, seen)), default=None)


class _Prices(Sequence[float]):
    """A list of prices that agents can only read. A copy for each turn would make long runs slow."""

    def __init__(self) -> None:
        self._amounts: list[float] = []

    def __len__(self) -> int:
        return len(self._amounts)

    def __getitem__(self, place: Any) -> Any:
        return self._amounts[place]

    def __repr__(self) -> str:
        return repr(self._amounts)


class _AgentsMind:
    """The strategy and the mind of all traders whose agents have the method ``name_price``."""

    takes_arrays = True
    learns = True  # so that the agents are asked for one shout at a time
    needs_briefing = False
    hear = Unlearning.hear

    def __init__(self, session: ActingSession) -> None:
        self._session = session
        self.has_quoted: dict[type, bool] = {}  # for each class that was asked
        self._limits = b""  # of the latest request
        self._values: list[float] = []  # the same in money

    def mind(self, seats: Seats, rng: np.random.Generator) -> _AgentsMind:
        return self

    def prices(self, asked: Asked) -> Values:
        session = self._session
        stage, amount, has_book = session.stage, session.accounts.amount, session.book is not None
        low, high, period = amount(asked.low), amount(asked.high), session.period
        agents, heard, deposit, has_quoted = stage.followers, session.heard, session.deposit, self.has_quoted

        if (key := asked.limits.tobytes()) != self._limits:  # most periods repeat the previous request
            self._limits, self._values = key, [*map(amount, asked.limits.tolist())]

        named = []
        for node, buys, value in zip(asked.parties.tolist(), asked.buys.tolist(), self._values, strict=True):
            if value != value:  # NaN: no units are left
                named.append(nan)
                continue

            agent = agents[node]
            kind = type(agent)
            best = session.best_quote(node) if has_book else None
            fines = session.accounts.fined(node) if deposit else 0.0
            turn = new_tuple(MarketTurn, (value, buys, low, high, best, heard[node], period, fines))

            price = stage.call(agent, kind.name_price, turn)
            if not (type(price) is float and isfinite(price)):
                _check_price(kind, price)
            has_quoted[kind] = price is not None or has_quoted.get(kind, False)
            named.append(price)

        ticks = np.array(named, dtype=float) / session.tick  # None becomes NaN
        # each price is its own limit: it is rounded in the agent's favour, but a loss is not corrected
        limits = ticks + np.where(asked.buys, ROUNDING, -ROUNDING)
        rounded: Values = in_ticks(ticks, asked.buys, limits, asked.low, asked.high)
        return rounded


def _check_price(kind: type, price: Any) -> None:
    if not (price is None or (isinstance(price, Real) and not isinstance(price, bool) and isfinite(price))):
        raise InputError(
            f"{kind.__name__}.name_price returned {quote_value(price)}", "return a number or None"
        )
