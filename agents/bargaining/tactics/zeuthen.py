"""Concede if your own risk is not greater than the rival's.

**Tactic.** A party's risk is the share of its gain that it would lose if the rival's offer became the deal instead of
its own offer. The party with the smaller risk has more to lose from a breakdown, so it concedes. It moves along the
Pareto frontier to the next outcome at which its risk is greater than the rival's. If there is no such outcome, it makes
the same offer as the rival. The other party repeats its offer. Preferences of both parties are common knowledge. The
tactic needs sessions of two parties.
**Effect.** The offers meet where the product of gains is greatest (Harsanyi). This is the Nash solution, except for
small differences because outcomes are discrete.
**Names.** Zeuthen strategy, risk-limit principle; with simultaneous offers, the monotonic concession protocol.

References
----------
.. [1] F. Zeuthen, "Problems of Monopoly and Economic Warfare", Routledge 1930.
.. [2] J. C. Harsanyi, "Approaches to the bargaining problem before and after the theory of games", Econometrica
       24 (1956) 144-157, doi:10.2307/1905748.
.. [3] J. S. Rosenschein, G. Zlotkin, "Rules of Encounter", MIT Press 1994.
"""

from typing import ClassVar

from ..profile import Profile
from ..view import View
from . import Tactic, frontier

__all__ = ["Zeuthen"]


_ROUNDING = 1e-9


class Zeuthen(Tactic):
    """Concede if your own risk is not greater than the rival's."""

    needs_rivals: ClassVar[bool] = True

    def bid(self, view: View) -> int:
        """Return the party's last offer if the party's risk is greater than the rival's, and a concession otherwise."""
        profile = view.profile
        rival = view.rivals[0]
        efficient = frontier(profile, rival)
        worth = profile.utilities[efficient]
        is_acceptable = (worth >= profile.reservation) & (rival.utilities[efficient] >= rival.reservation)
        if not is_acceptable.any():  # no outcome is acceptable to both
            return int(profile.order[0])
        if not view.mine or not view.heard:
            return int(efficient[is_acceptable][0])

        own, theirs = view.mine[-1], view.heard[-1]
        if _has_greater_risk(profile, rival, own, theirs):
            return own

        # The party concedes just so far that the rival must concede next.
        between = efficient[
            is_acceptable & (worth < profile.utilities[own]) & (worth > profile.utilities[theirs])
        ]
        for outcome in between.tolist():
            if _has_greater_risk(profile, rival, outcome, theirs):
                return int(outcome)
        return theirs if profile.utilities[theirs] >= profile.reservation else own


def _has_greater_risk(profile: Profile, rival: Profile, own: int, theirs: int) -> bool:
    """Return whether a party's risk is greater than its rival's. Rounding must not make equal risks different."""
    return _compute_risk(profile, own, theirs) > _compute_risk(rival, theirs, own) + _ROUNDING


def _compute_risk(profile: Profile, own: int, theirs: int) -> float:
    """Return the share of the party's gain that it loses if it accepts the rival's offer instead of its own."""
    gain = profile.utilities[own] - profile.reservation
    return float(min((profile.utilities[own] - profile.utilities[theirs]) / gain, 1.0)) if gain > 0 else 0.0
