"""Ties: lots decide between outcomes that are equally good for a party, so that the order of the values does not.

Each party draws one lot for each outcome, and uses it in all its sessions. The lots depend only on the seed and on the
node. A party therefore keeps them if it lies, or if other parties change.
"""

from collections.abc import Sequence
from functools import cache

import numpy as np

from ...agents.bargaining.profile import Profile
from ..seeds import Purpose, Seed, derive_seeds

__all__ = ["with_lots"]

_MOST_LOTS = 5_000_000  # in larger runs, all parties in the same seat share their lots, to save memory


def with_lots(
    profiles: Sequence[Sequence[Profile]], seats: Sequence[Sequence[int]], seed: Seed
) -> Sequence[Sequence[Profile]]:
    """Return the profiles in each session, with their ties in a random order. `seats` has the nodes of each session."""
    if not any(profile.has_ties for session in profiles for profile in session):
        return profiles

    size = len(profiles[0][0])
    key = int(seed.stream(Purpose.TIES).integers(2**63))

    @cache
    def break_ties(profile: Profile, lottery: int) -> Profile:
        if not profile.has_ties:
            return profile
        return profile.with_lots(derive_seeds(key, lottery * size + np.arange(len(profile))))

    is_large = size * max(map(max, seats)) > _MOST_LOTS
    return [
        [break_ties(profile, seat if is_large else nodes[seat]) for seat, profile in enumerate(session)]
        for session, nodes in zip(profiles, seats, strict=True)
    ]
