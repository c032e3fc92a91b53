"""The assumptions that reports state for the model `market`."""

from collections.abc import Collection
from math import isclose

from ..declarations import Assumptions
from .idle_conducts import can_deals_break
from .scenario import MarketScenario

__all__ = ["MarketAssumptions"]


class MarketAssumptions(Assumptions[MarketScenario]):
    """Leaves out the choices that a market does not use."""

    def can_affect_runs(self, name: str, scenario: MarketScenario, unknown: Collection[str]) -> bool:
        """Return whether a choice matters with this institution, these traitors and this mix of traders."""
        if name == "shouts":
            return scenario.institution.counts_shouts
        if name == "escrow":
            has_unknown_traitors = "conduct" in unknown and bool(scenario.traitors_by_kind())
            return has_unknown_traitors or can_deals_break(scenario)
        if name == "trader":
            return scenario.mix_side != "both" or not isclose(sum(scenario.mix.shares), 1)
        return super().can_affect_runs(name, scenario, unknown)
