"""Headlines: the results that the model of a sweep declares as the first ones to show.

Plots, summaries, reports, notebooks and the browser all take them from here.

For example, a market declares its efficiency first. A headline is a stored column, or a *quantity* that is computed
from several columns. If the runs lack it, the next headline takes its place.
"""

from typing import NamedTuple

from ...experiments.frames.quantities import UNRESERVED
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from .outcomes import list_numeric_outcomes, list_properties
from .quantities import quantities

__all__ = ["Headlines", "find_headlines"]


class Headlines(NamedTuple):
    """The headline results of a sweep.

    Parameters
    ----------
    names
        The columns, properties or quantities, the most important one first.
    note
        A sentence about declared results that the runs lack; usually empty.
    """

    names: tuple[str, ...]
    note: str = ""


def find_headlines(result: Result) -> Headlines:
    """Return the headline results of a sweep. Without a declaration, these are the model's columns with numbers.

    A result is left out if no run has a value, such as the gain of traitors in a sweep without any.

    >>> from accord import sweep
    >>> find_headlines(sweep("market", {"periods": 1})).names
    ('efficiency', 'honest_gain', 'price')
    """
    model_class = find_known_model(result.model)
    runs = result.runs
    stored = result.columns["runs"]
    declared = tuple(
        result.manifest["plan"].get("headlines", ())
        if model_class is None
        else model_class.headlines_of(runs)
    )

    lacking = [name for name in declared if not _is_available(result, name)]
    names = [name for name in declared if name not in lacking and not _is_taken_by_reporter(result, name)]
    if not names:
        names = _choose_default_names(result)

    # drop only stored columns that are empty; a computed share without values can still be shown as a range
    nonempty = [
        name for name in names if name not in stored or name not in runs.columns or runs[name].notna().any()
    ]
    note = ""
    if lacking:
        listed = ", ".join(f"`{name}`" for name in lacking)
        note = f"These runs lack the result {listed}, so the next one is shown."
    return Headlines(tuple(nonempty or names), note)


def _is_available(result: Result, name: str) -> bool:
    """Return whether a result is stored, or can be computed from the stored columns."""
    stored = result.columns["runs"]
    if name in stored:
        return True
    return name in quantities and all(column in stored for column in quantities[name].needs)


def _choose_default_names(result: Result) -> list[str]:
    """Return the results with numbers, then the properties, and then the number of steps."""
    stored = result.columns["runs"]
    numeric = list_numeric_outcomes(result)
    is_society = "model_seed" in stored and "traitor_nodes" in stored  # a Mesa model with traitors
    if is_society:
        numeric = _order_society_results(result, numeric)
    numeric.remove("steps")

    names = [*numeric, *list_properties(result)]
    # the steps of a model that never ends by itself only repeat its limit
    omits_steps = bool(numeric) and result.runs["steps"].nunique() <= 1
    return names if omits_steps else [*names, "steps"]


def _is_taken_by_reporter(result: Result, name: str) -> bool:
    """Return whether a user's reporter has the name of a quantity that the runs would otherwise have."""
    stored = result.columns["runs"]
    # only the quantities in `UNRESERVED` give up their names to reporters
    if name not in UNRESERVED or not quantities[name].fits_columns(stored):
        return False
    column = stored.get(name) or result.columns.get("parties", {}).get(name)
    return column is not None and column.meaning == name  # a user's column is described only by its name


def _order_society_results(result: Result, names: list[str]) -> list[str]:
    """Return the gains of a `Society`, unless its code never changes them, and then its reporters and the steps."""
    gains = ["honest_gain", "traitor_gain"]
    others = [name for name in names if name not in (*gains, "nodes", "edges")]
    has_gains = result.runs.filter(gains).fillna(0).to_numpy().any()
    return [*gains, *others] if has_gains else others
