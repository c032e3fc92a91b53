"""The assumption that all models with deals share: how many values a `ring` claims truthfully."""

from collections.abc import Callable
from typing import Any

lazy import pandas as pd

from ...agents.conducts.ring import Ring
from ...core.assumptions import Explanation
from ..declarations import Alternative, Assumptions
from ..scenario import Scenario
from .base import DealingScenario

__all__ = ["DealingAssumptions", "declare_wider_rings"]


class DealingAssumptions[ScenarioT: Scenario](Assumptions[ScenarioT]):
    """States the default of a ring's `active`, which its label omits."""

    def explain_conduct(self, conduct: str) -> Explanation | None:
        """Say how much a ring withholds by default."""
        if conduct == "ring":
            return Explanation(
                "A plain `ring` claims only its best value or cost truthfully (`active=1`).",
                remark="a ring claims only its best value or cost truthfully",
            )
        return None


def declare_wider_rings(*, unless: Callable[[Any], bool] | None = None) -> tuple[Alternative[Any], ...]:
    """Return the alternatives in which a ring withholds less. They skip the scenarios for which `unless` is true."""
    return tuple(_declare_active_claims(active, unless) for active in (2, 4))


def _declare_active_claims(active: int, unless: Callable[[Any], bool] | None) -> Alternative[Any]:
    def still_lies(scenario: DealingScenario, _runs: pd.DataFrame) -> bool:
        if not scenario.traitors or not isinstance(scenario.conduct, Ring):
            return False
        is_skipped = unless is not None and unless(scenario)
        return not is_skipped and scenario.largest_ring() > active

    return Alternative("conduct.active", active, applies=still_lies)
