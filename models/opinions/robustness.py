"""The alternatives that `Result.robustness` tries in the model `averaging`."""

from typing import Any

lazy import pandas as pd

from ...agents.opinions.rules.friedkin_johnsen import FriedkinJohnsen
from ..declarations import Alternative
from ..parties.robustness import TRAITORS_AT_HUBS, declare_lies, has_unequal_degrees
from ..scenario import Scenario
lazy from .scenario import AveragingScenario

__all__ = ["ALTERNATIVES"]

_AMPLE_STEPS = 20_000


def _has_runs_cut_early(_scenario: Scenario, runs: pd.DataFrame) -> bool:
    """Return whether runs hit a lower step limit. The default limit is higher if theory expects a slow agreement."""
    is_cut = runs["termination"] == "inconclusive"
    return bool(is_cut.any() and runs["steps"].max() < _AMPLE_STEPS)


def _has_default_susceptibility(scenario: AveragingScenario, _runs: pd.DataFrame) -> bool:
    """Return whether the rule derives the susceptibilities from the weights, which depend on the network."""
    rule = scenario.rule
    return isinstance(rule, FriedkinJohnsen) and rule.susceptibility is None and rule.stubbornness is None


ALTERNATIVES: tuple[Alternative[Any], ...] = (
    Alternative("max_steps", _AMPLE_STEPS, applies=_has_runs_cut_early),
    Alternative("weights", "uniform", applies=lambda scenario, _: has_unequal_degrees(scenario)),
    Alternative("rule.susceptibility", 0.8, applies=_has_default_susceptibility),
    *declare_lies("extreme", "equivocating", "drift"),
    TRAITORS_AT_HUBS,
)
