"""Missed stalls: whether the placement `cut` would now move the traitors of a stored run of `price-ledger`.

This depends on the network and the witnesses of each run, so these are drawn again. No run is repeated.
"""

import warnings
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np

from ...agents.mechanisms.quorum import Quorum
from ...core.errors import InputError
from ...models.networks.built import build_or_reuse_network
from ...models.price_ledger.scenario import PriceLedgerScenario
from ...models.price_ledger.stalls import aim_at_stall, can_try_all_sets, looks_for_stalls
from ...models.seeds import Purpose, Seed
from ..designs.design import Design
from ..designs.plan import Plan
from ..folders.layout import Layout
from ..folders.manifest import read_manifest_and_layout
from ..folders.shards import read_run_numbers_and_statuses
from .restored_scenarios import build_scenario_without, restore_design
from .stored_parts import may_cut_mechanism

__all__ = ["has_missed_stall"]

_IRRELEVANT = ("conduct", "tactic")  # they do not affect the traitors' nodes, and often need code of the user


def has_missed_stall(
    folder: Path, layout: Layout, plan: Plan | None, mechanism: str, concerns_count: Callable[[int], bool]
) -> bool:
    """Return False only if all finished runs with a mechanism keep their traitors.

    `concerns_count` selects the runs by their number of traitors.
    The `plan` of a sweep that continues the folder supplies the levels that need the user's code.
    """
    manifest, _ = read_manifest_and_layout(folder)
    factors = manifest["identity"]["factors"]
    if not _may_concern(factors, mechanism, concerns_count):
        return False

    try:
        with warnings.catch_warnings(action="ignore"):  # the sweep has given its advice on these settings
            design = restore_design(folder, manifest, layout)
            if plan is not None:
                design = _take_levels_from_plan(design, layout, plan)
            for point, replicates in _group_finished_runs(folder, layout).items():
                places = layout.design.find_level_indices(point)
                levels = {name: [factors[name][places[name]]] for name in places}
                if not _may_concern(levels, mechanism, concerns_count):
                    continue
                scenario = build_scenario_without(_IRRELEVANT, layout, design, point)
                assert isinstance(scenario, PriceLedgerScenario)
                if not (looks_for_stalls(scenario) and concerns_count(scenario.traitors)):
                    continue
                seeds = (layout.build_seed(point, replicate) for replicate in replicates)
                if any(_moves_traitors(scenario, seed) for seed in seeds):
                    return True
    except InputError:  # the user's code or a file is missing, or a shard is damaged
        return True
    return False


def _may_concern(factors: Mapping[str, Any], mechanism: str, concerns_count: Callable[[int], bool]) -> bool:
    """Return False if the stored levels already rule out a missed stall."""
    counts = factors.get("traitors", [None])  # without this factor, only the scenario knows the number
    may_have_count = any(not isinstance(count, int) or concerns_count(count) for count in counts)
    return may_have_count and may_cut_mechanism(factors, mechanism)


def _take_levels_from_plan(design: Design, layout: Layout, plan: Plan) -> Design:
    """Return a restored design in which the levels of the plan replace those with the same labels."""
    levels = dict(design.levels)
    for factor in levels.keys() & plan.design.levels.keys():
        # a label can be a list, such as that of the witnesses, which is no key of a dict
        planned_labels = map(repr, plan.layout.design.levels[factor])
        planned = dict(zip(planned_labels, plan.design.levels[factor], strict=True))
        restored = zip(layout.design.levels[factor], levels[factor], strict=True)
        levels[factor] = tuple(planned.get(repr(label), level) for label, level in restored)
    return replace(design, levels=levels)


def _group_finished_runs(folder: Path, layout: Layout) -> dict[int, list[int]]:
    """Return the replicates of each point whose runs did not fail."""
    numbers, statuses = read_run_numbers_and_statuses(folder, layout)
    replicates: dict[int, list[int]] = {}
    for number, status in zip(numbers.tolist(), statuses, strict=True):
        if status == "ok":
            point, replicate = divmod(number, layout.replicates)
            replicates.setdefault(point, []).append(replicate)
    return replicates


def _moves_traitors(scenario: PriceLedgerScenario, seed: Seed) -> bool:
    network = build_or_reuse_network(scenario.topology, seed.stream(Purpose.NETWORK))
    if isinstance(scenario.mechanism, Quorum) and not can_try_all_sets(network.n, scenario.traitors):
        return False  # this saves the search for cuts, which is slow on large networks

    witnesses = scenario.get_or_draw_witnesses(network, seed.stream(Purpose.PARTNERS))
    rng = seed.stream(Purpose.PLACEMENT)
    candidates = scenario.placement.with_witnesses(witnesses).candidates(network, scenario.traitors, rng)
    return any(
        not np.array_equal(nodes, aim_at_stall(scenario, network, witnesses, nodes, rng))
        for nodes in candidates
    )
