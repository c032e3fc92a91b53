"""A buyer and a seller bargain over the price of one good.

**Domain.** The only issue is the price, in evenly spaced steps. The buyer gains its value minus the price, and the
seller gains the price minus its cost. The gain without a deal is 0. If the value or the cost is not given, it is drawn
uniformly from the price range. The two draws are independent. If the nodes have roles, each node has one value or
cost for all its sessions, which can also come from an attribute. Otherwise, each link has its own draws.
**Prices.** By default, prices go from 0 to 100 in steps of 1. Results depend on this range and this step, because
tactics start from the ends of the range. With a `capacity`, the haggled price also depends on the deadline and on an
end of the range that binds nobody. The procedure `deferred-acceptance` gives stable prices. If equal tactics would miss
the deal in the default range, or split the gain worse than 65 to 35, a negotiation asks for `low` and `high`. With
attributes, the sellers' lowest cost and the buyers' highest value count. Where nobody haggles, as in a treaty or in
observed deals, the prices go from the cost to the value if no default price lies between them.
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
>>> Trade(value=8000, cost=3000, low=0, high=11_000).price_ranges()
['prices from 0 to 11,000 in steps of 110']
"""

from collections.abc import Sequence
from math import isnan, nan
from typing import Any

import numpy as np
from pydantic import Field, field_serializer, field_validator, model_validator

from ....agents.bargaining.outcomes import MOST_OUTCOMES, Continuous, Space
from ....agents.bargaining.preferences.quasi_linear import QuasiLinear
from ....agents.bargaining.profile import Profile
from ....core.by_party import AttributeNumbers, numbers_in, serialised
from ....core.cautions import Caution
from ....core.errors import InputError
from ....core.parameters import Derived, is_complete
from ...deals.ranges import OWN_RANGES, range_text
from ..bargain import Bargain
from . import Discount, GridDomain, one_each

__all__ = ["Trade"]

_USUAL = (0.0, 100.0)  # the default range
_FEW_STEPS = 5  # between the limits; with fewer, tactics often miss the deal
_ROUNDING = 1e-10  # as a share of a step


