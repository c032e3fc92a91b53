"""Two parties divide a pie.

**Domain.** The only issue is the first party's share, in evenly spaced steps. The second party gets the rest. The
utility of a share x is x^power. With a power of 1, the utility is linear. With a power below 1, the party is
risk-averse.
**Shares.** By default, the share goes from 0 to 1 in steps of 0.01. Results depend on this step. Impatient parties
that all play `equilibrium` get a finer grid, on which they reach Rubinstein's split.
**Known.** With linear utilities, every outcome is efficient. The Nash, Kalai-Smorodinsky and egalitarian solutions give
each party its reservation value and half of the remaining pie, rounded to a possible share.
**Names.** Divide the dollar, split the pie, constant-sum bargaining; the domain of Rubinstein's, Stahl's and Zeuthen's
models.

References
----------
.. [1] A. Rubinstein, "Perfect equilibrium in a bargaining model", Econometrica 50 (1982) 97-109, doi:10.2307/1912531.

Examples
--------
>>> bargain = Pie(size=100, steps=4, powers=[1, 0.5]).build()
>>> bargain.space.outcome(1), bargain.utilities[1].round(3)
({'share': 25.0}, array([25.  ,  8.66]))
"""

from typing import Annotated

import numpy as np
from pydantic import Field, PositiveFloat

from ....agents.bargaining.outcomes import MOST_OUTCOMES, Continuous, Space
from ....agents.bargaining.preferences.cobb_douglas import CobbDouglas
from ....agents.bargaining.profile import Profile
from ..bargain import Bargain
from . import Discount, GridDomain, Reservation, one_each

__all__ = ["Pie"]


class Pie(GridDomain):
    """A pie that two parties divide."""

    size: PositiveFloat = Field(1.0, title="Size of the pie", description="size of the pie")
    steps: int = Field(
        100,
        ge=1,
        lt=MOST_OUTCOMES,
        title="Number of slices of the pie",
        description="number of steps; shares are multiples of size/steps; impatient parties that all play "
        "equilibrium get more by default",
    )
    powers: tuple[Annotated[float, Field(gt=0)], Annotated[float, Field(gt=0)]] = Field(
        (1.0, 1.0),
        title="Exponents of the utility functions",
        description="exponents of the two utility functions; a party with an exponent below 1 is risk-averse",
    )
    reservation: Reservation = 0.0
    discount: Discount = 1.0

    @property
    def number_of_utilities(self) -> int:
        return 2 * (self.steps + 1)

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        space = Space([Continuous(name="share", low=0, high=self.size, levels=self.steps + 1)])
        reservation = one_each("reservation", self.reservation, 2)
        discount = one_each("discount", self.discount, 2)
        profiles = [
            Profile(
                CobbDouglas(powers=(self.powers[k],), rest=k == 1)(space), reservation[k], discount[k], name
            )
            for k, name in enumerate(("first", "second"))
        ]
        return Bargain(space, profiles, str(self))
