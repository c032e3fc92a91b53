"""Read bargains from files: handwritten TOML, the XML of Genius (see `genius`) or the JSON of GeniusWeb (`genius_web`).

A TOML file has one table for the issues and one table for the parties. The bargain keeps the order of the issues and
parties in the file. An example:

    name = "a flat"

    [issues]
    rent = { low = 800, high = 1200, levels = 9 }   # 9 evenly spaced numbers
    weeks = { low = 1, high = 4 }                   # whole numbers
    pets = ["none", "cat", "dog"]                   # values without an order
    floor = { ordered = ["ground", "first", "top"] }

    [parties.tenant]
    reservation = 0.3                               # utility of no deal; default 0
    discount = 0.99                                 # factor for each round; default 1
    weights = { rent = 5, weeks = 1, pets = 2, floor = 2 }
    values.rent = [1, 0]                            # at the lowest and the highest level, linear in between
    values.weeks = [0, 0.5, 1, 0.5]                 # or one number for each level
    values.pets = { none = 0, cat = 1, dog = 0.2 }  # or one number for each value, by name
    values.floor = [0, 1]

    [parties.landlord]
    utility = "quasi-linear(side=seller, worth=900, money=rent)"   # a utility function replaces values and weights

Each error message is one line. It names the file and, if one key is wrong, this key.

Only `quasi-linear` can be combined with values. They are amounts of money, which are added to the buyer's value or to
the seller's cost. An issue without values adds nothing:

    [parties.buyer]
    utility = "quasi-linear(side=buyer, worth=14, quantity=units, needed=400)"   # the price is for one unit
    values.weeks = [0, -600]                        # the latest delivery costs the buyer 600
"""

from collections.abc import Iterator, Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.outcomes import Categorical, Continuous, Integer, Issue, Ordinal, Space
from ...agents.bargaining.preferences import Utility, preferences
from ...agents.bargaining.preferences.additive import Additive
from ...agents.bargaining.preferences.quasi_linear import QuasiLinear
from ...agents.bargaining.profile import Profile
from ...core.errors import InputError, UnknownNameError, quote_value
from .. import files
from . import genius, genius_web
from .bargain import Bargain

__all__ = ["SUFFIXES", "checked_path", "digest", "read"]

_BYTES: Final = 16 * 2**20
_LIMITS: Final = dict.fromkeys((".toml", ".xml", ".json"), (_BYTES, "fewer issues or levels"))
SUFFIXES: Final = frozenset(_LIMITS)


def read(
    path: str, profiles: tuple[str, ...] = (), *, levels: int = 11, rounds: int | None = None
) -> Bargain:
    """Read a bargain from files. The suffix determines the format.

    Parameters
    ----------
    path
        A TOML file, or a domain file of Genius or GeniusWeb.
    profiles
        The profile file of each party, for a domain file of Genius or GeniusWeb.
    levels
        Number of evenly spaced values of each continuous issue for which the file gives no `levels`.
    rounds
        Number of rounds in the negotiation. It is required if a Genius profile has a discount factor below 1, because
        this factor applies to all rounds together.

    Raises
    ------
    InputError
        If a file is missing, unreadable, empty, malformed or too large, or its content is invalid.
    """
    every = [checked_path(file) for file in (path, *profiles)]
    return _read(tuple(every), levels, rounds, tuple(map(files.digest, every)))


@lru_cache(maxsize=4)
def _read(every: tuple[Path, ...], levels: int, rounds: int | None, _checksums: tuple[str, ...]) -> Bargain:
    file, *profiles = every
    if file.suffix.lower() == ".xml":
        return genius.read(file, profiles, levels=levels, rounds=rounds)
    if file.suffix.lower() == ".json":
        return genius_web.read(file, profiles)
    return _read_toml(file, levels)


def checked_path(path: str) -> Path:
    """Return the path of a file. The file must exist, be readable, have a known suffix and not be too large."""
    return files.checked_path(path, _LIMITS)


def digest(path: str) -> str:
    """Return the SHA-256 of a file's bytes, in hexadecimal digits."""
    return files.digest(checked_path(path))


def _read_toml(file: Path, levels: int) -> Bargain:
    content = files.toml(file)
    with files.at(f"{file}"):
        _check_keys("key", content, ("name", "issues", "parties"))
        issues = [_issue(name, given) for name, given in _table("issues", content).items()]
        space = Space(issues).gridded(levels).require_room()
        parties = _table("parties", content)
        profiles = [_profile(name, given, space) for name, given in parties.items()]
        return Bargain(space, profiles, str(content.get("name", file.stem)))


def _issue(name: str, given: Any) -> Issue:
    with files.at(f"issues.{name:.40}"):
        if isinstance(given, list):
            return Categorical(name=name, values=given)
        if not isinstance(given, Mapping):
            raise InputError(
                f"{quote_value(given)} is not an issue", "write a list of values, or { low = 0, high = 10 }"
            )
        if "ordered" in given:
            _check_keys("key", given, ("ordered",))
            return Ordinal(name=name, values=given["ordered"])
        _check_keys("key", given, ("low", "high", "levels"))
        low, high = (_entry(given, end) for end in ("low", "high"))
        if "levels" not in given and all(type(end) is int for end in (low, high)):
            return Integer(name=name, low=low, high=high)
        return Continuous(name=name, low=low, high=high, levels=given.get("levels"))


