"""What each result of a table measures. The words come from the descriptions of the columns."""

import re

from ....experiments.frames.outcomes import issues
from ....experiments.result import Result
from ...labels import heading
from ...runs.quantities import quantities
from ...statistics.result_titles import find_result_title

__all__ = ["define_result"]

_YES_OR_NO = re.compile(r"^(whether|held, violated or inconclusive:) (the run is )?")
_REFERENCE = re.compile(r", as in the frame of steps| \(see `\w+`\)")
_NAMED_UNITS = ("rounds", "steps", "turns", "MW", "money/MWh")
# this description relies on another column, which the table need not show
_SUCCEEDED = (
    "whether agreement, validity, integrity and termination held, and, outside the proven bounds, at least one "
    "party decided"
)


def define_result(result: Result, name: str, title: str) -> str:
    """Return a sentence that says what a result measures; empty for a user's column, which has no description.

    >>> from accord import sweep
    >>> define_result(sweep("generals"), "last_decision", "Last decision")
    '"Last decision": time of the last decision by an honest party, in rounds.'
    """
    meaning, unit = _find_meaning_and_unit(result, name)
    if not meaning:
        return ""

    clause, *special_cases = re.split(r"; |\. (?=[A-Z])", _REFERENCE.sub("", meaning))
    clause = _YES_OR_NO.sub(lambda start: f"share of runs {'that are' if start[2] else 'in which'} ", clause)
    if unit in _NAMED_UNITS and unit.removesuffix("s") not in clause:
        clause += f", in {unit}"
    for case in special_cases:
        if case.startswith("0 if"):  # unlike a missing value, it enters the mean unnoticed
            clause += f" ({case})"
    return f'"{heading(title)}": {clause}.'


def _find_meaning_and_unit(result: Result, name: str) -> tuple[str, str]:
    columns = result.columns["runs"]
    quantity = quantities.get(name)
    if quantity is not None and find_result_title(name, result.runs) == quantity.title and quantity.meaning:
        return _SUCCEEDED if name == "succeeded" else quantity.meaning, ""

    stored_name = issues(columns).get(name, name)
    column = columns.get(stored_name)
    if column is None or column.meaning == stored_name:
        return "", ""
    return column.meaning, column.unit
