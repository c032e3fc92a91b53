"""The community of a market: it decides before each period who deals with whom, and collects accusations after it.

Honest traders follow the reputation system. In a gang, traitors never accuse each other unless their conduct does so.
Otherwise, they treat each other like honest traders. The conduct chooses their partners, their breaches, their
accusations and their names.

The session knows a trader by its *node*, but the reputation system knows it only by its *name*. Both are numbers, and
they are equal until a traitor leaves and returns under a new name (whitewashing).
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence, Set
from functools import partial
from itertools import filterfalse, takewhile
from typing import NamedTuple

import numpy as np

from ...agents.conducts import Conduct
from ...agents.conducts._crashes import has_begun
from ...agents.reputation.outlook import Outlook, Plan
from ...agents.reputation.rules import Reputation
from ...agents.reputation.rules.accusers import Accusers
from ...agents.reputation.tally import Accusation, Dealt
from ...core.errors import InputError
from ...core.parameters import is_of_accord
from .acting import ActingSession
from .bans import Ban, Refusals
from .session import Session

__all__ = ["Community", "Complaint"]


class Complaint(NamedTuple):
    """An accusation between nodes, whether it was true, whether the rule counted it, and whether it led to a ban."""

    period: int
    accuser: int
    accused: int
    listener: int | None
    is_true: bool
    counted: bool
    bans: bool = False


class Community:
    """The reputations in a market.

    Parameters
    ----------
    session, rule
        The session, and the reputation system, which is copied.
    conduct, liars
        The conduct, and the nodes that follow it, ascending.
    periods
        The number of periods.
    rng, secret
        The random numbers of the traitors' plans, and the secret of the signatures.
    gang
        Whether the liars spare each other. A traitor that only crashes later is no member of the gang.

    Attributes
    ----------
    names : list of int
        The current name of each node.
    nodes : list of int
        The node of each name so far.
    accusations : list of Complaint
    """

    _hides_banned_quotes = False  # the pickles of version 0.12.0 and earlier continue as they began

    def __init__(
        self,
        session: Session,
        rule: Reputation,
        conduct: Conduct,
        liars: Sequence[int],
        periods: int,
        rng: np.random.Generator,
        secret: bytes,
        gang: bool = True,
    ) -> None:
        self._session = session
        self._periods = periods
        self._first_deal = 0  # of the current period
        self._hides_banned_quotes = session.learns

        n = len(session.buys)
        self.rule = rule.model_copy(deep=True)
        self.rule.begin(n, secret)
        self.names = list(range(n))
        self.nodes = list(range(n))
        self.accusations: list[Complaint] = []

        self._choosing = session if isinstance(session, ActingSession) and session.choosers else None
        is_announced = is_of_accord(type(rule)) and not self._choosing  # accord's rules announce all bans
        self._refusals = None if is_announced else Refusals()
        self._unannounced_bans: list[Ban] = []  # the bans that no accusation announces
        self._shunned: set[int] = set()  # the names to which such a ban applies now

        self._conduct = conduct
        self._rng = rng
        self._liars = tuple(liars)
        self._liar_set = frozenset(liars)
        members = liars if gang else ()
        self._gang = frozenset(node for node in members if has_begun(session.conducts[node], 1))
        opposite = () if session.public else session.opposite
        self._honest_partners = [[*filterfalse(self._gang.__contains__, nodes)] for nodes in opposite]

        self._deposit_ticks = round(rule.deposit / session.tick) if isinstance(rule, Accusers) else 0
        self._deposit = session.accounts.amount(self._deposit_ticks)
        self._forfeit: str = rule.forfeit if isinstance(rule, Accusers) else "ban"
        self._forget = rule.forget if isinstance(rule, Accusers) else None
        if isinstance(session, ActingSession):
            session.names = self.names
            session.deposit = self._deposit
            session.stake = self._compute_stake

        self._failed: set[tuple[int, int]] = set()  # names of a victim and its defaulter
        self._defaulters: set[int] = set()  # names
        self._return_periods: dict[int, int] = {}  # the period in which a traitor is back, by node
        self._outlooks: dict[int, Outlook] = {}
        session.keeps = self._keeps_deal

    def _select_honest(self, nodes: Sequence[int]) -> list[int]:
        return [node for node in nodes if node not in self._liar_set]

    @property
    def bans(self) -> list[Ban]:
        """The bans by the record and by honest traders, in order of time."""
        marked = [
            Ban(complaint.period, complaint.listener, complaint.accused)
            for complaint in self.accusations
            if complaint.bans and complaint.listener not in self._liar_set
        ]
        return sorted(marked + self._unannounced_bans, key=lambda ban: ban.period)

    @property
    def banned(self) -> set[int]:
        """The nodes that are banned now: by the record, or by at least one honest listener."""
        shunned = {node for node, name in enumerate(self.names) if name in self._shunned}
        return self._find_tallied_bans() | shunned

    def _find_tallied_bans(self) -> set[int]:
        banned = set()
        for listener, tally in self.rule.tallies.items():
            if tally.banned and listener not in self._liar_set:
                nodes = {self.nodes[name] for name in tally.banned if self.names[self.nodes[name]] == name}
                banned |= nodes - {listener}  # it also hears the accusations against itself
        return banned

    # Before a period ----------------------------------------------------------------------------

    def open_period(self) -> None:
        """Let the traitors plan the period that the session has begun, and tell the session who can deal."""
        session = self._session
        self._first_deal = len(session.deals)
        absent, refused, plans = self._plan_period()
        if self._refusals is not None:
            self._find_bans(self._refusals, refused)

        if leaving := {node: plan.away for node, plan in plans.items() if plan.away is not None}:
            for node, away in leaving.items():
                self._change_name(node, away, is_absent=node in absent)
            absent, refused, plans = self._plan_period()  # nobody knows the new names yet

        session.lure([node for node, plan in plans.items() if plan.lures])
        chosen = {node: plan.partners for node, plan in plans.items() if plan.partners is not None}
        if session.public:
            if chosen:
                raise InputError(
                    f"conduct={self._conduct} chooses partners, which needs a network", "give one"
                )
            return

        names = self.names
        for node, partners in chosen.items():
            refused[node] = {names[other] for other in set(session.opposite[node]).difference(partners)}
        session.restrict(self._list_partners(absent, refused))
        if self._hides_banned_quotes:  # a banned trader also stays out while it waits for a new name
            session.excluded = absent & {ban.accused for ban in self.bans if ban.listener is None}

    def _change_name(self, node: int, away: int, *, is_absent: bool) -> None:
        """Let a traitor give up its name and its deposit, and return after `away` periods under a new name."""
        if self._forfeit != "ban" or not is_absent:  # a ban has already taken the deposit
            self._take_deposit(node)
        self.names[node] = len(self.nodes)
        self.nodes.append(node)
        self._return_periods[node] = self._session.period + away

    def _find_bans(self, refusals: Refusals, refused: Sequence[Set[int]]) -> None:
        """Add the unannounced bans of the previous period, given the names that each node now refuses."""
        names, period = self.names, self._session.period - 1
        listeners = {  # by banned node
            partner: node
            for node in self._select_honest(range(len(refused)))
            for partner in self._session.opposite[node]
            if names[partner] in refused[node] and refusals.is_ban(node, names[partner])
        }

        self._add_unknown_bans(period, listeners)
        self._shunned = {names[node] for node in listeners.keys() - self._find_tallied_bans()}

    def _add_unknown_bans(self, period: int, listeners: Mapping[int, int | None]) -> None:
        """Add the bans of the nodes that were never banned before, given a listener for each banned node."""
        for node in sorted(listeners.keys() - {ban.accused for ban in self.bans}):
            self._unannounced_bans.append(Ban(period, listeners[node], node))
            self._mark_banning_accusations(period, {(None, node), (listeners[node], node)})

    def _list_partners(self, absent: set[int], refused: Sequence[Set[int]]) -> list[list[int]]:
        """Return the possible partners of each node. Most nodes refuse no partner, and take no time."""
        present = {name: node for node, name in enumerate(self.names) if node not in absent}
        apart = defaultdict[int, set[int]](absent.copy)
        for node in present.values():
            for name in refused[node]:
                if name in present:
                    apart[node].add(present[name])
                    apart[present[name]].add(node)

        reach = list(self._session.opposite)
        for node in range(len(reach)) if absent else apart:
            reach[node] = [] if node in absent else [*filterfalse(apart[node].__contains__, reach[node])]
        return reach

    def _plan_period(self) -> tuple[set[int], list[Set[int]], dict[int, Plan]]:
        """Return the nodes that cannot deal, the names that each node refuses, and the traitors' plans."""
        session, names, tallies = self._session, self.names, self.rule.tallies
        absent = {node for node, period in self._return_periods.items() if period > session.period}
        if None in tallies:  # the public record bans for everybody
            absent |= self._find_tallied_bans()

        refused: list[Set[int]] = []
        if not session.public:
            refused = [
                self.rule.refused(name, map(names.__getitem__, others))
                for name, others in zip(names, session.opposite, strict=True)
            ]
        if self._choosing:
            for node in sorted(self._choosing.choosers):
                refused[node] = refused[node] | self._choosing.refused_by(node)

        plans = {}
        for node in self._liars:
            name = names[node]
            willing = None if session.public else self._find_willing_partners(node, absent, refused)
            self._outlooks[node] = outlook = Outlook(
                period=session.period,
                periods=self._periods,
                node=node,
                name=name,
                traitors=self._liars,
                willing=willing,
                has_broken=name in self._defaulters,
                dealt=[],
                tallies=tallies,
                honest_partners=self._honest_partners,
                rng=self._rng,
                deposit=self._deposit,
                forfeit=self._forfeit,
                fines=session.accounts.fined(node),
                stake=partial(self._compute_stake, node),
                names=names,
            )
            if self._return_periods.get(node, 0) <= session.period:
                plans[node] = session.conducts[node].plan(outlook, Plan())
        return absent, refused, plans

    def _find_willing_partners(self, node: int, absent: set[int], refused: Sequence[Set[int]]) -> list[int]:
        """Return the partners outside its gang with whom a traitor can deal in this period."""
        if node in absent:
            return []

        name, partners = self.names[node], self._honest_partners[node]
        willing = [partner for partner in partners if name not in refused[partner] and partner not in absent]
        if self._gang:
            return willing

        # without a gang, a traitor avoids the traitors who have robbed it
        robbers = {other for other in self._liars if self.names[other] in refused[node]}
        return [partner for partner in willing if partner not in robbers]

    def _keeps_deal(self, node: int, partner: int, price: float, luck: float) -> bool:
        return self._session.conducts[node].keeps(self._outlooks[node], partner, price, luck)

    def _compute_stake(self, node: int, partner: int) -> float:
        """Return the money that a trader loses if it now fails a partner, and its victims of this period accuse it.

        The trader cannot foresee the accusations against others that use up a victim's quota in this period.
        """
        if not self._deposit:
            return 0.0

        session, names, tally = self._session, self.names, self.rule.tallies[None]
        standing = tally.against.get(names[node], {})
        places = takewhile(lambda place: place >= self._first_deal, reversed(session.broken_by))
        broken = (session.deals[place].parties for place in places if node in session.broken_by[place])
        victims = {other for parties in broken for other in parties if other != node}

        accusers = {
            other
            for other in (*victims, partner)
            if tally.left(names[other])
            and names[other] not in standing
            and not self._gang.issuperset((node, other))
        }
        if partner in victims or partner not in accusers:
            return 0.0

        lapsed = session.period - self._forget if self._forget else 0
        staying = sum(accusation.period > lapsed for accusation in standing.values())
        completes_ban = staying + len(accusers) == tally.q
        return self._deposit if self._forfeit != "ban" or completes_ban else 0.0

    # After a period -----------------------------------------------------------------------------

    def close_period(self) -> None:
        """Tell the rule the deals and the accusations of the period that has ended."""
        session = self._session
        failed = self._hear_deals()
        if self.rule.takes_accusations:
            for node in sorted({*failed, *self._liars}):
                if self._return_periods.get(node, 0) <= session.period:
                    self._spread_accusations(node, failed[node])

        returned = list(self.rule.close(session.period) or ())
        bans = {(listener, self.nodes[name]) for listener, name in returned}
        if self._forfeit == "ban":
            for _, node in bans:
                self._take_deposit(node)
        bans_of_others = {(listener, node) for listener, node in bans if listener != node}
        self._mark_banning_accusations(session.period, bans_of_others)
        if self._refusals is not None:
            self._add_returned_bans(returned)

    def _add_returned_bans(self, returned: Sequence[tuple[int | None, int]]) -> None:
        """Count the bans that a user's rule returns, which need neither an accusation nor a tally."""
        listeners = {}  # by banned node
        for listener, name in returned:
            node = self.nodes[name]
            if listener != node and listener not in self._liar_set:
                listeners[node] = listener
                self._shunned.add(name)
        self._add_unknown_bans(self._session.period, listeners)

    def _take_deposit(self, node: int, receiver: int | None = None) -> None:
        """Take a deposit from a trader, for another trader or for the operator of the market."""
        if self._deposit:
            self._session.accounts.fine(node, receiver, self._deposit_ticks)

    def _mark_banning_accusations(self, period: int, bans: set[tuple[int | None, int]]) -> None:
        """Mark the last counted accusation of the latest period for each pair of a listener and a banned node."""
        if not bans:
            return
        for place in reversed(range(len(self.accusations))):
            complaint = self.accusations[place]
            if complaint.period < period:
                break
            if complaint.counted and (complaint.listener, complaint.accused) in bans:
                bans.remove((complaint.listener, complaint.accused))
                self.accusations[place] = complaint._replace(bans=True)

    def _hear_deals(self) -> defaultdict[int, list[int]]:
        """Tell the rule the deals of the period. Return the partners that each node can truly accuse."""
        session, names, liars = self._session, self.names, self._liar_set
        failed = defaultdict[int, list[int]](list)
        for place in range(self._first_deal, len(session.deals)):
            (buyer, seller), price, *_ = session.deals[place]
            broken_by = session.broken_by.get(place, ())
            deal = Dealt(session.period, names[buyer], names[seller], price)
            self.rule.hear(deal, [names[node] for node in broken_by])
            if self._refusals is not None:
                self._refusals.hear(deal, [names[node] for node in broken_by])

            if not (broken_by or liars):
                continue
            for node, partner in ((buyer, seller), (seller, buyer)):
                if partner in broken_by:
                    self._failed.add((names[node], names[partner]))
                    self._defaulters.add(names[partner])
                    if not self._gang.issuperset((node, partner)) and partner not in failed[node]:
                        failed[node].append(partner)
                if node in liars and partner not in self._gang:
                    self._outlooks[node].dealt.append(partner)
        return failed

    def _spread_accusations(self, node: int, true: Sequence[int]) -> None:
        """Let a trader tell its accusations to everybody, or to each of its neighbours."""
        session, names, outlook = self._session, self.names, self._outlooks.get(node)
        listeners = [None] if self.rule.is_public else session.network.neighbours(node).tolist()
        for listener in listeners:
            told = true if outlook is None else session.conducts[node].accuses(outlook, true, listener)
            for accused in told:
                if not 0 <= accused < len(names):
                    raise InputError(
                        f"conduct={self._conduct} accused {accused}; accuse nodes from 0 to {len(names) - 1}"
                    )

                pair = names[node], names[accused]
                if self._refusals is not None:
                    self._refusals.accuse(*pair)
                counted = bool(self.rule.take(Accusation(session.period, *pair, listener)))
                if counted and self._forfeit != "ban":
                    self._take_deposit(accused, node if self._forfeit == "accuser" else None)
                self.accusations.append(
                    Complaint(session.period, node, int(accused), listener, pair in self._failed, counted)
                )
