"""Gode and Sunder's markets, simulated and compared with the tables of their paper."""

from math import inf, nan
from typing import Final, NamedTuple

import numpy as np
from pandas import DataFrame, Series

from ...agents.market.traders.zero_intelligence import ZeroIntelligence
from ...core.errors import InputError
from ...models.deals.deal import Ending
from ...models.market.institutions.continuous_double_auction import ContinuousDoubleAuction
from ...models.market.valuations.gode_sunder import GodeSunder
from ..runs.frames import select_finished_runs
from ..runs.rebuilding import repeat_run
from ..runs.scenarios import described
from ..runs.selections import select_honest_runs
from ..runs.stored_fields import read_field_values
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..subjects.market import forecast
from . import measure
lazy from ...models.catalogue.market import Market

__all__ = ["gode_sunder"]


class _PaperValues(NamedTuple):
    """Efficiency, dispersion of profits and slope for one market, from tables 2, 3 and 1 of the paper."""

    efficiency: float
    dispersion: float
    slope: float = nan


# A key has the number of the market, and whether the zero-intelligence traders are constrained.
_PAPER_VALUES: Final[dict[tuple[int, bool | None], _PaperValues]] = {
    (1, True): _PaperValues(99.9, 28.53, -0.64),
    (2, True): _PaperValues(99.2, 49.81, -0.61),
    (3, True): _PaperValues(99.0, 15.90, -1.23),
    (4, True): _PaperValues(98.2, 60.47, -3.59),
    (5, True): _PaperValues(97.1, 19.07, -0.83),
    (1, False): _PaperValues(90.0, 225.48),
    (2, False): _PaperValues(90.0, 253.12),
    (3, False): _PaperValues(76.7, 90.54),
    (4, False): _PaperValues(48.8, 363.80),
    (5, False): _PaperValues(86.0, 156.28),
}
_UNKNOWN: Final = _PaperValues(nan, nan)
_MAX_REPEATED_RUNS: Final = 10  # runs of each row of the table that are simulated again for `slope`


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return efficiency and dispersion. The rows for which the paper has values come first."""
    paper_rows_first = table.sort_values("efficiency_paper", key=Series.isna, kind="stable")
    shown = drop_intervals(paper_rows_first, "dispersion")
    return build_digest(
        shown, "efficiency", "efficiency_paper", "dispersion", "dispersion_paper", keep="trader"
    )


@measure(
    features=("deals",),
    theory=("market",),
    needs=("valuation", "efficiency", "profit_dispersion", "seed", "replicate"),
    digest=_build_main_table,
)
def gode_sunder(runs: DataFrame) -> DataFrame:
    """Efficiency in percent and dispersion of profits, next to the values in the paper of Gode and Sunder.

    `efficiency_theory` is the theoretical efficiency, or missing if it is unknown. It assumes that unconstrained
    traders trade every unit. `slope` is the mean change of the distance between price and equilibrium price for each
    further deal in a period. It is computed from at most ten runs, and is negative if prices approach the equilibrium
    within a period. `slope` is computed for all zero-intelligence traders, but Gode and Sunder's paper has it only for
    constrained traders, which never make a loss.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `market`, `trader` and the other settings that vary. `efficiency`
        and `dispersion` are means with intervals. Columns that end with `_paper` have the paper's values, and are empty
        for other institutions than the paper's continuous double auction.

    Raises
    ------
    InputError
        If there is no run without traitors in any of the paper's five markets.

    Notes
    -----
    The paper [1]_ has values for zero-intelligence traders. It does not define the regression for `slope` completely.
    Here, the distance is the root mean square over all deals with the same number in their period, in all periods of
    the first ten runs. The measure simulates these runs again to get their deals.

    The paper shows supply and demand only in figures. For markets 1 to 4, the values used here were read from these
    figures by other authors. For market 5, they are reconstructed.

    References
    ----------
    .. [1] D. K. Gode, S. Sunder, "Allocative efficiency of markets with zero-intelligence traders: market as a partial
           substitute for individual rationality", Journal of Political Economy 101 (1993) 119-137, doi:10.1086/261868.
    """
    runs = select_paper_markets(runs)
    # These settings identify a row of the table. The traitors' settings do not, because these runs have no traitors.
    by = factors(runs, "market", "trader", named=["valuation"], pooled=ATTACK_FACTORS)
    table = summarise(
        runs,
        by,
        means={"efficiency": "efficiency", "dispersion": runs["profit_dispersion"]},
        ranges={"efficiency": (-inf, 1), "dispersion": (0, inf)},
    )
    table[["efficiency", "efficiency_low", "efficiency_high"]] *= 100  # the paper gives percentages
    table = table.sort_values(["trader", "market"], kind="stable", ignore_index=True)

    finished = select_finished_runs(runs)
    slopes = []
    theory_efficiencies = []
    paper_values = []
    for row, market in zip(table.index, table["market"], strict=True):
        # The merge keeps the runs that have the settings of this row.
        row_settings = table.loc[[row], by]
        runs_of_row = finished.merge(row_settings).head(_MAX_REPEATED_RUNS)
        theory_efficiencies.append(100 * _predict_efficiency(runs_of_row))

        constrained = _is_constrained(runs_of_row)  # None unless the traders have zero intelligence
        published = _PAPER_VALUES.get((market, constrained), _UNKNOWN)
        paper_values.append(published if _has_rules_of_paper(runs_of_row) else _UNKNOWN)
        slopes.append(nan if constrained is None else _fit_slope(runs_of_row))

    table = table.assign(slope=slopes, efficiency_theory=theory_efficiencies)
    for name in _PaperValues._fields:
        table[f"{name}_paper"] = [getattr(values, name) for values in paper_values]
    return table


def select_paper_markets(runs: DataFrame) -> DataFrame:
    """Return the runs without traitors in the markets of the paper, with their number in the column `market`."""
    runs = select_honest_runs(described(runs))
    market_numbers = [
        valuation.market if isinstance(valuation, GodeSunder) else nan
        for valuation in read_field_values(runs, "valuation")
    ]
    markets = Series(market_numbers, index=runs.index, dtype=float)
    is_paper_market = markets.notna()
    runs = runs[is_paper_market].assign(market=markets[is_paper_market].astype(int))
    if runs.empty:
        raise InputError(
            "the measure gode-sunder needs runs of the paper's markets without traitors, but there are none",
            "sweep valuation='gode-sunder(market=1)' and traitors=0",
        )
    return runs


def _predict_efficiency(runs: DataFrame) -> float:
    """Return the theoretical efficiency of the first run, as a share; NaN if there is no run."""
    if not len(runs):
        return nan
    prediction = forecast.of(runs.head(1)).iloc[0]
    return float(prediction.efficiency)


def _is_constrained(runs: DataFrame) -> bool | None:
    """Return whether the traders of these runs are constrained; None if they are not zero-intelligence traders."""
    traders = read_field_values(runs.head(1), "trader")  # empty if there are no runs
    if traders and isinstance(traders[0], ZeroIntelligence):
        return traders[0].constrained
    return None


def _has_rules_of_paper(runs: DataFrame) -> bool:
    """Return whether these runs have the institution of the paper, without interventions and mixed traders."""

    def read_setting(name: str) -> object:
        return read_field_values(runs.head(1), name)[0]

    if runs.empty or read_setting("institution") != ContinuousDoubleAuction():
        return False
    has_price_limit = read_setting("ceiling") is not None or read_setting("floor") is not None
    has_intervention = has_price_limit or bool(read_setting("tax"))
    # The settings `mix` and `traders` give some parties other strategies. The text "{}" means that one is empty.
    has_one_strategy = str(read_setting("mix")) == "{}" and str(read_setting("traders")) == "{}"
    return has_one_strategy and not has_intervention


def _fit_slope(runs: DataFrame) -> float:
    """Return the slope of the regression of the price distance (root mean square) on the number of the deal."""
    # the squared distances from the equilibrium price, by the number of the deal in its period
    squares: dict[int, list[float]] = {}
    for row in runs.to_dict("records"):
        model: Market
        with repeat_run(row) as model:
            model.run()
        for period in range(1, model.clock + 1):
            honoured = [deal for deal in model.period(period) if deal.ending != Ending.BREACHED]
            for deal_number, deal in enumerate(honoured, 1):
                distance = deal.outcome - model.equilibrium.price  # the outcome of a deal is its price
                squares.setdefault(deal_number, []).append(distance**2)

    if len(squares) < 2:
        return nan
    deal_numbers = sorted(squares)
    distances = np.sqrt([np.mean(squares[deal_number]) for deal_number in deal_numbers])
    slope, _ = np.polyfit(deal_numbers, distances, 1)
    return float(slope)
