"""Sized conditions: the folders in which versions up to 0.12.0 gave runs the labels of other points.

These versions evaluated `where` twice: before and after a network such as "ring" became ``ring(n=22)``. The runs had
the scenarios of the first evaluation, and the rows had the labels of the second.

The wording of a manifest shows how the networks were typed, so the first evaluation can be repeated. This proves
nothing for the runs of later sessions, because `resume` was correct, or for scenarios with the user's code, which were
built again from the labels. Objects, levels with names and versions before 0.5.0 have no typed texts. In all these
cases, the fault is found only if the stored size of a network contradicts its label.
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np

from ...core.errors import InputError
from ...models.catalogue import models
from ...models.networks.topologies import topologies
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..folders.sessions import list_sessions_with_their_runs
from ..folders.shards import read_run_numbers_and_statuses
from .old_networks import compare_stored_networks

__all__ = ["has_mislabelled_runs"]


def has_mislabelled_runs(folder: Path, manifest: Manifest, layout: Layout) -> bool:
    """Return whether some runs of a folder certainly have the labels of other points."""
    included = manifest.get("corrections", ())
    names_network = "network" in str(layout.design.where)
    if "sized-conditions" in included or layout.model not in models or not names_network:
        return False
    with suppress(InputError):  # a shard is damaged, or a network has a name of an earlier version
        if manifest["identity"]["code"]["model"] is None and _has_shifted_runs(folder, manifest, layout):
            return True
    # in older folders, the correction typed-networks reports other sizes
    return "typed-networks" in included and compare_stored_networks(folder, manifest, layout) is not None


def _has_shifted_runs(folder: Path, manifest: Manifest, layout: Layout) -> bool:
    """Return whether the first session has computed a point whose number differs between the two evaluations."""
    wording = manifest.get("wording", {}).get("network")
    if wording is None:
        return False
    labels = tuple(_restore_label_without_size(label, wording) for label in layout.design.levels["network"])
    used = replace(layout.design, levels={**layout.design.levels, "network": labels}).kept
    shown = layout.design.kept
    shifted = np.flatnonzero(used[: len(shown)] != shown[: len(used)])

    finished, _ = read_run_numbers_and_statuses(folder, layout)
    ranges = np.array(list_sessions_with_their_runs(manifest, finished)[0]["runs"]) // layout.replicates
    return any(((first <= shifted) & (shifted <= last)).any() for first, last in ranges)


def _restore_label_without_size(label: Any, wording: Mapping[str, Any]) -> Any:
    """Return the label that a network had before the model chose its size."""
    words = dict(wording["typed"]).get(label, label)
    needs_file = any(mark in f"{label} {words}" for mark in ("file(", "given(", ".py:"))
    if words == label or needs_file or label in dict(wording["names"]):
        return label
    return str(topologies.choose(words))
