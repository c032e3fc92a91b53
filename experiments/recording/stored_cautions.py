"""Stored cautions: those that a results folder keeps, each with the runs that it concerns.

A caution is stored where it arose. Those about the settings are in the manifest, those about one call are in its
session, and those about one run are in its row. They therefore move with the runs if a folder grows or is merged.
"""

import json
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow.compute as pc
from numpy.typing import NDArray

from ...core.cautions import Caution
from ..designs.idle_levels import find_idle_conduct
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..folders.sessions import join_into_ranges
from ..plans.plan import Plan
from ..plans.plan_cautions import list_plan_cautions
from ..plans.plan_notes import list_scenario_notes
from ..storage.packet import CAUTIONS_COLUMN
from ..storage.shards import read_table
from ..user_code.file_paths import without_folders

__all__ = ["read_plan_cautions", "read_run_cautions", "read_session_cautions", "serialise_plan_cautions"]


def serialise_plan_cautions(plan: Plan) -> list[dict[str, Any]]:
    """Return the cautions of a plan for its manifest. A caution without `points` concerns the whole sweep."""
    logged = [message for message in list_scenario_notes(plan) if isinstance(message, Caution)]
    stored = []
    for caution in [*list_plan_cautions(plan), *logged]:
        points = np.array(plan.points.cautions.get_points(caution), dtype=np.int64)
        shared = caution.convert_texts(without_folders)
        stored.append({**shared.to_json(), "points": join_into_ranges(points)})
    return stored


def read_plan_cautions(manifest: Manifest, points: NDArray[np.int64] | None = None) -> list[Caution]:
    """Return the cautions about the settings of a sweep, or only those that concern some of its points."""
    cautions = []
    for stored in manifest.get("cautions", ()):
        is_general = not stored["points"]
        if points is None or is_general or _has_any(stored["points"], points):
            caution = Caution.from_json(stored)
            if find_idle_conduct(caution):
                caution.results = ()  # up to version 0.13.0, folders tied this caution to a few results
            cautions.append(caution)
    return cautions


def read_session_cautions(manifest: Manifest, runs: NDArray[np.int64]) -> list[Caution]:
    """Return the cautions of the calls that computed any of these runs."""
    cautions: list[Caution] = []
    for session in manifest["sessions"]:
        if "cautions" in session and _has_any(session.get("runs", ()), runs):
            cautions += map(Caution.from_json, session["cautions"])
    return cautions


def read_run_cautions(folder: Path, layout: Layout) -> dict[Caution, set[int]]:
    """Return each caution that arose during a run, with the numbers of all runs that have it."""
    table = read_table(folder, "runs", layout, None, ("run", CAUTIONS_COLUMN))
    if CAUTIONS_COLUMN not in table.column_names:
        return {}
    table = table.filter(pc.is_valid(table[CAUTIONS_COLUMN]))

    runs_by_caution: defaultdict[Caution, set[int]] = defaultdict(set)
    groups = table.group_by(CAUTIONS_COLUMN, use_threads=False).aggregate([("run", "list")])
    for group in groups.to_pylist():
        for stored in json.loads(group[CAUTIONS_COLUMN]):
            runs_by_caution[Caution.from_json(stored)].update(group["run_list"])
    return dict(runs_by_caution)


def _has_any(ranges: Iterable[list[int]], numbers: NDArray[np.int64]) -> bool:
    return any(((first <= numbers) & (numbers <= last)).any() for first, last in ranges)
