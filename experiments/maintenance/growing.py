"""Growing: extend the results in a folder to a larger sweep, which has more levels or more replicates.

The finished runs get the numbers that they have in the larger sweep. Its results are therefore the same as if all runs
were computed at once. In the same way, the runs from another system get the separators that the sweep's paths have now.
"""

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from logging import getLogger
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from ..designs.design import Design
from ..designs.plan import Plan
from ..expected_cautions import EXPECTED_CAUTIONS_KEY
from ..folders.claiming import check_files, with_recorded_meanings
from ..folders.file_names import shard_numbers
from ..folders.identities import (
    common,
    describe_identity_difference,
    difference,
    fixed,
    level_text,
    with_former_defaults,
)
from ..folders.layout import Layout
from ..folders.manifest import get_stored_files, read_manifest_and_layout, write_manifest
from ..folders.separators import find_path_objects, unify_label, unify_paths
from ..folders.sessions import list_sessions_with_their_runs, renumbered
from ..folders.shard_tables import Tables
from ..folders.shards import read_run_numbers_and_statuses, read_shards
from ..user_code.origins import with_current_code
from .rewriting import rewritten
from .verifying import mend

__all__ = ["grow", "keeps_run_numbers", "locate_points_in_larger_plan"]

_LOG = getLogger(__name__)


