"""Worst placements: the runs in which a search for the traitors' nodes took the lowest honest gain for harm."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...models.placements import placements

if TYPE_CHECKING:
    from ...models.deals.base import DealingScenario

__all__ = ["compares_placements", "has_gains", "may_compare_placements"]


def compares_placements(scenario: "DealingScenario") -> bool:
    """Return whether a run tries several sets of nodes for its traitors."""
    return scenario.traitors > 0 and scenario.placement.tried > 1


def has_gains(runs: Any) -> bool:
    """Return whether some party of the stored runs has gained or lost anything."""
    return bool(runs[["honest_gain", "traitor_gain"]].fillna(0).to_numpy().any())


def may_compare_placements(factors: Mapping[str, Any]) -> bool:
    """Return whether the recorded levels of the placement contain `worst`, or a class of the user."""
    for level in factors.get("placement", ()):
        name = level.get("name") if isinstance(level, Mapping) else level
        if name not in placements:
            return True
    recorded = [levels for factor, levels in factors.items() if factor.partition(".")[0] == "placement"]
    return "'worst'" in repr(recorded)
