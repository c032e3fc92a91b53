"""The issues of a negotiation, and the space of all outcomes that they span.

The outcomes of a discrete space are numbered 0, 1, ... in the order of a C array with the space's `shape`: the value of
the last issue changes fastest. Preferences, tactics and solutions work with these numbers. The values of the issues are
used for display, and by some utility functions.
"""

import math
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from numbers import Real
from typing import Any, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.parameters import Parameters

__all__ = [
    "MOST_OUTCOMES",
    "Categorical",
    "Continuous",
    "Integer",
    "Issue",
    "Ordinal",
    "Space",
    "Value",
    "evenly_spaced",
]

MOST_OUTCOMES = 50_000_000
"""Greatest number of outcomes that can be evaluated. Each party's `Profile` needs 32 bytes for each outcome."""

_MOST_ISSUES = 64  # arrays cannot have more dimensions

Value = bool | int | float | str


class Issue(Parameters, ABC):
    """One issue of a negotiation. The level of a value is its position among all values, counted from 0."""

    name: str = Field(min_length=1, description="name of the issue")

    @property
    @abstractmethod
    def size(self) -> int | None:
        """Number of levels; None for a continuous issue."""

    @property
    def is_ordered(self) -> bool:
        """Whether the values have an order, which a linear value function needs."""
        return True

    @abstractmethod
    def value(self, level: int) -> Value:
        """Return the value of a level."""

    @abstractmethod
    def level(self, value: Any) -> int:
        """Return the level of a value.

        Raises
        ------
        InputError
            If the issue does not have the value.
        """

    @property
    @abstractmethod
    def quantities(self) -> NDArray[np.float64]:
        """The values as numbers, (size,).

        Raises
        ------
        InputError
            If the values are not numbers.
        """

    def _unknown(self, value: Any, known: str) -> InputError:
        return InputError(
            f"issue {quote_value(self.name)} has no value {quote_value(value)}; its values are {known}"
        )


class _Listed(Issue):
    values: tuple[Value, ...] = Field(min_length=1, description="the possible values")

    @model_validator(mode="after")
    def _different(self) -> Self:
        if len(self._levels) < len(self.values):
            twice = next(value for level, value in enumerate(self.values) if self._levels[value] != level)
            raise InputError(
                f"issue {quote_value(self.name)} has the value {quote_value(twice)} twice",
                "list each value once",
            )
        return self

    @cached_property
    def _levels(self) -> dict[Value, int]:
        return {value: level for level, value in enumerate(self.values)}

    @property
    def size(self) -> int:
        """Number of values."""
        return len(self.values)

    def value(self, level: int) -> Value:
        return self.values[level]

    def level(self, value: Any) -> int:
        """Return the level of a value."""
        try:
            return self._levels[value]
        except KeyError, TypeError:
            raise UnknownNameError(
                f"value of issue {quote_value(self.name)}:", value, map(str, self.values), most=80
            ) from None

    @property
    def quantities(self) -> NDArray[np.float64]:
        """The values as numbers, (size,)."""
        if not self.is_ordered or not all(isinstance(value, int | float) for value in self.values):
            raise InputError(
                f"issue {quote_value(self.name)}: its values are not quantities",
                "make it an integer or continuous issue",
            )
        return np.array(self.values, dtype=np.float64)


class Categorical(_Listed):
    """An issue whose values have no order.

    >>> Categorical("colour", ["red", "green"]).level("green")
    1
    """

    @property
    def is_ordered(self) -> bool:
        """Always False."""
        return False


class Ordinal(_Listed):
    """An issue whose values have an order. They are listed from the lowest to the highest.

    >>> Ordinal("delivery", ["this week", "this month", "some day"]).size
    3
    """


