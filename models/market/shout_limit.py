"""The caution about double auctions that the default limit of shouts cuts short, and the columns that it needs.

Low efficiency alone does not show that the limit matters, because some strategies never agree. The traders must also
still be making deals late in a period.
"""

from typing import TYPE_CHECKING

from ...core.cautions import Caution, CautionKind
from ..records import Column
from .results import OUTCOMES
from .scenario import MarketScenario
from .supply_demand import Schedules

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["SHOUT_OUTCOMES", "count_market_units", "list_shout_cautions"]

SHOUT_OUTCOMES: dict[str, Column] = {
    "late_surplus": Column(
        "float64",
        "value",
        "surplus of the honoured deals that came after half of a period's `shouts`; sum over the periods; missing "
        "outside the continuous double auction",
    ),
    "market_units": Column(
        "int64", "units", "units of all buyers and sellers in one period; with shocks, the greatest number"
    ),
}

_MAX_LATE_SHARE = 0.2  # of the realised surplus
_MAX_MISSED_SHARE = 0.12  # of the greatest surplus
_ALLOWANCE_FOR_CHANCE = 0.1  # is divided by the number of replicates, and added to the missed share
_SHOUTS_PER_UNIT = 50
_SURPLUSES = ["surplus", "late_surplus", "network_surplus", "realised_loss"]
_OF_THEORY = ("equilibrium_price", "deadweight_loss", "network_surplus")


def count_market_units(schedules: Schedules) -> int:
    """Return the greatest number of units that buyers and sellers together have in a period."""
    return max(len(stage.demand) + len(stage.supply) for stage in schedules.stages)


def list_shout_cautions(runs: "pd.DataFrame", scenario_class: type[MarketScenario]) -> list[Caution]:
    """Return a caution if the default of `shouts` ends trading early in some setting without traitors."""
    default = MarketScenario.model_fields["shouts"].default
    is_chosen = "shouts" in runs.columns or scenario_class.model_fields["shouts"].default != default
    if is_chosen or not {*_SURPLUSES, "market_units", "traitor_nodes"} <= set(runs.columns):
        return []
    has_traitors = runs["traitor_nodes"].astype("string").fillna("").ne("")
    judged = runs[runs["late_surplus"].notna() & ~has_traitors]
    if judged.empty:
        return []

    factors = [name for name in runs.columns if name.partition(".")[0] in scenario_class.model_fields]
    levels = [judged[name].astype(str) for name in factors]
    settings = judged.groupby(levels or (lambda _run: 0), dropna=False)
    totals = settings[_SURPLUSES].sum()
    greatest = totals["surplus"] + totals["realised_loss"]
    missed = (totals["network_surplus"] - totals["surplus"]) / greatest.where(greatest > 0)
    late = totals["late_surplus"] / totals["surplus"].where(totals["surplus"] > 0)
    is_cut = (late > _MAX_LATE_SHARE) & (missed > _MAX_MISSED_SHARE + _ALLOWANCE_FOR_CHANCE / settings.size())
    if not is_cut.any():
        return []

    units = int(settings["market_units"].max()[is_cut].max())
    fix = f"use shouts={max(_SHOUTS_PER_UNIT * units, 2 * default)}"
    finding = f"the default limit of {default} shouts ended periods while traders were still making deals"
    loss = f"{100 * missed[is_cut].max():.0f} % of the possible surplus was not realised"
    if is_cut.sum() > 1:
        loss = f"in {is_cut.sum():,} settings, up to {loss}"
    elif len(totals) > 1 or len(judged) < len(runs):
        loss = f"in one setting, {loss}"
    caution = Caution(
        f"{finding}, and {loss}; {fix}",
        CautionKind.DECISIVE_SETTING,
        subject="shouts",
        results=["honest_gain", "clearing", *(name for name in OUTCOMES if name not in _OF_THEORY)],
        caption=f"the default of {default} shouts cut trading short; {fix}",
    )
    return [caution]
