"""The results that show what traitors do to the others, and when they take the place of a model's headlines.

Two kinds of headline mislead in a sweep with traitors:

- `honest_gain` is a mean over whoever is honest, so it falls if a rich party merely counts as a traitor. Its *change*,
  `honest_change`, compares each party with itself in the run without traitors. The changes replace the gains. If
  the runs lack the changes although the traitors vary, `honest_gain` is left out.
- The mean of an agents' reporter, such as `intact`, includes the traitors. Its *honest mean*, `honest_intact`, goes
  before it.

Summaries, plots, reports and the browser all follow these rules.
"""

from collections.abc import Collection, Mapping, Sequence
from itertools import takewhile
from typing import Any

import numpy as np
import pandas as pd

from ...core.frame_types import FloatSeries
from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.gain_changes import (
    find_change,
    list_changes,
    list_group_changes,
    list_traitor_factors,
)
from ...experiments.frames.honest_means import find_honest_mean, list_honest_means
from ...experiments.frames.outcomes import marks
from ...models.records import has_traitors
from ...models.shares import SHARE
from ...models.society.class_gains import list_class_gains
from ...models.society.moves import mark_runs_with_moves
from .setting_columns import add_traitor_share
from .varied_traitors import list_factors_that_move_traitors

__all__ = [
    "add_honest_means",
    "advise_on_missing_change",
    "drop_misleading_gains",
    "explain_changes",
    "find_pooled_gain",
    "list_effect_columns",
    "list_main_changes",
    "list_needed_role_changes",
    "list_role_changes",
    "order_reporter_means",
    "replace_gains_by_changes",
]

_GAINS = ("honest_gain", "traitor_gain")


def list_effect_columns(runs: pd.DataFrame) -> list[str]:
    """Return all changes and honest means that accord has appended to the runs. They can be empty."""
    return [*list_changes(runs), *list_honest_means(runs)]


def list_main_changes(runs: pd.DataFrame) -> list[str]:
    """Return the changes that can replace a gain. Those of the roles only add details."""
    changes = [find_change(runs, gain) for gain in (*_GAINS, *list_class_gains(runs))]
    return [change for change in changes if change]


def list_role_changes(runs: pd.DataFrame) -> list[str]:
    """Return the changes of the honest roles or classes that replace no gain, such as `honest_change_buyer`."""
    main_changes = list_main_changes(runs)
    return [name for name in list_group_changes(runs, "honest_change") if name not in main_changes]


def list_needed_role_changes(runs: pd.DataFrame, shown: Collection[str]) -> list[str]:
    """Return the changes of the roles if a gain of a side is among the shown results, and would mislead alone."""
    side_gains = find_result_rules(runs).side_gains
    return [] if set(shown).isdisjoint(side_gains) else list_role_changes(runs)


def find_pooled_gain(runs: pd.DataFrame, name: str) -> str:
    """Return `honest_gain` or `traitor_gain` for any change of such gains, and otherwise the name itself."""
    if name not in list_changes(runs):
        return name
    return "honest_gain" if name.startswith("honest") else "traitor_gain"


def explain_changes(runs: pd.DataFrame, names: Collection[str]) -> str:
    """Return a sentence that defines the changes, if they are among some results."""
    if set(names).isdisjoint(list_changes(runs)):
        return ""
    return "A change is a party's gain minus its gain in the run without traitors."


def advise_on_missing_change(runs: pd.DataFrame, name: str) -> str:
    """Return a clause on how to get a change, if no run with traitors has any changes; otherwise empty."""
    changes = list_changes(runs)
    if name not in changes or not has_traitors(runs):
        return ""
    if runs.loc[marks(runs["traitor_nodes"] != ""), changes].notna().any(axis=None):
        return ""
    count = SHARE if SHARE in list_traitor_factors(list(runs.columns)) else "traitors"
    if marks(runs["traitor_nodes"] == "").any():
        return f"the runs with `{count}=0` must have the same settings, parties and links as the others"
    if count in runs and marks(runs[count] == 0)[mark_runs_with_moves(runs)].any():
        return f"the model must not corrupt agents in the runs with `{count}=0`"
    return f"add `{count}=0` to the sweep"