class Trade(GridDomain):
    """A buyer and a seller of one good."""

    low: float | None = Field(
        None,
        title="Lowest price (monetary units)",
        description="lowest price; none: 0, but a negotiation asks for the range if the default would decide who gains",
    )
    high: float | None = Field(
        None,
        title="Highest price (monetary units)",
        description="highest price; none: 100, but a negotiation asks for the range if the default would decide who "
        "gains",
    )
    steps: int = Field(
        100,
        ge=1,
        lt=MOST_OUTCOMES,
        title="Number of price steps",
        description="number of equal steps between the lowest and the highest price; impatient parties that all "
        "play equilibrium get more by default",
    )
    # the types are those of common limits, so that ranges and sliders treat the fields as numbers
    value: float | None = Field(
        None,
        title="Buyer's value (monetary units)",
        description="value of the good to the buyer, or to each buyer as attribute(name=...); none: random",
    )
    cost: float | None = Field(
        None,
        title="Seller's cost (monetary units)",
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
    def _ordered(self) -> Trade:
        if is_complete():  # `domain.high` can follow `domain.low`
            _ = self.ends
        return self

    @property
    def ends(self) -> tuple[float, float]:
        """The lowest and the highest price, also if `low` or `high` is not given. They must be in order."""
        return self.zone if self.has_derived_range else self.stated_ends

    @property
    def stated_ends(self) -> tuple[float, float]:
        """The given ends of the range, or else 0 and 100."""
        low, high = self.given_ends
        low, high = _USUAL[0] if low is None else low, _USUAL[1] if high is None else high
        if low >= high:
            raise InputError(f"low={low:g} must be less than high={high:g}", "give both low and high")
        return low, high

    @property
    def given_ends(self) -> tuple[float | None, float | None]:
        """The ends that the user gave; None for one that has its default."""
        return vars(self)["low"], vars(self)["high"]

    @property
    def has_given_range(self) -> bool:
        """Whether the user gave `low` or `high`."""
        return self.given_ends != (None, None)

    @property
    def zone(self) -> tuple[float, float]:
        """The lowest cost and the highest value; NaN for a limit that is random, or has not been read yet."""
        costs, values = (
            getattr(limit, "by_node", None if limit is None else [limit]) for limit in (self.cost, self.value)
        )
        return min(costs or [nan]), max(values or [nan])

    def _blocks(self, low: float, high: float, steps: int) -> bool:
        """Return whether both parties could gain, but none of these prices lies between their limits."""
        cost, value = self.zone
        first, last = ((limit - low) / (high - low) * steps for limit in (cost, value))
        return cost < value and bool(
            max(np.ceil(first - _ROUNDING), 0) > min(np.floor(last + _ROUNDING), steps)
        )

    @property
    def has_derived_range(self) -> bool:
        """Whether no range is given, and the default one permits no deal with the given and with the default steps."""
        return not self.has_given_range and self._blocks(*_USUAL, self.steps) and self._blocks(*_USUAL, 100)

    def price_ranges(self) -> list[str]:
        low, high = self.ends
        return [range_text("prices", low, high, (high - low) / self.steps)]

    def cautions(self) -> list[Caution]:
        (cost, value), ends = self.zone, self.ends
        limits = [limit for limit in (cost, value, *ends) if not isnan(limit)]
        low, high = min(limits), max(limits)
        if self._blocks(*ends, self.steps):
            fault, low, high = "so no price permits a deal although both parties could gain", cost, value
        elif self.has_given_range or cost >= value:
            return []
        elif (low, high) != ends:
            fault = (
                f"but the {'value' if value > ends[1] or value < ends[0] else 'cost'} lies outside this range"
            )
            if self.is_random:  # the random limit should fall on both sides of the given limit
                low, high = 2 * low, high if high == ends[1] else 2 * high
            else:
                low, high = cost, value
        elif (
            ends == _USUAL
            and "steps" in self.model_fields_set
            and (value - cost) / high * self.steps < min(_FEW_STEPS, self.steps / 4) - _ROUNDING
        ):
            fault, low, high = "so the value and the cost are only a few steps apart", cost, value
        else:
            return []
        return [
            Caution.decisive(
                "domain",
                f"domain={self} has {self.price_ranges()[0]}, {fault}",
                value=self,
                fix=f"set the range, such as domain.low={low:.12g} and domain.high={high:.12g} ({OWN_RANGES})",
                caption=f"domain={self} has {self.price_ranges()[0]}",
                plain="the range of possible prices fits the buyer's value and the seller's cost poorly, which can "
                "decide the results",
            )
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
        return any(isinstance(limit, AttributeNumbers) for limit in limits)

    @property
    def varies_by_session(self) -> bool:
        return self.is_random or self.reads_limits

    @property
    def number_of_utilities(self) -> int:
        return 2 * (self.steps + 1)

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        """Return the bargain, in which the buyer is the first party."""
        if self.reads_limits:
            raise InputError(
                f"domain={self} has a limit for each node, so it needs to know who buys and who sells",
                "use it in the model negotiation with roles=attribute(name=COLUMN)",
            )
        space = self._space()
        drawn = np.random.default_rng(rng).uniform(*self.ends, 2).tolist() if self.is_random else (0, 0)
        value, cost = (
            drawn[k] if given is None else given for k, given in enumerate((self.value, self.cost))
        )
        discount = one_each("discount", self.discount, 2)
        buyer = _profile(space, "buyer", value, discount[0])
        seller = _profile(space, "seller", cost, discount[1])
        return Bargain(space, [buyer, seller], str(self))

    def for_nodes(self, roles: Sequence[int], rng: np.random.Generator) -> list[Profile]:
        """Return the profile of each node, given its role: 0 for a buyer and 1 for a seller."""
        space, discount = self._space(), one_each("discount", self.discount, 2)
        drawn = rng.uniform(*self.ends, len(roles)).tolist() if self.is_random else []
        given: tuple[Any, ...] = (self.value, self.cost)
        limits: list[Any] = []
        for limit in given:
            if limit is None:
                limits.append(drawn)
            elif isinstance(limit, AttributeNumbers):
                limits.append(limit.by_node)
            else:
                limits.append([limit] * len(roles))
        keys = [(role, limits[role][node]) for node, role in enumerate(roles)]
        made = {
            (role, limit): _profile(space, self.role_names[role], limit, discount[role])
            for role, limit in set(keys)
        }
        return [made[key] for key in keys]

    def example(self) -> Trade:
        """Return the domain with random limits in place of those from an attribute, so that `build` works."""
        low, high = self.ends
        drawn = {"value": None, "cost": None, "low": low, "high": high}
        return self.model_copy(update=drawn) if self.reads_limits else self

    def limit(self, profile: Profile) -> float:
        """Return the price at which a party gains nothing: the value of the buyer, or the cost of the seller."""
        gain = float(profile.utilities[0]) - profile.reservation  # at the lowest price
        return self.ends[0] + (gain if profile.name == "buyer" else -gain)

    def with_limit(self, profile: Profile, limit: float) -> Profile:
        """Return the profile of the same party with another value or cost."""
        return _profile(self._space(), profile.name, limit, profile.discount)

    def _space(self) -> Space:
        low, high = self.ends
        return Space([Continuous(name="price", low=low, high=high, levels=self.steps + 1)])


def _profile(space: Space, side: Any, worth: float, discount: float) -> Profile:
    return Profile(QuasiLinear(side=side, worth=worth)(space), 0.0, discount, side)


Trade.low = Derived(lambda trade: trade.ends[0])  # type: ignore[assignment]
Trade.high = Derived(lambda trade: trade.ends[1])  # type: ignore[assignment]