def _profile(name: str, given: Any, space: Space) -> Profile:
    with files.at(f"parties.{name:.40}"):
        if not isinstance(given, Mapping):
            raise InputError(
                f"{quote_value(given)} is not a party",
                "write a table with values, weights, reservation and discount",
            )
        _check_keys("key", given, ("values", "weights", "utility", "reservation", "discount"))
        amounts = {key: _number(key, given[key]) for key in ("reservation", "discount") if key in given}
        if "utility" not in given and "values" not in given:
            raise InputError(
                "a party needs either values or a utility",
                "write values.ISSUE = ..., or utility = 'table([1, 0])'",
            )
        return Profile(_utilities(given, space), **amounts, name=name)


def _utilities(given: Mapping[str, Any], space: Space) -> NDArray[np.float64]:
    if "utility" in given:
        with files.at("utility"):
            if "weights" in given:
                raise InputError("weights cannot be combined with a utility", "remove weights")
            utility: Utility = preferences.choose(given["utility"])
            utilities = utility(space)
        return _with_amounts(utility, _table("values", given), space) if "values" in given else utilities
    values, weights = _table("values", given), given.get("weights", dict.fromkeys(space.names, 1))
    for key, table in {"values": values, "weights": weights}.items():
        with files.at(key):
            if not isinstance(table, Mapping):
                raise InputError(
                    f"{quote_value(table)} is not a table", f"write {{ {space.names[0]:.40} = ... }}"
                )
            _check_keys("issue", table, space.names)
    with files.at("values"):
        worth = [_worth(issue, _entry(values, issue.name)) for issue in space.issues]
    with files.at("weights"):
        importance = [_number(name, _entry(weights, name)) for name in space.names]
    return Additive(values=worth, weights=importance)(space)


def _with_amounts(utility: Utility, values: Mapping[str, Any], space: Space) -> NDArray[np.float64]:
    """Return the utilities of a quasi-linear function whose amounts the user gave by the names of the issues."""
    if not isinstance(utility, QuasiLinear) or utility.values:
        raise InputError(
            "a party needs either values or a utility, unless the utility is quasi-linear and has no values of its "
            "own",
            "remove one of them",
        )
    with files.at("values"):
        _check_keys("issue", values, space.names)
        if utility.money in values:
            raise InputError(
                f"{quote_value(utility.money)} is the money, which counts as it is", "remove its values"
            )
        amounts = [
            _worth(issue, values[issue.name]) if issue.name in values else [0.0] * size
            for issue, size in zip(space.issues, space.shape, strict=True)
            if issue.name != utility.money
        ]
        utilities: NDArray[np.float64] = utility.but(values=amounts)(space)
        return utilities


def _worth(issue: Issue, given: Any) -> list[float]:
    """Return the utilities of an issue's levels, which the user gave as a list or as a table."""
    with files.at(issue.name[:40]):
        if isinstance(given, list):
            return [_number(f"entry {number}", entry) for number, entry in enumerate(given, 1)]
        if not isinstance(given, Mapping):
            raise InputError(
                f"{quote_value(given)} is neither a list nor a table of utilities",
                "write [0, 1], or { VALUE = 0.5, ... }",
            )
        if issue.size is None or issue.size > len(given):
            missing = next((name for name in _names(issue) if name not in given), None)
            if missing is None:
                raise InputError(
                    "two values have the same name, such as 1 and '1'",
                    "write a list with one utility for each value",
                )
            raise InputError(f"{quote_value(missing)} is missing", "add its utility")
        _check_keys("value", given, list(_names(issue)))
        return [_number(name, given[name]) for name in _names(issue)]


def _names(issue: Issue) -> Iterator[str]:
    return (str(issue.value(level)) for level in range(issue.size or 0))


def _table(key: str, given: Mapping[str, Any]) -> Mapping[str, Any]:
    table = _entry(given, key)
    if not isinstance(table, Mapping):
        raise InputError(
            f"{key:.40}: {quote_value(table)} is not a table", f"write [{key}] and one line for each entry"
        )
    return table


def _entry(given: Mapping[str, Any], key: str) -> Any:
    if key not in given:
        raise InputError(f"{key:.40} is missing", f"write {key:.40} = ...")
    return given[key]


def _number(key: str, given: Any) -> float:
    if isinstance(given, bool) or not isinstance(given, int | float):
        raise InputError(f"{key:.40}: {quote_value(given)} is not a number", "write a number without quotes")
    try:
        return float(given)
    except OverflowError:
        raise InputError(f"{key:.40}: the number is too large", "use a smaller number") from None


def _check_keys(noun: str, given: Mapping[str, Any], known: Any) -> None:
    unknown = next((key for key in given if key not in known), None)
    if unknown is not None:
        raise UnknownNameError(noun, unknown, known, most=80)
