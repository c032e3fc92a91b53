"""Growing: extend the results in a folder to a larger sweep, which has more levels or more replicates.

The finished runs get the numbers that they have in the larger sweep. Its results are therefore the same as if all runs
were computed at once. In the same way, the runs from another system get the separators that the sweep's paths have now.
"""

# A design has points, each of which is one combination of the factors' levels. A `Plan` is the sweep that the user asks
# for now, and a `Layout` describes the runs in a folder. The identity of a sweep is the mapping in its manifest with
# everything that determines the results. Its key "factors" has the exact value of each level, whereas the design of a
# layout has only the labels that the frames show.

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from logging import getLogger
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from ...core.former_defaults import REVISION
from ..designs.design import Design
from ..designs.parts import Needed
from ..expected_cautions import EXPECTED_CAUTIONS_KEY
from ..folders.file_names import shard_numbers
from ..folders.identities import (
    common,
    describe_identity_difference,
    difference,
    fixed,
    level_text,
)
from ..folders.layout import Layout
from ..folders.manifest_keys import Identity, Manifest, PlanDescription, Session
from ..folders.sessions import list_sessions_with_their_runs, renumbered
from ..plans.plan import Plan
from ..storage.manifest import get_stored_files, read_manifest_and_layout, write_manifest
from ..storage.rewriting import rewritten
from ..storage.shard_tables import Tables
from ..storage.shards import read_run_numbers_and_statuses, read_shards
from ..stored_code.stored_files import StoredFiles
from ..user_code.origins import with_current_code
from ..user_code.separators import find_path_objects, unify_label, unify_paths
from .claiming import check_files
from .mending import mend

__all__ = ["grow", "keeps_run_numbers", "locate_points_in_larger_plan"]

_LOG = getLogger(__name__)


def grow(folder: Path, plan: Plan) -> bool:
    """Extend the results in a folder to a larger sweep. The caller has the lock of the folder.

    Faulty shards are removed first, so that their runs are repeated. Nothing changes if the folder contains the same
    sweep, or runs that the given sweep lacks. The function returns whether the results have changed.
    """
    new_points = locate_points_in_larger_plan(folder, plan)
    if new_points is None:
        return False

    manifest, layout = read_manifest_and_layout(folder)
    stored_files = get_stored_files(folder, manifest)
    new_identity = _build_identity(plan, stored_files)
    checksums = plan.inputs.hash_files()
    # an input file of which only the line ends have changed keeps its recorded checksum
    file_checksums = {
        path: stored_files.recorded_checksum(path, checksum) for path, checksum in checksums.items()
    }

    # the number of a run is point * replicates + replicate
    old_points, replicates = np.divmod(np.arange(layout.total), layout.replicates)
    new_numbers = new_points[old_points] * plan.replicates + replicates
    mend(folder, manifest, layout)  # removes faulty shards
    finished, _ = read_run_numbers_and_statuses(folder, layout)
    if not isinstance(plan.part, Needed) and plan.layout.total > layout.total:
        _LOG.warning(
            "%s already contains %d of the %d runs of this larger sweep",
            folder,
            len(finished),
            plan.layout.total,
        )

    sessions: list[Session] = [
        {**session, "runs": renumbered(session["runs"], new_numbers)}
        for session in list_sessions_with_their_runs(manifest, finished)
    ]
    description = _describe_larger_plan(plan, manifest["plan"])
    old_identity = manifest["identity"]
    code = with_current_code(old_identity, new_identity)
    new_manifest: Manifest = {
        **manifest,
        "identity": {
            **new_identity,
            "code": code,
            "versions": old_identity["versions"],
            "revision": REVISION,
        },
        "files": stored_files.original_text(file_checksums),  # with the user's paths, not those of the copies
        "plan": description,
        "sessions": sessions,
    }
    has_same_points = np.array_equal(new_points, np.arange(len(plan.design)))
    if not has_same_points:
        new_manifest.pop("cautions", None)  # the sweep later stores the cautions about its new points
    # a study can declare which cautions it expects, but this holds only for its own, smaller sweep
    new_manifest.pop(EXPECTED_CAUTIONS_KEY, None)

    old_shards = shard_numbers(folder)
    level_names = get_stored_files(folder, new_manifest).name_levels_without_absolute_paths(
        plan.layout.design
    )
    new_layout = replace(plan.layout, names=level_names)
    with rewritten(folder, old_shards) as shards:
        for tables in read_shards(folder, old_shards, layout):
            shards.add(_renumber_tables(tables, new_numbers, layout, new_layout))
        write_manifest(folder, new_manifest, shards.folder)
    return True


