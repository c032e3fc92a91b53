"""Shared defaults: the runs of a sweep get one value for a default that follows the conduct, such as a protocol.

Only the conducts that the user compares decide. Runs without traitors and honest controls follow the others, and the
standard attacks count as one lie, although `silent` is among them. The design then states the value as a factor.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import numpy as np

from ...agents.conducts import Conduct
from ...core.errors import InputError
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .design import Design

__all__ = ["add_shared_defaults", "build_with_plain_default", "list_followers_of_conduct"]


def list_followers_of_conduct(scenario_class: type[Scenario], typed: Mapping[str, Any]) -> list[str]:
    """Return the parameters that are not typed, and whose defaults follow the conduct."""
    leaders = scenario_class._leader_of_default
    followers = [name for name in leaders if leaders[name] == "conduct"]
    untyped = [name for name in followers if name not in typed]
    return [name for name in untyped if not scenario_class._has_own_default(name)]


def build_with_plain_default(
    scenario_class: type[Scenario], levels: Mapping[str, Any], name: str
) -> Scenario:
    """Return the scenario without the details of a part, such as `protocol.patience`, so that it has its default."""
    others = {factor: level for factor, level in levels.items() if factor.partition(".")[0] != name}
    return scenario_class(**others)


def add_shared_defaults(scenario_class: type[Scenario], design: Design) -> Design:
    """Return a design that states such defaults where it must. Raise InputError if the conducts need different ones."""
    for name in list_followers_of_conduct(scenario_class, design.levels):
        try:
            scenarios = [
                build_with_plain_default(scenario_class, design.point(point), name)
                for point in _list_points_with_distinct_traitors(scenario_class, design)
            ]
        except InputError:  # the validation of all points reports it
            continue

        deciding = _select_deciding_scenarios(scenarios)
        for scenario in deciding:
            scenario._check_comparable_with(deciding[0], name)

        values = {vars(scenario)[name] for scenario in scenarios}
        has_details = any(factor.startswith(f"{name}.") for factor in design.levels)
        if len(values) > 1 or has_details:
            design = _add_constant_factor(design, name, vars(deciding[0])[name])
    return design


def _list_points_with_distinct_traitors(scenario_class: type[Scenario], design: Design) -> list[int]:
    """Return one point for each combination of the factors that determine the traitors."""
    places = design.merge_equal_levels().find_level_indices(np.arange(len(design)))
    fields = {*scenario_class.of_traitors, SHARE}
    columns = [place for factor, place in places.items() if factor.partition(".")[0] in fields]
    _, points = np.unique([np.zeros(len(design)), *columns], axis=1, return_index=True)
    return sorted(points.tolist())


def _select_deciding_scenarios(scenarios: Sequence[Scenario]) -> Sequence[Scenario]:
    """Return the scenarios whose conducts decide; there is at least one."""
    faulty = [scenario for scenario in scenarios if _get_conduct(scenario).lies]
    candidates = faulty or scenarios
    with_traitors = [scenario for scenario in candidates if vars(scenario)["traitors"]]
    attacked = with_traitors or candidates

    attacks = scenarios[0].standard_attacks
    standard = [scenario for scenario in attacked if str(_get_conduct(scenario)) in attacks]
    if not attacks or {str(_get_conduct(scenario)) for scenario in standard} != set(attacks):
        return attacked
    worst = max(standard, key=lambda scenario: _get_conduct(scenario).faults)
    return [worst, *(scenario for scenario in attacked if str(_get_conduct(scenario)) not in attacks)]


def _get_conduct(scenario: Scenario) -> Conduct:
    conduct: Conduct = vars(scenario)["conduct"]
    return conduct


def _add_constant_factor(design: Design, name: str, value: object) -> Design:
    chosen = design.chosen
    if chosen is not None:
        chosen = {**chosen, name: np.zeros_like(next(iter(chosen.values())))}
    return replace(design, levels={**design.levels, name: (value,)}, chosen=chosen)
