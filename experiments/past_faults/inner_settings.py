"""Old runs with dotted factors: whether the levels shared an inner object to which the user's class writes."""

from collections.abc import Mapping
from pathlib import Path
from random import Random
from typing import Any

import numpy as np

from ...core.cautions import CautionKind, issue_caution
from ...core.dotted_parameters import get_default_or_none, holds_user_settings
from ...core.named_objects import remembering
from ...core.settings_copies import copy_written_entries
from ...core.settings_objects import group_changes, is_settings_object, read_entries, replace_entries
from ..designs.plan import Plan
from ..folders.layout import Layout
from ..user_code.repeats import repeat_stored_runs
from .shared_state import find_own_places

__all__ = ["has_wrong_inner_settings"]

# sharing these objects gave other draws, but valid ones
_GENERATORS = (Random, np.random.Generator, np.random.RandomState)


def has_wrong_inner_settings(folder: Path, layout: Layout, plan: Plan, *, overwrite: bool) -> bool:
    """Return whether a shared inner object has changed the results in a folder, which a log or a cache does not.

    If repeated runs leave this open, the user gets a warning. With `overwrite`, the runs then count as wrong.
    """
    with remembering():
        if str(folder) in plan.history.opened or not _has_written_inner_objects(plan):
            return False

    repeat = repeat_stored_runs(folder, plan, find_own_places(folder, layout, plan), (), None, "few")
    if repeat.covers_levels and not repeat.difference:
        return False
    if overwrite or (repeat.difference and repeat.is_reproducible):
        return True
    issue_caution(
        f"{folder} has runs from before the correction inner-settings, and accord could not confirm their results; if "
        "your model reads an inner object to which your settings class writes, repeat the sweep with another folder",
        CautionKind.OUTDATED_RUNS,
    )
    return False


def _has_written_inner_objects(plan: Plan) -> bool:
    """Return whether a dotted factor makes a settings class write to an inner object at some point of a plan."""
    scenario_class = plan.model.Scenario
    for name in {factor.partition(".")[0] for factor in plan.design.levels if "." in factor}:
        if not holds_user_settings(scenario_class, name, None):
            continue
        default = get_default_or_none(scenario_class.model_fields[name])
        factors = [factor for factor in plan.design.levels if factor.startswith(f"{name}.")]
        for point in map(plan.design.point, range(len(plan.design))):
            changes = {factor.partition(".")[2]: point[factor] for factor in factors}
            if _writes_to_entries(name, point.get(name, default), changes):
                return True
    return False


def _writes_to_entries(name: str, settings: Any, changes: Mapping[str, Any]) -> bool:
    """Return whether an object on the path of some change writes to one of its entries."""
    if not is_settings_object(settings):
        return False

    entries = read_entries(settings)
    replaced, inner_changes = group_changes(name, settings, changes)
    for key, inner in inner_changes.items():
        entry = replaced.get(key, entries[key])
        if _writes_to_entries(name, entry, inner):
            return True
        replaced[key] = replace_entries(name, entry, inner)

    if isinstance(settings, Mapping | tuple):
        return False
    written = copy_written_entries(settings, entries | replaced, object)
    return any(not isinstance(entry, _GENERATORS) for entry in written.values())
