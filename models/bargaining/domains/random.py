"""Random additive preferences, optionally with a given opposition.

**Domain.** All issues have the same number of levels. For each party, the weights of the issues are drawn uniformly
from the simplex, and the utilities of the levels uniformly from [0, 1]. The party's utilities of each issue are then
rescaled to the range from 0 to 1. Its total utilities therefore also range from 0 to 1.
**Opposition.** Opposition measures the conflict between the parties: it is the least distance of an outcome from the
ideal point, at which every party has its greatest utility (`agents.bargaining.solutions.opposition`). An angle t
controls the opposition. For each level of an issue, let m be the mean of all parties' utilities, and m + d the utility
of one party. The party's new utility is m cos t + d sin t, rescaled again to the range from 0 to 1. For each issue, let
m be the mean of all parties' weights, and m + d the weight of one party. The party's new weight is m + d sin 2t,
multiplied by the range that its new utilities had before rescaling. At t = 0, all parties have the same preferences. At
t = pi/4, the random preferences are unchanged. At t = pi/2, two parties have opposite utilities, u1 + u2 = 1.
Opposition is a continuous function of t, so bisection can find t. The result differs from the given opposition by at
most 1e-3.
**Known.** With two parties and many levels, all values of opposition from 0 to sqrt(1/2), about 0.707, are possible.
With only a few outcomes, some of these values are impossible, and the opposition of random preferences can exceed
sqrt(1/2).
**Cost.** If an opposition is given, all outcomes are evaluated about ten times.
**Names.** Random utility spaces, ANAC-like domains; compatible, integrative and distributive issues.

References
----------
.. [1] T. Baarslag et al., "Evaluating practical negotiating agents: results and analysis of the 2011 international
       competition", Artificial Intelligence 198 (2013) 73-103, doi:10.1016/j.artint.2012.09.004.

Examples
--------
>>> from accord.agents.bargaining.solutions import opposition
>>> bargain = Random(issues=3, levels=5, opposition=0.4).build(np.random.default_rng(1))
>>> bargain, round(opposition(bargain.utilities), 2)
(<Bargain random(levels=5, opposition=0.4): 125 outcomes, 2 parties>, 0.4)
"""

import math

import numpy as np
from pydantic import Field, model_validator

from ....agents.bargaining import solutions
from ....agents.bargaining.outcomes import MOST_OUTCOMES, Integer, Space
from ....agents.bargaining.preferences.additive import Additive
from ....agents.bargaining.profile import Profile
from ....core.array_types import Values
from ....core.errors import InputError
from ..bargain import Bargain
from . import Discount, Domain, Reservation, one_each

__all__ = ["Random"]


_TOLERANCE = 1e-3
_DRAWS = 100  # maximum number of draws until one allows the given opposition


class Random(Domain):
    """Random additive preferences."""

    issues: int = Field(3, ge=1, le=25, title="Number of issues", description="number of issues")
    levels: int = Field(
        10, ge=2, title="Number of levels per issue", description="number of levels of each issue"
    )
    parties: int = Field(2, ge=2, title="Number of parties", description="number of parties")
    opposition: float | None = Field(
        None,
        ge=0,
        title="Opposition of preferences",
        description="conflict between the parties, from 0 (all want the same) to 0.707 (greatest permitted value for "
        "two parties); none: the preferences stay as drawn",
    )
    reservation: Reservation = 0.0
    discount: Discount = 1.0

    @model_validator(mode="after")
    def _can_be(self) -> Random:
        outcomes = self._space().require_room().size
        if outcomes * self.parties > 4 * MOST_OUTCOMES:
            raise InputError(
                f"{outcomes:,} outcomes for {self.parties:,} parties exceed the limit of {4 * MOST_OUTCOMES:,} "
                "utilities",
                "use fewer issues, levels or parties",
            )
        most = math.sqrt(self.parties) * (1 - 1 / self.parties)
        if self.opposition is not None and self.opposition > most:
            raise InputError(
                f"opposition={self.opposition:g} is too great for {self.parties} parties",
                f"use at most {most:.4g}",
            )
        return self

    @property
    def is_random(self) -> bool:
        return True

    @property
    def number_of_utilities(self) -> int:
        return int(self.levels**self.issues) * self.parties

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        """Return a random bargain.

        Raises
        ------
        InputError
            If none of 100 random draws allows the given opposition.
        """
        rng = np.random.default_rng(rng)
        space = self._space()
        reservation = one_each("reservation", self.reservation, self.parties)
        discount = one_each("discount", self.discount, self.parties)
        for _ in range(_DRAWS):
            weights = rng.dirichlet(np.ones(self.issues), self.parties)
            values = _rescale_issues(rng.random((self.parties, self.issues, self.levels)))[0]
            utilities = self._opposed(space, weights, values)
            if utilities is not None:
                return Bargain(
                    space, list(map(Profile, utilities, reservation, discount, strict=True)), str(self)
                )
        raise InputError(
            f"none of {_DRAWS} draws allows opposition={self.opposition:g}",
            "use a smaller opposition, more levels, or fewer parties",
            owners=[self],
        )

    def _space(self) -> Space:
        return Space(
            [Integer(name=f"issue {number}", low=1, high=self.levels) for number in range(1, self.issues + 1)]
        )

    def _opposed(self, space: Space, weights: Values, values: Values) -> list[Values] | None:
        """Return each party's utilities, (outcomes,), with the given opposition; None if this draw cannot have it."""
        if self.opposition is None:
            return _utilities(space, weights, values, math.pi / 4)
        low, high = 0.0, math.pi / 2
        angle = high
        while high - low > 1e-12:
            utilities = _utilities(space, weights, values, angle)
            reached = solutions.opposition(np.stack(utilities, axis=1)) if utilities else -math.inf
            if abs(reached - self.opposition) <= _TOLERANCE:
                return utilities
            low, high = (angle, high) if reached < self.opposition else (low, angle)
            angle = (low + high) / 2
        return None


def _utilities(space: Space, weights: Values, values: Values, angle: float) -> list[Values] | None:
    """Return each party's utilities, (outcomes,), at an angle; None if a party would value all outcomes equally.

    Parameters
    ----------
    space
    weights : (parties, issues)
    values : (parties, issues, levels)
    angle
    """
    mean = values.mean(axis=0)
    values, ranges = _rescale_issues((values - mean) * math.sin(angle) + mean * math.cos(angle))
    weights = weights.mean(axis=0) + (weights - weights.mean(axis=0)) * math.sin(2 * angle)
    weights = weights * ranges
    if weights.sum(axis=1).min() <= 0:
        return None
    return [
        Additive(values=worth.tolist(), weights=weight.tolist())(space)
        for worth, weight in zip(values, weights, strict=True)
    ]


def _rescale_issues(values: Values) -> tuple[Values, Values]:
    """Rescale the values of each issue, (..., levels), to 0..1. Return them and their previous ranges, (...)."""
    low, ranges = values.min(axis=-1, keepdims=True), np.ptp(values, axis=-1)
    return (values - low) / np.where(ranges > 0, ranges, 1.0)[..., None], ranges
