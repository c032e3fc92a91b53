"""The assumptions that reports state for the opinion models."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

from ...core.parameters import is_of_accord
from ..declarations import Assumptions

if TYPE_CHECKING:
    from ..catalogue.averaging import AveragingScenario

__all__ = ["OpinionAssumptions"]


class OpinionAssumptions(Assumptions["AveragingScenario"]):
    """Says how many opinions a rule trims by default."""

    def explain_choice(self, name: str, setting: str, scenarios: Sequence["AveragingScenario"]) -> str:
        """Add the default of `f` to a rule. If the number of traitors varies, another sentence says this."""
        rule = scenarios[0].rule
        has_default_f = is_of_accord(type(rule)) and getattr(rule, "f", 0) is None
        counts = {scenario.traitors for scenario in scenarios}
        if name == "rule" and has_default_f and len(counts) == 1:
            return f"{setting} (`f={counts.pop()}`, the number of traitors)"
        return setting
