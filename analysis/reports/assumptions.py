"""Assumptions: the choices that a sweep did not vary, although they can decide its results.

A sweep over networks, for example, gets the sentence "Assumptions: `rule=linear`, `placement=random`." Each model
declares in `reported_assumptions` which parameters are worth stating. The table of runs has only the parameters that
the user set, so the values come from rebuilt scenarios, which hold all parameters of the model.
"""

from contextlib import suppress
from typing import Any

import pandas as pd

from ...agents.opinions.resilient import ResilientRule
from ...core.errors import InputError
from ...experiments.user_code.file_paths import without_folders
from ...models.agreement import AgreementModel
from ...models.declarations import Assumptions
from ...models.networks.topologies.given import Given
from ...models.parties.numbering import has_numbered_hubs
from ...models.placements.local import Local
from ...models.placements.random import Random
from ...models.placements.worst import Worst
from ...models.scenario import Scenario
from ..labels import plural
from ..runs.dependent_defaults import FAULT_THRESHOLDS, find_dependent_defaults, fingerprint_fault_thresholds
from ..runs.object_texts import merge_object_texts
from ..runs.points import Points, rebuild_points
from ..runs.setting_columns import find_model_class, get_field_name
from ..runs.stored_fields import read_field_values
from .dependent_defaults import describe_dependent_defaults
from .escaping import format_code

__all__ = ["describe_assumptions", "does_f_follow_traitors"]


_MAX_VALUE_LENGTH = 50
_ALL_UNKNOWN = "Assumptions: unknown, because a setting cannot be rebuilt from the results."
_SOME_UNKNOWN = "The assumptions are unknown where a setting cannot be rebuilt from the results."


def describe_assumptions(runs: pd.DataFrame, *, brief: bool = False) -> list[str]:
    """Return a sentence on the main unvaried choices, and one on the parameters whose defaults change with a factor.

    The `brief` form has no neutral values and no theory.
    """
    model = find_model_class(runs)
    if model is None or runs.empty:
        return []

    points = rebuild_points(model, runs)
    choices = _list_assumed_choices(model, points, brief)
    sentences = [f"Assumptions: {', '.join(choices)}."] if choices else []
    are_all_rebuilt = points.scenarios.keys() == points.unknown.keys()
    if not are_all_rebuilt and _list_declared_choices(model):
        sentences.append(_SOME_UNKNOWN if choices else _ALL_UNKNOWN)
    return sentences + describe_dependent_defaults(
        find_dependent_defaults(model.reported_assumptions, points)
    )


def does_f_follow_traitors(model: type[AgreementModel], runs: pd.DataFrame) -> bool:
    """Return whether the number of traitors decides `f` or `rule.f` in the runs of one setting.

    If the setting cannot be rebuilt, every threshold that the user has not fixed counts as following the traitors.
    """
    if not any(get_field_name(name) in model.Scenario.model_fields for name in FAULT_THRESHOLDS):
        return False
    scenarios = list(rebuild_points(model, runs).scenarios.values())
    if not scenarios:
        return _has_unset_threshold(model, runs)

    with suppress(InputError):  # the sweep may have only one number of traitors
        scenarios.append(scenarios[0].but(traitors=0))
    thresholds = {
        fingerprint_fault_thresholds(model.reported_assumptions, scenario) for scenario in scenarios
    }
    return len(thresholds) > 1


def _has_unset_threshold(model: type[AgreementModel], runs: pd.DataFrame) -> bool:
    """Return whether the model or its rule has a parameter `f` for which the cells of the runs give no number."""
    if "f" in model.Scenario.model_fields:
        return "f" not in runs.columns or bool(pd.to_numeric(runs["f"], errors="coerce").isna().any())
    rules = read_field_values(merge_object_texts(runs, ["rule"]), "rule")
    return any(isinstance(rule, ResilientRule) and rule.f is None for rule in rules)


def _list_declared_choices(model: type[AgreementModel]) -> list[str]:
    """Return the parameters that the model has, and declares as worth stating."""
    return [name for name in model.reported_assumptions.list_choices() if name in model.Scenario.model_fields]


