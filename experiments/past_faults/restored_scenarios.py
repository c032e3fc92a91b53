"""Restored scenarios: those of a folder with a built-in model, as far as they need no code of the user."""

from collections.abc import Collection
from dataclasses import replace
from pathlib import Path

from ...models.catalogue import models
from ...models.scenario import Scenario
from ..designs.design import Design
from ..folders.layout import Layout
from ..folders.manifest import get_stored_files
from ..folders.manifest_keys import Manifest
from ..folders.restored_levels import restore_typed_level

__all__ = ["TRAITOR_PARTS", "build_scenario_without", "restore_design"]

TRAITOR_PARTS = ("conduct", "placement")
"""These parameters do not affect the network, and often need code of the user."""


def restore_design(folder: Path, manifest: Manifest, layout: Layout) -> Design:
    """Return the design with its typed levels, which name copies in the place of changed files."""
    files = get_stored_files(folder, manifest)
    levels = {}
    for factor, labels in layout.design.levels.items():
        restored = tuple(restore_typed_level(manifest, factor, place) for place in range(len(labels)))
        levels[factor] = files.replace_changed_files_by_copies(restored, exact=False)
    return replace(layout.design, levels=levels)


def build_scenario_without(omitted: Collection[str], layout: Layout, design: Design, point: int) -> Scenario:
    """Return the scenario of a point of a restored design, with the defaults of the omitted parameters."""
    places = layout.design.find_level_indices(point)  # `where` compares labels, which only the layout has
    kept = [factor for factor in design.levels if factor.partition(".")[0] not in omitted]
    return models[layout.model].Scenario(**{factor: design.levels[factor][places[factor]] for factor in kept})
