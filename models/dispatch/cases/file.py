"""Units from the user's own file.

**Case.** A TOML file contains the demand, in MW, and a table for each unit. Each unit produces between `low` and `high`
megawatts. Producing P megawatts costs ``a P^2 + b P + c`` per hour. The default of c is 0. An example::

    demand = 850

    [units.coal]
    a = 0.001562
    b = 7.92
    c = 561
    low = 150
    high = 600

A power case of MATPOWER (.m) or pypower (.py) can be used as well. Its units are the generators that are in service,
with polynomial or piecewise linear costs. The demand is the total active demand of the buses. The model ignores the
grid.

The names of the units in a TOML file are also the names of the nodes. If the network has names, for example from a
file, they must be the same, in any order.

**Limits.** A TOML file can have at most 1 MiB, and a power case 32 MiB.
**Names.** Unit data, generator data, cost curves.

Examples
--------
>>> File("my units.toml")
Traceback (most recent call last):
...
accord.core.errors.InputError: file: my units.toml: there is no such file; check the path, ...
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError, UnknownNameError, quote_value
from ... import files
from .. import power_cases
from ..units import Units
from . import Case, Quadratic

__all__ = ["File"]

_LIMITS: Final = {
    ".toml": (2**20, "fewer units"),
    ".m": (32 * 2**20, "a smaller case"),
    ".py": (32 * 2**20, "a smaller case"),
}
_KEYS: Final = ("a", "b", "c", "low", "high")


class File(Case):
    """The units of a user's own file."""

    path: str = Field(description="path of the file; .toml, .m (MATPOWER) or .py (pypower)")
    quadratic: Quadratic = False

    @model_validator(mode="after")
    def _can_be_read(self) -> Self:
        File.build(self)  # that of a subclass may need a generator, or count its calls
        return self

    def build(self, rng: np.random.Generator | None = None) -> Units:
        """Return the units, in the file's order."""
        file = files.checked_path(self.path, _LIMITS)
        if file.suffix.lower() != ".toml":
            units = power_cases.units(power_cases.tables(file), str(file))
            return units.quadratic() if self.quadratic else units
        return _read_toml(file)

    def canonical(self) -> dict[str, Any]:
        return {**super().canonical(), "sha256": files.digest(files.checked_path(self.path, _LIMITS))}


def _read_toml(file: Path) -> Units:
    given = files.toml(file)
    _check_keys(str(file), given, ("demand", "units"))
    units = given.get("units", {})
    if not isinstance(units, Mapping):
        raise InputError(
            f"{file}: units={quote_value(units)} is not a table",
            "write [units.name] and the unit's numbers below it",
        )
    rows = [_row(f"{file}: units.{name:.40}", unit) for name, unit in units.items()]
    return Units.of(rows, _number(str(file), given, "demand"), str(file), units)


def _row(where: str, given: Any) -> tuple[float, ...]:
    if not isinstance(given, Mapping):
        raise InputError(
            f"{where}={quote_value(given)} is not a unit", "write a table with a, b, low and high"
        )
    _check_keys(where, given, _KEYS)
    return tuple(_number(where, {"c": 0, **given}, key) for key in _KEYS)


def _number(where: str, given: Mapping[str, Any], key: str) -> float:
    if key not in given:
        raise InputError(f"{where}: {key} is missing", f"write {key} = ...")
    value = given[key]
    if isinstance(value, bool) or not isinstance(value, int | float):
        raise InputError(f"{where}: {key}={quote_value(value)} is not a number", "write it without quotes")
    try:
        return float(value)
    except OverflowError:
        raise InputError(f"{where}: {key} is too large", "use a smaller number") from None


def _check_keys(where: str, given: Mapping[str, Any], keys: tuple[str, ...]) -> None:
    for key in given:
        if key not in keys:
            raise InputError(f"{where}: {UnknownNameError('key', key, keys)}")