def _build_identity(plan: Plan, stored_files: StoredFiles) -> Identity:
    """Return the identity of a plan in the form that the folder's manifest would have after reading it from JSON."""
    plain_identity = json.loads(json.dumps(plan.identity()))
    identity: Identity = stored_files.with_recorded_checksums(plain_identity)
    return identity


def _describe_larger_plan(plan: Plan, old_description: PlanDescription) -> PlanDescription:
    """Return the entry "plan" of the new manifest."""
    description = json.loads(json.dumps(plan.description(), default=str))
    # A plan that was restored from the folder has gained only replicates. The old entries on how the user wrote the
    # levels therefore stay.
    if plan.origin.is_restored:
        del description["typed"], description["ambiguous"]
    larger_description: PlanDescription = {**old_description, **description}
    larger_description.pop("labels_in_where", None)  # the new condition sees today's labels
    return larger_description


def locate_points_in_larger_plan(folder: Path, plan: Plan) -> NDArray[np.int64] | None:
    """Return the number that each point of a folder has in a plan; None if the plan is not a larger sweep.

    The folder does not change. If it could grow, but a file of the user has changed, it is refused.
    """
    manifest, layout = read_manifest_and_layout(folder)
    stored_files = get_stored_files(folder, manifest)
    old_identity = manifest["identity"]
    new_identity = _build_identity(plan, stored_files)
    is_same = (
        not describe_identity_difference(old_identity, new_identity)
        and layout.design.levels == plan.layout.design.levels
    )
    if is_same:
        return None
    # `fixed` keeps the entries of an identity that growth must not change, such as the model and the seed
    has_other_basis = describe_identity_difference(fixed(old_identity), fixed(new_identity))
    if has_other_basis or layout.replicates > plan.replicates:
        return None
    if plan.listed_seeds[: layout.replicates] != layout.listed_seeds:
        return None

    paths = set(find_path_objects(plan.design.levels.values()))
    old_levels, new_levels = unify_paths([old_identity["factors"], new_identity["factors"]], paths)
    new_points = _match_points(layout.design, old_levels, plan.layout.design, new_levels)
    if new_points is None:
        return None
    if plan.design.own_seeds:  # each point has a seed of its own, which must stay the same
        old_seeds = layout.design.derive_point_seeds(np.arange(len(layout.design)), layout.seed)
        new_seeds = plan.design.derive_point_seeds(new_points, plan.seed)
        if not np.array_equal(old_seeds, new_seeds):
            return None
    check_files(folder, stored_files, stored_files.original_text(plan.inputs.hash_files()))
    return new_points


def keeps_run_numbers(
    old: Layout, old_levels: Mapping[str, Any], new: Layout, new_levels: Mapping[str, Any]
) -> bool:
    """Return whether each run of a folder has kept its number and its control run while the folder grew.

    The levels are those in the identities of the two manifests.
    """
    points = np.arange(len(old.design))
    if len(points) > 1 and old.replicates != new.replicates:
        return False

    new_points = _match_points(old.design, old_levels, new.design, new_levels)
    keeps_points = new_points is not None and np.array_equal(new_points, points)
    if not keeps_points or old.design.control != new.design.control:
        return False
    if not old.design.control:
        return True
    return np.array_equal(old.design.find_control_points(points), new.design.find_control_points(points))


def _match_points(
    old: Design, old_levels: Mapping[str, Any], new: Design, new_levels: Mapping[str, Any]
) -> NDArray[np.int64] | None:
    """Return the number that each point of a design has in a larger design; None if a point is missing there.

    The designs have the labels of the levels, and the other arguments their exact values.
    """
    if list(old_levels) != list(new_levels):
        return None

    # Identify each level of both designs by the index of the first equal level in the new design.
    old_indices = {}
    new_indices = {}
    for factor in old_levels:
        old_pairs = [*zip(old_levels[factor], old.levels[factor], strict=True)]
        new_pairs = [*zip(new_levels[factor], new.levels[factor], strict=True)]
        old_indices[factor] = _match_levels(old_pairs, new_pairs)
        new_indices[factor] = _match_levels(new_pairs, new_pairs)

    if any((indices < 0).any() for indices in old_indices.values()):
        return None
    old_columns = _index_levels_at_points(old, old_indices)  # one column for each point
    new_columns = _index_levels_at_points(new, new_indices)
    return _match_columns(old_columns, new_columns)


