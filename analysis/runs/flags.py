"""Flags: the truth values that describe a party or a setting, as opposed to outcomes, which a run decides.

Flags select rows, and `query("traitor")` reads 1 and 0 as labels of rows. Plain frames therefore have them as booleans.
Outcomes are the responses of regressions, and statsmodels fits the chance that a boolean response is *false*, which
reverses all signs. They are therefore numbers.
"""

from ...experiments.result import Result
from .reporter_names import is_user_column

__all__ = ["is_flag"]

_FLAGS_OF_RUNS = frozenset({"covered"})
"""The truth values of a run that follow from its setting. All others are outcomes, such as `double_spent`."""
_OUTCOMES_OF_PARTIES = frozenset({"approves", "attacks", "banned", "decided", "finished", "member", "vote"})
"""The truth values of a party that its run decides. All others are flags, such as `traitor`, `buys` and `witness`."""


def is_flag(result: Result, table: str, name: str) -> bool:
    """Return whether a column of truth values is a flag. This function does not know factors, which are always flags.

    A user's reporter counts as a flag if it describes agents, and as an outcome if it describes the model.
    """
    if table in ("parties", "nodes"):
        return name not in _OUTCOMES_OF_PARTIES or is_user_column(result.columns["parties"], name)
    if table == "runs":
        return name in _FLAGS_OF_RUNS and not is_user_column(result.columns["runs"], name)
    return table == "steps" and name == "carried"
