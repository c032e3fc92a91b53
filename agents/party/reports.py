"""The values of the agents' reporters at one moment, and their means."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from math import nan
from numbers import Real
from typing import Any

import numpy as np

from ...core.array_types import Indices
from ...core.cautions import Caution
from ...core.errors import InputError

__all__ = ["Reports"]


@dataclass(frozen=True)
class Reports:
    """The value of each reporter for all parties; None for parties whose class lacks it.

    `errors` has the error of each reporter that could not be read. All its values are None.
    """

    values: Mapping[str, list[Any]]
    errors: Mapping[str, Exception]

    def require_values(self) -> dict[str, list[Any]]:
        """Return the values, or raise the error of the first reporter that could not be read."""
        if self.errors:
            raise next(iter(self.errors.values()))
        return dict(self.values)

    def compute_means(self, traitors: Indices) -> dict[str, float]:
        """Return the mean of each reporter with numbers. Traitors count only if no honest party has the reporter."""
        means = {}
        for name, values in self.values.items():
            if all(isinstance(value, Real | np.bool_ | None) for value in values):
                with suppress(OverflowError), np.errstate(all="ignore"):  # a long key is no quantity
                    numbers = np.array(values, dtype=float)  # None becomes NaN
                    honest = np.delete(numbers, traitors)
                    counted = numbers if np.isnan(honest).all() else honest
                    means[name] = nan if np.isnan(counted).all() else float(np.nanmean(counted))
        return means

    def describe_errors(self) -> list[Caution]:
        """Return a caution for each reporter that could not be read."""
        return [_describe_failed_reporter(name, error) for name, error in self.errors.items()]


def _describe_failed_reporter(name: str, error: Exception) -> Caution:
    plain = "a quantity that the agents report could not be read, so its mean is missing"
    if isinstance(error, InputError):  # its message has a fix of its own
        return Caution(str(error), plain=plain)
    return Caution(
        f"the reporter {name} has no mean in runs where it raises {type(error).__name__}",
        fix="let it return None if it has no value",
        plain=plain,
    )
