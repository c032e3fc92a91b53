"""Assumptions: the choices that a sweep did not vary, although they can decide its results.

Summaries and captions make their text from this one list. Each model declares in `reported_assumptions` which
parameters are worth stating. The table of runs has only the parameters that the user set, so the values come from
rebuilt scenarios, which hold all parameters of the model.
"""

from typing import Any

import pandas as pd
from pydantic import TypeAdapter, ValidationError

from ...core.assumptions import SETTING, Assumption, AssumptionKind, Explanation
from ...experiments.result import Result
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
from .corruptible_groups import describe_group, has_unstated_group
from .dependent_defaults import find_dependent_defaults
from .moves import are_all_conducts_changed
from .points import Points, rebuild_points
from .setting_columns import find_model_class
from .spelling import spell_out_defaults
from .traitor_conducts import list_conducts

__all__ = ["find_assumptions", "list_choices", "read_stored_assumptions", "serialise_assumptions"]

_OF_CONDUCTS = (AssumptionKind.CONDUCT, AssumptionKind.CONDUCT_NOTE)


def find_assumptions(result: Result, runs: pd.DataFrame) -> list[Assumption]:
    """Return the assumptions of some runs of a result. They come from the folder if the model's class is not loaded.

    >>> from accord import sweep
    >>> result = sweep("averaging", network=["ring(n=6)", "petersen"], traitors=1)
    >>> [(assumption.setting, *assumption.values) for assumption in find_assumptions(result, result.runs)]
    [('conduct', 'stubborn'), ('rule', 'linear'), ('placement', 'random')]
    """
    if find_model_class(runs) is None:
        return read_stored_assumptions(result, runs)
    return [*list_conducts(runs), *list_choices(runs)]


def list_choices(runs: pd.DataFrame) -> list[Assumption]:
    """Return the main unvaried choices, and the parameters whose defaults change with a factor."""
    model = find_model_class(runs)
    if model is None or runs.empty:
        return []

    points = rebuild_points(model, runs, replaces_functions=True)
    assumptions = _list_assumed_choices(model, points)
    are_all_rebuilt = points.scenarios.keys() == points.unknown.keys()
    if not are_all_rebuilt and _list_declared_choices(model):
        assumptions.append(Assumption(AssumptionKind.UNKNOWN))
    for default in find_dependent_defaults(model.reported_assumptions, points):
        assumptions.append(
            Assumption(
                AssumptionKind.DEPENDENCY,
                default.name,
                tuple(map(str, default.values)),
                factors=default.factors,
                is_default=not default.is_requested,
            )
        )
    return assumptions


def serialise_assumptions(runs: pd.DataFrame) -> list[Any]:
    """Return the assumptions of some planned runs as plain JSON values."""
    assumptions = [*list_conducts(runs), *list_choices(runs)]
    return list(TypeAdapter(list[Assumption]).dump_python(assumptions, mode="json", exclude_defaults=True))


def read_stored_assumptions(result: Result, runs: pd.DataFrame) -> list[Assumption]:
    """Return the assumptions that a folder stored before its runs, without the conducts that `runs` have replaced."""
    stored = result.manifest.get("choices", {}).get("assumptions", [])
    try:
        assumptions = TypeAdapter(list[Assumption]).validate_python(stored) if stored else []
    except ValidationError:  # a later version can have other kinds
        return [Assumption(AssumptionKind.UNKNOWN)]
    if are_all_conducts_changed(runs):
        return [assumption for assumption in assumptions if assumption.kind not in _OF_CONDUCTS]
    return assumptions


def _list_declared_choices(model: type[AgreementModel]) -> list[str]:
    """Return the parameters that the model has, and declares as worth stating."""
    return [name for name in model.reported_assumptions.list_choices() if name in model.Scenario.model_fields]


