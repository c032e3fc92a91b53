"""A buyer and a seller bargain over the price of one good.

**Domain.** The only issue is the price, in evenly spaced steps. The buyer gains its value minus the price, and the
seller gains the price minus its cost. The gain without a deal is 0. If the value or the cost is not given, it is drawn
uniformly from the range of prices. The two draws are independent. If the nodes have roles, each node has one value or
cost for all its sessions, which can also come from an attribute. Otherwise, each link has its own draws.
**Prices.** By default, prices go from 0 to 100 in steps of 1. Results depend on this range and this step, because
tactics start from the ends of the range. If the value exceeds the cost but no default price lies between them, the
prices go from the cost to the value instead. A range that you give with `low` or `high` never changes.
**Known.** If the value exceeds the cost, trade is efficient at any price between them. If both are drawn from [0, 1],
the two parties can together gain at most 1/6 on average. If participation is voluntary and there is no subsidy, no
mechanism can realise more than 27/32 of this gain [1]_.
**Names.** Bilateral trade, bilateral monopoly, haggling; zone of possible agreement.

References
----------
.. [1] R. B. Myerson, M. A. Satterthwaite, "Efficient mechanisms for bilateral trading", Journal of Economic
       Theory 29 (1983) 265-281, doi:10.1016/0022-0531(83)90048-0.

Examples
--------
>>> bargain = Trade(value=80, cost=30).build()
>>> bargain.space.outcome(50), bargain.utilities[50]
({'price': 50.0}, array([30., 20.]))
>>> Trade(value=8000, cost=3000).price_ranges()
['prices from 3,000 to 8,000 in steps of 50']
"""

from collections.abc import Mapping, Sequence
from math import isnan, nan
from typing import Any, Self

import numpy as np
from pydantic import Field, field_serializer, field_validator, model_validator

from ....agents.bargaining.outcomes import MOST_OUTCOMES, Continuous, Space
from ....agents.bargaining.preferences.quasi_linear import QuasiLinear
from ....agents.bargaining.profile import Profile
from ....agents.by_party import AttributeNumbers, numbers_in, serialised
from ....agents.errors import InputError
from ..bargain import Bargain, range_text
from . import Discount, Domain, one_each

__all__ = ["Trade"]

_USUAL = (0.0, 100.0)  # the default range
_ROUNDING = 1e-10  # as a share of a step


