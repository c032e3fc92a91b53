"""The disagreement that a bias leaves under each controller, compared with theory."""

from pandas import DataFrame, Series

from ..runs.frames import select_finished_runs
from ..runs.rebuilding import rebuild_models
from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from ..subjects.regulation import final_disagreement
from . import measure

__all__ = ["bias"]

_MEANS = ("final_disagreement", "mean_error", "drift")


@measure(
    theory=("integral-action",),
    needs=("controller", "kind", "agreement", *_MEANS, "seed", "replicate"),
    digest=lambda table: build_digest(table, "final_disagreement", across="kind"),
)
def bias(runs: DataFrame) -> DataFrame:
    """Mean disagreement at the end of a run, by controller and kind of bias.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `controller`, `kind` and the other settings that vary. `agreed` is
        the share of runs that ended with an agreement. `final_disagreement`, `mean_error` (final minus initial mean
        opinion) and `drift` (change of the mean opinion in the last step) are means. All four have intervals. `theory`
        is the mean theoretical disagreement; it is infinite if the disagreement grows forever, and missing if it is
        unknown.
    """
    runs = described(runs)
    by = factors(runs, "controller", "kind")
    finished = select_finished_runs(runs)
    predictions = [final_disagreement(model) for model in rebuild_models(finished)]
    theory_by_run = Series(predictions, index=finished.index, dtype=float)
    table = summarise(runs, by, shares={"agreed": judge_properties(runs, "agreement")}, means=_MEANS)

    groups = [runs[name] for name in by]
    theory = theory_by_run.reindex(runs.index).groupby(groups, sort=False, dropna=False).mean()
    return table.assign(theory=theory.to_numpy())
