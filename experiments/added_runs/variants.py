"""Variants: the points of a sweep, each with the standard levels of the open factors.

They form a larger sweep, in the order in which a user would get them by typing the shorthands last. Its design begins
with one placeholder for each original point, which is never run, so that no run has the number of an original one.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import product
from typing import Any

from ...core.errors import InputError
from ...core.standard_attacks import LATER_ATTACKS
from ...models.scenario import Scenario
from ...models.shares import SHARE
from ..designs.design import Design
from ..designs.factors import build_part
from ..designs.labelled_levels import Level, join_levels, pick_levels
from ..designs.plan_context import Variants
from ..designs.wording import build_wording
from ..folders.manifest_keys import Manifest
from ..plans.plan import Plan

__all__ = ["plan_variants"]

_Variant = dict[str, Any]
"""The level of each open factor."""


def plan_variants(plan: Plan, manifest: Manifest, factors: Sequence[str]) -> Plan:
    """Return the plan of the larger sweep, for a sweep with this manifest and these open factors."""
    points = range(len(plan.design))
    placeholders: list[_Variant] = []
    variants: list[_Variant] = []
    links: Variants = {"of": [], "unchanged": []}
    held = plan.scenario(0)._collect_held_defaults(factors)  # all points share them
    for point in points:
        levels = plan.design.point(point) | held
        scenario = plan.points.scenarios.get(point) or plan.scenario(point)
        defaults = {factor: getattr(scenario, factor) for factor in factors}
        variants_of_point = _list_variants(scenario, factors, _is_attacked(levels))
        valid = [variant for variant in variants_of_point if _is_valid(plan, levels | variant)]
        if not valid:
            valid = [defaults]
        placeholders.append(valid[0])
        if _is_attacked(levels) and str(defaults.get("conduct")) == "honest":  # a control
            continue

        for variant in valid:
            changed = {factor for factor in factors if variant[factor] != defaults[factor]}
            if not _is_attacked(levels):
                changed -= {"conduct", "placement"}
            if not changed and not plan.design.own_seeds:
                links["unchanged"].append(len(points) + len(variants))
            links["of"].append(point)
            variants.append(variant)

    design = _build_design(plan.design, [*points, *links["of"]], [*placeholders, *variants])
    design = replace(design, levels={**design.levels, **{name: (value,) for name, value in held.items()}})
    larger = Plan.of(plan.model, design, plan.replicates, plan.seed, plan.record)
    return _describe_origin(replace(larger, listed_seeds=plan.listed_seeds), plan, manifest, factors, links)


def _is_attacked(levels: Mapping[str, Any]) -> bool:
    return bool(levels.get("traitors") or levels.get(SHARE))


def _list_variants(scenario: Scenario, factors: Sequence[str], is_attacked: bool) -> list[_Variant]:
    """Return all combinations of the levels to try. Without traitors, only the inputs matter."""
    choices = []
    for factor in factors:
        names = scenario._list_levels_to_try(factor)
        if factor != "initial" and not is_attacked:
            names = names[:1]
        choices.append([_build_level(type(scenario), factor, name) for name in names])
    return [dict(zip(factors, parts, strict=True)) for parts in product(*choices)]


@lru_cache(maxsize=256)  # a plan describes each object only once
def _build_level(scenario_class: type[Scenario], factor: str, name: str) -> Any:
    return build_part(scenario_class.model_fields[factor], name)


def _is_valid(plan: Plan, levels: Mapping[str, Any]) -> bool:
    try:
        plan.model._check_before_sweep(plan.model.Scenario(**levels))
    except InputError:
        return False
    return True


def _build_design(original: Design, points: Sequence[int], variants: Sequence[_Variant]) -> Design:
    """Return paired levels with a point for each variant, which has the other levels of an original point."""
    levels = {}
    for factor, places in original.find_level_indices(points).items():
        values = original.levels[factor]
        if factor not in variants[0]:
            levels[factor] = values if len(values) == 1 else pick_levels(values, places)
    for factor in variants[0]:
        levels[factor] = join_levels(Level(variant[factor], str(variant[factor])) for variant in variants)
    return Design(levels, side_by_side=True)


def _describe_origin(
    larger: Plan, plan: Plan, manifest: Manifest, factors: Sequence[str], links: Variants
) -> Plan:
    """Return the larger plan with the user's words for the levels, and with the shorthands for which it stands."""
    wording = {name: words for name, words in manifest.get("wording", {}).items() if name not in factors}
    later_attacks = manifest.get("later_attacks", ())
    if "conduct" in factors:
        later_attacks = sorted(LATER_ATTACKS.intersection(plan.model.Scenario.standard_attacks))

    origin = replace(
        plan.origin,
        wording=build_wording(larger.design) | wording,
        asks_for_attacks="conduct" in factors or manifest.get("asks_for_attacks", False),
        later_attacks=tuple(later_attacks),
        variants=links,
    )
    return replace(larger, origin=origin)
