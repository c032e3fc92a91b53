"""The base class of domains, and the definitions that they share."""

from abc import ABC, abstractmethod
from typing import TYPE_CHECKING, Annotated, Any, ClassVar, Self

import numpy as np
from pydantic import Field

from ....core.cautions import Caution
from ....core.errors import InputError
from ....core.parameters import Parameters
from ...networks.built import build
from ...seeds import UNUSED
from ..bargain import Bargain

__all__ = ["Discount", "Domain", "GridDomain", "Reservation", "one_each"]


Reservation = Annotated[
    float | tuple[float, ...],
    Field(
        title="Reservation value",
        description="utility of no deal: one number for all parties, or one for each party",
    ),
]
Discount = Annotated[
    float | tuple[float, ...],
    Field(
        title="Discount factor per round",
        description="discount factor for each round, in (0, 1]: one number for all parties, or one for each party",
    ),
]


class Domain(Parameters, ABC):
    """Base of all domains."""

    @property
    def is_random(self) -> bool:
        """True if `build` uses its random generator. Each replicate then has a different bargain."""
        return False

    @property
    def varies_by_session(self) -> bool:
        """Whether each session of a run can have its own preferences."""
        return self.is_random

    @property
    def party_names(self) -> tuple[str, ...]:
        """Names of the parties, as in the user's input; empty if it has none. Roles, such as buyer, are not names."""
        return ()

    @property
    def role_names(self) -> tuple[str, ...]:
        """The roles that nodes play if they have these names, in the order of the parties; by default `party_names`."""
        return self.party_names

    @property
    def number_of_utilities(self) -> int:
        """Number of outcomes times the number of parties, if parameters determine them; 0 for the user's problem."""
        return 0

    def price_ranges(self) -> list[str]:
        """Return the price range and the tick size in words; by default, those of the first numerical issues."""
        return [] if self.is_random else [*build(self, UNUSED).ranges.values()][:3]

    def cautions(self) -> list[Caution]:
        """Return a caution if the price range or the tick size decides the results unnoticed."""
        if self.is_random or not (prices := build(self, UNUSED).blocking_range):
            return []
        return [
            Caution.decisive(
                "domain",
                f"both parties could gain, but domain={self} permits no deal",
                value=self,
                reason=f"it has only {prices}",
                fix="use a domain with a wider range or smaller steps",
                plain="the range of possible prices permits no deal, although both parties could gain",
            )
        ]

    @abstractmethod
    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        """Return the bargain. A random domain draws it with `rng`, or with a new generator if `rng` is None."""


class GridDomain(Domain):
    """Base of the domains with one issue in equal `steps`, whose default a negotiation can refine."""

    adaptable_defaults: ClassVar[tuple[str, ...]] = ("steps",)
    """The parameters for which typing the declared default can change the runs."""

    if TYPE_CHECKING:
        steps: int = 100

    def with_default_steps(self, steps: int | None) -> Self:
        """Return the domain with another default of `steps`; with None, the declared one. Given steps stay."""
        steps = steps or type(self).model_fields["steps"].default
        if "steps" in self.model_fields_set or steps == self.steps:
            return self
        refined = self.model_copy(update={"steps": steps})
        refined.model_fields_set.remove("steps")
        return refined

    def default_of(self, field: str) -> Any:
        """Return the default of a parameter. The text form thus omits a refined grid, which is derived again."""
        is_derived = field == "steps" and field not in self.model_fields_set
        return self.steps if is_derived else super().default_of(field)


def one_each(field: str, value: float | tuple[float, ...], parties: int) -> tuple[float, ...]:
    """Return the value of a parameter for each party. A single number applies to all parties.

    Raises
    ------
    InputError
        If the number of entries differs from the number of parties.
    """
    if not isinstance(value, tuple):
        return (value,) * parties
    if len(value) != parties:
        raise InputError(
            f"{field} has {len(value)} entries for {parties} parties",
            "give one number for all parties, or one for each",
        )
    return value