def replace_gains_by_changes(
    names: Sequence[str], runs: pd.DataFrame, against: Mapping[str, Any] | None = None
) -> list[str]:
    """Return some results with the changes in place of the gains, and with those of the honest classes or roles.

    Nothing is replaced if there are no traitors, or if some run lacks the changes. The same holds in a comparison
    `against` anything but the runs without traitors, since the changes would hide what another factor does by itself.
    """
    has_gains = any(find_change(runs, name) for name in names)
    if not has_gains or not _has_changes_in_all_runs(runs):
        return list(names)
    if against and not _names_runs_without_traitors(against):
        return list(names)

    replaced = [find_change(runs, name) or name for name in names]
    groups = list_group_changes(runs, "honest_change")
    affected_groups = [name for name in groups if runs[name].fillna(0).any()]
    if not affected_groups:
        return replaced
    side_gains = find_result_rules(runs).side_gains
    return _insert_group_changes(replaced, list_main_changes(runs), affected_groups, side_gains)


def drop_misleading_gains(
    names: Sequence[str], runs: pd.DataFrame, against: Mapping[str, Any] | None = None
) -> list[str]:
    """Return some results without the honest gains, if the compared runs have different traitors.

    Differences `against` a baseline with the same traitors keep these gains. So does a model without other results.
    """
    honest_gains = ["honest_gain", *list_class_gains(runs)]
    others = [name for name in names if name not in honest_gains]
    if not others or len(others) == len(names):
        return list(names)

    moving = list_factors_that_move_traitors(runs)
    if isinstance(against, Mapping) and against:
        compared = add_traitor_share(map(str, against))
        moving = [factor for factor in moving if factor in compared]
    return others if moving else list(names)


def _insert_group_changes(
    names: Sequence[str], main_changes: Collection[str], groups: Sequence[str], side_gains: Collection[str]
) -> list[str]:
    """Put the changes of some groups after the main changes, and all of them before the gains of the sides.

    The first result keeps its place.
    """
    changes = [name for name in names if name in main_changes]
    before_last_change = names[1 : names.index(changes[-1])]
    earlier = takewhile(lambda name: name not in side_gains, before_last_change)
    return list(dict.fromkeys([names[0], *earlier, *changes, *groups, *names]))


def _has_changes_in_all_runs(runs: pd.DataFrame) -> bool:
    """Return whether the runs have traitors, and each run with a gain also has its change."""
    if not has_traitors(runs):
        return False
    for gain in _GAINS:
        change = find_change(runs, gain)
        if change is None:  # the user has taken its name
            return False
        if (runs[gain].notna() & runs[change].isna()).any():
            return False
    return True


def _names_runs_without_traitors(against: object) -> bool:
    if not isinstance(against, Mapping):
        return False
    factors = [str(factor) for factor in against]
    count = against.get("traitors", against.get(SHARE))
    return str(count) in ("0", "0.0") and list_traitor_factors(factors) == factors


def add_honest_means(names: Sequence[str], runs: pd.DataFrame) -> list[str]:
    """Return some results with the honest mean beside each reporter of agents."""
    columns = [column for name in names for column in order_reporter_means(runs, name)]
    return list(dict.fromkeys(columns))


def order_reporter_means(runs: pd.DataFrame, name: str) -> list[str]:
    """Return a result and its honest mean, in the order in which readers see them.

    The honest mean is left out if there are no traitors, or if some run lacks it.
    """
    honest_name = find_honest_mean(runs, name)
    if honest_name is None or name not in runs or not has_traitors(runs):
        return [name]
    # a run without honest agents has no honest gain
    is_measured = runs[name].notna() & runs["honest_gain"].notna()
    means = runs[name][is_measured]
    honest_means = runs[honest_name][is_measured]
    if means.empty or honest_means.hasnans:
        return [name]
    if _is_changed_only_by_traitors(means, honest_means):
        return [name, honest_name]
    return [honest_name, name]


def _is_changed_only_by_traitors(means: FloatSeries, honest_means: FloatSeries) -> bool:
    """Return whether a reporter, such as the loot, would look constant without the traitors."""
    value = honest_means.iloc[0]
    if not np.allclose(honest_means, value, rtol=1e-12, atol=0):
        return False
    if value == 1:  # a flag such as `intact` holds for all honest agents, which the other mean would hide
        is_flag = means.between(0, 1).all()
        return not is_flag
    if value == 0:  # this shows even in a single run
        return bool(means.any())
    return not np.allclose(means, means.iloc[0], rtol=1e-12, atol=0)