def grow(folder: Path, plan: Plan) -> bool:
    """Extend the results in a folder to a larger sweep. The caller has the lock of the folder.

    Faulty shards are removed first, so that their runs are repeated. Nothing changes if the folder contains the same
    sweep, or runs that the given sweep lacks. The function returns whether the results have changed.
    """
    places = locate_points_in_larger_plan(folder, plan)
    if places is None:
        return False

    manifest, layout = read_manifest_and_layout(folder)
    recorded = manifest["identity"]
    stored = get_stored_files(folder, manifest)
    identity = stored.with_recorded_checksums(json.loads(json.dumps(plan.identity())))
    checksums = plan.inputs.hash_files()
    files = {path: stored.recorded_checksum(path, checksum) for path, checksum in checksums.items()}

    numbers = np.arange(layout.total)
    numbers = places[numbers // layout.replicates] * plan.replicates + numbers % layout.replicates
    mend(folder, manifest, layout)
    finished, _ = read_run_numbers_and_statuses(folder, layout)
    if plan.until is None and plan.layout.total > layout.total:
        _LOG.warning(
            "%s already contains %d of the %d runs of this larger sweep",
            folder,
            len(finished),
            plan.layout.total,
        )

    sessions = [
        {**session, "runs": renumbered(session["runs"], numbers)}
        for session in list_sessions_with_their_runs(manifest, finished)
    ]
    described = json.loads(json.dumps(plan.description(), default=str))
    # other versions of accord can have other defaults, and all runs use those of the first session
    described["scenario"] = manifest["plan"].get("scenario")
    described["columns"] = with_recorded_meanings(described["columns"], manifest["plan"]["columns"])
    if plan.origin.is_restored:  # it has gained only replicates, and knows no more than the manifest
        del described["typed"], described["ambiguous"]
    first = {"code": with_current_code(recorded, identity), "versions": recorded["versions"]}
    larger = {
        **manifest,
        "identity": {**identity, **first},
        "files": stored.original_text(files),
        "plan": {**manifest["plan"], **described},
        "sessions": sessions,
    }
    if not np.array_equal(places, np.arange(len(plan.design))):
        larger.pop("cautions", None)  # the store writes those of the new points
    larger.pop(EXPECTED_CAUTIONS_KEY, None)  # the larger sweep needs its own study to declare them

    old = shard_numbers(folder)
    named = replace(
        plan.layout,
        names=get_stored_files(folder, larger).name_levels_without_absolute_paths(plan.layout.design),
    )
    with rewritten(folder, old) as shards:
        for tables in read_shards(folder, old, layout):
            shards.add(_with_new_numbers(tables, numbers, layout, named))
        write_manifest(folder, larger, shards.folder)
    return True


def locate_points_in_larger_plan(folder: Path, plan: Plan) -> NDArray[np.int64] | None:
    """Return the number that each point of a folder has in a plan; None if the plan is not a larger sweep.

    The folder does not change. If it could grow, but a file of the user has changed, it is refused.
    """
    manifest, layout = read_manifest_and_layout(folder)
    recorded = manifest["identity"]
    stored = get_stored_files(folder, manifest)
    identity = stored.with_recorded_checksums(json.loads(json.dumps(plan.identity())))
    is_same = (
        not describe_identity_difference(recorded, identity)
        and layout.design.levels == plan.layout.design.levels
    )
    if is_same:
        return None
    if describe_identity_difference(fixed(recorded), fixed(identity)) or layout.replicates > plan.replicates:
        return None
    if plan.listed_seeds[: layout.replicates] != layout.listed_seeds:
        return None

    paths = set(find_path_objects(plan.design.levels.values()))
    levels = unify_paths([recorded["factors"], identity["factors"]], paths)
    if "trade-range" not in manifest.get("corrections", ()):  # such runs never derived a range or a k
        levels = with_former_defaults(levels)
    places = _places(layout.design, levels[0], plan.layout.design, levels[1])
    if places is None:
        return None
    if plan.design.own_seeds and not np.array_equal(
        layout.design.derive_point_seeds(np.arange(len(layout.design)), layout.seed),
        plan.design.derive_point_seeds(places, plan.seed),
    ):
        return None  # other points of the sample have these seeds now
    check_files(folder, stored, stored.original_text(plan.inputs.hash_files()))
    return places


def keeps_run_numbers(
    old: Layout, old_levels: Mapping[str, Any], new: Layout, new_levels: Mapping[str, Any]
) -> bool:
    """Return whether each run of a folder has kept its number and its control run while the folder grew.

    The levels are those in the identities of the two manifests.
    """
    points = np.arange(len(old.design))
    if len(points) > 1 and old.replicates != new.replicates:
        return False

    places = _places(old.design, old_levels, new.design, new_levels)
    if places is None or not np.array_equal(places, points) or old.design.control != new.design.control:
        return False
    if not old.design.control:
        return True
    return np.array_equal(old.design.find_control_points(points), new.design.find_control_points(points))


def _places(
    old: Design, old_levels: Mapping[str, Any], new: Design, new_levels: Mapping[str, Any]
) -> NDArray[np.int64] | None:
    """Return the number that each point of a design has in a larger design; None if a point is missing there.

    The designs have the labels of the levels, and the other arguments their exact values.
    """
    if list(old_levels) != list(new_levels):
        return None
    among = {factor: [*zip(levels, new.levels[factor], strict=True)] for factor, levels in new_levels.items()}
    before = {
        factor: _same_levels([*zip(levels, old.levels[factor], strict=True)], among[factor])
        for factor, levels in old_levels.items()
    }
    after = {factor: _same_levels(levels, levels) for factor, levels in among.items()}
    if "institution" in before and None not in old_levels.get("network", [None]):
        chosen = [_place_of_pairs(level, new_levels["institution"]) for level in old_levels["institution"]]
        before["institution"] = np.where(before["institution"] < 0, chosen, before["institution"])
    if any((indices < 0).any() for indices in before.values()):
        return None

    points = np.concatenate([_points(old, before), _points(new, after)], axis=1)
    _, codes = np.unique(points, axis=1, return_inverse=True)
    parts = np.split(codes.ravel(), [len(old)])
    # paired levels can have the same point several times
    wanted, known = (part * len(codes) + _occurrence(part) for part in parts)
    order = np.argsort(known)
    places = order[np.minimum(np.searchsorted(known, wanted, sorter=order), len(known) - 1)]
    return places if np.array_equal(known[places], wanted) else None


def _place_of_pairs(level: Any, among: Sequence[Any]) -> int:
    """Return the place of the call auction that names the price rule which a level has on a network; -1 without one."""
    if not isinstance(level, Mapping) or level.get("name") != "call-auction" or level.get("price_rule"):
        return -1
    named = {**level, "price_rule": "pairs"}
    return among.index(named) if named in among else -1


def _points(design: Design, same: Mapping[str, NDArray[np.int64]]) -> NDArray[np.int64]:
    """Return the place of each factor's level at each point. `same` has the first of several equal levels."""
    places = design.find_level_indices(np.arange(len(design)))
    constant = np.zeros(len(design), dtype=np.int64)  # for a design without factors
    return np.stack([constant, *(same[factor][indices] for factor, indices in places.items())])


def _same_levels(levels: Sequence[tuple[Any, Any]], among: Sequence[tuple[Any, Any]]) -> NDArray[np.int64]:
    """Return for each level the place of the first equal level among others; -1 if there is none.

    Each level is a pair of its exact value and its label.
    """
    known: dict[str, int] = {}
    for place, (value, _) in enumerate(among):
        known.setdefault(level_text(value), place)
    places = [known.get(level_text(value), -1) for value, _ in levels]
    for place, (value, label) in enumerate(levels):
        # another version of accord can have more parameters
        if places[place] < 0 and isinstance(value, Mapping):
            for number, (other, name) in enumerate(among):
                has_same_label = unify_label(label) == unify_label(name)
                if has_same_label and not difference(common(value, other), common(other, value)):
                    places[place] = number
                    break
    return np.array(places, dtype=np.int64)


def _occurrence(codes: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return how many equal codes come before each code.

    >>> _occurrence(np.array([4, 7, 4, 4])).tolist()
    [0, 0, 1, 2]
    """
    order = np.argsort(codes, kind="stable")
    _, starts, counts = np.unique(codes[order], return_index=True, return_counts=True)
    places = np.empty_like(codes)
    places[order] = np.arange(len(codes)) - np.repeat(starts, counts)
    return places


def _with_new_numbers(
    tables: Tables, numbers: NDArray[np.int64], old: Layout, new: Layout
) -> dict[str, pa.Table]:
    """Return the tables of some runs with other run numbers, and with the settings that belong to these numbers."""
    renamed = {}
    for frame, table in tables.items():
        runs = numbers[table["run"].to_numpy()]
        if frame != "runs":
            renamed[frame] = table.set_column(table.column_names.index("run"), "run", pa.array(runs))
            continue
        old_settings = [name for name in old.settings_of(runs[:0]) if name in table.column_names]
        results = table.drop_columns(old_settings)
        columns = {name: results[name] for name in results.column_names}
        renamed[frame] = pa.table({**new.settings_of(runs), **columns})
    return renamed
