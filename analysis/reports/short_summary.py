"""The summary of a sweep in few columns, for the terminal.

It has a row for each setting, and a column for each of the model's main results (its headlines), such as the efficiency
of a market. A cell has a mean and its interval, as in "0.50 (0.25 to 0.75)". Of a long table, only some rows are shown.
"""

from collections.abc import Sequence

import pandas as pd

from ...experiments.result import Result
from ...models.records import find_price_column
from ..labels import headings
from ..runs.headlines import find_headlines
from ..runs.replicates import describe_single_replicate
from ..statistics.cells import format_cells
from ..statistics.excerpts import describe_excerpt
from ..statistics.of_result import summarise_result
from .first_screen import describe_symbols
from .summary_labels import label_summary

__all__ = ["build_short_summary"]

_MAX_RESULTS = 4


def build_short_summary(result: Result) -> tuple[pd.DataFrame, str]:
    """Return the table with its cells as strings, and the notes to print below it."""
    headlines = find_headlines(result)
    names = _choose_results(headlines.names)
    table = label_summary(result, summarise_result(result, names), names)

    columns = format_cells(table, equal_decimals=True)
    texts = pd.DataFrame(dict(zip(headings(columns), columns.values(), strict=True)))
    texts.attrs["is_excerpt"] = True  # the rows are chosen, so later steps must not shorten the table again

    notes = [
        describe_single_replicate(result).replace("`", "") or "Means with 95 % intervals.",
        table.attrs.get("padding"),  # a sentence about intervals that were widened
        describe_excerpt(table, noun="settings"),
        *describe_symbols(table, equal_decimals=True),
        headlines.note,
    ]
    return texts, " ".join(filter(None, notes))


def _choose_results(names: tuple[str, ...]) -> Sequence[str]:
    """Return the first four headline results, or more in these cases.

    - An auction shows all, because the results of its two sides, `revenue` and `buyer_surplus`, come last.
    - A negotiation that has `total_gain` beside `realised_efficiency` shows five, because this pair counts as one.
    - If its only issue is not a price, such as `issue_days`, it shows six, so that the issue displaces no other result.
    - If the utilities of its two parties lead, they come in addition to the other results.
    """
    if names[:2] == ("utility", "rival_utility"):
        return (*names[:2], *_choose_results(names[2:]))

    is_auction = names[-2:] == ("revenue", "buyer_surplus")
    if is_auction:
        return names

    count = _MAX_RESULTS
    has_gain_beside_efficiency = "realised_efficiency" in names[:count] and "total_gain" in names
    if has_gain_beside_efficiency:
        count += 1
        if _has_issue_but_no_price(names[:count]):
            count += 1
    return names[:count]


def _has_issue_but_no_price(names: Sequence[str]) -> bool:
    has_issue = any(name.startswith("issue_") for name in names)
    return has_issue and not find_price_column(names)
