"""Early endings: the condition and the symptom of the correction of runs that ended before a drifting lie arrived."""

from typing import TYPE_CHECKING, Any

from ...agents.conducts.drift import Drift
from ...agents.opinions.resilient import ResilientRule
from ...agents.opinions.rules.max import Max
from ...agents.opinions.rules.min import Min
from ...core.parameters import has_own_code

if TYPE_CHECKING:
    from ...models.opinions.scenario import AveragingScenario

__all__ = ["can_drift_arrive_late", "has_settled_with_validity"]


def can_drift_arrive_late(scenario: "AveragingScenario") -> bool:
    """Return whether a built-in rule ignores a drifting lie at first, and can heed it once it has passed."""
    rule = scenario.rule
    rates = [single.rate for single in scenario.conduct.singles if type(single) is Drift]
    if not (scenario.traitors and rates) or has_own_code(rule):
        return False
    if isinstance(rule, Max):
        return max(rates) > 0
    if isinstance(rule, Min):
        return min(rates) < 0
    return isinstance(rule, ResilientRule) and rule.f is not None and scenario.traitors > rule.f


def has_settled_with_validity(runs: Any) -> bool:
    """Return whether a run with traitors ended before its step limit, and had kept its validity."""
    has_traitors = runs["traitor_nodes"].fillna("").ne("")
    return bool((has_traitors & runs["termination"].eq("held") & runs["validity"].eq("held")).any())
