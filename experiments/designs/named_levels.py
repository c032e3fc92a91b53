"""Named levels: the levels of a factor, with the names that tables and figures show."""

from collections.abc import Mapping
from typing import Any

from ...core.errors import InputError, quote_value

__all__ = ["NamedLevels", "named", "select_factors_with_named_levels"]


class NamedLevels(list[Any]):
    """A list of levels, each of which has a name."""

    names: tuple[str, ...] = ()


def named(levels: Mapping[str, Any]) -> NamedLevels:
    """Give the levels of a factor the names that tables, plots and reports show.

    `select`, `against` and `control` accept these names, too. The frame `runs` keeps the levels themselves.

    Parameters
    ----------
    levels
        The levels by name, in the order in which you want to see them.

    Raises
    ------
    InputError
        If there is no level, or if a name is empty or not a string.

    Examples
    --------
    >>> from accord import sweep
    >>> networks = named({"Club": "karate", "Ring": "ring(n=34)"})
    >>> sweep("averaging", network=networks).to_pandas()["network"].tolist()
    ['Club', 'Ring']
    """
    if not isinstance(levels, Mapping) or not levels:
        raise InputError(
            f"named({quote_value(levels)}) needs a dict of levels by name, such as {{'Few': 1, 'Many': 5}}"
        )
    for name in levels:
        if not isinstance(name, str) or not name.strip():
            raise InputError(f"named: {quote_value(name)} is not a name", "use a string, as in {'Few': 1}")

    listed = NamedLevels(levels.values())
    listed.names = tuple(levels)
    return listed


def select_factors_with_named_levels(factors: Mapping[str, Any]) -> dict[str, NamedLevels]:
    """Return the factors whose levels have names."""
    return {factor: given for factor, given in factors.items() if isinstance(given, NamedLevels)}
