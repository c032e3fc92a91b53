"""Headlines: the results that the model of a sweep declares as the first ones to show.

Plots, summaries, reports, notebooks and the browser all take them from here.
"""

from typing import NamedTuple

from ...experiments.frames.quantities import UNRESERVED
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from .outcomes import numbers, properties
from .quantities import quantities

__all__ = ["Headlines", "headlines"]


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


def headlines(result: Result) -> Headlines:
    """Return the headline results of a sweep. Without a declaration, these are the model's columns with numbers.

    A result is left out if no run has a value, such as the gain of traitors in a sweep without any.

    >>> from accord import sweep
    >>> headlines(sweep("market", {"periods": 1})).names
    ('efficiency', 'honest_gain', 'price')
    """
    kind, runs, stored = find_known_model(result.model), result.runs, result.columns["runs"]
    declared = tuple(
        result.manifest["plan"].get("headlines", ()) if kind is None else kind.headlines_of(runs)
    )
    lacking = [
        name
        for name in declared
        if name not in stored
        and not (name in quantities and all(each in stored for each in quantities[name].needs))
    ]
    names = [name for name in declared if name not in lacking and not _is_taken_by_reporter(result, name)]
    if not names:
        own = numbers(result)
        if "model_seed" in stored and "traitor_nodes" in stored:
            own = _of_society(result, own)
        # the steps of a model that never ends by itself only repeat its limit
        is_limit = len(own) > 1 and runs["steps"].nunique() <= 1
        names = [*own[:-1], *properties(result), *(() if is_limit else own[-1:])]
    # a derived column is empty if all runs are inconclusive, but its share still has a range
    filled = [
        name for name in names if name not in stored or name not in runs.columns or runs[name].notna().any()
    ]
    note = (
        f"These runs lack the result {', '.join(f'`{each}`' for each in lacking)}, so the next one is shown."
        if lacking
        else ""
    )
    return Headlines(tuple(filled or names), note)


def _is_taken_by_reporter(result: Result, name: str) -> bool:
    """Return whether a user's reporter has the name of a quantity that the runs would otherwise have."""
    stored = result.columns["runs"]
    if name not in UNRESERVED or not quantities[name].fits_columns(stored):
        return False
    column = stored.get(name) or result.columns.get("parties", {}).get(name)
    return column is not None and column.meaning == name


def _of_society(result: Result, numbers: list[str]) -> list[str]:
    """Return the gains of a `Society`, unless its code never changes them, and then its reporters and the steps."""
    gains = ["honest_gain", "traitor_gain"]
    others = [name for name in numbers if name not in (*gains, "nodes", "edges")]
    has_gains = result.runs.filter(gains).fillna(0).to_numpy().any()
    return [*gains, *others] if has_gains else others
