"""The summary of a sweep in few columns, for the terminal.

It has a row for each setting, and a column for each of the model's main results (its headlines), such as the efficiency
of a market. A cell has a mean and its interval, as in "0.50 (0.25 to 0.75)". Of a long table, only some rows are shown.
"""

import pandas as pd

from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.populations import describe_coverage
from ...experiments.result import Result
from ..labels import headings
from ..runs.cautions import format_caution
from ..runs.headlines import find_frame_headlines, find_headlines
from ..runs.missing_runs import describe_missing_runs
from ..runs.replicates import describe_single_replicate
from ..runs.traitor_effects import (
    explain_changes,
    list_main_changes,
    list_needed_role_changes,
    list_role_changes,
)
from ..statistics.cells import format_cells
from ..statistics.excerpts import describe_excerpt
from ..statistics.misleading_means import describe_misleading_means
from ..statistics.missing_values import describe_missing_values
from ..statistics.of_result import summarise_result
from ..statistics.result_cautions import list_result_cautions
from .first_screen import describe_symbols
from .summary_labels import label_summary

__all__ = ["build_short_summary"]


def build_short_summary(result: Result) -> tuple[pd.DataFrame, str]:
    """Return the table with its cells as strings, and the notes to print below it."""
    headlines = find_headlines(result)
    names = list(dict.fromkeys([headlines.names[0], *_list_shown_results(result)]))
    table = label_summary(result, summarise_result(result, names), names)

    cells_by_column = format_cells(table, equal_decimals=True)  # also chooses the rows of a long table
    titles = headings(cells_by_column)
    texts = pd.DataFrame(dict(zip(titles, cells_by_column.values(), strict=True)))
    texts.attrs["is_excerpt"] = True  # the rows are chosen, so later steps must not shorten the table again

    why_no_intervals = describe_single_replicate(result).replace("`", "")  # a terminal shows no Markdown
    notes = [
        why_no_intervals or "Means with 95 % intervals.",
        table.attrs.get("padding"),  # a sentence about intervals that were widened
        describe_excerpt(table, noun="settings"),
        *describe_symbols(table, equal_decimals=True),
        explain_changes(result.runs, names),
        *describe_misleading_means(result.runs, names),
        *describe_missing_values(result.runs, names),
        *describe_coverage(result, names),
        describe_missing_runs(result),
        headlines.note,
        *map(format_caution, list_result_cautions(result, names)),
    ]
    return texts, " ".join(filter(None, notes))


def _list_shown_results(result: Result) -> list[str]:
    """Return the headlines that get a column.

    The changes that replace gains always do. Those of the roles do if a gain of a side would otherwise stand alone.
    """
    role_changes = list_role_changes(result.runs)
    names = find_frame_headlines(result).names
    others = tuple(name for name in names if name not in role_changes)
    chosen = {*find_result_rules(result.runs).choose_short_headlines(others), *list_main_changes(result.runs)}
    chosen.update(list_needed_role_changes(result.runs, chosen))
    return [name for name in names if name in chosen]
