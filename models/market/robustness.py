"""The alternatives that `Result.robustness` tries in the model `market`."""

from typing import TYPE_CHECKING

from ...agents.market.traders._reinforced import Reinforced
from ...agents.reputation.rules.accusers import Accusers
from ..deals.assumptions import declare_wider_rings
from ..declarations import Alternative
from ..parties.robustness import TRAITORS_AT_HUBS
from .idle_conducts import sells_one_lot
from .institutions import WithReserve
from .scenario import MarketScenario
from .shout_limit import count_ample_shouts

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["ALTERNATIVES"]

_SUMS_OVER_PERIODS = (
    *("honest_gain", "honest_due", "traitor_gain", "traitor_due", "revenue", "tax_revenue", "stolen"),
    *("surplus", "buyer_surplus", "seller_surplus", "network_surplus", "late_surplus"),
    *("deadweight_loss", "realised_loss", "trades", "breached", "cheated", "mishaps", "shouts_made", "steps"),
)


def _has_units(_scenario: MarketScenario, runs: "pd.DataFrame") -> bool:
    """Return whether the size of the market is known. Failed runs and early releases did not record it."""
    return "market_units" in runs.columns and bool(runs["market_units"].notna().any())


def _count_shouts(_scenario: MarketScenario, runs: "pd.DataFrame") -> int:
    return count_ample_shouts(int(runs["market_units"].max()))


def _has_memory(scenario: MarketScenario, _runs: "pd.DataFrame") -> bool:
    """Return whether traders learn from quotes, from their profits or from a reputation system."""
    has_learners = any(trader.learns or isinstance(trader, Reinforced) for trader in scenario.used_strategies)
    return has_learners or scenario.remembers


def _has_accusers(scenario: MarketScenario, _runs: "pd.DataFrame") -> bool:
    return isinstance(scenario.reputation, Accusers)


def _is_one_sided(scenario: MarketScenario, _runs: "pd.DataFrame") -> bool:
    return isinstance(scenario.institution, WithReserve)


ALTERNATIVES: tuple[Alternative[MarketScenario], ...] = (
    Alternative("shouts", compute=_count_shouts, rule="max(400, 50*market_units)", applies=_has_units),
    Alternative("periods", 20, applies=_has_memory, sums=_SUMS_OVER_PERIODS),
    Alternative("tick", 0.001),
    Alternative("trader", "shaded", applies=lambda scenario, runs: not _is_one_sided(scenario, runs)),
    Alternative("trader", "equilibrium", applies=_is_one_sided),
    Alternative("reputation.q", 1, applies=_has_accusers),
    Alternative("reputation.record", False, applies=_has_accusers),
    Alternative("conduct", "breach"),
    Alternative("placement", "buyer"),
    TRAITORS_AT_HUBS,
    *declare_wider_rings(unless=sells_one_lot),  # for a single unit, a second bid would undo the ring
)
