"""The most profitable false cost claim of a generating unit, and its effect on the total cost."""

from collections.abc import Iterator
from math import nan
from statistics import fmean
from typing import Any

from pandas import DataFrame

from ...agents.conducts.misreport import Misreport
from ...core.errors import InputError
from ...experiments.frames.controls import honest_gains
from ..runs.frames import select_finished_runs
from ..runs.rebuilding import rebuild_models
from ..runs.scenarios import described
from ..runs.stored_fields import read_field_values
from ..statistics.digests import build_digest
from ..statistics.endings import is_cut
from ..statistics.summary import factors
from ..theory.dispatch import lie
from . import measure
lazy from ...models.catalogue.dispatch import Dispatch

__all__ = ["best_lies"]

_NEEDS = ("traitor_gain", "traitor_due", "excess_cost")
_MEANS = ["traitor_gain", "truth", "excess_cost"]


def _build_main_table(table: DataFrame) -> DataFrame:
    # The parties stop as soon as they almost agree, which leaves small errors. Rounding hides them.
    shown = table.round({"more": 6, "excess_cost": 6})
    return build_digest(shown, "factor", "gain", "truth", "more", "excess_cost")


@measure(features=("deals",), needs=("traitors", "conduct", *_NEEDS), digest=_build_main_table)
def best_lies(runs: DataFrame) -> DataFrame:
    """Most profitable multiple of the true costs that a unit can claim if all others are honest, by payment rule.

    `factor` is the most profitable of the tested multiples. `truth` is the gain of the unit if it does not lie. This is
    its gain in the control run, or its theoretical gain if the sweep has no control runs. `more` is the additional gain
    from the lie, as a share of `truth`. It is negative if the unit loses by each tested lie. `excess_cost` is the total
    cost above the minimum, as a share of the minimum. `theory` is the gain of the lying unit if the dispatch is optimal
    for the claimed costs.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `payment`, `placement` (the unit that lies) and the other settings
        that vary. `runs` is the number of finished runs, and `failed` the number of all others. Both are totals over
        all multiples. `factor` is the best multiple. `gain`, `truth` and `excess_cost` are means over the runs with
        this multiple. `more` is the relative difference between `gain` and `truth`. `theory` is the theoretical gain.

    Raises
    ------
    InputError
        If there is no run in which exactly one unit misreports its costs.
    """
    runs = described(runs)
    conducts = read_field_values(runs, "conduct")
    multiples = [conduct.factor if isinstance(conduct, Misreport) else nan for conduct in conducts]
    runs = runs.assign(factor=multiples, truth=honest_gains(runs))
    runs = runs[(runs["traitors"] == 1) & runs["factor"].notna()]
    if runs.empty:
        raise InputError(
            "measure best-lies needs runs in which one unit misreports its costs, but there are none",
            "sweep traitors=1 with conduct='misreport(factor=...)'",
        )

    by = factors(runs, "payment", "placement", pooled=["conduct"])
    is_run_cut = is_cut(runs)  # stopped by a limit of steps or events
    rows = []
    for levels, group in runs.groupby(by, sort=False, dropna=False):
        finished = select_finished_runs(group)
        row: dict[str, Any] = {
            **dict(zip(by, levels, strict=True)),
            "runs": len(finished),
            "failed": len(group) - len(finished),
        }
        if is_run_cut.any():
            row["cut"] = int(is_run_cut[group.index].sum())
        if len(finished):
            row.update(_find_best_lie(finished))
        rows.append(row)
    return DataFrame(rows)


def _find_best_lie(runs: DataFrame) -> dict[str, float]:
    """Return the best multiple for a unit, with its gains and its excess cost."""
    means = runs.groupby("factor")[_MEANS].mean()
    best_row = int(means["traitor_gain"].to_numpy().argmax())
    factor = float(means.index[best_row])
    gain, truth, excess_cost = means.iloc[best_row]  # in the order of `_MEANS`

    models: Iterator[Dispatch] = rebuild_models(runs[runs["factor"] == factor])
    theoretical_gains = []
    for model in models:
        liar = int(model.traitors[0])
        theoretical_gains.append(lie(model.units, liar, factor, model.scenario.payment).gain)
    return {
        "factor": factor,
        "gain": gain,
        "truth": truth,
        "more": gain / truth - 1 if truth else nan,
        "excess_cost": excess_cost,
        "theory": fmean(theoretical_gains),
    }
