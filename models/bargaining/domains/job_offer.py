"""A candidate and an employer bargain over a salary, days of holiday and days of work at home.

**Domain.** Utilities are gains in euros a year. The salary is 44,000 to 60,000 euros. With 25 days of holiday and no
day at home, the candidate needs 50,000 euros, and the work is worth 56,000 euros to the employer. Each further day of
holiday is worth 150 euros to the candidate, and costs the employer 250 euros. One, two or three days a week at home are
worth 2,000, 3,500 or 4,000 euros to the candidate, and cost the employer 500, 1,500 or 4,000 euros. The numbers are
invented.
**Prices.** The salary goes from 44,000 to 60,000 euros in steps of 1,000. Results depend on this range and this step.
**Known.** Deals with 25 days of holiday and two days at home have the greatest total gain, 8,000 euros.
**Names.** Job negotiation, salary negotiation, employment contract, recruiting.

Examples
--------
>>> bargain = JobOffer().build()
>>> bargain.names, bargain.utilities[bargain.space.index([52_000, 25, 2])]
(('candidate', 'employer'), array([5500., 2500.]))
"""

from typing import ClassVar

from ....agents.bargaining.outcomes import Integer, Ordinal, Space
from ....agents.bargaining.preferences import Utility
from ....agents.bargaining.preferences.quasi_linear import QuasiLinear
from ._example import Example

__all__ = ["JobOffer"]

_SALARY = "salary in euros"


class JobOffer(Example):
    """A candidate and an employer."""

    space: ClassVar[Space] = Space(
        [
            Ordinal(name=_SALARY, values=tuple(range(44_000, 60_001, 1000))),
            Integer(name="days of holiday", low=25, high=29),
            Integer(name="days at home", low=0, high=3),
        ]
    )
    utilities: ClassVar[dict[str, Utility]] = {
        "candidate": QuasiLinear(
            side="seller", worth=50_000, values=((0, -600), (0, -2000, -3500, -4000)), money=_SALARY
        ),
        "employer": QuasiLinear(
            side="buyer", worth=56_000, values=((0, -1000), (0, -500, -1500, -4000)), money=_SALARY
        ),
    }
