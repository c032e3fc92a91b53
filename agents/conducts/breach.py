"""Sign deals, and then break them.

**Lie.** The traitor breaks each signed deal with probability `p`. After a breach, nothing is delivered and nothing is
paid. The other party has lost the chance to make such a deal with another party. In a market with ``escrow=false``, the
traitor keeps what it received. The other parameters work only in markets, where they choose the time and the victims.
**Effect.** With escrow, both parties lose their gains from the deal. Every honest victim detects the lie.
**Names.** Breach of contract, default, reneging, settlement failure, theft, exit scam (with `start`), whitewashing
(with `rename`).

References
----------
.. [1] S. Shavell, "Damage measures for breach of contract", Bell Journal of Economics 11 (1980) 466-490,
       doi:10.2307/3003374.
"""

from collections.abc import Sequence
from math import inf
from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.errors import InputError
from ...core.fields import Proportion
from ..reputation.outlook import Outlook, Plan
from . import SCHEMING, Conduct

__all__ = ["Breach"]

# In a market, robbed traders accuse the thief, and enough accusers ban it. Each trader can have a quota of accusations.
# A trader who has used up its quota is defenceless, and thieves drain a trader by making it use up its quota.
# `outlook.tally` counts the accusations: `left(trader)` is the number that a trader can still make, and
# `missing(thief)` is the number that would ban a thief. `outlook.willing` lists the honest traders that would deal with
# the thief. It is None if the market has no network, because traders then cannot choose their partners.


class Breach(Conduct):
    """Break signed deals."""

    takes_arrays: ClassVar[bool] = True

    p: Proportion = Field(
        1.0, title="Probability of breaking a deal", description="probability that a signed deal is broken"
    )
    start: int = Field(
        1,
        ge=1,
        title="First period of the attack",
        description="first period in which deals are broken; only in markets",
    )
    above: float | None = Field(
        None,
        title="Lowest price for a breach (monetary units)",
        description="lowest price of a deal that is broken; none: any price; only in markets",
    )
    prey: bool = Field(
        False,
        title="Thieves seek defenceless victims",
        description="whether it seeks traders without accusations left, and otherwise avoids the breach that would "
        "ban it before the last period; only in markets",
    )
    rename: int | None = Field(
        None,
        ge=0,
        title="Absence before whitewashing (periods)",
        description="periods of absence before it returns under a new name; it leaves only when all partners refuse "
        "it; 0: a new name after every breach; none: it keeps its name; only in markets",
    )
    lure: bool = Field(
        False,
        title="Thieves lure with the best price",
        description="whether it quotes the best price for the other side while it steals, and avoids other traitors "
        "on a network; only in markets",
    )
    share: float = Field(
        1.0,
        gt=0,
        le=1,
        title="Share of traitors that break deals",
        description="share of all traitors, including those with other conducts, that break deals: the first ones, "
        "rounded up; only in markets",
    )
    careful: bool = Field(
        False,
        title="Thieves avoid a ban",
        description="whether it avoids the breach that would ban it, even at the end; it does not count its victims of "
        "the present period; only in markets",
    )
    defenceless: bool = Field(
        False,
        title="Thieves rob only defenceless victims",
        description="whether it robs only traders without accusations left, and so nobody if there is no quota; only "
        "in markets",
    )
    drain: bool = Field(
        False,
        title="Thieves drain victims' accusations",
        description="whether thieves deal only to use up victims' accusations; without a quota, it has no effect; only "
        "in markets",
    )

    in_markets_only: ClassVar[tuple[str, ...]] = (
        "start", "above", "prey", "rename", "lure", "share", "careful", "defenceless", "drain",
    )  # fmt: skip

    @property
    def schemes(self) -> bool:
        """Whether a parameter for markets is given, or a derived class has its own plans."""
        # SCHEMING has the names of the methods that only markets call.
        overrides_method = any(getattr(type(self), name) is not getattr(Breach, name) for name in SCHEMING)
        return overrides_method or bool(self._changed_market_parameters)

    @property
    def _changed_market_parameters(self) -> list[str]:
        return [name for name in self.in_markets_only if getattr(self, name) != self.default_of(name)]

    def honours(self, luck: NDArray[np.float64]) -> NDArray[np.bool_]:
        """Return whether each deal is honoured."""
        return luck >= self.p

    def plan(self, outlook: Outlook, plan: Plan) -> Plan:
        """Choose the victims and the price, or leave for a new name."""
        if self.drain and plan.partners is None and _has_quota(outlook) and self._is_thief(outlook):
            # With None, the reputation system would choose the partners. The empty list means that the traitor deals
            # with nobody, unless it finds victims below.
            plan = plan._replace(partners=[])
        if not self._is_active_thief(outlook):
            return plan
        # `rename` is the number of periods that a new name costs. If it is free, the thief leaves after each breach.
        is_shunned = outlook.willing == []
        is_time_to_leave = self.rename == 0 or is_shunned
        if self.rename is not None and outlook.has_broken and is_time_to_leave:
            return plan._replace(away=self.rename)

        if victims := self._choose_victims(outlook):
            return plan._replace(partners=victims, lures=plan.lures or self.lure)
        if self.lure and not self._is_choosy(outlook):
            partners = outlook.willing if plan.partners is None else plan.partners
            return plan._replace(partners=partners, lures=True)
        return plan

    def keeps(self, outlook: Outlook, partner: int, price: float, luck: float) -> bool:
        """Return whether a deal of a market is honoured."""
        is_too_cheap = self.above is not None and price < self.above
        if not self._is_active_thief(outlook) or is_too_cheap:
            return True
        if self._is_choosy(outlook) and partner not in self._choose_victims(outlook, [partner]):
            return True
        return super().keeps(outlook, partner, price, luck)

    def _choose_victims(self, outlook: Outlook, partners: Sequence[int] = ()) -> Sequence[int]:
        """Return the traders that the thief seeks, among the willing ones and these partners."""
        if not (self.prey or self.defenceless or self.drain):
            return []

        willing = (*(outlook.willing or ()), *partners)
        defenceless_traders = [trader for trader in willing if _is_defenceless(outlook, trader)]
        if defenceless_traders:
            return defenceless_traders

        may_drain = self.drain and not self.defenceless
        if not may_drain:
            return []
        if self.careful and _is_near_ban(outlook):
            return []
        return _choose_victims_to_drain(outlook, self._list_thieves(outlook))

    def _is_choosy(self, outlook: Outlook) -> bool:
        """Return whether the thief now robs only the traders that it seeks."""
        avoids_ban = self.careful or (self.prey and outlook.period < outlook.periods)
        is_draining = self.drain and _has_quota(outlook)
        return self.defenceless or is_draining or (avoids_ban and _is_near_ban(outlook))

    def _is_active_thief(self, outlook: Outlook) -> bool:
        """Return whether this traitor is one of the thieves, and the period `start` has come."""
        return self._is_thief(outlook) and outlook.period >= self.start

    def _is_thief(self, outlook: Outlook) -> bool:
        return self.share == 1 or outlook.node in self._list_thieves(outlook)

    def _list_thieves(self, outlook: Outlook) -> Sequence[int]:
        """Return the nodes of the thieves, who are the first traitors."""
        return outlook.traitors[: outlook.members(self.share)]

    def check_dealing(self) -> None:
        """Raise InputError if a parameter for markets is given."""
        if names := self._changed_market_parameters:
            raise InputError(f"conduct={self}: {names[0]} works only in the model market", f"omit {names[0]}")


