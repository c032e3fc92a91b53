"""Retyped levels: a folder gets new runs only if its levels still mean what they meant for the stored runs.

Two calls can have equal labels and identities, but other runs. For example, `network.n` keeps the five hubs of
``complete-bipartite(a=5)``, but not those of "complete-bipartite".
"""

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError, SettingWarning, shorten_text
from ...core.typed_text import format_as_typed
from ...core.user_line import warn_at_user_line
from ...models.networks.topologies import Topology, find_innermost_topology
from ...models.scenario import Scenario
from ..designs.typed_levels import describe_typed_levels
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..folders.refusal import ANOTHER_FOLDER, CannotContinueError
from ..folders.restored_levels import list_ambiguous_factors, restore_typed_level
from ..plans.plan import Plan
from ..storage.manifest import read_manifest_and_layout
from ..storage.shards import read_run_numbers_and_statuses
from .claiming import claim_folder
from .growing import locate_points_in_larger_plan
from .stored_networks import StoredNetworks

__all__ = ["check_levels_mean_the_same", "warn_of_retyped_part"]


def check_levels_mean_the_same(folder: Path, plan: Plan) -> None:
    """Refuse a folder if a plan gives its runs other networks, and warn if it gives the user's code other types."""
    if str(folder) in plan.history.opened:
        return
    manifest, layout = read_manifest_and_layout(folder)
    typed = describe_typed_levels(plan.model, plan.design.levels)
    ambiguous = {*list_ambiguous_factors(manifest), *typed["ambiguous"]}
    if not ambiguous and "network" not in layout.design.levels:
        return

    places = locate_points_in_larger_plan(folder, plan)
    if places is None:
        claim_folder(folder, plan)  # refuses another sweep
        places = np.arange(len(layout.design))
    finished = _read_finished_runs(folder, layout)

    def build_scenario(point: int) -> Scenario:
        return plan.points.scenarios.get(int(places[point])) or plan.scenario(int(places[point]))

    stored = StoredNetworks(folder, manifest, layout, build_scenario)
    if not plan.origin.is_restored and len(finished):
        points = np.unique(finished // layout.replicates)
        if "network" in ambiguous:
            _refuse_retyped_networks(stored, plan, places, points)
        for factor in sorted(ambiguous - {"network"}):
            _warn_of_other_types(folder, manifest, layout, plan, places, factor, typed["typed"])

    _refuse_other_sizes(stored)


def warn_of_retyped_part(folder: Path, manifest: Manifest, part: Path, other: Manifest) -> None:
    """Warn if two parts of a sweep got levels with the same labels in different forms."""
    if "typed" not in manifest["plan"] or "typed" not in other["plan"]:
        return
    for factor in sorted({*list_ambiguous_factors(manifest), *list_ambiguous_factors(other)}):
        if manifest["plan"]["typed"].get(factor) != other["plan"]["typed"].get(factor):
            warn_at_user_line(
                f"{folder} and {part} got {factor} in different forms, such as ring and ring(n=20), or a list and a "
                "tuple, which can change the runs; compute all parts with the same call",
                SettingWarning,
            )


def _read_finished_runs(folder: Path, layout: Layout) -> NDArray[np.int64]:
    with suppress(InputError):  # the session reports damaged shards later, and repeats their runs
        return read_run_numbers_and_statuses(folder, layout)[0]
    return np.zeros(0, dtype=np.int64)


def _refuse_other_sizes(stored: StoredNetworks) -> None:
    difference = stored.find_difference()
    if difference is None:
        return
    if not difference.has_other_cause:
        raise CannotContinueError(
            difference.description, difference.advise(), stored.folder, has_other_folder=True
        )
    warn_at_user_line(f"{difference.description}; {difference.advise()}", SettingWarning)


def _refuse_retyped_networks(
    stored: StoredNetworks, plan: Plan, places: NDArray[np.int64], points: NDArray[np.int64]
) -> None:
    """Refuse a folder if its typed networks give other scenarios. Their sizes can be equal, as for two tori."""
    indices = stored.layout.design.find_level_indices(points)["network"]
    for point, index in zip(places[points].tolist(), indices.tolist(), strict=True):
        levels = plan.design.point(point)
        before = restore_typed_level(stored.manifest, "network", index)
        now = format_as_typed(levels.get("network"))
        if before == now:
            continue
        try:
            earlier = vars(plan.model.Scenario(**{**levels, "network": before}))["network"]
        except InputError:  # the text names a class of the user
            continue
        has_open_size = isinstance(earlier, Topology) and find_innermost_topology(earlier).size_parameters
        if has_open_size and earlier != vars(plan.scenario(point))["network"]:
            reason = f"{stored.folder} contains another sweep: network was {before} and is now {now}"
            raise CannotContinueError(reason, ANOTHER_FOLDER, stored.folder)


def _warn_of_other_types(
    folder: Path,
    manifest: Manifest,
    layout: Layout,
    plan: Plan,
    places: NDArray[np.int64],
    factor: str,
    typed: Mapping[str, list[Any]],
) -> None:
    """Warn if a level is now a list in place of a tuple, for example. The user's code may well accept both."""
    old_indices = layout.design.find_level_indices(np.arange(len(places)))[factor]
    new_indices = plan.design.find_level_indices(places)[factor]
    for old, new in sorted({*zip(old_indices.tolist(), new_indices.tolist(), strict=True)}):
        before = manifest["plan"]["typed"][factor][old] if factor in manifest["plan"]["typed"] else None
        now = typed[factor][new] if factor in typed else None
        if before != now:
            warn_at_user_line(
                f"{factor}={shorten_text(layout.design.levels[factor][old])} now has another type than in the runs in "
                f"{folder}, such as a list for a tuple; if this matters to your code, use another folder",
                SettingWarning,
            )
            return
