"""Briefing: what a market tells a language model in words, and the lists of numbers with which the model answers."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from math import inf, isfinite, nan
from typing import Any, Protocol

__all__ = ["Briefing", "Numbers", "listed", "object_schema", "steps_schema"]

_MOST_LISTED = 101  # largest number of permitted values that a schema lists one by one
_ROUNDING = 1e-6  # in steps: a number this close to a multiple of the step counts as this multiple


class Briefing(Protocol):
    """The words in which a model explains a run to one of its parties."""

    @property
    def round(self) -> int:
        """The number of the current round, from 1."""

    def facts(self, party: int, *, is_first: bool, is_between: bool = False) -> dict[str, str]:
        """Return the texts `market`, with the rules, and `state`, with the round and the deals that the party has seen.

        `is_first` asks for the words of the first set of prompts. With `is_between`, the next round is about to begin.
        """

    def standing(self, party: int) -> str:
        """Return the quotes that the party can meet or beat now; empty if all quotes are sealed."""

    def left(self, party: int) -> list[float]:
        """Return the values or costs of the units that the party has not traded yet."""

    def breach(self, party: int) -> str:
        """Return what happens if the party breaks a deal."""

    def luck(self) -> float:
        """Return a new uniform random number in [0, 1) for a traitor."""


def listed(numbers: Iterable[float]) -> str:
    """Return numbers as text. Ten digits hide rounding errors, which could differ between computers.

    >>> listed([0.1 + 0.2, 4.0])
    '0.3, 4'
    """
    # Adding 0.0 turns -0.0 into 0.0.
    return ", ".join(f"{number + 0.0:.10g}" for number in numbers)


def _round_as_listed(number: float) -> float:
    """Return a number with the ten digits that a language model is shown."""
    return float(listed([number]))


def object_schema(properties: dict[str, Any]) -> dict[str, Any]:
    """Return the schema of an object that has exactly these properties."""
    return {
        "type": "object",
        "properties": properties,
        "required": [*properties],
        "additionalProperties": False,
    }


def steps_schema(low: float, high: float, count: int, value: Callable[[int], Any]) -> dict[str, Any]:
    """Return the schema of `count` numbers in equal steps. llama.cpp enforces only lists and ranges of integers.

    >>> steps_schema(2, 4, 3, lambda k: 2 + k)
    {'type': 'integer', 'minimum': 2, 'maximum': 4}
    """
    # `value(k)` is the number that lies k steps above `low`.
    are_consecutive_integers = high - low == count - 1 and low == int(low)
    if are_consecutive_integers:
        return {"type": "integer", "minimum": int(low), "maximum": int(high)}
    if count <= _MOST_LISTED:
        return {"type": "number", "enum": [*map(value, range(count))]}

    step = _round_as_listed((high - low) / (count - 1))
    schema: dict[str, Any] = {"type": "number", "minimum": low, "maximum": high}
    # "multipleOf" counts the steps from 0, so it describes the numbers only if both limits are multiples of the step.
    limits_are_multiples = all(abs(limit / step - round(limit / step)) < 1e-9 for limit in (low, high))
    if limits_are_multiples:
        schema["multipleOf"] = step
    return schema


@dataclass(frozen=True)
class Numbers:
    """An answer that is a list of numbers.

    The list has the key `name` and the length `count`. Its numbers are from `low` to `high`, and are multiples of
    `step` unless that is 0. With `optional`, null is valid in place of a number. With `is_exact`, the schema has a form
    in which more servers enforce the step.

    Examples
    --------
    >>> Numbers("prices", 2, 0, 10, optional=True).read({"prices": [3, None]})
    [3.0, nan]
    """

    name: str
    count: int
    low: float = -inf
    high: float = inf
    step: float = 0.0
    optional: bool = False
    is_exact: bool = False

    @property
    def schema(self) -> dict[str, Any]:
        """The JSON schema of the answer."""
        number = self._build_number_schema()
        item = {"anyOf": [number, {"type": "null"}]} if self.optional else number
        numbers = {"type": "array", "items": item, "minItems": self.count, "maxItems": self.count}
        return object_schema({self.name: numbers})

    def _build_number_schema(self) -> dict[str, Any]:
        """Return the JSON schema of one number in the list."""
        if self.is_exact and self.step:
            low, high = _round_as_listed(self.low), _round_as_listed(self.high)
            count = round((high - low) / self.step) + 1
            first_multiple = round(low / self.step)
            return steps_schema(
                low, high, count, lambda k: _round_as_listed((first_multiple + k) * self.step)
            )

        limits = {"minimum": self.low, "maximum": self.high}
        if self.step:
            limits["multipleOf"] = self.step
        finite_limits = {key: _round_as_listed(limit) for key, limit in limits.items() if isfinite(limit)}
        return {"type": "number", **finite_limits}

    @property
    def form(self) -> str:
        """The form of the answer in words, because some servers do not show the schema to the model."""
        return (
            f'Answer only with JSON, as {{"{self.name}": [...]}}. The list must have the length {self.count}.'
        )

    def read(self, answer: Mapping[str, Any]) -> list[float]:
        """Return the numbers of an answer, with NaN for null. Raise ValueError with the reason if it is invalid."""
        numbers = answer.get(self.name)
        if not isinstance(numbers, list) or len(numbers) != self.count:
            raise ValueError(f'"{self.name}" must be a list of the length {self.count}')
        return [self._read_entry(entry) for entry in numbers]

    def _read_entry(self, entry: Any) -> float:
        return nan if entry is None and self.optional else self._read_number(entry)

    def _read_number(self, number: Any) -> float:
        if type(number) not in (int, float) or not abs(number) < 1e100:  # NaN fails this comparison, too
            raise ValueError(f'each entry of "{self.name}" must be a finite number')
        if not _round_as_listed(self.low) <= number <= _round_as_listed(self.high):
            raise ValueError(f"{number} is not between {listed([self.low])} and {listed([self.high])}")
        if self.step:
            step_count = number / self.step
            if abs(step_count - round(step_count)) > _ROUNDING:
                raise ValueError(f"{number} is not a multiple of {listed([self.step])}")
        return float(number)