def _list_assumed_choices(model: type[AgreementModel], points: Points, brief: bool) -> list[str]:
    """Return a text for each choice that the model declares, unless it is varied or unknown."""
    varied = {factor.partition(".")[0] for factor in points.levels.columns}  # "rule.f" varies "rule"
    unknown = {name for names in points.unknown.values() for name in names}
    left_out = varied | unknown

    declared = model.reported_assumptions
    choices: list[str] = []
    for name in _list_declared_choices(model):
        if name not in left_out:
            choices += _describe_choice(declared, name, points, brief)
        else:
            choices += _describe_thresholds(declared, name, points)

    # the placement `worst` tries only some positions of the traitors; readers must know this even if it is varied
    if "placement" in left_out:
        choices += _describe_choice(declared, "placement", _select_worst_placements(points), brief)
    return choices + _list_numbered_roles(declared, points)


def _list_numbered_roles(declared: Assumptions[Any], points: Points) -> list[str]:
    """Return texts such as "the first node sends" for the settings whose networks have hubs."""
    if declared.numbered_role is None:
        return []

    roles = set()
    for point, scenario in points.scenarios.items():
        if "protocol" in points.unknown[point]:
            continue
        role = declared.numbered_role(scenario)
        if role and role not in roles and has_numbered_hubs(scenario):
            roles.add(role)
    return sorted(roles)


def _select_worst_placements(points: Points) -> Points:
    """Keep only the scenarios with ``placement="worst"``."""
    scenarios = {
        point: scenario
        for point, scenario in points.scenarios.items()
        if isinstance(vars(scenario).get("placement"), Worst)
    }
    return points._replace(scenarios=scenarios)


def _describe_thresholds(declared: Assumptions[Any], name: str, points: Points) -> list[str]:
    """Return a text such as "`quorum(size=2)`" for each compared defence whose threshold the sweep does not vary."""
    texts_by_defence: dict[type, set[str]] = {}
    for point, scenario in points.scenarios.items():
        text = _format_threshold(declared, name, scenario)
        if text and name not in points.unknown[point]:
            texts_by_defence.setdefault(type(getattr(scenario, name)), set()).add(text)
    return [format_code(texts.pop()) for texts in texts_by_defence.values() if len(texts) == 1]


def _format_threshold(declared: Assumptions[Any], name: str, scenario: Scenario) -> str:
    """Return a defence or the placement `local` with its decisive parameter; empty for other values."""
    value = getattr(scenario, name)
    return f"local(most={value.most})" if type(value) is Local else declared.format_threshold(name, scenario)


def _describe_choice(declared: Assumptions[Any], name: str, points: Points, brief: bool) -> list[str]:
    """Return a text such as "`rule=linear`" if a parameter has the same value wherever it has an effect."""
    affected = points.list_affected_scenarios(declared, name)
    values = [
        _format_threshold(declared, name, scenario) or declared.read_value(name, scenario)
        for scenario in affected
    ]
    settings = {_format_setting(name, value) for value in values}
    if len(settings) != 1 or not declared.is_worth_stating(name, affected):
        return []

    text = declared.explain_choice(name, settings.pop(), affected)
    is_neutral = name in declared.neutral_values and values[0] == declared.neutral_values[name]
    if brief:
        return [] if is_neutral else [text]
    background = declared.explain_background(name, affected)
    return [f"{text} ({background})" if background else text]


def _format_setting(name: str, value: object) -> str:
    """Return a parameter with its value. Some networks and placements get details that their names do not show."""
    if isinstance(value, Given):  # a graph that the user passed as an object
        nodes, links = plural(value.linked.n, "node"), plural(value.linked.m, "link")
        return f"a given `{name}` with {nodes} and {links}"

    text = without_folders(str(list(value) if isinstance(value, tuple) else value))
    if len(text) > _MAX_VALUE_LENGTH:
        if name == "witnesses" and isinstance(value, tuple):
            return f"{len(value):,} witnesses"
        text = f"{text[:_MAX_VALUE_LENGTH]}..."
    setting = format_code(f"{name}={text}")
    if isinstance(value, Worst) and type(value.of) is Random:  # `of` draws the candidate placements
        draws = plural(value.draws, "random draw")
        return f"{setting} (the worst that a search with {draws} found)"
    return setting
