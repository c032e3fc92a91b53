"""The summary of a sweep in few columns, for the terminal. Levels have their labels.

It has a row for each setting, and a column for each of the first *headline results*: those that matter most for the
model, such as the efficiency of a market. Of a long table, it keeps an *excerpt* of the rows.
"""

from collections.abc import Sequence

import pandas as pd

from ...experiments.result import Result
from ...models.records import find_price_column
from ..labels import headings
from ..runs.headlines import Headlines, find_headlines
from ..runs.outcomes import describe_single_replicate
from ..statistics.excerpts import describe_excerpt
from ..statistics.of_result import summarise_result
from .first_screen import describe_symbols
from .summary_labels import label_summary
from .tables import cells

__all__ = ["short_summary"]

_MAX_RESULTS = 4


def short_summary(result: Result) -> tuple[pd.DataFrame, str]:
    """Return the excerpt of the summary as texts, and the sentences that explain them."""
    headlines = find_headlines(result)
    names = _choose_results(headlines)
    table = label_summary(result, summarise_result(result, names), names)
    columns = cells(table, equal=True)
    texts = pd.DataFrame(dict(zip(headings(columns), columns.values(), strict=True)))
    texts.attrs["is_excerpt"] = True
    notes = [
        describe_single_replicate(result).replace("`", "") or "Means with 95 % intervals.",
        table.attrs.get("padding"),
        describe_excerpt(table, noun="settings"),
        *describe_symbols(table, equal=True),
        headlines.note,
    ]
    return texts, " ".join(filter(None, notes))


def _choose_results(headlines: Headlines) -> Sequence[str]:
    """Return the headline results that fit in the width of a terminal."""
    names = headlines.names[:_MAX_RESULTS]
    if "realised_efficiency" in names and "total_gain" in headlines.names:
        # these two count as one result, so there is room for another
        names = headlines.names[: _MAX_RESULTS + 1]
        if any(name.startswith("issue_") for name in names) and not find_price_column(names):
            # the column of a negotiated issue is an extra too, so that it displaces no other result
            names = headlines.names[: _MAX_RESULTS + 2]
    if headlines.names[-2:] == ("revenue", "buyer_surplus"):  # an auction shows the results of both sides
        names = headlines.names
    return names
