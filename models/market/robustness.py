"""The alternatives that `Result.robustness` tries in the model `market`."""

lazy import pandas as pd

from ...agents.market.traders._reinforced import Reinforced
from ...agents.market.traders.equilibrium import Equilibrium
from ...agents.reputation.rules.accusers import Accusers
from ..deals.assumptions import declare_wider_rings
from ..declarations import Alternative
from ..parties.robustness import TRAITORS_AT_HUBS
from .idle_conducts import sells_one_lot
from .institutions import WithReserve
from .scenario import MarketScenario

__all__ = ["ALTERNATIVES"]

_SUMS_OVER_PERIODS = (
    *("honest_gain", "honest_due", "traitor_gain", "traitor_due", "revenue", "tax_revenue", "stolen"),
    *("surplus", "buyer_surplus", "seller_surplus", "network_surplus", "late_surplus"),
    *("deadweight_loss", "realised_loss", "trades", "breached", "cheated", "mishaps", "shouts_made", "steps"),
)


def _has_memory(scenario: MarketScenario, _runs: pd.DataFrame) -> bool:
    """Return whether traders learn from quotes, from their profits or from a reputation system."""
    has_learners = any(trader.learns or isinstance(trader, Reinforced) for trader in scenario.used_strategies)
    return has_learners or scenario.remembers


def _has_accusers(scenario: MarketScenario, _runs: pd.DataFrame) -> bool:
    return isinstance(scenario.reputation, Accusers)


def _suits_shading(scenario: MarketScenario, _runs: pd.DataFrame) -> bool:
    """Return whether the market has two sides, and its strategy is not given by auction theory."""
    return not isinstance(scenario.institution, WithReserve) and not isinstance(scenario.trader, Equilibrium)


ALTERNATIVES: tuple[Alternative[MarketScenario], ...] = (
    Alternative("shouts", compute=lambda scenario, runs: 4 * scenario.shout_limit, rule="4*shouts"),
    Alternative("periods", 20, applies=_has_memory, sums=_SUMS_OVER_PERIODS),
    Alternative("tick", 0.001),
    Alternative("trader", "shaded", applies=_suits_shading),
    Alternative("reputation.q", 1, applies=_has_accusers),
    Alternative("reputation.record", False, applies=_has_accusers),
    Alternative("conduct", "breach"),
    Alternative("placement", "buyer"),
    TRAITORS_AT_HUBS,
    *declare_wider_rings(unless=sells_one_lot),  # for a single unit, a second bid would undo the ring
)