def _is_defenceless(outlook: Outlook, trader: int) -> bool:
    """Return whether a trader has no accusations left."""
    return outlook.tally is not None and not outlook.tally.left(outlook.get_name(trader))


def _is_near_ban(outlook: Outlook) -> bool:
    """Return whether one more accusation would ban the traitor."""
    return outlook.tally is not None and outlook.tally.missing(outlook.name) <= 1


def _has_quota(outlook: Outlook) -> bool:
    """Return whether the number of accusations of each trader is limited."""
    return outlook.tally is not None and outlook.tally.quota < inf


def _choose_victims_to_drain(outlook: Outlook, thieves: Sequence[int]) -> Sequence[int]:
    """Return the victims whose accusations a thief uses up.

    With a quota of k accusations, the first k thieves choose the first victim, the next k the second one, and so on.
    """
    tally = outlook.tally
    willing = outlook.willing or ()
    if tally is None or tally.quota == inf:
        return ()

    name = outlook.get_name  # the tally knows traders only by their current names
    unbanned_thieves = [thief for thief in thieves if name(thief) not in tally.banned]
    # A thief is safe if one more accusation would not ban it.
    safe_thieves = [thief for thief in unbanned_thieves if tally.missing(name(thief)) > 1]
    is_first_unbanned = unbanned_thieves[:1] == [outlook.node]
    is_second_half = outlook.period > outlook.periods / 2
    if outlook.node in safe_thieves:
        victim_rank = safe_thieves.index(outlook.node) // int(tally.quota)
    elif outlook.period == outlook.periods:  # in the last period, it risks the ban and robs anybody
        return willing
    elif not safe_thieves and is_first_unbanned and is_second_half:
        victim_rank = 0  # one thief accepts its ban, so that the others get a further victim
    else:
        return ()

    # The partners that can still accuse are ranked, those with the fewest accusations left first.
    # The thief takes the first willing one, beginning at `victim_rank`.
    partners = (
        trader for trader in outlook.honest_partners[outlook.node] if name(trader) not in tally.banned
    )
    accusers = [trader for trader in partners if tally.left(name(trader))]
    ranked = sorted(accusers, key=lambda trader: tally.left(name(trader)))
    candidates = ranked[victim_rank:] + ranked[:victim_rank]
    return [trader for trader in candidates if trader in willing][:1]
