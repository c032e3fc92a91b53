"""Shared seeds: notice replicates or sampled points that use the same random numbers, and so are not independent."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from math import isfinite
from typing import Any

import numpy as np

from ...core.cautions import Caution, CautionKind
from ...core.generator_states import GLOBAL_COLUMNS, MARKS_COLUMN, STATE_COLUMNS
from .design import Design

__all__ = [
    "SEED_COLUMNS",
    "build_seed_caution",
    "describe_shared_seeds",
    "list_sample_cautions",
    "list_seed_cautions",
]

SEED_COLUMNS = ("run", "model_seed", *STATE_COLUMNS.values())
"""The columns that show whether replicates share a seed."""

_Columns = Mapping[Any, Sequence[Any]]
_CONSEQUENCE = "they are not independent and intervals are too narrow"
_PLAIN = f"some runs use the same random numbers, so {_CONSEQUENCE}"


def list_seed_cautions(columns: _Columns, replicates: int, design: Design) -> list[Caution]:
    """Return a caution if the replicates of a setting gave the same seed to Mesa, or to another generator."""
    if finding := _describe_shared_mesa_seed(columns, replicates):
        fix = "give your constructor the parameter rng=None, call super().__init__(rng=rng) and set no other seed"
        if "model_seed" in design.levels:
            fix = "remove the factor model_seed"
        listing = (
            "to choose the seeds, list them in place of replicates, as in accord.sweep(..., seed=[3, 7])"
        )
        return [build_seed_caution(finding, f"{fix}; {listing}")]
    if finding := _describe_shared_global_seed(columns, replicates):
        fix = "remove the fixed seed from your model or agent, because accord seeds each run itself"
        return [build_seed_caution(finding, fix)]
    if finding := _describe_shared_own_seed(columns, replicates):
        fix = "draw from the model's rng or random instead, or create the generator during the run and without a seed"
        return [build_seed_caution(finding, fix)]
    return []


def list_sample_cautions(design: Design) -> list[Caution]:
    """Return a caution if the points of a sample share their control runs, and so have at most half as many seeds."""
    if not design.own_seeds or not design.control:
        return []
    control_count = len(np.unique(design.find_control_points(np.arange(len(design)))))
    point_count = len(design) - control_count
    if point_count < 2 * control_count:
        return []

    seeds = "one seed" if control_count == 1 else f"{control_count} seeds"
    finding = f"the {point_count} points of the sample share {seeds} with their control runs"
    return [build_seed_caution(finding, "remove control, or use a grid with replicates")]


def build_seed_caution(finding: str, fix: str) -> Caution:
    """Return the caution about runs that share their seeds."""
    return Caution(finding, CautionKind.SHARED_SEEDS, consequence=_CONSEQUENCE, fix=fix, plain=_PLAIN)


def describe_shared_seeds(columns: _Columns, replicates: int) -> str:
    """Return how many replicates of a setting share a seed, according to the `SEED_COLUMNS`; empty if none do."""
    return (
        _describe_shared_mesa_seed(columns, replicates)
        or _describe_shared_global_seed(columns, replicates)
        or _describe_shared_own_seed(columns, replicates)
    )


def _describe_shared_mesa_seed(columns: _Columns, replicates: int) -> str:
    for counts in _count_values_by_point(columns, "model_seed", replicates):
        seed, count = counts.most_common(1)[0]
        if isinstance(seed, str):  # a level of the user's own parameter with this name
            continue
        if count > 1 and 2 * count >= counts.total():  # a few drawn seeds can be equal by chance
            shared = f"the seed {int(seed)}" if seed >= 0 else "one seed"
            return f"{count} of {counts.total()} replicates of a setting share {shared} in Mesa's generators"
    return ""


def _describe_shared_global_seed(columns: _Columns, replicates: int) -> str:
    for module, column in GLOBAL_COLUMNS.items():
        for counts in _count_values_by_point(columns, column, replicates):
            # one seed leads to several states if the number of draws varies
            sharing = sum(count for count in counts.values() if count > 1)
            if 2 * sharing >= counts.total():
                return f"{sharing} of {counts.total()} replicates of a setting share a seed in the module {module}"
    return ""


def _describe_shared_own_seed(columns: _Columns, replicates: int) -> str:
    if MARKS_COLUMN not in columns:
        return ""
    run_counts = Counter(run // replicates for run in columns["run"])
    marks_by_point: defaultdict[int, Counter[str]] = defaultdict(Counter)
    for run, marks in zip(columns["run"], columns[MARKS_COLUMN], strict=False):
        if isinstance(marks, str) and marks:
            marks_by_point[run // replicates].update(dict.fromkeys(marks.split(), 1))

    for point, counts in marks_by_point.items():
        mark, count = counts.most_common(1)[0]
        total = run_counts[point]
        if count > 1 and 2 * count >= total:
            place = mark.rpartition(":")[0]
            return f"{count} of {total} replicates of a setting share a seed in a generator from {place}"
    return ""


def _count_values_by_point(columns: _Columns, name: str, replicates: int) -> list[Counter[Any]]:
    """Return how often each value of a column occurs at each point, without the missing values."""
    by_point: defaultdict[int, Counter[Any]] = defaultdict(Counter)
    for run, value in zip(columns.get("run", ()), columns.get(name, ()), strict=False):
        if isinstance(value, str | int) or (isinstance(value, float) and isfinite(value)):
            by_point[run // replicates][value] += 1
    return [*by_point.values()]
