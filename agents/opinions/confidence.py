"""Bounded confidence: the base of rules in which parties ignore distant opinions."""

from collections.abc import Mapping
from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field, PositiveFloat, field_serializer, field_validator

from ...core.by_party import PerParty, numbers_in, serialised
from ...core.errors import InputError
from ...core.parameters import is_of_accord
from ...core.row_labels import USE_DICT
from .rules import Coordinates, Rule, within

__all__ = ["BoundedConfidence"]


class BoundedConfidence(Rule):
    """A rule with a confidence bound, for all parties or for each party.

    The fast forms of these rules need a common bound. With a bound for each party, `facing` therefore returns another
    rule, which has no fast forms.
    """

    coordinates: ClassVar[Coordinates] = Coordinates.NEVER

    # the type is that of a common bound, so that ranges and sliders treat the field as a number
    epsilon: PositiveFloat = Field(
        0.2,
        title="Confidence bound ε",
        description="greatest difference between two opinions that influence each other (confidence bound); also for "
        "each party, as attribute(name=...), by name or as a list",
        json_schema_extra={"unit": "opinion"},
    )

    _advice_on_ids: ClassVar[Mapping[str, str]] = {"epsilon": USE_DICT}

    @field_validator("epsilon", mode="wrap")
    @classmethod
    def _parse_bounds(cls, given: Any, usual: Any) -> Any:
        numbers = numbers_in(given)
        if numbers is not None and not is_of_accord(cls):  # `facing` would replace the user's rule
            raise InputError("a derived rule cannot have a bound for each party", "give one number")
        return numbers or usual(given)

    @field_serializer("epsilon", mode="wrap")
    def _serialise_bounds(self, value: Any, usual: Any) -> Any:
        return serialised(value, usual)

    @property
    def bounds(self) -> NDArray[np.float64] | None:
        """The bound of each party, in the order of the nodes; None if all parties have the bound `epsilon`."""
        epsilon: object = self.epsilon
        return epsilon.array if isinstance(epsilon, PerParty) else None

    def heeds_distance(self, distances: NDArray[np.float64], nodes: ArrayLike) -> NDArray[np.bool_]:
        """Return whether the distances are within the confidence bounds of the parties."""
        reach = within(self.epsilon) if self.bounds is None else self.reach(nodes)
        return distances <= reach

    def reach(self, node: ArrayLike) -> Any:
        """Return the greatest difference that counts as close for the parties at some nodes."""
        bounds: Any = self.bounds
        return within(bounds[np.asarray(node, dtype=np.intp)])
