"""The defaults that differ between the levels of a sweep, each with the levels at which it holds."""

from collections.abc import Sequence

import pandas as pd

from ...core.frame_types import IntSeries
from ...core.parameters import Parameters
from ...experiments.result import Result
from ..labels import join_names
from ..runs.dependent_defaults import DependentDefault
from ..runs.fault_thresholds import select_derived_thresholds
from ..runs.frames import number_groups
from ..runs.points import rebuild_points
from ..runs.setting_columns import find_model_class
from .factors import name_factor
from .fixed_values import FixedSetting
from .level_phrases import write_setting_phrase
from .setting_clauses import join_deeds, write_clauses
from .traitor_sentences import FIELDS_OF_TRAITORS

__all__ = ["state_default_parts", "state_varied_threshold"]

_MAX_SETTINGS_OF_THRESHOLD = 8
_MAX_SETTINGS_OF_PARTS = 4


def state_varied_threshold(result: Result, runs: pd.DataFrame) -> str:
    """Return a sentence with the values of `f`, if the networks or the protocols give it several; otherwise nothing.

    >>> from accord import sweep
    >>> result = sweep("generals", network=["complete(n=4)", "complete(n=7)"])
    >>> state_varied_threshold(result, result.runs)
    'The fault threshold f is 1 on the complete network (n = 4), and 2 on the complete network (n = 7).'
    """
    runs, thresholds = select_derived_thresholds(runs)
    if thresholds.nunique() < 2:
        return ""

    factors = _find_deciding_factors(runs, thresholds, list(result.factors))
    is_first = ~number_groups(runs, factors).duplicated().to_numpy()
    if not factors or is_first.sum() > _MAX_SETTINGS_OF_THRESHOLD:
        causes = [name_factor(runs, factor).phrase for factor in factors] or ["network"]
        span = f"from {thresholds.min()} to {thresholds.max()}"
        return f"The fault threshold f ranges {span}, depending on the {join_names(causes)}."

    phrases_by_value: dict[int, list[str]] = {}
    for levels, value in zip(
        runs.loc[is_first, factors].to_dict("records"), thresholds[is_first], strict=True
    ):
        phrases_by_value.setdefault(value, []).append(write_setting_phrase(result, levels))
    *others, last = (f"{value} {join_names(phrases)}" for value, phrases in phrases_by_value.items())
    return f"The fault threshold f is {', '.join(others)}, and {last}."


def _find_deciding_factors(runs: pd.DataFrame, values: IntSeries, factors: Sequence[str]) -> list[str]:
    """Return the factors that are needed to tell the value of each run; empty if all together do not suffice."""

    def decide_values(names: Sequence[str]) -> bool:
        groups = number_groups(runs, names).to_numpy()
        return bool((values.groupby(groups).nunique() == 1).all())

    if not decide_values(factors):
        return []
    needed = list(factors)
    for factor in factors:
        others = [name for name in needed if name != factor]
        if decide_values(others):
            needed = others
    return needed


def state_default_parts(result: Result, runs: pd.DataFrame, default: DependentDefault) -> str:
    """Return a sentence with the part that each level gets by default; empty for other defaults and for many levels.

    An example is "With Bracha, all initial values are 1; with phase king, initial values are random bits."
    """
    model = find_model_class(runs)
    has_clause = default.name not in ("network", *FIELDS_OF_TRAITORS)
    if (
        model is None
        or not has_clause
        or default.name not in model.Scenario.model_fields
        or not default.factors
    ):
        return ""
    groups = number_groups(runs, default.factors).to_numpy()
    if len(set(groups)) > _MAX_SETTINGS_OF_PARTS:
        return ""

    phrases_by_clause: dict[str, list[str]] = {}
    for _, own_runs in runs.groupby(groups, sort=False):
        points = rebuild_points(model, own_runs)
        scenarios = points.list_affected_scenarios(model.reported_assumptions, default.name)
        parts = [getattr(scenario, default.name) for scenario in scenarios]
        is_one_part = len(set(map(str, parts))) == 1 and isinstance(parts[0], Parameters)
        if not is_one_part or any(points.unknown.values()):
            return ""
        clauses = write_clauses(own_runs, FixedSetting(default.name, parts))
        if not clauses or any(clause.is_equation for clause in clauses):
            return ""
        levels = own_runs[list(default.factors)].iloc[:1].to_dict("records")[0]
        text = join_deeds([clause.text for clause in clauses])
        phrases_by_clause.setdefault(text, []).append(write_setting_phrase(result, levels))

    sentence = "; ".join(f"{join_names(phrases)}, {text}" for text, phrases in phrases_by_clause.items())
    return f"{sentence[0].upper()}{sentence[1:]}."
