"""Accuse honest traders of deals that they did not break.

**Lie.** The traitor accuses the honest traders that are closest to a ban. With a public record, an accusation needs a
deal, so the traitor first offers its victims the best price. Without the record, it tells each neighbour a story about
one of this neighbour's partners. A `patient` traitor accuses only if one accusation suffices for a ban. The conduct
works in markets whose reputation system takes accusations.
**Effect.** As many slanderers as a ban needs can exclude every honest trader that they reach, unless a quota limits
their accusations. A false accusation looks like a true one, so a slanderer is never caught.
**Names.** False accusation, bad-mouthing, framing, defamation.
"""

from collections.abc import Iterable, Sequence
from math import inf

from pydantic import Field

from ..reputation.outlook import Outlook, Plan
from ..reputation.tally import Tally
from . import Conduct

__all__ = ["Slander"]


class Slander(Conduct):
    """Accuse honest traders falsely."""

    patient: bool = Field(
        False,
        title="Slanderers wait for a decisive accusation",
        description="whether it accuses only if one accusation suffices for a ban",
    )
    share: float = Field(
        1.0,
        gt=0,
        le=1,
        title="Share of traitors that slander",
        description="share of all traitors, including those with other conducts, that slander: the last ones, rounded "
        "up",
    )
    quiet: bool = Field(
        False,
        title="Slanderers bid honestly",
        description="whether it bids honestly, and accuses only the partners that it gets; without the public record, "
        "it has no effect",
    )
    start: int = Field(
        1, ge=1, title="First period of the attack", description="first period in which it accuses falsely"
    )

    def plan(self, outlook: Outlook, plan: Plan) -> Plan:
        """Seek a deal with the victims, if an accusation needs one."""
        tally = outlook.tallies.get(None)  # the key None stands for the public record
        if tally is None or self.quiet or not self._slanders(outlook):
            return plan
        if not tally.left(outlook.name):  # its quota of accusations is used up
            return plan

        # `willing` has the honest traders that would deal with the traitor. It is None without a network.
        reachable = list(outlook.willing or ())
        if plan.partners is not None:
            reachable = [trader for trader in reachable if trader in plan.partners]

        slanderer_count = outlook.members(self.share)
        if tally.quota < inf:
            common_victims = _choose_common_victims(outlook, tally, slanderer_count)
            reachable = [trader for trader in reachable if trader in common_victims]

        victims = self._rank_victims(outlook, tally, reachable)[:slanderer_count]
        # A traitor that lures quotes the price that is best for the other side.
        return plan._replace(partners=victims, lures=True) if victims else plan

    def accuses(self, outlook: Outlook, true: Sequence[int], listener: int | None) -> Sequence[int]:
        """Add false accusations, as many as the quota allows."""
        # `true` has the traders that it accuses truthfully. The listener None is the public record.
        if not self._slanders(outlook) or _is_accomplice(outlook, listener):
            return true
        tally = outlook.tallies.get(listener)
        if tally is not None and not tally.left(outlook.name):
            return true

        # In public, it can accuse only the traders with which it has just dealt. In private, it accuses the
        # listener's partners.
        accusable = outlook.dealt if listener is None else outlook.honest_partners[listener]
        omitted = {*true, outlook.node}  # without a gang, it can be one of the listener's partners itself
        innocent = [trader for trader in dict.fromkeys(accusable) if trader not in omitted]
        if tally is None:
            return [*true, *innocent]
        spare_accusations = tally.left(outlook.name) - len(true)  # infinite without a quota
        max_victims = max(int(min(spare_accusations, len(innocent))), 0)
        victims = self._rank_victims(outlook, tally, innocent)
        return [*true, *victims[:max_victims]]

    def _slanders(self, outlook: Outlook) -> bool:
        """Return whether this traitor is one of the slanderers, and the period `start` has come."""
        # `members` converts a share of the traitors to a number. The last traitors are the slanderers.
        is_slanderer = self.share == 1 or outlook.node in outlook.traitors[-outlook.members(self.share) :]
        return is_slanderer and outlook.period >= self.start

    def _rank_victims(self, outlook: Outlook, tally: Tally, honest: Iterable[int]) -> list[int]:
        """Return the traders that are worth an accusation, the closest to a ban first."""
        # `tally.missing` is the number of further accusers that would ban a trader.
        max_missing = 1 if self.patient else tally.q
        name = outlook.get_name
        # A traitor can accuse each trader only once under one name.
        unaccused = (trader for trader in honest if outlook.name not in tally.against.get(name(trader), ()))
        ranked = sorted((tally.missing(name(trader)), trader) for trader in unaccused)
        return [trader for missing, trader in ranked if 0 < missing <= max_missing]

    def check_dealing(self) -> None:
        """Raise InputError, because most models with deals have no accusations."""
        raise self._unable("accuses traders, which it can do only in the model market", "deals")


def _is_accomplice(outlook: Outlook, listener: int | None) -> bool:
    """Return whether a listener belongs to the gang. Any other traitor counts as an honest partner."""
    if listener not in outlook.traitors:
        return False
    return not any(listener in partners for partners in outlook.honest_partners)


def _choose_common_victims(outlook: Outlook, tally: Tally, slanderer_count: int) -> list[int]:
    """Return the honest partners that are closest to a ban, but only as many as all slanderers together can ban.

    Slanderers who spread their accusations over too many victims would ban nobody.
    """
    total_accusations = slanderer_count * int(tally.quota)
    max_victims = max(total_accusations // tally.q, 1)  # each ban needs `q` accusations
    name = outlook.get_name
    unbanned = [
        trader for trader in outlook.honest_partners[outlook.node] if name(trader) not in tally.banned
    ]
    closest_first = sorted(unbanned, key=lambda trader: (tally.missing(name(trader)), trader))
    return closest_first[:max_victims]