class Integer(Issue):
    """An issue whose values are whole numbers.

    >>> Integer("price", 10, 20).value(0)
    10
    """

    low: int = Field(0, description="lowest value")
    high: int = Field(10, description="highest value")

    @model_validator(mode="after")
    def _ordered(self) -> Self:
        if self.low > self.high:
            raise InputError(
                f"issue {quote_value(self.name)}: "
                f"low={quote_value(self.low)} must be at most high={quote_value(self.high)}"
            )
        return self

    @property
    def size(self) -> int:
        """Number of values."""
        return self.high - self.low + 1

    def value(self, level: int) -> int:
        """Return the whole number that a level stands for."""
        return self.low + int(level)

    def level(self, value: Any) -> int:
        """Return the level of a whole number."""
        if _real(value) % 1 != 0 or not self.low <= value <= self.high:
            raise self._unknown(value, f"whole numbers from {self.low} to {self.high}")
        return int(value) - self.low

    @property
    def quantities(self) -> NDArray[np.float64]:
        """The whole numbers, (size,)."""
        return np.arange(self.low, self.high + 1, dtype=np.float64)


class Continuous(Issue):
    """An issue whose values form an interval, or a given number of evenly spaced points in an interval.

    >>> Continuous("share", 0, 1, levels=5).value(1)
    0.25
    """

    low: float = Field(0.0, description="lowest value")
    high: float = Field(1.0, description="highest value")
    levels: int | None = Field(
        None, ge=2, description="number of evenly spaced values; by default, all numbers from low to high"
    )

    @model_validator(mode="after")
    def _ordered(self) -> Self:
        if self.low >= self.high:
            raise InputError(
                f"issue {quote_value(self.name)}: low={self.low:g} must be less than high={self.high:g}"
            )
        if not math.isfinite(self.high - self.low):
            raise InputError(
                f"issue {quote_value(self.name)}: the interval from low={self.low:g} to high={self.high:g} is too "
                "wide to calculate with",
                "use numbers closer to 0",
            )
        return self

    @property
    def size(self) -> int | None:
        """Number of evenly spaced values; None if all numbers in the interval are possible."""
        return self.levels

    @property
    def _last(self) -> int:
        if self.levels is None:
            raise InputError(
                f"issue {quote_value(self.name)} is continuous",
                "set its number of levels, or use space.gridded(levels)",
            )
        return self.levels - 1

    def value(self, level: int) -> float:
        if level == self._last:
            return self.high
        return self.low + int(level) * (self.high - self.low) / self._last

    def level(self, value: Any) -> int:
        """Return the level of a value, which must equal one of the evenly spaced values up to rounding."""
        known = f"{self._last + 1} evenly spaced numbers from {self.low:g} to {self.high:g}"
        number = _real(value)
        if not self.low <= number <= self.high:
            raise self._unknown(value, known)
        level = round((number - self.low) / (self.high - self.low) * self._last)
        if abs(self.value(level) - number) > 1e-9 * (self.high - self.low):
            raise self._unknown(value, f"{known} (the nearest is {self.value(level):g})")
        return level

    @property
    def quantities(self) -> NDArray[np.float64]:
        """The evenly spaced values, (size,)."""
        return evenly_spaced(self.low, self.high, self._last)


def evenly_spaced(low: float, high: float, steps: int) -> NDArray[np.float64]:
    """Return the numbers from `low` to exactly `high` in equal steps, (steps + 1,)."""
    values = low + np.arange(steps + 1.0) * (high - low) / steps
    values[-1] = high
    return values


def _real(value: Any) -> float:
    """Return a number as a float, and NaN for anything else."""
    return float(value) if isinstance(value, Real) else math.nan


