"""Ranges: the values that a parameter can have in a sensitivity analysis, and the places of the unit interval for them.

Users write ranges as they do for the samples of a sweep; see `accord.experiments.designs.sampling`.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray
from pydantic import TypeAdapter, ValidationError
from pydantic.errors import PydanticUserError
from pydantic.fields import FieldInfo

from ...core.cautions import issue_caution
from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.parameters import get_public_name
from ...experiments.designs import sampling
from ...experiments.designs.design import Design
from ...experiments.designs.doubtful_ranges import describe_doubtful_range
from ...experiments.designs.factors import find_field_of_factor
from ...experiments.designs.level_forms import level_to_label
from ...experiments.designs.levels import NUMBER, expand_levels
from ...experiments.designs.named_levels import NamedLevels
from ...experiments.designs.rounding import declared_step
from ...models.agreement import AgreementModel
from ...models.mesa_model import add_open_parameters

__all__ = ["Range", "ranges_of"]

# A place is a number from 0 to 1 that says how far along its range a value lies. The samplers draw places.

_ONE_END = re.compile(rf"{NUMBER}\.\..*|.*\.\.{NUMBER}")  # a text such as "0.1.." or "..0.5"


@dataclass(frozen=True)
class Range:
    """The values that a parameter can have.

    Parameters
    ----------
    values
        All values in their order, or the two ends of `numbers`.
    numbers
        The numbers between the two ends, if there are too many to list them.

    Examples
    --------
    >>> Range(("linear", "median", "w-msr")).at(np.array([0, 0.5, 0.99]))
    ['linear', 'median', 'w-msr']
    """

    values: tuple[Any, ...]
    numbers: sampling.Range | None = None
    names: tuple[str, ...] = ()  # from `accord.named`

    @property
    def varies(self) -> bool:
        """Whether the range has more than one value."""
        return len(self.values) > 1

    @property
    def is_numeric(self) -> bool:
        """Whether all values are numbers."""
        return all(isinstance(value, int | float) and not isinstance(value, bool) for value in self.values)

    def at(self, places: NDArray[np.float64]) -> list[Any]:
        """Return the values at places between 0 and 1. Each of several values has an equal part of this interval."""
        if self.numbers is not None:
            return self.numbers.at(places)
        return [self.values[index] for index in self._find_indices(places)]

    def nearest(self, places: NDArray[np.float64]) -> NDArray[np.float64]:
        """Move each place to the exact place of the value that it selects.

        Listed values are evenly spaced from 0 to 1. With three values, all places below 1/3 become 0, those in the
        middle third become 0.5, and the others 1. The places of a range of `numbers` do not change.
        """
        if self.numbers is not None:
            return places
        return self._find_indices(places) / (len(self.values) - 1)

    def _find_indices(self, places: NDArray[np.float64]) -> NDArray[np.intp]:
        """Return the index of the listed value at each place."""
        # The places move slightly towards the middle. A place at the border between two values then gets the inner
        # one, so that the grid of Morris is symmetric.
        inner = 0.5 + (places - 0.5) * (1 - 1e-9)
        return (inner * len(self.values)).astype(np.intp)

    def __str__(self) -> str:
        if self.names:
            return ", ".join(self.names)
        if self.numbers is not None:
            suffix = ", logarithmic" if self.numbers.is_log else ""
            return f"{self.values[0]} to {self.values[1]}{suffix}"
        are_whole = all(type(value) is int for value in self.values)
        are_consecutive = are_whole and self.values == tuple(range(self.values[0], self.values[-1] + 1))
        if are_consecutive and len(self.values) > 2:
            return f"{self.values[0]} to {self.values[-1]}, whole numbers"
        return ", ".join(str(level_to_label(value)) for value in self.values)


def ranges_of(model: type[AgreementModel], factors: Mapping[str, Any]) -> dict[str, Range]:
    """Return the range of each factor.

    Parameters
    ----------
    model
        The model that has the parameters.
    factors
        For each factor, a range such as "0.1..0.5" (see `accord.experiments.designs.sampling.read_range`), or levels in
        any form that `accord.sweep` accepts.

    Raises
    ------
    InputError
        If the model has no such parameter, or a range lacks an end, is reversed or has the wrong type.

    Examples
    --------
    >>> from accord.models import Averaging
    >>> {name: str(span) for name, span in ranges_of(Averaging, {"traitors": "0..6", "rule": ["linear"]}).items()}
    {'traitors': '0 to 6, whole numbers', 'rule': 'linear'}
    """
    if not isinstance(factors, Mapping):
        raise InputError(
            f"factors={quote_value(factors)} must be a dict with the range of each parameter, "
            f"such as {{'traitors': '0..6'}}"
        )
    fields = add_open_parameters(model, factors).Scenario.model_fields
    for factor in factors:
        field_name, _, _ = factor.partition(".")  # "rule.mu" belongs to the field "rule"
        if field_name not in fields:
            raise UnknownNameError(f"parameter of {get_public_name(model)}", factor, fields)

    # A factor either lists its levels, or gives the two ends of a range. `read_range` returns None for a list.
    listed_levels = {
        factor: expand_levels(choice, factor)
        for factor, choice in factors.items()
        if sampling.read_range(factor, choice) is None
    }
    for factor, (first_level, *_) in listed_levels.items():
        if isinstance(first_level, str) and _ONE_END.fullmatch(first_level):
            raise InputError(
                f"{factor}={first_level} lacks an end", f"write two numbers, such as {factor}=0.1..0.5"
            )

    listed_design = Design(listed_levels)
    ranges = {}
    for factor, choice in factors.items():
        if factor in listed_levels:
            names = choice.names if isinstance(choice, NamedLevels) else ()
            ranges[factor] = Range(listed_levels[factor], names=names)
        else:
            ranges[factor] = _read_number_range(model, listed_design, factor, choice)
    return ranges


def _read_number_range(model: type[AgreementModel], listed_design: Design, factor: str, ends: Any) -> Range:
    """Return the range between two numbers.

    `listed_design` has the factors with listed levels. They decide, for example, to which rule "rule.mu" belongs.
    """
    field = find_field_of_factor(model, listed_design, factor)
    takes_int = _accepts_type_of(field, 1)
    takes_float = _accepts_type_of(field, 0.5)
    if not (takes_int or takes_float):
        raise InputError(
            f"{factor}={ends}: {factor} takes no numbers", "list its values, separated by commas"
        )
    # If the parameter takes both types, None lets the ends of the range decide.
    is_whole = None if takes_int and takes_float else takes_int
    # the parameters of Mesa models often have no declared type, but a default such as 0.5
    if isinstance(getattr(field, "default", None), float):
        is_whole = False

    numbers = sampling.read_range(factor, ends, is_whole)
    assert numbers is not None
    for caution in describe_doubtful_range(model, listed_design, factor, numbers):
        issue_caution(caution)
    if numbers.is_whole and not numbers.is_log:
        # List the whole numbers. They begin at the lower end, rounded up to a multiple of the parameter's step.
        step = declared_step(field) or 1
        distance_to_multiple = (-numbers.low) % step
        first_multiple = numbers.low + distance_to_multiple
        first = min(first_multiple, numbers.high)
        return Range(expand_levels(f"{first}..{numbers.high}..{step}", factor))
    return Range((numbers.low, numbers.high), numbers)


def _accepts_type_of(field: FieldInfo | None, number: float) -> bool:
    """Return whether a parameter accepts a number without a change of its type."""
    if field is None:
        return True
    try:
        annotation: Any = field.annotation
        validated = TypeAdapter(annotation).validate_python(number)
        return type(validated) is type(number)
    except ValidationError, PydanticUserError:
        return False
