"""The alternatives that `Result.robustness` tries in the model `negotiation`."""

from math import inf

lazy import pandas as pd

from ..deals.assumptions import declare_wider_rings
from ..declarations import Alternative
from ..parties.numbering import declare_shuffling
from ..parties.robustness import TRAITORS_AT_HUBS
from ..placements.random import Random
from .assumptions import describe_earlier_node
from .domains import GridDomain
from .domains.trade import Trade
from .procedures.alternating_offers import AlternatingOffers
from .scenario import NegotiationScenario

__all__ = ["ALTERNATIVES"]


def _add_value_and_cost(scenario: NegotiationScenario, _runs: pd.DataFrame) -> float:
    """Return the highest price that is as far above the value as 0 is below the cost."""
    assert isinstance(scenario.domain, Trade)
    return sum(scenario.domain.zone)


def _has_lopsided_range(scenario: NegotiationScenario, _runs: pd.DataFrame) -> bool:
    """Return whether the value and the cost are given, and their sum would change the price range."""
    domain = scenario.domain
    return isinstance(domain, Trade) and not domain.is_random and sum(domain.zone) != domain.ends[1]


def _has_random_limits(scenario: NegotiationScenario, _runs: pd.DataFrame) -> bool:
    return isinstance(scenario.domain, Trade) and scenario.domain.is_random


def _has_coarse_grid(scenario: NegotiationScenario, _runs: pd.DataFrame) -> bool:
    domain = scenario.domain
    return isinstance(domain, GridDomain) and ("steps" in domain.model_fields_set or domain.steps < 1000)


def _find_deadline_change(scenario: NegotiationScenario) -> int:
    """Return the rounds to add to a typed deadline, so that another party offers last; 0 if it should stay."""
    if "deadline" not in scenario.model_fields_set or not isinstance(scenario.procedure, AlternatingOffers):
        return 0
    deadline, limit = scenario.deadline, _find_step_limit(scenario)
    if deadline is None or deadline == 1 or deadline > limit:
        return 0  # an ultimatum, or a deadline that no run reaches
    return 1 if deadline < limit else -1  # the step limit would cut a further round


def _find_step_limit(scenario: NegotiationScenario) -> float:
    """Return the typed step limit. The default follows any deadline."""
    return scenario.max_steps if "max_steps" in scenario.model_fields_set else inf


def _declare_deadline_change(change: int) -> Alternative[NegotiationScenario]:
    return Alternative(
        "deadline",
        compute=lambda scenario, _: (scenario.deadline or 0) + change,
        rule=f"deadline{change:+}",
        applies=lambda scenario, _: _find_deadline_change(scenario) == change,
        replaces_typed=True,
    )


def _can_numbers_seat_traitors(scenario: NegotiationScenario) -> bool:
    """Return whether the numbers of the nodes can give the traitors one side of most links."""
    if not scenario.traitors or isinstance(scenario.placement, Random):
        return False
    return bool(describe_earlier_node(scenario))


ALTERNATIVES: tuple[Alternative[NegotiationScenario], ...] = (
    Alternative("domain", "trade", applies=lambda scenario, _: not isinstance(scenario.domain, Trade)),
    Alternative("deadline", 101, applies=lambda scenario, _: scenario.max_steps >= 101),
    Alternative("deadline", 1000, applies=lambda scenario, _: scenario.max_steps >= 1000),
    Alternative("domain.steps", 1000, applies=_has_coarse_grid),
    Alternative("domain.high", 200, applies=_has_random_limits),
    Alternative("domain.high", compute=_add_value_and_cost, rule="value+cost", applies=_has_lopsided_range),
    Alternative("conduct", "breach"),
    TRAITORS_AT_HUBS,
    declare_shuffling(_can_numbers_seat_traitors),
    _declare_deadline_change(1),
    _declare_deadline_change(-1),
    *declare_wider_rings(),
)
