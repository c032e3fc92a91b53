"""The cautions of single runs, merged into one list for their sweep."""

from collections import defaultdict
from collections.abc import Collection, Mapping

import numpy as np
from numpy.typing import NDArray

from ...core.cautions import Caution, CautionKind
from ...core.errors import shorten_text
from ...core.standard_attacks import BYZANTINE, LATER_ATTACKS
from .design import Design

__all__ = ["merge_run_cautions"]


def merge_run_cautions(
    runs_by_caution: Mapping[Caution, set[int]],
    finished: NDArray[np.int64],
    design: Design,
    replicates: int,
    attacks: Collection[str] = (),
) -> list[Caution]:
    """Return each caution of the `finished` runs once, with the runs and the settings in which it arose.

    `attacks` are the model's standard attacks.
    """
    merged = []
    for caution, all_runs in sorted(runs_by_caution.items()):
        has_caution = np.isin(finished, list(all_runs))
        if not has_caution.any():
            continue

        if caution.kind == CautionKind.NO_LIES:
            # this can happen by chance, so it must concern a whole setting
            points = finished // replicates
            idle = np.setdiff1d(points[has_caution], points[~has_caution]).tolist()
            settings = _list_treated_settings(idle, design)
            tried = set(attacks).intersection(map(str, design.levels.get("conduct", ())))
            if tried and set(attacks) <= tried | LATER_ATTACKS:
                settings = _pool_idle_attacks(settings, tried)
            if settings:
                finding = f"with {_describe_settings(settings)}, {caution.finding}"
                scope = "these runs" if has_caution.all() else "some settings"
                plain = f"no lie reached an honest agent in {scope}, so they say nothing about liars"
                merged.append(caution.but(finding=finding, plain=plain))
        elif has_caution.all():
            merged.append(caution)
        else:
            runs = _describe_runs(finished[has_caution].tolist(), design, replicates)
            share = f"in {has_caution.sum():,} of {len(finished):,} runs"
            plain = f"{share}, {caution.plain}" if caution.plain else ""
            merged.append(caution.but(occurrence=runs, caption=f"{share}, {caution.short_text}", plain=plain))
    return merged


def _list_treated_settings(idle: list[int], design: Design) -> list[dict[str, str]]:
    """Return the varied levels of some points. Control runs with another conduct do not count."""
    if idle and design.control and "conduct" in design.control:
        idle = [
            point
            for point, control in zip(idle, design.find_control_points(idle), strict=True)
            if point != control
        ]

    varied = [factor for factor, levels in design.levels.items() if len(levels) > 1]
    return [
        {factor: str(levels[factor]) for factor in varied or levels} for levels in map(design.point, idle)
    ]


def _pool_idle_attacks(settings: list[dict[str, str]], attacks: Collection[str]) -> list[dict[str, str]]:
    """Treat the standard attacks as one conduct, which is idle only if none of its lies arrived."""
    lies = set(attacks) - {"silent"}
    idle_attacks: defaultdict[str, set[str]] = defaultdict(set)
    kept = []
    for setting in settings:
        if setting["conduct"] not in lies:
            kept.append(setting)
            continue
        pooled = setting | {"conduct": BYZANTINE}
        idle_attacks[str(pooled)].add(setting["conduct"])
        if idle_attacks[str(pooled)] == lies:
            kept.append(pooled)
    return kept


def _describe_settings(settings: list[dict[str, str]]) -> str:
    """Return the first of some settings, and their number."""
    first = ", ".join(f"{factor}={shorten_text(level)}" for factor, level in settings[0].items())
    others = f" (the first of {len(settings)} such settings)" if len(settings) > 1 else ""
    return f"{first or 'the default settings'}{others}"


def _describe_runs(runs: list[int], design: Design, replicates: int) -> str:
    """Return the number of some runs, and the varied levels that they share."""
    distinct = design.merge_equal_levels()
    shared = []
    for factor, places in distinct.find_level_indices([run // replicates for run in runs]).items():
        levels = distinct.levels[factor]
        if len(levels) > 1 and len(set(places)) == 1:
            shared.append(f"{factor}={shorten_text(levels[places[0]])}")

    setting = f" with {', '.join(shared)}" if shared else ""
    if len(runs) == 1:
        return f"seen in run {min(runs)}{setting}"
    return f"seen in {len(runs):,} runs{setting}, first in run {min(runs)}"
