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
    """Return the first four headline results. Auctions and some negotiations need more."""
    utilities = ("utility", "rival_utility")
    if names[:2] == utilities:  # they do not count towards the limit
        return (*utilities, *_choose_results(names[2:]))

    is_auction = names[-2:] == ("revenue", "buyer_surplus")
    if is_auction:  # the results of its two sides come last, and must not be cut off
        return names

    has_gain_beside_efficiency = "realised_efficiency" in names[:_MAX_RESULTS] and "total_gain" in names
    if not has_gain_beside_efficiency:
        return names[:_MAX_RESULTS]

    count = _MAX_RESULTS + 1  # the gain and the efficiency count as one result
    if _has_issue_but_no_price(names[:count]):
        count += 1  # an issue such as `issue_days` must not displace another result
    return names[:count]


def _has_issue_but_no_price(names: Sequence[str]) -> bool:
    has_issue = any(name.startswith("issue_") for name in names)
    return has_issue and not find_price_column(names)
