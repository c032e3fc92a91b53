"""The assumptions that reports state for the model `market`."""

from collections.abc import Collection, Sequence
from math import isclose

from ...agents.reputation.rules.accusers import Accusers
from ...core.assumptions import Explanation
from ...core.parameters import spelled
from ...core.text_form import written
from ..deals.assumptions import DealingAssumptions
from .idle_conducts import can_deals_break
from .scenario import MarketScenario

__all__ = ["MarketAssumptions"]

_BAN_PARAMETERS = ("q", "quota", "record")


class MarketAssumptions(DealingAssumptions[MarketScenario]):
    """Leaves out the choices that a market does not use, and states the parameters that decide a ban."""

    def can_affect_runs(self, name: str, scenario: MarketScenario, unknown: Collection[str]) -> bool:
        """Return whether a choice matters with this institution, these traitors and this mix of traders."""
        if name == "shouts":
            return scenario.institution.counts_shouts
        if name == "roles":
            return scenario.network is not None
        if name in ("escrow", "reputation", "gang"):
            has_unknown_traitors = "conduct" in unknown and bool(scenario.traitors_by_kind())
            has_reputation = name != "escrow" and scenario.remembers
            return has_unknown_traitors or has_reputation or can_deals_break(scenario)
        if name == "trader":
            return scenario.mix_side != "both" or not isclose(sum(scenario.mix.shares), 1)
        return super().can_affect_runs(name, scenario, unknown)

    def is_worth_stating(self, name: str, scenarios: Sequence[MarketScenario]) -> bool:
        """Name a reputation system only if it has accusers."""
        return name != "reputation" or type(scenarios[0].reputation) is Accusers

    def format_threshold(self, name: str, scenario: MarketScenario) -> str:
        """Return `accusers` with the parameters that decide a ban, even if these are the defaults."""
        value = getattr(scenario, name)
        if type(value) is not Accusers:
            return ""
        settings = [f"{field}={written(getattr(value, field))}" for field in _BAN_PARAMETERS]
        return f"accusers({', '.join(settings)})"

    def explain_choice(self, name: str, scenarios: Sequence[MarketScenario]) -> Explanation:
        """Add the other parameters of `accusers` that the user has changed, such as a deposit."""
        if name != "reputation":
            return Explanation()
        reputation = spelled(scenarios[0].reputation, also={"accusers": _BAN_PARAMETERS})
        return Explanation(f"`reputation={reputation}`")

    def explain_conduct(self, conduct: str) -> Explanation | None:
        """Say that colluding traders are not a cartel, and how much a cartel withholds by default."""
        if conduct == "ring":
            return Explanation(
                "A plain `ring` trades only its best unit on each side (`active=1`).",
                remark="a ring trades only its best unit on each side",
            )
        if conduct == "colluding":
            return Explanation(
                "Colluders quote extremes even at a loss; a cartel is `conduct=ring`.",
                remark="colluders quote extreme prices even at a loss",
            )
        return super().explain_conduct(conduct)
