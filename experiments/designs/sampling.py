"""Samples: points that are spread over the ranges of many factors.

A full grid needs many points if there are many factors. A sample covers the same ranges with a number of points that
the user chooses. Each method returns points in the unit cube, with one coordinate for each factor. The coordinate is
then mapped to a number in the factor's range, or to one of its levels.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from math import inf, prod
from typing import Any

import numpy as np
from numpy.typing import NDArray
lazy from scipy.stats import qmc

from ...core.errors import InputError, quote_value
from .labelled_levels import parse_levels, pick_levels
from .levels import MOST_LEVELS, NUMBER

__all__ = ["METHODS", "Range", "draw_sample", "read_range"]

# "0.1..0.9" or "1..1000..log"; the three groups are the two ends and the optional "..log"
_RANGE_TEXT = re.compile(rf"{NUMBER}\.\.{NUMBER}(\.\.\s*log\s*)?")


def _random(rng: np.random.Generator, points: int, dimensions: int) -> NDArray[np.float64]:
    return rng.random((points, dimensions))


def _latin_hypercube(rng: np.random.Generator, points: int, dimensions: int) -> NDArray[np.float64]:
    sample: NDArray[np.float64] = qmc.LatinHypercube(dimensions, rng=rng).random(points)
    return sample


def _sobol(rng: np.random.Generator, points: int, dimensions: int) -> NDArray[np.float64]:
    is_power_of_two = (points & (points - 1)) == 0
    if not is_power_of_two:
        next_power = 2 ** points.bit_length()
        raise InputError(
            f"points={points}: a Sobol sequence covers the ranges evenly only if the number of points is a power of 2",
            f"use points={next_power // 2}, points={next_power} or design='latin-hypercube'",
        )
    sample: NDArray[np.float64] = qmc.Sobol(dimensions, rng=rng).random(points)
    return sample


METHODS: dict[str, Callable[[np.random.Generator, int, int], NDArray[np.float64]]] = {
    "random": _random,
    "latin-hypercube": _latin_hypercube,
    "sobol": _sobol,
}
"""The function of each method, which returns points in the unit cube."""


@dataclass(frozen=True)
class Range:
    """All numbers between two ends, or all whole numbers from `low` to `high`.

    With `is_log`, the logarithms of the numbers are spread evenly. The range from 1 to 10 then has as many points as
    the range from 10 to 100.
    """

    low: float
    high: float
    is_log: bool = False
    is_whole: bool = False

    @property
    def size(self) -> float:
        """Number of different values."""
        return self.high - self.low + 1 if self.is_whole else inf

    def at(self, shares: NDArray[np.float64]) -> list[float]:
        """Return the numbers at some places of the range, which are numbers from 0 to less than 1.

        >>> Range(0, 4).at(np.array([0, 0.5])), Range(1, 100, is_log=True).at(np.array([0.5]))
        ([0.0, 2.0], [10.0])
        >>> Range(0, 4, is_whole=True).at(np.array([0, 0.19, 0.2, 0.99]))
        [0, 0, 1, 4]
        """
        low = self.low
        # whole numbers are rounded down, so the last one needs the interval from high to high + 1
        high = self.high + 1 if self.is_whole else self.high
        numbers = low * (high / low) ** shares if self.is_log else low + shares * (high - low)
        if self.is_whole:
            # rounding errors must not lead out of the range
            whole: list[float] = np.floor(numbers).clip(self.low, self.high).astype(int).tolist()
            return whole
        clipped: list[float] = numbers.clip(self.low, self.high).tolist()
        return clipped


def read_range(factor: str, given: Any, is_whole: bool | None = None) -> Range | None:
    """Return the range that a user wrote for a factor; None if the user listed levels.

    A range is a text ("0.1..0.9", or "1..1000..log" on a logarithmic scale), or a mapping with `from`, `to` and
    optionally ``scale="log"``. A range with a step or a number of levels is a list of levels. If `is_whole` is None,
    the factor takes only whole numbers if both ends are whole.

    An InputError names the `factor` if the range is reversed, or its ends do not fit to its scale.

    >>> read_range("epsilon", "0.1..0.9"), read_range("traitors", "0..4..1"), read_range("rule", ["linear", "median"])
    (Range(low=0.1, high=0.9, is_log=False, is_whole=False), None, None)
    """
    if isinstance(given, str):
        match = _RANGE_TEXT.fullmatch(given)
        if match is None:
            return None
        first, last, log_suffix = match.groups()
        is_log = log_suffix is not None
    elif _is_range_mapping(given):
        if unknown := set(given) - {"from", "to", "scale"}:
            raise InputError(
                f"{factor}: unknown key {quote_value(min(unknown))} of a range", "use from, to and scale"
            )
        if given.get("scale", "linear") not in ("linear", "log"):
            raise InputError(f"{factor}: scale={quote_value(given['scale'])} must be 'linear' or 'log'")
        first, last = given["from"], given.get("to")
        is_log = given.get("scale") == "log"
    else:
        return None

    # `first` and `last` are the ends as the user wrote them, and `low` and `high` are their numbers
    try:
        low, high = float(first), float(last)
    except TypeError, ValueError:
        low = high = np.nan  # refused below
    setting = f"{factor}={first}..{last}"
    if not np.isfinite([low, high]).all():
        raise InputError(f"{setting}: the ends of a range must be finite numbers, such as {factor}=0.1..0.9")
    if low > high:
        raise InputError(f"{setting}: the range is reversed", f"write {factor}={last}..{first}")
    if low == high:
        raise InputError(f"{setting}: the range has only one number", f"write {factor}={first}")
    if is_log and low <= 0:
        raise InputError(
            f"{setting}: a logarithmic scale needs a range above 0", "begin with a positive number"
        )

    if is_whole is None:
        # the spelling decides: 1 is whole, but 1.0 and 1e3 are not
        is_whole = all("." not in str(end) and "e" not in str(end).lower() for end in (first, last))
    if is_whole and not (low.is_integer() and high.is_integer()):
        raise InputError(
            f"{setting}: {factor} takes only whole numbers", "give whole numbers as the ends of its range"
        )
    if is_whole:
        return Range(int(low), int(high), is_log, is_whole)
    return Range(low, high, is_log, is_whole)


def _is_range_mapping(levels: Any) -> bool:
    """Return whether a mapping states a range.

    With "step" or "num", it states a list of levels instead. With "name", it states one object, such as a network.
    """
    return isinstance(levels, Mapping) and "from" in levels and {"name", "step", "num"}.isdisjoint(levels)


def draw_sample(
    factors: Mapping[str, Any],
    points: int | None,
    method: str,
    seed: int = 0,
    whole: Mapping[str, bool | None] = {},
) -> dict[str, tuple[Any, ...]]:
    """Return the levels of each factor at the points of a sample.

    Factors with a single level have only this level. Each factor has a range (see `read_range`) or a list of equally
    likely levels. `method` is a name in `METHODS`. `whole` says whether a factor takes only whole numbers. It is None
    or missing if this is unknown.

    Raises InputError if the number of points, a range or a list of levels is invalid.

    >>> draw_sample({"epsilon": "0.1..0.5", "rule": ["linear", "median"], "network": "ring"}, 2, "sobol", seed=1)
    {'epsilon': (0.21..., 0.33...), 'rule': ('linear', 'median'), 'network': ('ring',)}
    """
    if points is None:
        raise InputError(f"design={quote_value(method)} needs the number of points, such as points=64")
    if not isinstance(points, int | np.integer) or isinstance(points, bool) or not 1 <= points <= MOST_LEVELS:
        raise InputError(f"points={quote_value(points)} must be an integer from 1 to {MOST_LEVELS}")

    # the space of a factor is its range, or the tuple of its levels
    spaces = {
        str(factor): read_range(factor, levels, whole.get(factor)) or parse_levels(levels, str(factor))
        for factor, levels in factors.items()
    }
    varied = {factor: space for factor, space in spaces.items() if _count_levels(space) > 1}
    if not varied:
        raise InputError(
            f"design={quote_value(method)} needs a factor with a range or several levels, such as traitors=0..4"
        )
    combinations = prod(map(_count_levels, varied.values()))
    if combinations <= points:
        raise InputError(
            f"points={points}: the factors have only {combinations} combinations of levels",
            "use design='grid' to run each of them once",
        )

    # A share is a coordinate in the unit cube. The array has a row for each point and a column for each varied factor.
    shares = METHODS[method](np.random.default_rng(seed), int(points), len(varied))
    shares_by_factor = dict(zip(varied, shares.T, strict=True))
    return {
        factor: _map_shares_to_levels(space, shares_by_factor[factor]) if factor in varied else space  # type: ignore[misc]
        for factor, space in spaces.items()
    }


def _count_levels(space: Range | tuple[Any, ...]) -> float:
    return space.size if isinstance(space, Range) else len(space)


def _map_shares_to_levels(space: Range | tuple[Any, ...], shares: NDArray[np.float64]) -> tuple[Any, ...]:
    if isinstance(space, Range):
        return tuple(space.at(shares))
    # each level has an equal part of the interval from 0 to 1
    level_indices = (shares * len(space)).astype(int)
    return pick_levels(space, level_indices)
