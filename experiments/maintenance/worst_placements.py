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
    levels = [
        level for factor in factors if factor.partition(".")[0] == "placement" for level in factors[factor]
    ]
    names = [
        level.get("name") if isinstance(level, Mapping) else level for level in factors.get("placement", ())
    ]
    return "'worst'" in repr(levels) or any(name not in placements for name in names)
