"""The cautions of single runs, merged into one list for their sweep."""

from collections.abc import Mapping

import numpy as np
from numpy.typing import NDArray

from ...core.cautions import Caution, CautionKind
from ...core.errors import shorten_text
from .design import Design

__all__ = ["merge_run_cautions"]


def merge_run_cautions(
    runs_by_caution: Mapping[Caution, set[int]], finished: NDArray[np.int64], design: Design, replicates: int
) -> list[Caution]:
    """Return each caution of the `finished` runs once, with the runs and the settings in which it arose."""
    merged = []
    for caution, all_runs in sorted(runs_by_caution.items()):
        has_caution = np.isin(finished, list(all_runs))
        if not has_caution.any():
            continue

        if (
            caution.kind == CautionKind.NO_LIES
        ):  # this can happen by chance, so it must concern a whole setting
            points = finished // replicates
            idle = np.setdiff1d(points[has_caution], points[~has_caution]).tolist()
            if settings := _describe_treated_points(idle, design):
                merged.append(caution.reword(f"with {settings}, {caution}"))
        elif has_caution.all():
            merged.append(caution)
        else:
            runs = _describe_runs(finished[has_caution].tolist(), design, replicates)
            counted = caution.reword(f"{caution} ({runs})")
            finding = caution.caption or caution.partition("; ")[0]
            counted.caption = f"in {has_caution.sum():,} of {len(finished):,} runs, {finding}"
            merged.append(counted)
    return merged


def _describe_treated_points(idle: list[int], design: Design) -> str:
    """Return the first of some points, and their number. Control runs with another conduct do not count."""
    if idle and design.control and "conduct" in design.control:
        idle = [
            point
            for point, control in zip(idle, design.find_control_points(idle), strict=True)
            if point != control
        ]
    if not idle:
        return ""

    levels = design.point(idle[0])
    varied = [factor for factor in levels if len(design.levels[factor]) > 1]
    setting = ", ".join(f"{factor}={shorten_text(levels[factor])}" for factor in varied or levels)
    others = f" (the first of {len(idle)} such settings)" if len(idle) > 1 else ""
    return f"{setting or 'the default settings'}{others}"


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
