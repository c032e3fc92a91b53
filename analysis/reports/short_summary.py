"""The summary of a sweep in few columns, for the terminal, notebooks and papers."""

from collections.abc import Sequence

import pandas as pd

from ...experiments.result import Result
from ..drawing.labels import heading
from ..pictures.factor_labels import factor_labels
from ..runs.headlines import headlines
from ..statistics.endings import GAPS, title_of
from ..statistics.of_result import summary_of, varied
from .tables import cells

__all__ = ["for_readers", "labelled", "short_summary"]

_ROWS = 12
_RESULTS = 4


def labelled(result: Result, table: pd.DataFrame) -> pd.DataFrame:
    """Return a table in which the levels that are texts have the same labels as in figures."""
    texts = [
        each
        for each in result.factors
        if each in table.columns and not pd.api.types.is_numeric_dtype(table[each])
    ]
    return table.assign(
        **{each: table[each].map(factor_labels(result, each)).fillna(table[each]) for each in texts}
    )


def for_readers(result: Result, table: pd.DataFrame, names: Sequence[str]) -> pd.DataFrame:
    """Return a summary with titles and complete levels, and without counts that are all 0."""
    table = labelled(result, table)
    needless = [*([] if varied(result) else ["model"]), *([] if table["failed"].any() else ["failed"])]
    titles = {name: title_of(name, [*result.runs.columns]) for name in names}
    # two names can have the same title, such as "Gini" and "gini"
    titles = {name: title for name, title in titles.items() if title not in table.columns}
    titles = titles if len(set(titles.values())) == len(titles) else {}
    ends = ("", "_low", "_high", *(f"_{gap}" for gap in GAPS))
    return table.drop(columns=needless).rename(
        columns={f"{name}{end}": f"{title}{end}" for name, title in titles.items() for end in ends}
    )


def short_summary(result: Result) -> tuple[pd.DataFrame, str]:
    """Return the first rows of the summary as texts, and the sentences that explain them."""
    shown = headlines(result)
    names = shown.names[:_RESULTS]
    table = for_readers(result, summary_of(result, names), names)
    texts = pd.DataFrame(
        {heading(str(name)): each for name, each in cells(table.head(_ROWS), equal=True).items()}
    )
    remarks = [
        "Means with 95 % intervals.",
        f"These are the first {_ROWS} of {len(table):,} settings." if len(table) > _ROWS else "",
        "≥ marks a lower bound." if any("≥" in cell for cell in texts.to_numpy().flat) else "",
        shown.remark,
    ]
    return texts, " ".join(filter(None, remarks))
