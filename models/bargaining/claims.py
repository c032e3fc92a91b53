"""The profiles that traitors claim in a negotiation.

A traitor usually claims a false reservation value, and keeps its utilities. In the domain `trade`, `misreport` claims a
false value or cost instead, which shifts all utilities. The two kinds of claim accept the same prices, but they differ
under discounting, so `bluff` and `shill` then claim a false value or cost, too.
"""

from collections.abc import Callable
from dataclasses import replace
from functools import cache

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.profile import Profile
from ...agents.conducts import Claims, Conduct
from ...agents.conducts._each_traitor import claim_for_traitors
from ...agents.conducts.bluff import Bluff
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.ring import Ring
from ...agents.conducts.shill import Shill
from .domains import Domain
from .domains.trade import Trade

__all__ = ["claim_profiles"]


def claim_profiles(
    conduct: Conduct, owners: list[int], true: list[Profile], domain: Domain | None, *, bluffs_as_prices: bool
) -> list[Profile]:
    """Return the profiles that their `owners` claim. Each part of a conduct changes the claims of the one before."""
    has_unequal_limits = isinstance(domain, Trade) and domain.varies_by_session
    claimed = true
    for single in conduct.singles:
        # A user's subclass of `Bluff` or `Shill` was written for reservation values.
        claims_price = isinstance(single, Misreport) or (bluffs_as_prices and type(single) in (Bluff, Shill))
        if isinstance(domain, Trade) and claims_price:
            claimed = _claim_limits(single, owners, domain, claimed)
        elif isinstance(single, Ring) and type(single).claim is Ring.claim and has_unequal_limits:
            claimed = _withdraw_weak_members(single, claimed)
        elif single.defines("claim"):
            claimed = _claim_reservations(single, owners, true, claimed)
    return claimed


def _withdraw_weak_members(ring: Ring, profiles: list[Profile]) -> list[Profile]:
    """Let only the buyers and sellers with the greatest possible gains bargain. The others demand their best price."""
    gains = np.array([profile.best - profile.reservation for profile in profiles])
    active = set(np.argsort(-gains, kind="stable")[: ring.active].tolist())
    return [
        profile if member in active else replace(profile, reservation=max(profile.best, 0.0))
        for member, profile in enumerate(profiles)
    ]


def _claim_reservations(
    conduct: Conduct, owners: list[int], true: list[Profile], profiles: list[Profile]
) -> list[Profile]:
    """Return the profiles with the reservation values that a conduct claims. `true` has the profiles without lies."""
    reservations = [profile.reservation for profile in true]
    least_utilities = [profile.utilities.min() for profile in profiles]
    greatest_utilities = [profile.best for profile in profiles]
    claims = Claims(
        truth=np.array([profile.reservation for profile in profiles]),
        buys=np.zeros(len(profiles), dtype=np.bool_),
        low=np.minimum(least_utilities, reservations),
        high=np.maximum(greatest_utilities, reservations),
    )
    return _apply_claims(_replace_reservation, profiles, claim_for_traitors(conduct, owners, claims))


def _replace_reservation(profile: Profile, reservation: float) -> Profile:
    return replace(profile, reservation=reservation)


def _claim_limits(
    conduct: Conduct, owners: list[int], trade: Trade, profiles: list[Profile]
) -> list[Profile]:
    """Return the profiles of buyers and sellers with the values and costs that a conduct claims."""
    limits = np.array([trade.limit(profile) for profile in profiles])
    claims = Claims(
        truth=limits,
        buys=np.array([profile.name == "buyer" for profile in profiles], dtype=np.bool_),
        low=np.minimum(limits, trade.ends[0]),
        high=np.maximum(limits, trade.ends[1]),
    )
    return _apply_claims(trade.with_limit, profiles, claim_for_traitors(conduct, owners, claims))


def _apply_claims(
    change: Callable[[Profile, float], Profile], profiles: list[Profile], claims: NDArray[np.float64]
) -> list[Profile]:
    """Return each profile changed by its claim. Equal claims share a profile, and thus a plan."""
    change_once = cache(change)
    return [change_once(profile, claim) for profile, claim in zip(profiles, claims.tolist(), strict=True)]
