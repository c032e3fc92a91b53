"""The caution about double auctions that the default limit of shouts cuts short, and the columns that it needs.

Low efficiency alone does not show that the limit matters, because some strategies never agree. The traders must also
still be making deals late in a period.

Small losses, settings with dishonest traders and models that run outside a sweep get no caution. More shouts cannot
recover the part of a loss that a tax or a price control causes.
"""

from typing import TYPE_CHECKING

import numpy as np
from numpy.typing import NDArray

from ...core.cautions import Caution
from ..records import Column
from .results import OUTCOMES
from .scenario import MarketScenario
from .supply_demand import Schedules

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["SHOUT_OUTCOMES", "count_ample_shouts", "count_market_units", "list_shout_cautions"]

SHOUT_OUTCOMES: dict[str, Column] = {
    "late_surplus": Column.of_value(
        "surplus of the honoured deals that came after half of a period's `shouts`; sum over the periods; missing "
        "outside the continuous double auction",
        title="Surplus from late deals (monetary units)",
    ),
    "market_units": Column(
        "int64",
        "units",
        "units of all buyers and sellers in one period; with shocks, the greatest number",
        title="Number of units in the market",
    ),
}

_MAX_LATE_SHARE = 0.2  # of the realised surplus
_MAX_MISSED_SHARE = 0.12  # of the greatest surplus
_ALLOWANCE_FOR_CHANCE = 0.1  # is divided by the number of replicates, and added to the missed share
_SHOUTS_PER_UNIT = 50
_USUAL_PERIODS = 5
_SUMMED = ["steps", "surplus", "late_surplus", "network_surplus", "realised_loss"]
_OF_THEORY = ("equilibrium_price", "deadweight_loss", "network_surplus")


def count_market_units(schedules: Schedules) -> int:
    """Return the greatest number of units that buyers and sellers together have in a period."""
    return max(len(stage.demand) + len(stage.supply) for stage in schedules.stages)


def count_ample_shouts(units: int) -> int:
    """Return a limit of shouts that rarely ends trading early. It is at least twice the default."""
    default: int = MarketScenario.model_fields["shouts"].default
    return max(_SHOUTS_PER_UNIT * units, 2 * default)


def list_shout_cautions(runs: "pd.DataFrame", scenario_class: type[MarketScenario]) -> list[Caution]:
    """Return a caution if the default of `shouts` ends trading early in some setting in which all are honest."""
    default = MarketScenario.model_fields["shouts"].default
    is_chosen = "shouts" in runs.columns or scenario_class.model_fields["shouts"].default != default
    if is_chosen or not {*_SUMMED, "market_units", "traitor_nodes"} <= set(runs.columns):
        return []
    is_honest = runs["traitor_nodes"].to_numpy(dtype=object, na_value="") == ""
    if "conduct" in runs.columns:  # the traitors of a control run follow the rules
        is_honest |= runs["conduct"].to_numpy(dtype=object, na_value="") == "honest"
    is_judged = is_honest & runs["late_surplus"].notna().to_numpy()
    if not is_judged.any():
        return []

    factors = [name for name in runs.columns if name.partition(".")[0] in scenario_class.model_fields]
    numbers = _number_settings(runs, factors)
    _, settings = np.unique(numbers[is_judged], return_inverse=True)
    totals = {
        name: np.bincount(settings, runs[name].to_numpy(dtype=float, na_value=np.nan)[is_judged])
        for name in _SUMMED
    }
    surplus = totals["surplus"]
    greatest = surplus + totals["realised_loss"]
    missed = (totals["network_surplus"] - surplus) / np.where(greatest > 0, greatest, np.nan)
    is_late = (surplus > 0) & (totals["late_surplus"] > _MAX_LATE_SHARE * surplus)

    # A few periods count as only a part of a replicate, because one unlucky period can miss a third of the surplus.
    periods = totals["steps"]
    replicates = np.where(
        periods < _USUAL_PERIODS, np.maximum(periods, 1) / _USUAL_PERIODS, np.bincount(settings)
    )
    is_cut = is_late & (missed > _MAX_MISSED_SHARE + _ALLOWANCE_FOR_CHANCE / replicates)
    if not is_cut.any():
        return []

    units = int(runs["market_units"][is_judged][is_cut[settings]].max())
    fix = f"use shouts={count_ample_shouts(units)}"
    finding = f"the default limit of {default} shouts ended periods while traders were still making deals"
    if is_cut.sum() > 1:
        finding = f"in {is_cut.sum():,} settings, {finding}"
    elif numbers.max() > 0:
        finding = f"in one setting, {finding}"
    caution = Caution.decisive(
        "shouts",
        f"{finding}; {fix}",
        results=["honest_gain", "clearing", *(name for name in OUTCOMES if name not in _OF_THEORY)],
        caption=f"the default of {default} shouts cut trading short",
        plain="the limit on bids and asks ended some trading periods while traders were still making deals",
    )
    return [caution]


def _number_settings(runs: "pd.DataFrame", factors: list[str]) -> NDArray[np.intp]:
    """Return a number for each run, which is the same for runs with the same levels of all factors."""
    numbers = np.zeros(len(runs), dtype=np.intp)
    for name in factors:
        levels = runs[name].astype(str) if runs[name].dtype == object else runs[name]
        codes, distinct = levels.factorize(use_na_sentinel=False)
        _, numbers = np.unique(numbers * len(distinct) + codes, return_inverse=True)
    return numbers