class Trade(Domain):
    """A buyer and a seller of one good."""

    low: float = Field(
        0.0, description="lowest price; by default the cost, if no price from 0 to 100 permits a deal"
    )
    high: float = Field(
        100.0, description="highest price; by default the value, if no price from 0 to 100 permits a deal"
    )
    steps: int = Field(
        100,
        ge=1,
        lt=MOST_OUTCOMES,
        description="number of equal steps between the lowest and the highest price",
    )
    # the types are those of common limits, so that ranges and sliders treat the fields as numbers
    value: float | None = Field(
        None,
        description="value of the good to the buyer, or to each buyer as attribute(name=...); none: random",
    )
    cost: float | None = Field(
        None,
        description="cost of the good to the seller, or to each seller as attribute(name=...); none: random",
    )
    discount: Discount = 1.0

    @field_validator("value", "cost", mode="wrap")
    @classmethod
    def _for_each_party(cls, given: Any, usual: Any) -> Any:
        numbers = numbers_in(given)
        return numbers if isinstance(numbers, AttributeNumbers) else usual(given)

    @field_serializer("value", "cost", mode="wrap")
    def _plain(self, value: Any, usual: Any) -> Any:
        return serialised(value, usual)

    @model_validator(mode="after")
    def _ordered(self) -> "Trade":
        if self.low >= self.high:
            raise InputError(f"low={self.low:g} must be less than high={self.high:g}")
        return self._with_range()

    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        """Return a copy. A scenario adds the limits from an attribute in this way, and the range follows them."""
        return super().model_copy(update=update, deep=deep)._with_range()

    def _with_range(self) -> Self:
        if not self._has_given_range:
            vars(self)["low"], vars(self)["high"] = self._zone if self.needs_other_range else _USUAL
        return self

    @property
    def _has_given_range(self) -> bool:
        return not self.model_fields_set.isdisjoint(("low", "high"))

    @property
    def _zone(self) -> tuple[float, float]:
        """The lowest cost and the highest value; NaN for a limit that is random, or has not been read yet."""
        costs, values = (
            getattr(limit, "by_node", None if limit is None else [limit]) for limit in (self.cost, self.value)
        )
        return min(costs or [nan]), max(values or [nan])

    def _blocks(self, low: float, high: float, steps: int) -> bool:
        """Return whether both parties could gain, but none of these prices lies between their limits."""
        cost, value = self._zone
        first, last = ((limit - low) / (high - low) * steps for limit in (cost, value))
        return cost < value and bool(
            max(np.ceil(first - _ROUNDING), 0) > min(np.floor(last + _ROUNDING), steps)
        )

    @property
    def needs_other_range(self) -> bool:
        """Whether the default range permits no deal, with the given and with the default number of steps."""
        return self._blocks(*_USUAL, self.steps) and self._blocks(*_USUAL, 100)

    def default_of(self, field: str) -> Any:
        """Return the default of a parameter. The text form omits a derived range, and keeps one that prevents it."""
        if field in ("low", "high") and not self._has_given_range:
            return getattr(self, field)
        if field in ("low", "high") and (self.low, self.high) == _USUAL:
            # a sweep can still add the limits; `canonical` gives all parameters, also those that the user omitted
            is_chosen = len(self.model_fields_set) < len(type(self).model_fields)
            if self.needs_other_range or (is_chosen and (self.is_random or self.reads_limits)):
                return None
        return super().default_of(field)

    def price_ranges(self) -> list[str]:
        return [range_text("prices", self._space().issues[0].quantities)]

    def cautions(self) -> list[str]:
        cost, value = self._zone
        limits = [limit for limit in (cost, value) if not isnan(limit)]
        low, high = min([self.low, *limits]), max([self.high, *limits])
        if self._blocks(self.low, self.high, self.steps):
            fault, low, high = "no price permits a deal although both parties could gain", cost, value
        elif self._has_given_range or cost >= value:
            return []
        elif (low, high) != (self.low, self.high):
            fault = (
                f"the {'value' if value > self.high or value < self.low else 'cost'} lies outside this range"
            )
            if self.is_random:  # the random limit should fall on both sides of the given limit
                low, high = 2 * low, high if high == self.high else 2 * high
        elif (low, high) == _USUAL and max(-cost, value) <= high / self.steps and cost < value:
            fault, low, high = "the value and the cost lie within one step", cost, value
        else:
            return []
        return [
            f"domain={self} has {self.price_ranges()[0]}, so {fault}; set the range, such as domain.low={low:.12g} and "
            f"domain.high={high:.12g}"
        ]

    @property
    def is_random(self) -> bool:
        """Whether the value or the cost is random."""
        return self.value is None or self.cost is None

    @property
    def role_names(self) -> tuple[str, ...]:
        return ("buyer", "seller")

    @property
    def reads_limits(self) -> bool:
        """Whether the values or the costs come from an attribute of the nodes."""
        limits: tuple[object, ...] = (self.value, self.cost)
        return any(isinstance(each, AttributeNumbers) for each in limits)

    @property
    def number_of_utilities(self) -> int:
        return 2 * (self.steps + 1)

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        """Return the bargain, in which the buyer is the first party."""
        if self.reads_limits:
            raise InputError(
                f"domain={self} has a limit for each node, so it needs to know who buys and who sells; use it in the "
                "model negotiation with roles=attribute(name=COLUMN)"
            )
        space = self._space()
        drawn = (
            np.random.default_rng(rng).uniform(self.low, self.high, 2).tolist() if self.is_random else (0, 0)
        )
        value, cost = (drawn[k] if each is None else each for k, each in enumerate((self.value, self.cost)))
        discount = one_each("discount", self.discount, 2)
        profiles = [
            _profile(space, "buyer", value, discount[0]),
            _profile(space, "seller", cost, discount[1]),
        ]
        return Bargain(space, profiles, str(self))

    def for_nodes(self, roles: Sequence[int], rng: np.random.Generator) -> list[Profile]:
        """Return the profile of each node, given its role: 0 for a buyer and 1 for a seller."""
        space, discount = self._space(), one_each("discount", self.discount, 2)
        drawn = rng.uniform(self.low, self.high, len(roles)).tolist() if self.is_random else []
        given: tuple[Any, ...] = (self.value, self.cost)
        limits = [
            drawn
            if each is None
            else each.by_node
            if isinstance(each, AttributeNumbers)
            else [each] * len(roles)
            for each in given
        ]
        keys = [(role, limits[role][node]) for node, role in enumerate(roles)]
        made = {
            (role, limit): _profile(space, self.role_names[role], limit, discount[role])
            for role, limit in set(keys)
        }
        return [made[key] for key in keys]

    def example(self) -> "Trade":
        """Return the domain with random limits in place of those from an attribute, so that `build` works."""
        drawn = {"value": None, "cost": None, "low": self.low, "high": self.high}
        return self.model_copy(update=drawn) if self.reads_limits else self

    def limit(self, profile: Profile) -> float:
        """Return the price at which a party gains nothing: the value of the buyer, or the cost of the seller."""
        gain = float(profile.utilities[0]) - profile.reservation  # at the lowest price
        return self.low + gain if profile.name == "buyer" else self.low - gain

    def with_limit(self, profile: Profile, limit: float) -> Profile:
        """Return the profile of the same party with another value or cost."""
        return _profile(self._space(), profile.name, limit, profile.discount)

    def _space(self) -> Space:
        return Space([Continuous(name="price", low=self.low, high=self.high, levels=self.steps + 1)])


def _profile(space: Space, side: Any, worth: float, discount: float) -> Profile:
    return Profile(QuasiLinear(side=side, worth=worth)(space), 0.0, discount, side)
