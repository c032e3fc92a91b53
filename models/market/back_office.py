"""The back office of a market: it settles and records the deals, and finds the traders who break them.

A trader *defaults* if it does not pay or does not deliver, on purpose or by accident. With escrow, nothing then moves.
Without escrow, its partner has already paid or delivered, and the defaulter keeps what it received.
"""

from collections.abc import Callable, Iterable, Sequence
from math import nan

from ...agents.conducts._each_traitor import honour_for_traitors
from ...agents.market.traders import OwnDeal
from ...core.named_tuples import new_tuple
from ..deals.deal import Catch, Deal, Ending
from ..seeds import Purpose, Seed
from .accounts import Accounts, Payment
from .floor import Floor
from .inventory import Inventory
lazy from .briefing import MarketBriefing
lazy from .minds import TraderPopulation

__all__ = ["BackOffice", "Match"]

Match = tuple[int, int, float]  # a buyer, a seller and their price in ticks


class BackOffice(Floor, Inventory):
    """The part of a `Session` that settles deals. Its methods take prices in ticks.

    Attributes
    ----------
    accounts : Accounts
        Its `money`, `goods`, `gains` and `payments` are also attributes of the session.
    deals : list of Deal
    late_surplus : float
        The surplus of the honoured deals that came after half of the shouts that their period permits.
    can_fail : bool
        Whether traitors or accidents can break a deal.
    broken_by, lost : dict
        By the index of a broken deal: the nodes that broke it, and without escrow what its only victim lost.
    keeps : function or None
        It replaces the conduct's `honours`, and gets the traitor, its partner, the price and a random number.
    """

    # `Session` sets these attributes.
    population: TraderPopulation
    shouted: int
    _middle_shout: int  # the value of `shouted` after half of the shouts that this period permits
    _briefing: MarketBriefing | None

    def _open_accounts(self, seed: Seed, *, escrow: bool, accidents: float) -> None:
        """Create empty accounts and records, and set the terms of settlement."""
        self.accounts = Accounts(len(self.buys), self.tick, tax=round(self.interventions.tax / self.tick))
        self.money = self.accounts.money
        self.goods = self.accounts.goods
        self.gains = self.accounts.gains
        self.payments = self.accounts.payments

        self.deals: list[Deal] = []
        self.late_surplus = 0.0
        self.broken_by: dict[int, tuple[int, ...]] = {}
        self.lost: dict[int, float] = {}

        self.escrow = escrow
        self.accidents = accidents
        self.can_fail = bool(self._traitors or accidents)
        self.keeps: Callable[[int, int, float, float], bool] | None = None
        self._accident_rng = seed.stream(Purpose.MODEL) if accidents else None

    def _prepare_settlement(self) -> None:
        """Start the records of a period, and draw its accidents."""
        self._own_deals: list[OwnDeal] = []  # for the reports to the strategies
        self.accounts.open()
        if self._accident_rng is not None:
            # one number for each trader and unit, so that the accidents do not depend on the deals
            self._has_accident = self._accident_rng.random(self._padded_claims.shape) < self.accidents

    def _find_defaulters(self, buyer: int, seller: int, price: float) -> list[int]:
        """Return those of the two traders who break their deal, on purpose or by accident."""
        defaulters = []
        for node, partner in ((buyer, seller), (seller, buyer)):
            refuses = self._refuses_deal(node, partner, price)
            if refuses or (self.accidents and self._has_accident[node, self._units_traded[node]]):
                defaulters.append(node)
        return defaulters

    def _refuses_deal(self, node: int, partner: int, price: float, *, gets_unit: bool = True) -> bool:
        """Return whether a trader refuses to deliver or to pay what it owes. It is then caught."""
        if node not in self._traitors:
            return False

        conduct = self.conducts[node]
        if self.keeps is not None and not conduct.needs_briefing:
            refuses = not self.keeps(node, partner, self.accounts.amount(price), self._conduct_rng.random())
        elif self._briefing is None:
            refuses = not honour_for_traitors(conduct, node, self._conduct_rng.random(1))[0]
        else:
            deal = self._briefing.promise(node, price, self._units_traded[node] if gets_unit else None)
            refuses = not conduct.honours_by(node, deal, self._briefing)

        if refuses:
            self._catch(node, Catch.SETTLEMENT)
        return refuses

    def _settle_deal(
        self, buyer: int, seller: int, price: float, at: int, broken: Sequence[int] = ()
    ) -> None:
        """Settle and record the deal of shout `at`, which the nodes in `broken` break. The caller updates `limits`."""
        traded = self._units_traded
        paid = self.accounts.amount(price)
        if broken:
            index = len(self.deals)
            self.broken_by[index] = tuple(broken)
            if len(broken) == 1 and not self.escrow:
                self.lost[index] = self._settle_theft(buyer, seller, price, thief=broken[0])
        else:
            value = self.worths[buyer][traded[buyer]]
            cost = self.worths[seller][traded[seller]]
            self.accounts.settle(buyer, seller, price, value, cost)
            if at > self._middle_shout:
                self.late_surplus += value - cost

        self.deals.append(Deal((buyer, seller), paid, at, Ending.BREACHED if broken else Ending.AGREED))
        if self.population.take_reports:
            terms = float(price), tuple(broken)
            self._own_deals += OwnDeal(buyer, seller, *terms), OwnDeal(seller, buyer, *terms)

        traded[buyer] += 1
        traded[seller] += 1

    def _settle_theft(self, buyer: int, seller: int, price: float, *, thief: int) -> float:
        """Carry out only the victim's half of a deal, and return the victim's loss in money."""
        if thief == seller:
            self.accounts.transfer(buyer, seller, int(price))
            return self.accounts.amount(price)

        value = self.worths[buyer][self._units_traded[buyer]]
        cost = self.worths[seller][self._units_traded[seller]]
        self.accounts.deliver(buyer, seller, value, cost)
        return cost

    def _settle_safe_deals(self, matches: Iterable[Match]) -> None:
        """Settle deals that nobody can break, and that no strategy hears of. This is a shortcut for `Session.deal`."""
        worths, traded = self.worths, self._units_traded
        settle, agreed = self.accounts.settle, Ending.AGREED
        for buyer, seller, price in matches:
            paid = settle(buyer, seller, price, worths[buyer][traded[buyer]], worths[seller][traded[seller]])
            self.deals.append(new_tuple(Deal, ((buyer, seller), paid, self.shouted, agreed)))

            for node in (buyer, seller):
                units = self.claims[node]
                traded[node] = next_unit = traded[node] + 1
                self.limits[node] = units[next_unit] if next_unit < len(units) else nan
        self._active = None

    def pay(self, buyer: int, seller: int, price: float) -> None:
        """Let a buyer pay a number of ticks to a seller without getting a unit, as in an all-pay auction."""
        if price and self._refuses_deal(buyer, seller, price, gets_unit=False):
            return
        self.accounts.pay(Payment(self.period, buyer, seller, int(price)))
