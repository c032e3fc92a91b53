"""Flags: the truth values that describe a party or a setting, as opposed to outcomes, which a run decides.

Flags select rows, and `query("traitor")` reads 1 and 0 as labels of rows. Plain frames therefore have them as booleans.
Outcomes are the responses of regressions, and statsmodels fits the chance that a boolean response is *false*, which
reverses all signs. They are therefore numbers.
"""

from ...experiments.frames.declarations import find_model_or_base
from ...experiments.result import Result
from .reporter_names import is_user_column

__all__ = ["is_flag"]

_FLAGS_OF_RUNS = frozenset({"covered"})
"""The truth values of a run that follow from its setting. All others are outcomes, such as `double_spent`."""


def is_flag(result: Result, table: str, name: str) -> bool:
    """Return whether a column of truth values is a flag. This function does not know factors, which are always flags.

    A user's reporter counts as a flag if it describes agents, and as an outcome if it describes the model.
    """
    if table in ("parties", "nodes"):
        model = find_model_or_base(result.runs)
        column = None if model is None else model.party_outcomes.get(name)
        return column is None or not column.is_outcome
    if table == "runs":
        return name in _FLAGS_OF_RUNS and not is_user_column(result.columns["runs"], name)
    return table == "steps" and name == "carried"
