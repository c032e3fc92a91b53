"""The search for the points of a sweep whose blocks form families.

A point with code of the user, a language model or a person is in no family, because two such runs need not be equal.
"""

from collections.abc import Hashable, Iterator

import numpy as np

from ...core.by_party import walk_named_parts
from ...models.declarations import TRAITOR_COUNTS
from ...models.networks.topologies._function import FromFunction
from ...models.records import Detail
from ...models.scenario import Scenario
from ..plans.plan import Plan

__all__ = ["group_points_into_families", "has_traitors"]

# A process keeps the runs of a family's placements side by side, which would take too much memory in larger models.
_MAX_PARTIES_WITH_COMPARED_NODES = 500


def has_traitors(scenario: Scenario) -> bool:
    """Return whether the runs of a scenario have traitors of any kind, including faulty clients and servers."""
    return any(scenario.count_traitors_by_parameter().values())


def group_points_into_families(plan: Plan) -> list[list[int]]:
    """Return the points of each family that has several. Points and families are in the order of the design."""
    varied = [factor for factor, levels in plan.design.levels.items() if len(levels) > 1]
    if not any(_find_parameter(factor) in TRAITOR_COUNTS for factor in varied):
        return []

    families: dict[Hashable, list[int]] = {}
    for point, seed, levels in _list_points_with_built_in_parts(plan):
        scenario = plan.points.scenarios[point]
        free = _list_free_parameters(scenario, plan.record)
        if not free:
            continue

        common_levels = [index for factor, index in levels.items() if _find_parameter(factor) not in free]
        family = families.setdefault((seed, free, *common_levels), [])
        if not family or _agree_on_other_parameters(scenario, plan.points.scenarios[family[0]], free):
            family.append(point)
    return [family for family in families.values() if len(family) > 1]


def _find_parameter(factor: str) -> str:
    """Return the parameter that a factor sets, such as `conduct` for ``conduct.reach``."""
    return factor.partition(".")[0]


def _list_points_with_built_in_parts(plan: Plan) -> Iterator[tuple[int, int, dict[str, int]]]:
    """Yield each point without user code or speakers, with its seed and the index of each factor's level."""
    scenarios = plan.points.scenarios  # these have no class of the user, but can have a function
    without_speakers = [point for point in scenarios if point not in plan.points.speakers]
    points = [point for point in without_speakers if not _has_network_function(scenarios[point])]
    seeds = plan.design.derive_point_seeds(points, plan.seed).tolist()
    indices = plan.design.merge_equal_levels().find_level_indices(points)  # paired levels can repeat
    rows = np.column_stack([*indices.values()]).tolist()
    for point, seed, row in zip(points, seeds, rows, strict=True):
        yield point, seed, dict(zip(indices, row, strict=True))


def _has_network_function(scenario: Scenario) -> bool:
    return any(type(part) is FromFunction for _, part in walk_named_parts(scenario))


def _list_free_parameters(scenario: Scenario, record: tuple[str, ...]) -> tuple[str, ...]:
    """Return the parameters in which a point can differ from the others of its family."""
    counts = scenario.count_traitors_by_parameter()
    if not has_traitors(scenario):
        return tuple(name for name, count in TRAITOR_COUNTS.items() if count in counts)

    placement = vars(scenario).get("placement")
    if placement is None or placement.tried > 1:
        return ()
    is_large = scenario.count_parties() > _MAX_PARTIES_WITH_COMPARED_NODES or Detail.TRAJECTORIES in record
    return () if is_large else ("placement",)


def _agree_on_other_parameters(one: Scenario, other: Scenario, free: tuple[str, ...]) -> bool:
    """Return whether two scenarios are otherwise equal. A conduct or a placement can change the default of others."""
    names = [name for name in type(one).model_fields if name not in free]
    return [vars(one)[name] for name in names] == [vars(other)[name] for name in names]
