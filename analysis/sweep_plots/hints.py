"""Hints: other calls that could answer the user's question. They go to the console, and never into a picture."""

from collections.abc import Sequence
from math import prod

from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.outcomes import find_model_of_runs
from ...experiments.result import Result
from ...models.deals.party_gains import CHANGES
from ...models.shares import SHARE
from ..labels import join_names
from ..statistics.pairs import list_varied_factors
from ..statistics.worst_attacks import list_attack_factors
from .roles import Roles

__all__ = ["refer_to_changes", "refer_to_selection", "refer_to_tolerance"]

_FEW_PANELS = 6


def refer_to_changes(result: Result, drawn: Sequence[str]) -> str:
    """Return a sentence with the call that draws the changes, if one that is not `drawn` differs from 0.

    A lie that only moves money leaves the efficiency flat, so that the default picture alone would show no harm.
    """
    runs = result.runs
    pooled = [name for name in list_changes(runs) if name in CHANGES]
    changes = [name for name in pooled if runs[name].notna().any()]
    omitted = [name for name in changes if name not in drawn]
    if not any(runs[name].fillna(0).any() for name in omitted):
        return ""
    listed = ", ".join(f'"{name}"' for name in changes)
    return f"To see who gains and who loses, use result.plot([{listed}])."


def refer_to_selection(roles: Roles, *, shows_worst: bool) -> str:
    """Return a sentence on the factors whose levels are averaged, which only the caption would reveal."""
    worst = roles.attacks if shows_worst else ()
    averaged = [factor for factor in roles.combined if factor not in worst]
    if not averaged or roles.is_sample:
        return ""
    return f"The means cover all levels of {join_names(averaged)}. To draw one level, use result.select(...).plot()."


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