def _match_columns(old: NDArray[np.int64], new: NDArray[np.int64]) -> NDArray[np.int64] | None:
    """Return the index that each column of `old` has in `new`; None if one is missing there.

    A design can list the same point several times. Its second occurrence then matches the second one, and so on.
    """
    # equal columns get equal codes
    _, codes = np.unique(np.concatenate([old, new], axis=1), axis=1, return_inverse=True)
    old_codes, new_codes = np.split(codes.ravel(), [old.shape[1]])
    # A key combines the code with the number of its occurrence. This number is below len(codes), so keys are unique.
    old_keys = old_codes * len(codes) + _count_earlier_equals(old_codes)
    new_keys = new_codes * len(codes) + _count_earlier_equals(new_codes)

    # Look up each old key among the new ones by binary search. A missing key finds a neighbour, which the last line
    # detects.
    order = np.argsort(new_keys)
    ranks = np.searchsorted(new_keys, old_keys, sorter=order)
    indices = order[np.minimum(ranks, len(new_keys) - 1)]
    return indices if np.array_equal(new_keys[indices], old_keys) else None


def _index_levels_at_points(design: Design, level_ids: Mapping[str, NDArray[np.int64]]) -> NDArray[np.int64]:
    """Return an array with a row for each factor and a column for each point, which identifies the levels.

    For each factor, `level_ids` has the number that identifies each of its levels.
    """
    level_indices = design.find_level_indices(np.arange(len(design)))
    rows = [level_ids[factor][indices] for factor, indices in level_indices.items()]
    # `np.stack` needs a row even if the design has no factors
    zero_row = np.zeros(len(design), dtype=np.int64)
    return np.stack([zero_row, *rows])


def _match_levels(
    levels: Sequence[tuple[Any, Any]], candidates: Sequence[tuple[Any, Any]]
) -> NDArray[np.int64]:
    """Return for each level the index of the first equal level among the candidates; -1 if there is none.

    Each level is a pair of its exact value and its label.
    """
    first_by_text: dict[str, int] = {}
    for index, (value, _) in enumerate(candidates):
        first_by_text.setdefault(level_text(value), index)
    matches = [first_by_text.get(level_text(value), -1) for value, _ in levels]
    for index, (value, label) in enumerate(levels):
        if matches[index] < 0 and isinstance(value, Mapping):
            matches[index] = _find_level_of_other_version(value, label, candidates)
    return np.array(matches, dtype=np.int64)


def _find_level_of_other_version(value: Any, label: Any, candidates: Sequence[tuple[Any, Any]]) -> int:
    """Return the index of the first candidate with the same label and the same shared parameters; -1 if there is none.

    Another version of accord can record more parameters for the same level. `common` drops those at their defaults.
    """
    for index, (other_value, other_label) in enumerate(candidates):
        has_same_label = unify_label(label) == unify_label(other_label)
        if has_same_label and not difference(common(value, other_value), common(other_value, value)):
            return index
    return -1


def _count_earlier_equals(codes: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return how many equal codes come before each code.

    >>> _count_earlier_equals(np.array([4, 7, 4, 4])).tolist()
    [0, 0, 1, 2]
    """
    # After sorting, equal codes form groups. The answer is the distance of a code from the start of its group.
    order = np.argsort(codes, kind="stable")
    _, starts, counts = np.unique(codes[order], return_index=True, return_counts=True)
    earlier_equals = np.empty_like(codes)
    earlier_equals[order] = np.arange(len(codes)) - np.repeat(starts, counts)
    return earlier_equals


def _renumber_tables(
    tables: Tables, new_numbers: NDArray[np.int64], old: Layout, new: Layout
) -> dict[str, pa.Table]:
    """Return the tables of some runs with other run numbers, and with the settings that belong to these numbers."""
    renumbered_tables = {}
    for frame, table in tables.items():
        runs = new_numbers[table["run"].to_numpy()]
        if frame != "runs":
            renumbered_tables[frame] = table.set_column(
                table.column_names.index("run"), "run", pa.array(runs)
            )
            continue
        # Replace the columns with the settings. `settings_of` for no runs gives just their names.
        old_settings = [name for name in old.settings_of(runs[:0]) if name in table.column_names]
        results = table.drop_columns(old_settings)
        columns = {name: results[name] for name in results.column_names}
        renumbered_tables[frame] = pa.table({**new.settings_of(runs), **columns})
    return renumbered_tables