@dataclass(frozen=True)
class Space:
    """The set of all outcomes. An outcome has one value for each issue.

    Parameters
    ----------
    issues
        The issues. At least one is required, and their names must differ.

    Raises
    ------
    InputError
        If there is no issue, or two issues have the same name.

    Examples
    --------
    >>> space = Space([Integer("price", 1, 3), Categorical("colour", ["red", "green"])])
    >>> space.size, space.outcome(3), space.index({"price": 2, "colour": "green"})
    (6, {'price': 2, 'colour': 'green'}, 3)
    >>> space.columns[0]
    array([0, 0, 1, 1, 2, 2], dtype=int32)
    """

    issues: Sequence[Issue]

    def __post_init__(self) -> None:
        object.__setattr__(self, "issues", tuple(self.issues))
        if not self.issues:
            raise InputError("an outcome space needs at least one issue", "give issues=[...]")
        names = self.names
        if len(set(names)) < len(names):
            twice = next(name for name in names if names.count(name) > 1)
            raise InputError(f"two issues are called {quote_value(twice)}", "give them different names")

    def __reduce__(self) -> tuple[Any, ...]:
        return (Space, (self.issues,))  # without the cached columns, which can be computed again

    @property
    def names(self) -> tuple[str, ...]:
        """The issues' names."""
        return tuple(issue.name for issue in self.issues)

    @cached_property
    def shape(self) -> tuple[int, ...]:
        """Number of levels of each issue.

        Raises
        ------
        InputError
            If an issue is continuous.
        """
        sizes = tuple(issue.size for issue in self.issues)
        for issue, size in zip(self.issues, sizes, strict=True):
            if size is None:
                raise InputError(
                    f"issue {quote_value(issue.name)} is continuous", "use space.gridded(levels)"
                )
        return sizes  # type: ignore[return-value]

    @property
    def size(self) -> int:
        """Number of outcomes."""
        return math.prod(self.shape)

    def require_room(self) -> Space:
        """Return the space itself, or raise an error if it has too many outcomes for arrays.

        Raises
        ------
        InputError
            If there are more than 64 issues or more than `MOST_OUTCOMES` outcomes.
        """
        if len(self.issues) > _MOST_ISSUES:
            raise InputError(
                f"{len(self.issues)} issues are more than the limit of {_MOST_ISSUES}", "use fewer issues"
            )
        if self.size > MOST_OUTCOMES:
            count = f"{self.size:,}" if self.size < 10**12 else f"about 1e{int(math.log10(self.size))}"
            raise InputError(
                f"{count} outcomes ({' x '.join(map(str, self.shape)):.80}) are more than the "
                f"limit of {MOST_OUTCOMES:,}",
                "use fewer issues or levels",
            )
        return self

    @cached_property
    def columns(self) -> tuple[NDArray[np.int32], ...]:
        """One read-only array for each issue, (size,), with the issue's level in every outcome."""
        self.require_room()
        columns = []
        for at, levels in enumerate(self.shape):
            after = math.prod(self.shape[at + 1 :])
            column = np.tile(np.repeat(np.arange(levels, dtype=np.int32), after), math.prod(self.shape[:at]))
            column.flags.writeable = False
            columns.append(column)
        return tuple(columns)

    def levels(self, index: int) -> tuple[int, ...]:
        """Return each issue's level in the outcome with the number `index`."""
        if not 0 <= index < self.size:
            raise InputError(f"there is no outcome {index}; outcomes have the numbers 0 to {self.size - 1}")
        levels = []
        for size in reversed(self.shape):
            index, level = divmod(int(index), size)
            levels.append(level)
        return tuple(reversed(levels))

    def outcome(self, index: int) -> dict[str, Value]:
        """Return each issue's value in the outcome with the number `index`."""
        return {
            issue.name: issue.value(level)
            for issue, level in zip(self.issues, self.levels(index), strict=True)
        }

    def index(self, outcome: Mapping[str, Any] | Sequence[Any]) -> int:
        """Return the number of an outcome.

        The outcome is a mapping from the issues' names to values, or a sequence of values in the order of the issues.

        Raises
        ------
        InputError
            If an issue or a value is unknown or missing.
        """
        if not isinstance(outcome, Mapping):
            if len(outcome) != len(self.issues):
                raise InputError(
                    f"the outcome has {len(outcome)} values for {len(self.issues)} issues",
                    "give one for each issue",
                )
            outcome = dict(zip(self.names, outcome, strict=True))
        unknown = next((name for name in outcome if name not in self.names), None)
        if unknown is not None:
            raise UnknownNameError("issue", unknown, self.names, most=80)
        missing = next((name for name in self.names if name not in outcome), None)
        if missing is not None:
            raise InputError(
                f"the outcome has no value for {quote_value(missing)}", "give every issue a value"
            )
        index = 0
        for issue, size in zip(self.issues, self.shape, strict=True):
            index = index * size + issue.level(outcome[issue.name])
        return index

    def gridded(self, levels: int) -> Space:
        """Return a copy of the space in which each continuous issue has only `levels` evenly spaced values.

        >>> Space([Continuous("share", 0, 1)]).gridded(11).outcome(3)
        {'share': 0.3}
        """
        return Space([issue.but(levels=levels) if issue.size is None else issue for issue in self.issues])
