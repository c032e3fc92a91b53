"""Old networks: the typed defaults that the labels hide in the folders of versions up to 0.10.0.

Such a folder may have been resumed with other networks. And if a network was an object or had a name, the folder does
not say how it was typed.
"""

import warnings
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ...core.typed_text import format_as_typed
from ...models.catalogue import models
from ...models.networks.topologies import Topology
from ..designs.plan import Plan
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..folders.restored_levels import is_network_known, list_ambiguous_factors
from ..maintenance.stored_networks import Difference, StoredNetworks
from .restored_scenarios import TRAITOR_PARTS, build_scenario_without, restore_design

__all__ = ["compare_stored_networks", "describe_unknown_network", "find_other_network", "may_mix_equal_sizes"]

_MAX_POINTS_OF_LEVEL = 20


def find_other_network(folder: Path, manifest: Manifest, layout: Layout) -> Difference | None:
    """Return a run whose network certainly differs from that of its restored levels, if there is one."""
    if layout.model not in models or "network" not in layout.design.levels:
        return None
    places = range(len(layout.design.levels["network"]))
    if len(manifest["sessions"]) < 2 and all(is_network_known(manifest, place) for place in places):
        return None
    return compare_stored_networks(folder, manifest, layout)


def compare_stored_networks(folder: Path, manifest: Manifest, layout: Layout) -> Difference | None:
    """Return a run of a built-in model whose network certainly differs from that of its restored levels, if any."""
    with suppress(InputError), warnings.catch_warnings(action="ignore"):
        design = restore_design(folder, manifest, layout)
        build_scenario = partial(build_scenario_without, TRAITOR_PARTS, layout, design)
        difference = StoredNetworks(folder, manifest, layout, build_scenario).find_difference()
        return None if difference is None or difference.has_other_cause else difference
    return None


def may_mix_equal_sizes(folder: Path, manifest: Manifest, layout: Layout) -> bool:
    """Return whether a later session may have used another network of the same size, as a torus can be."""
    later_sessions = [session for session in manifest["sessions"][1:] if session.get("runs")]
    if all("keeps_typed" in session for session in later_sessions):
        return False
    if layout.model not in models or "network" not in list_ambiguous_factors(manifest):
        return False

    with suppress(InputError), warnings.catch_warnings(action="ignore"):
        typed = restore_design(folder, manifest, layout)
        labelled = replace(typed, levels={**typed.levels, "network": layout.design.levels["network"]})
        for point in range(len(layout.design)):
            meant = vars(build_scenario_without(TRAITOR_PARTS, layout, typed, point))["network"]
            used = vars(build_scenario_without(TRAITOR_PARTS, layout, labelled, point))["network"]
            if meant != used and meant.size == used.size:
                return True
    return False


def describe_unknown_network(manifest: Manifest, plan: Plan, finished: NDArray[np.int64]) -> str:
    """Return a warning if the user may have typed a network that gives other runs than the restored plan; else none.

    The sizes of the `finished` runs must agree with the plan. They then rule out most other forms.
    """
    if "typed" in manifest["plan"] or "network" not in plan.design.levels:
        return ""

    places = plan.design.find_level_indices(np.arange(len(plan.design)))["network"]
    has_runs = np.isin(np.arange(len(plan.design)), finished // manifest["plan"]["replicates"])
    points_by_level: dict[str, list[int]] = {}
    for point in np.argsort(~has_runs, kind="stable").tolist():  # the points with runs come first
        if not is_network_known(manifest, places[point]):
            label = str(manifest["plan"]["factors"]["network"][places[point]])
            points_by_level.setdefault(label, []).append(point)

    for label, points in points_by_level.items():
        for form in _list_typed_forms(plan.design.point(points[0])["network"]):
            if _may_be_other_network(form, plan, points[:_MAX_POINTS_OF_LEVEL], has_runs):
                return (
                    f"the folder does not say whether network={label} was given as {format_as_typed(form)}, which has "
                    "other runs; if it was, repeat your call of sweep instead of resuming"
                )
    return ""


def _list_typed_forms(network: Any) -> Iterator[Topology]:
    """Yield the networks with the same label in which one more of the parameters that a size can change is given."""
    if not isinstance(network, Topology):
        return
    inner = vars(network).get("of")
    if isinstance(inner, Topology):
        yield from (network.but(of=form) for form in _list_typed_forms(inner))
    elif network.size is not None and network.size_parameters:
        adjustable = next(network.ways_to(int(network.size[0])), {})
        for name in adjustable:
            if name in type(network).model_fields and name not in network.model_fields_set:
                yield network.but(**{name: vars(network)[name]})


def _may_be_other_network(form: Topology, plan: Plan, points: list[int], has_runs: NDArray[np.bool_]) -> bool:
    """Return whether a form changes the network at some point, and no stored run shows that it was not used."""
    changes_network = False
    for point in points:
        restored = vars(plan.scenario(point))["network"]
        try:
            other = vars(plan.model.Scenario(**{**plan.design.point(point), "network": form}))["network"]
        except InputError:  # the sweep would have been refused
            return False
        if has_runs[point] and other.size != restored.size:
            return False
        if other != restored:
            changes_network = True
    return changes_network
