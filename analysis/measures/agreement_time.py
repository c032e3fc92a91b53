"""Time and messages until all honest parties agree, compared with theory."""

import numpy as np
from pandas import DataFrame, Series

from ..runs.frames import select_finished_runs
from ..runs.rebuilding import rebuild_models
from ..runs.scenarios import described
from ..runs.selections import select_honest_runs
from ..runs.stored_fields import read_field_values
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.digests import build_digest
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from ..statistics.tallies import build_duration
from ..subjects.opinions import agreement_time as predicted
from . import measure

__all__ = ["agreement_time"]


def _digest(table: DataFrame) -> DataFrame:
    """Return the times with a column for each scheme of weights, or with theory if there is only one scheme."""
    return build_digest(table, "time", "agreed", "theory", across="weights" if "weights" in table else None)


@measure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("steps", "nodes", "messages", "agreement", "seed", "replicate"),
    digest=_digest,
)
def agreement_time(runs: DataFrame) -> DataFrame:
    """Mean number of steps until all parties agree, without traitors.

    If random parties meet one after another, as many meetings as there are parties count as one step. With linear
    averaging and symmetric weights, `theory` is an upper bound for each run, which follows from the spectral rate of
    the weights. With the voter model and two opinions on a complete network, `theory` is the exact expected value.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network` and the other settings that vary. `agreed` is the share
        of runs that ended in agreement. `time` (steps) and `messages` (for each party) are means over these runs and
        the runs that hit the step limit. They are lower bounds if some runs did not agree. `theory` is a mean over all
        runs. All four have intervals. `theory` is missing if no result of theory applies.
    """
    runs = select_honest_runs(described(runs))
    by = factors(runs, "network", pooled=ATTACK_FACTORS)
    unfinished = runs["agreement"] != "held"
    is_timed = runs["agreement"] != "violated"  # other runs never agree
    meetings = Series(
        [getattr(rule, "meetings", None) or np.nan for rule in read_field_values(runs, "rule")],
        index=runs.index,
        dtype=float,
    )
    share = (meetings / runs["nodes"].astype(float)).fillna(1.0)
    messages = runs["messages"].astype(float) / runs["nodes"].astype(float)
    ended = select_finished_runs(runs)
    theory = Series([*map(predicted, rebuild_models(ended))], index=ended.index, dtype=float)
    return summarise(
        runs,
        by,
        shares={"agreed": judge_properties(runs, "agreement")},
        means={
            "time": build_duration((runs["steps"].astype(float) * share).where(is_timed), unfinished),
            "messages": build_duration(messages.where(is_timed), unfinished),
            "theory": theory.reindex(runs.index),
        },
    )
