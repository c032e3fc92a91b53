"""A candidate and an employer bargain over a salary and holidays, and each gets 0 to 100 points.

**Domain.** The salary is 45,000 to 55,000 euros, with 20 to 30 days of holiday. Each 1,000 euros give the candidate 5
points, and cost the employer 7. The first additional days of holiday give the candidate many points, and cost the
employer few. The numbers are invented, and are small enough for a game.
**Prices.** The salary goes from 45,000 to 55,000 euros in steps of 1,000. Results depend on this range and this step.
**Known.** The deal with 45,000 euros and 26 days of holiday has the greatest sum of points, 127.
**Names.** Negotiation exercise, scorable game, point schedule.

Examples
--------
>>> bargain = JobPoints().build()
>>> bargain.names, bargain.utilities[bargain.space.index([50_000, 26])]
(('candidate', 'employer'), array([67., 50.]))
"""

from typing import ClassVar

from ....agents.bargaining.outcomes import Ordinal, Space
from ....agents.bargaining.preferences import Utility
from ....agents.bargaining.preferences.additive import Additive
from ._example import Example

__all__ = ["JobPoints"]


class JobPoints(Example):
    """A candidate and an employer, with 0 to 100 points."""

    space: ClassVar[Space] = Space(
        [
            Ordinal(name="salary in euros", values=tuple(range(45_000, 55_001, 1000))),
            Ordinal(name="days of holiday", values=tuple(range(20, 31, 2))),
        ]
    )
    utilities: ClassVar[dict[str, Utility]] = {
        "candidate": Additive(weights=(1, 1), values=((0, 100), (0, 36, 64, 84, 92, 100))),
        "employer": Additive(weights=(7, 3), values=((100, 0), (100, 90, 70, 50, 30, 0))),
    }
