"""Old runs with dotted factors: whether the levels shared an inner object to which the user's class writes."""

from collections.abc import Mapping
from typing import Any

from ...core.dotted_parameters import get_default_or_none, holds_user_settings
from ...core.settings_copies import list_written_entries
from ...core.settings_objects import group_changes, is_settings_object, read_entries, replace_entries
from ..designs.plan import Plan

__all__ = ["has_written_inner_objects"]


def has_written_inner_objects(plan: Plan) -> bool:
    """Return whether a dotted factor makes a settings class write to an inner object at some point of a plan."""
    scenario_class = plan.model.Scenario
    for name in {factor.partition(".")[0] for factor in plan.design.levels if "." in factor}:
        if not holds_user_settings(scenario_class, name, None):
            continue
        default = get_default_or_none(scenario_class.model_fields[name])
        factors = [factor for factor in plan.design.levels if factor.startswith(f"{name}.")]
        for point in map(plan.design.point, range(len(plan.design))):
            changes = {factor.partition(".")[2]: point[factor] for factor in factors}
            if _writes_to_other_entries(name, point.get(name, default), changes):
                return True
    return False


def _writes_to_other_entries(name: str, settings: Any, changes: Mapping[str, Any]) -> bool:
    """Return whether an object on the path of some change writes to an entry that no factor replaces."""
    if not is_settings_object(settings):
        return False

    entries = read_entries(settings)
    replaced, inner_changes = group_changes(name, settings, changes)
    for key, inner in inner_changes.items():
        entry = replaced.get(key, entries[key])
        if _writes_to_other_entries(name, entry, inner):
            return True
        replaced[key] = replace_entries(name, entry, inner)

    if isinstance(settings, Mapping | tuple):
        return False
    return any(key not in replaced for key in list_written_entries(settings, entries | replaced))
