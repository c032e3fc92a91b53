"""The disagreement that a bias leaves under each controller, compared with theory.

**Measures.** The table has the final disagreement, its theoretical value, and how far the mean opinion is from its
initial value.
**Input columns.** `controller`, `kind`, `agreement`, `final_disagreement`, `mean_error`, `drift`, `seed` and
`replicate`.
"""

import numpy as np
from pandas import DataFrame, Series

from ..drawing.labels import level_labels, number
from ..runs.frames import finished
from ..runs.rebuilding import rebuilt
from ..runs.scenarios import described
from ..statistics.endings import held
from ..statistics.summary import factors, row_name, summarise
from ..subjects.regulation import final_disagreement
from . import measure

__all__ = ["bias"]


def _answer(table: DataFrame) -> str:
    ended = table[table["runs"] > 0]
    names = level_labels(ended["controller"])
    rows = [
        f"{row_name(table, row, names[row['controller']], but=['controller'])} {number(row['final_disagreement'])}"
        for row in ended.to_dict("records")
    ]
    known = ended[np.isfinite(ended["theory"])]
    apart = float((known["final_disagreement"] - known["theory"]).abs().max())
    text = f"Final disagreement: {'; '.join(rows[:_MOST])}."
    if known.empty:
        return text
    return f"{text} The greatest difference from theory is {number(apart)}."


_MOST = 12  # largest number of settings that the text names


@measure(
    theory=("integral-action",),
    needs=(
        "controller",
        "kind",
        "agreement",
        "final_disagreement",
        "mean_error",
        "drift",
        "seed",
        "replicate",
    ),
    answer=_answer,
)
def bias(runs: DataFrame) -> DataFrame:
    """Disagreement and wrong mean opinions that a bias leaves, by controller and kind of bias.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `controller`, `kind` and the other settings that vary. `runs` is
        the number of finished runs, and `failed` the number of all others. `agreed` is the share of runs that ended
        with an agreement. `final_disagreement`, `mean_error` (final minus initial mean opinion) and `drift` (change of
        the mean opinion in the last step) are means. All four have intervals. `theory` is the mean theoretical
        disagreement; it is infinite if the disagreement grows forever, and missing if it is unknown.
    """
    runs = described(runs)
    by = factors(runs, "controller", "kind")
    ended = finished(runs)
    expected = Series([*map(final_disagreement, rebuilt(ended))], index=ended.index, dtype=float)
    table = summarise(
        runs,
        by,
        shares={"agreed": held(runs, "agreement")},
        means=["final_disagreement", "mean_error", "drift"],
    )
    groups = [runs[each] for each in by]
    theory = expected.reindex(runs.index).groupby(groups, sort=False, dropna=False).mean()
    return table.assign(theory=theory.to_numpy())
