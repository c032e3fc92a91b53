"""The assumptions that reports state for the opinion models."""

from collections.abc import Collection, Sequence

from ...agents.opinions.rules import Contact
from ...core.assumptions import SETTING, Explanation
from ...core.parameters import is_of_accord
from ..declarations import Assumptions
from ..parties.robustness import has_unequal_degrees
lazy from .scenario import AveragingScenario

__all__ = ["OpinionAssumptions"]


class OpinionAssumptions(Assumptions["AveragingScenario"]):
    """Says how many opinions a rule trims by default, and names the weights where they matter most."""

    def can_affect_runs(self, name: str, scenario: AveragingScenario, unknown: Collection[str]) -> bool:
        """Return whether a choice matters. A scheme of weights needs a rule that weighs all neighbours at once."""
        if name == "weights":
            return scenario.rule.uses_weights and scenario.rule.contact is Contact.ALL
        return super().can_affect_runs(name, scenario, unknown)

    def is_worth_stating(self, name: str, scenarios: Sequence[AveragingScenario]) -> bool:
        """Leave out the weights if all degrees are equal, because the default then weighs all opinions alike."""
        return name != "weights" or any(map(has_unequal_degrees, scenarios))

    def read_threshold(self, scenario: AveragingScenario) -> int | None:
        """Return the number of opinions that a rule trims at each end."""
        rule = scenario.rule
        if not (is_of_accord(type(rule)) and hasattr(rule, "f")):
            return None
        return scenario.traitors if rule.f is None else int(rule.f)

    def explain_choice(self, name: str, scenarios: Sequence[AveragingScenario]) -> Explanation:
        """Add the default of `f` to a rule. If the number of traitors varies, another sentence says this."""
        rule = scenarios[0].rule
        has_default_f = is_of_accord(type(rule)) and getattr(rule, "f", 0) is None
        counts = {scenario.traitors for scenario in scenarios}
        if name == "rule" and has_default_f and len(counts) == 1:
            return Explanation(f"{SETTING} (`f={counts.pop()}`, the number of traitors)")
        return Explanation()
