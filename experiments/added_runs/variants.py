"""Variants: the points of a sweep, each with the standard levels of the open factors.

They form a larger sweep, in the order in which a user would get them by typing the shorthands last. Its design begins
with one placeholder for each original point, which is never run, so that no run has the number of an original one.
It has at least ten replicates, and each series of points begins with one that has no traitors.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import count, islice, product
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ...core.standard_attacks import LATER_ATTACKS
from ...models.scenario import Scenario
from ...models.shares import SHARE
from ..designs.design import Design
from ..designs.factors import build_part
from ..designs.labelled_levels import Level, join_levels, list_levels
from ..designs.plan_context import Variants
from ..designs.wording import build_wording
from ..plans.plan import Plan
from ..result import Result

__all__ = ["MIN_REPLICATES", "number_series", "plan_variants"]

MIN_REPLICATES = 10
_NO_TRAITORS = {"traitors": 0, SHARE: 0.0}

_Variant = dict[str, Any]
"""The level of each open factor, and those that take the traitors out of a point."""


def plan_variants(plan: Plan, original: Result, factors: Sequence[str]) -> Plan:
    """Return the plan of the larger sweep, for the plan of a result and its open factors."""
    points = range(len(plan.design))
    placeholders: list[_Variant] = []
    variants: list[_Variant] = []
    links: Variants = {"of": [], "unchanged": [], "factors": list(factors)}
    held = plan.scenario(0)._collect_held_defaults(factors)  # all points share them
    is_reusable = _mark_reusable_points(original)
    lacks_start = _find_series_without_start(plan.design)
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

        if point in lacks_start:
            starts = _list_starts(plan, scenario, levels, factors)
            links["of"] += [point] * len(starts)
            variants += starts
        for variant in valid:
            changed = {factor for factor in factors if variant[factor] != defaults[factor]}
            if not _is_attacked(levels):
                changed -= {"conduct", "placement"}
            if not changed and is_reusable[point]:
                links["unchanged"].append(len(points) + len(variants))
            links["of"].append(point)
            variants.append(variant)

    design = _build_design(plan.design, [*points, *links["of"]], [*placeholders, *variants], factors)
    design = replace(design, levels={**design.levels, **{name: (value,) for name, value in held.items()}})
    larger = Plan.of(plan.model, design, max(plan.replicates, MIN_REPLICATES), plan.seed, plan.record)
    larger = replace(larger, listed_seeds=_extend_seeds(plan.listed_seeds))
    return _describe_origin(larger, plan, original, factors, links)


def number_series(design: Design) -> NDArray[np.intp]:
    """Return a number for each point. Points with the same number differ only in their number of traitors."""
    places = design.merge_equal_levels().find_level_indices(np.arange(len(design)))
    others = [indices for factor, indices in places.items() if factor not in _NO_TRAITORS]
    _, series = np.unique(np.array([np.zeros(len(design)), *others]), axis=1, return_inverse=True)
    return series.ravel()


def _mark_reusable_points(original: Result) -> NDArray[np.bool_]:
    """Mark the points whose runs have the seeds of the larger sweep, and are enough for it."""
    layout = original._layout
    replicates = layout.wanted.reshape(len(layout.design), layout.replicates)[:, :MIN_REPLICATES].sum(axis=1)
    return np.asarray((replicates == MIN_REPLICATES) & (not layout.design.own_seeds))


def _find_series_without_start(design: Design) -> set[int]:
    """Return the first point of each series in which all points have traitors."""
    series = number_series(design)
    started = {series[point] for point in range(len(design)) if not _is_attacked(design.point(point))}
    _, first_points = np.unique(series, return_index=True)
    return {point for point in first_points.tolist() if series[point] not in started}


def _list_starts(
    plan: Plan, scenario: Scenario, levels: Mapping[str, Any], factors: Sequence[str]
) -> list[_Variant]:
    """Return the variants of a point without its traitors."""
    peace: _Variant = {factor: level for factor, level in _NO_TRAITORS.items() if factor in levels}
    starts = [variant | peace for variant in _list_variants(scenario, factors, is_attacked=False)]
    return [start for start in starts if _is_valid(plan, {**levels, **start})]


def _extend_seeds(seeds: tuple[int, ...]) -> tuple[int, ...]:
    """Return listed seeds with as many further ones as the search needs.

    >>> _extend_seeds((7, 2, 42))
    (7, 2, 42, 0, 1, 3, 4, 5, 6, 8)
    """
    if not seeds:
        return ()
    unused = (seed for seed in count() if seed not in seeds)
    return (*seeds, *islice(unused, max(MIN_REPLICATES - len(seeds), 0)))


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


def _build_design(
    original: Design, points: Sequence[int], variants: Sequence[_Variant], factors: Sequence[str]
) -> Design:
    """Return paired levels with a point for each variant, which has the other levels of an original point."""
    levels = {}
    for factor, places in original.find_level_indices(points).items():
        if factor in factors:
            continue
        values = original.levels[factor]
        if len(values) == 1 and not any(factor in variant for variant in variants):
            levels[factor] = values
            continue
        own = list_levels(values)
        pairs = zip(variants, places, strict=True)
        levels[factor] = join_levels(
            _label_level(variant[factor]) if factor in variant else own[place] for variant, place in pairs
        )
    for factor in factors:
        levels[factor] = join_levels(_label_level(variant[factor]) for variant in variants)
    return Design(levels, side_by_side=True)


def _label_level(value: Any) -> Level:
    return Level(value, str(value))


def _copy_wording(original: Result, plan: Plan) -> dict[str, Any]:
    """Return the user's words for the levels. A level that now reads the copy of a file has another label."""
    wording = {}
    for factor, words in original.manifest.get("wording", {}).items():
        before = original._layout.design.levels.get(factor, ())
        now = plan.format_levels_for_manifest(factor) if before else ()
        labels = {old: new for old, new in zip(before, now, strict=True) if isinstance(old, str)}
        wording[factor] = dict(words)
        for kind in words.keys() & {"typed", "names"}:
            wording[factor][kind] = [[labels.get(str(label), label), text] for label, text in words[kind]]
    return wording


def _describe_origin(
    larger: Plan, plan: Plan, original: Result, factors: Sequence[str], links: Variants
) -> Plan:
    """Return the larger plan with the user's words for the levels, and with the shorthands for which it stands."""
    manifest = original.manifest
    wording = {name: words for name, words in _copy_wording(original, plan).items() if name not in factors}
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
