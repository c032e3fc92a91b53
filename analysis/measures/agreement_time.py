"""Time and messages until all honest parties agree, compared with theory.

**Measures.** The measure uses runs without traitors. The time is the number of steps. If random parties meet one after
another, as many meetings as there are parties count as one step.
**Input columns.** `traitors`, `rule`, `network`, `weights`, `steps`, `nodes`, `messages`, `agreement`, `seed`,
`replicate`.
"""

import numpy as np
from pandas import DataFrame, Series

from ..drawing.labels import number
from ..runs.frames import finished
from ..runs.rebuilding import rebuilt
from ..runs.scenarios import described, values, without_traitors
from ..runs.verdicts import ATTACK
from ..statistics.endings import held
from ..statistics.summary import factors, row_name, summarise
from ..statistics.tallies import duration, mean_in_words, tally
from ..subjects.opinions import agreement_time as predicted
from . import measure

__all__ = ["agreement_time"]


def _answer(table: DataFrame) -> str:
    text = f"Without traitors, the parties agreed in {tally(table, 'agreed')}."
    known = table.dropna(subset="time")
    if known.empty:
        return text
    times = "; ".join(
        (row_name(known, row) or "mean")
        + f" {mean_in_words(row, 'time')}"
        + ("" if np.isnan(row["theory"]) else f" (theory: {number(row['theory'])})")
        for row in known.to_dict("records")
    )
    return f"{text} Mean number of steps until agreement: {times}."


@measure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("steps", "nodes", "messages", "agreement", "seed", "replicate"),
    answer=_answer,
)
def agreement_time(runs: DataFrame) -> DataFrame:
    """Time, and messages for each party, until all parties agree without traitors, and theory where it is known.

    If random parties meet one after another, as many meetings as there are parties count as one step. With linear
    averaging and symmetric weights, `theory` is an upper bound for each run, which follows from the spectral rate of
    the weights. With the voter model and two opinions on a complete network, it is the exact expected value.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network` and the other settings that vary. `runs` is the number
        of finished runs, and `failed` the number of all others. `agreed` is the share of runs that ended in agreement.
        `time` (steps) and `messages` (for each party) are means over these runs and the runs that were cut. They are
        lower bounds if some runs did not agree. `theory` is a mean over all runs. All four have intervals.
        `theory` is missing if no result of theory applies.
    """
    runs = without_traitors(described(runs))
    by = factors(runs, "network", pooled=ATTACK)
    unfinished = runs["agreement"] != "held"
    is_timed = runs["agreement"] != "violated"  # other runs never agree
    meetings = Series(
        [getattr(rule, "meetings", None) or np.nan for rule in values(runs, "rule")],
        index=runs.index,
        dtype=float,
    )
    share = (meetings / runs["nodes"].astype(float)).fillna(1.0)
    messages = runs["messages"].astype(float) / runs["nodes"].astype(float)
    ended = finished(runs)
    theory = Series([*map(predicted, rebuilt(ended))], index=ended.index, dtype=float)
    return summarise(
        runs,
        by,
        shares={"agreed": held(runs, "agreement")},
        means={
            "time": duration((runs["steps"].astype(float) * share).where(is_timed), unfinished),
            "messages": duration(messages.where(is_timed), unfinished),
            "theory": theory.reindex(runs.index),
        },
    )