def _list_assumed_choices(model: type[AgreementModel], points: Points) -> list[Assumption]:
    """Return each choice that the model declares, unless it is varied or unknown."""
    varied = {factor.partition(".")[0] for factor in points.levels.columns}  # "rule.f" varies "rule"
    unknown = {name for names in points.unknown.values() for name in names}
    left_out = varied | unknown

    declared = model.reported_assumptions
    choices: list[Assumption] = []
    for name in _list_declared_choices(model):
        if name not in left_out:
            choices += _find_choice(declared, name, points)
        else:
            choices += _list_thresholds(declared, name, points)

    # the placement `worst` tries only some positions of the traitors; readers must know this even if it is varied
    if "placement" in left_out:
        choices += _find_choice(declared, "placement", _select_worst_placements(points))
    return choices + _list_numbered_roles(declared, points)


def _list_numbered_roles(declared: Assumptions[Any], points: Points) -> list[Assumption]:
    """Return roles such as "the first node sends" for the settings whose networks have hubs."""
    if declared.numbered_role is None:
        return []

    roles = set()
    for point, scenario in points.scenarios.items():
        if "protocol" in points.unknown[point]:
            continue
        role = declared.numbered_role(scenario)
        if role and role not in roles and has_numbered_hubs(scenario):
            roles.add(role)
    return [
        Assumption(AssumptionKind.ROLE, explanation=declared.explain_role(role)) for role in sorted(roles)
    ]


def _select_worst_placements(points: Points) -> Points:
    """Keep only the scenarios with ``placement="worst"``."""
    scenarios = {
        point: scenario
        for point, scenario in points.scenarios.items()
        if isinstance(vars(scenario).get("placement"), Worst)
    }
    return points._replace(scenarios=scenarios)


def _list_thresholds(declared: Assumptions[Any], name: str, points: Points) -> list[Assumption]:
    """Return each compared defence, such as "quorum(size=2)", whose threshold the sweep does not vary."""
    texts_by_defence: dict[type, set[str]] = {}
    for point, scenario in points.scenarios.items():
        text = _format_threshold(declared, name, scenario)
        if text and name not in points.unknown[point]:
            texts_by_defence.setdefault(type(getattr(scenario, name)), set()).add(text)
    return [
        Assumption(AssumptionKind.THRESHOLD, name, tuple(texts))
        for texts in texts_by_defence.values()
        if len(texts) == 1
    ]


def _format_threshold(declared: Assumptions[Any], name: str, scenario: Scenario) -> str:
    """Return a defence or the placement `local` with its decisive parameter; empty for other values."""
    value = getattr(scenario, name)
    return f"local(most={value.most})" if type(value) is Local else declared.format_threshold(name, scenario)


def _find_choice(declared: Assumptions[Any], name: str, points: Points) -> list[Assumption]:
    """Return a choice if the parameter has the same value wherever it has an effect; otherwise nothing."""
    affected = points.list_affected_scenarios(declared, name)
    if name == "corruptible" and not any(map(has_unstated_group, affected)):
        return []
    values = [declared.read_value(name, scenario) for scenario in affected]
    texts = {
        _format_threshold(declared, name, scenario) or _format_value(value)
        for scenario, value in zip(affected, values, strict=True)
    }
    if len(texts) != 1 or not declared.is_worth_stating(name, affected):
        return []

    value = values[0]
    choice = Assumption(
        AssumptionKind.CHOICE,
        name,
        tuple(texts),
        _explain_object(name, value) or declared.explain_choice(name, affected),
        resolved=without_folders(spell_out_defaults(value)),
        background=declared.explain_background(name, affected),
        is_neutral=name in declared.neutral_values and value == declared.neutral_values[name],
    )
    return [choice]


def _format_value(value: object) -> str:
    return without_folders(str(list(value) if isinstance(value, tuple) else value))


def _explain_object(name: str, value: object) -> Explanation | None:
    """Return the details of a network or a placement that its name does not show."""
    if name == "corruptible" and isinstance(value, str | tuple):
        return Explanation(clause=f"only {describe_group(value)} can be traitors")
    if isinstance(value, Given):  # a graph that the user passed as an object
        nodes, links = plural(value.linked.n, "node"), plural(value.linked.m, "link")
        return Explanation(f"a given `{name}` with {nodes} and {links}")
    if isinstance(value, Worst) and type(value.of) is Random:  # `of` draws the candidate placements
        draws = plural(value.draws, "random draw")
        return Explanation(f"{SETTING} (the worst that a search with {draws} found)")
    return None
