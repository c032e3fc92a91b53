"""The alternatives that `Result.robustness` tries in the model `negotiation`."""

from typing import TYPE_CHECKING

from ..declarations import Alternative
from ..parties.numbering import declare_shuffling
from ..parties.robustness import TRAITORS_AT_HUBS
from ..placements.random import Random
from .assumptions import describe_earlier_node
from .domains.pie import Pie
from .domains.trade import Trade
from .procedures.alternating_offers import AlternatingOffers
from .scenario import NegotiationScenario

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["ALTERNATIVES"]


def _add_value_and_cost(scenario: NegotiationScenario, _runs: "pd.DataFrame") -> float:
    """Return the highest price that is as far above the value as 0 is below the cost."""
    assert isinstance(scenario.domain, Trade)
    return sum(scenario.domain.zone)


def _has_lopsided_range(scenario: NegotiationScenario, _runs: "pd.DataFrame") -> bool:
    """Return whether the value and the cost are given, and their sum would change the price range."""
    domain = scenario.domain
    return isinstance(domain, Trade) and not domain.is_random and sum(domain.zone) != domain.ends[1]


def _has_random_limits(scenario: NegotiationScenario, _runs: "pd.DataFrame") -> bool:
    return isinstance(scenario.domain, Trade) and scenario.domain.is_random


def _has_chosen_last_mover(scenario: NegotiationScenario, runs: "pd.DataFrame") -> bool:
    """Return whether the user's deadline decides who offers last, in another game than an ultimatum."""
    if "deadline" not in runs.columns or not isinstance(scenario.procedure, AlternatingOffers):
        return False
    return scenario.deadline is not None and 1 < scenario.deadline < scenario.max_steps


def _add_round(scenario: NegotiationScenario, _runs: "pd.DataFrame") -> int:
    assert scenario.deadline is not None
    return scenario.deadline + 1


def _can_numbers_seat_traitors(scenario: NegotiationScenario) -> bool:
    """Return whether the numbers of the nodes can give the traitors one side of most links."""
    if not scenario.traitors or isinstance(scenario.placement, Random):
        return False
    return bool(describe_earlier_node(scenario))


ALTERNATIVES: tuple[Alternative[NegotiationScenario], ...] = (
    Alternative("domain", "trade", applies=lambda scenario, _: not isinstance(scenario.domain, Trade)),
    Alternative("deadline", 101, applies=lambda scenario, _: scenario.max_steps >= 101),
    Alternative("deadline", 1000, applies=lambda scenario, _: scenario.max_steps >= 1000),
    Alternative("domain.steps", 1000, applies=lambda scenario, _: isinstance(scenario.domain, Pie | Trade)),
    Alternative("domain.high", 200, applies=_has_random_limits),
    Alternative("domain.high", compute=_add_value_and_cost, rule="value+cost", applies=_has_lopsided_range),
    Alternative("conduct", "breach"),
    TRAITORS_AT_HUBS,
    declare_shuffling(_can_numbers_seat_traitors),
    Alternative(
        "deadline", compute=_add_round, rule="deadline+1", applies=_has_chosen_last_mover, replaces_typed=True
    ),
)
