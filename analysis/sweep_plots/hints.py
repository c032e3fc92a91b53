"""Hints: other calls that could answer the user's question. They go to the console, and never into a picture."""

from collections.abc import Sequence
from math import prod

from ...experiments.frames.declarations import find_declared_column
from ...experiments.frames.outcomes import find_model_of_runs
from ...experiments.result import Result
from ...models.shares import SHARE
from ..labels import join_names
from ..statistics.pairs import list_varied_factors
from ..statistics.worst_attacks import list_attack_factors
from .roles import Roles

__all__ = ["refer_to_directions", "refer_to_selection", "refer_to_tolerance"]

_FEW_PANELS = 6


def refer_to_selection(roles: Roles, *, shows_worst: bool) -> str:
    """Return a sentence on the factors whose levels are averaged, which only the caption would reveal."""
    worst = roles.attacks if shows_worst else ()
    averaged = [factor for factor in roles.combined if factor not in worst]
    if not averaged or roles.is_sample:
        return ""
    return f"The means cover all levels of {join_names(averaged)}. To draw one level, use result.select(...).plot()."


def refer_to_directions(result: Result, roles: Roles, names: Sequence[str]) -> str:
    """Return a sentence if a result is averaged over the attacks only because its `Column` lacks a direction."""
    columns = {name: find_declared_column(result.runs, name) for name in names if roles.attacks}
    lacking = [name for name, column in columns.items() if column is not None and column.worse is None]
    if not lacking:
        return ""
    return (
        f'To draw the worst attack, give the Column of {join_names(lacking)} worse="lower" or worse="higher".'
    )


def refer_to_tolerance(result: Result, roles: Roles) -> str:
    """Return a sentence with the call that combines the attacks, if their picture has many panels."""
    runs = result.runs
    model = find_model_of_runs(runs)
    panel_count = prod(runs[factor].nunique() for factor in roles.panels)
    has_attacks = bool(list_attack_factors(runs, list_varied_factors(result)))
    varies_traitors = not {"traitors", SHARE}.isdisjoint(list_varied_factors(result))
    has_table = model is not None and bool(model.Scenario.standard_attacks) and varies_traitors
    if panel_count <= _FEW_PANELS or not (has_attacks and has_table):
        return ""
    return (
        f"This figure has {panel_count} panels. To see how many traitors each setting withstands, use "
        "accord.plot(result.tolerance())."
    )
