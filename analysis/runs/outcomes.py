"""The outcomes of a sweep that have a share or a mean: the properties of the runs, and columns with numbers.

An *outcome* is something that a run records, unlike a factor, which the user sets. A *property*, such as agreement, is
an outcome with a verdict, such as "held" or "violated".
"""

from ...experiments.frames.outcomes import NO_OUTCOMES, is_property, is_step_of_verdict
from ...experiments.result import Result

__all__ = ["list_numeric_outcomes", "list_properties"]

_BOOKKEEPING_COLUMNS = {*NO_OUTCOMES, "seconds"}


def list_properties(result: Result) -> list[str]:
    """Return the names of the properties in the verdicts of the runs."""
    columns = result.columns["runs"]
    # a property has two columns, such as `agreement` and `agreement_step`, but a user's columns can look the same
    candidates = [name for name in columns if f"{name}_step" in columns]
    return [name for name in candidates if is_property(result.runs, name)]


def list_numeric_outcomes(result: Result) -> list[str]:
    """Return the outcomes that are numbers or truth values. The number of steps is the last one."""
    runs = result.runs
    verdict_steps = {name for name in runs.columns if is_step_of_verdict(runs, name)}
    excluded = {*_BOOKKEEPING_COLUMNS, *result.factors, *verdict_steps, "steps"}
    stored_outcomes = result.columns["runs"].keys() - excluded
    outcomes = [name for name in runs.columns if name in stored_outcomes]
    numeric = [name for name in outcomes if runs[name].dtype.kind in "biuf"]  # bool, int, unsigned or float
    return [*numeric, "steps"]
