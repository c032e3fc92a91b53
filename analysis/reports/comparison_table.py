"""A table with the mean of one outcome at each setting of a sweep, and its change from the baseline.

For example::

    Network  Traitors: 0  Traitors: 1
    Ring     50           55 (+5; +3 to +7)*
    Star     48           49 (+1; -1 to +3)

Each cell is one setting, that is, one combination of levels. The brackets have the change and its 95 % interval, and a
star marks a significant change. Here, `traitors` is the compared factor, whereas `network` is shared by a setting and
its baseline. If runs ended before their outcome was known, a mean or a change is a range of possible values.

The numbers come from `Comparison.settings`, which has these columns for each setting:

- `mean` to `mean_upper`, and `min_change` to `max_change`: the ranges of possible values. Usually, both ends are equal.
- `mean_low` to `mean_high`, and `change_low` to `change_high`: the 95 % intervals.
- `mean_unfinished`: the number of runs in which a duration had not ended. They make the mean a lower bound.

`Comparison.pairs` matches each run with its baseline run, and is None if there is no baseline.
"""

from typing import Any, NamedTuple

import pandas as pd

from ...core.frame_types import AnySeries, IntSeries, TextSeries
from ..labels import heading, plural
from ..runs.frames import number_groups
from ..statistics.excerpts import add_missing_levels
from ..vocabulary.levels import write_setting
from ..vocabulary.title import Title
from .comparison import Comparison
from .first_screen import MAX_ROWS

__all__ = ["STARS", "TitledTable", "format_cell", "tabulate_comparison"]

STARS = "A star marks a significant change, which needs more evidence if there are more settings."

_MAX_COLUMNS = 6  # largest number of columns with means
_MAX_COLUMNS_WITH_INTERVALS = 3


class TitledTable(NamedTuple):
    """A table of strings, and a title that explains them."""

    table: pd.DataFrame
    title: str


class _Layout(NamedTuple):
    """The place of each setting in the table."""

    row_of_setting: IntSeries
    column_of_setting: TextSeries
    heading_of_column: dict[str, str]
    row_labels: pd.DataFrame  # the levels at the beginning of each row, indexed by its number


def tabulate_comparison(comparison: Comparison) -> TitledTable:
    """Return the table of a comparison. A long table keeps the extreme values, and a row for every level."""
    layout = _lay_out_settings(comparison)
    shown_rows = _choose_rows(comparison, layout)
    is_shown = layout.row_of_setting.isin(shown_rows)
    shown_settings = [setting for _, setting in comparison.settings[is_shown].iterrows()]
    shows_interval = layout.column_of_setting.nunique() <= _MAX_COLUMNS_WITH_INTERVALS

    cells = {
        setting.name: format_cell(comparison, setting, shows_interval=shows_interval)
        for setting in shown_settings
    }
    table = _arrange_cells(cells, layout, shown_rows, comparison)
    table.attrs["is_excerpt"] = True  # the report must not shorten it again
    table.attrs["symbols"] = [symbol for symbol in "–≥" if symbol in "".join(cells.values())]

    title = _explain_cells(comparison, shows_interval=shows_interval)
    if any(map(_has_star, shown_settings)):
        title += f" {STARS}"
    if len(shown_rows) < len(layout.row_labels):
        extreme = "changes" if comparison.differs else "values"
        title += f" Of {len(layout.row_labels):,} rows, these include the lowest and the highest {extreme}."
    return TitledTable(table, title)


def _lay_out_settings(comparison: Comparison) -> _Layout:
    column_factors = _choose_column_factors(comparison)
    if column_factors:
        column_of_setting = comparison.name_settings(column_factors)
        headings = _write_settings(comparison.levels, column_factors)
    else:  # a single column, which is named after the outcome
        column_of_setting = pd.Series(comparison.title, comparison.levels.index)
        headings = column_of_setting.tolist()

    row_factors = [factor for factor in comparison.levels.columns if factor not in column_factors]
    row_of_setting = number_groups(comparison.levels, row_factors)
    is_first_in_row = ~row_of_setting.duplicated().to_numpy()
    row_labels = comparison.levels[row_factors].set_axis(row_of_setting)[is_first_in_row]

    # a shortened table keeps every level of these factors; randomly sampled factors have too many
    listed_factors = [factor for factor in row_factors if factor not in comparison.sampled_factors]
    row_labels.attrs = {"factors": listed_factors}
    return _Layout(
        row_of_setting, column_of_setting, dict(zip(column_of_setting, headings, strict=True)), row_labels
    )


def _write_settings(levels: pd.DataFrame, factors: list[str]) -> list[str]:
    """Return each setting's levels of some factors in words, such as "Network: Ring, Traitors: 2"."""
    titles, words = levels.attrs["headings"], levels.attrs["levels"]
    return [
        ", ".join(
            write_setting(Title(titles[name]), words[name].get(label, label)) for name, label in row.items()
        )
        for row in levels[factors].to_dict("records")
    ]


def _choose_column_factors(comparison: Comparison) -> list[str]:
    """Return the factors whose levels are the columns.

    These are the compared factors, such as `traitors`, if they leave room for intervals. Otherwise, they are the
    compared or the shared factors, whichever need fewer columns. If neither fit, each setting gets its own row.
    """
    if comparison.pairs is None or not comparison.pairs.shared:
        return []
    shared_factors = comparison.pairs.shared
    compared_count = comparison.name_settings(comparison.compared_factors).nunique()
    shared_count = comparison.name_settings(shared_factors).nunique()

    if compared_count <= _MAX_COLUMNS_WITH_INTERVALS:
        return comparison.compared_factors
    if min(compared_count, shared_count) > _MAX_COLUMNS:
        return []
    return comparison.compared_factors if compared_count <= shared_count else shared_factors


def _choose_rows(comparison: Comparison, layout: _Layout) -> list[int]:
    """Return the numbers of the rows to show. A small baseline comes first, and the other rows keep their order."""
    # a large baseline, such as a whole column, can have a cell in every row, and would leave no rows to choose from
    is_baseline_small = comparison.is_baseline.sum() <= layout.column_of_setting.nunique()
    top_rows: list[int] = []
    if is_baseline_small:
        top_rows = layout.row_of_setting[comparison.is_baseline].unique().tolist()

    ranked_rows = [row for row in _rank_rows(comparison, layout) if row not in top_rows]
    if len(layout.row_labels) <= MAX_ROWS:
        return [*top_rows, *sorted(ranked_rows)]
    # a shortened table reserves only one row for the baseline
    return _shorten_rows(layout.row_labels, top_rows[:1], ranked_rows)


def _shorten_rows(row_labels: pd.DataFrame, top_rows: list[int], ranked_rows: list[int]) -> list[int]:
    """Keep the top rows and both ends of the ranking, `MAX_ROWS` in all. Then add rows for any missing levels."""
    lowest = ranked_rows[: MAX_ROWS // 2 - len(top_rows)]
    highest = ranked_rows[-MAX_ROWS // 2 :]
    kept = add_missing_levels(row_labels, row_labels.loc[[*top_rows, *lowest, *highest]])
    other_rows = [row for row in kept.index if row not in top_rows]
    return [*top_rows, *sorted(other_rows)]


def _rank_rows(comparison: Comparison, layout: _Layout) -> list[int]:
    """Return the numbers of the rows, sorted by their most extreme change, or by their mean if nothing changes."""
    if comparison.differs:
        # inconclusive runs turn the mean change into a range, whose middle is ranked
        values = comparison.settings[["change", "change_upper"]].mean(axis=1)
    else:
        values = comparison.settings["mean"]

    values_by_row = values.fillna(0).groupby(layout.row_of_setting)
    farthest_from_zero = values_by_row.agg(lambda row_values: max(row_values, key=abs))
    ranked_rows: list[int] = farthest_from_zero.sort_values(kind="stable").index.tolist()
    if values.isna().all():
        return ranked_rows

    # A row with -9 and +22 ranks as +22. If -9 is the lowest value of all, this row must still come first.
    rows_with_lowest = set(layout.row_of_setting[values == values.min()])
    rows_with_highest = set(layout.row_of_setting[values == values.max()])
    first = next(row for row in ranked_rows if row in rows_with_lowest)
    last = next(row for row in reversed(ranked_rows) if row in rows_with_highest)
    middle = [row for row in ranked_rows if row not in (first, last)]
    return [first, *middle] if first == last else [first, *middle, last]


def _arrange_cells(
    cell_of_setting: dict[Any, str], layout: _Layout, rows: list[int], comparison: Comparison
) -> pd.DataFrame:
    """Return a table with the labels of each row, followed by its cells. The baseline's columns come first."""
    cell_at = {
        (layout.row_of_setting[setting], layout.column_of_setting[setting]): cell
        for setting, cell in cell_of_setting.items()
    }
    table = layout.row_labels.loc[rows].reset_index(drop=True)
    table.columns = pd.Index([heading(factor) for factor in table.columns])
    table.attrs = {
        key: {heading(factor): words for factor, words in comparison.levels.attrs[key].items()}
        for key in ("headings", "levels")
    }

    baseline_columns = layout.column_of_setting[comparison.is_baseline]
    for column in dict.fromkeys([*baseline_columns, *layout.column_of_setting]):
        name = heading(column)
        while name in table.columns:  # different names can have the same heading
            name += "′"
        table[name] = [cell_at.get((row, column), "not run") for row in rows]
        table.attrs["headings"][name] = layout.heading_of_column[column]
    return table


def format_cell(comparison: Comparison, setting: AnySeries, *, shows_interval: bool) -> str:
    """Return the mean of a setting, with its change or its interval in brackets.

    - "55 (+5; +3 to +7)*": a significant change and its interval.
    - "55 (+5)": a change whose interval is missing or not shown.
    - "50": the baseline, or a setting that is neither higher nor lower.
    - "50 (48 to 52)": the interval of the mean, if the sweep has no baseline.
    - "-5 (-7 to -3)*": a result that is itself the change from the baseline, and its interval.
    - "50 [8 runs]": a mean that leaves out runs without a value.
    """
    is_unfinished = setting["mean_unfinished"] > 0
    if pd.isna(setting["mean"]):
        return "unfinished" if is_unfinished else "no value"

    text = comparison.format_mean(setting)
    if setting["runs_if_incomplete"]:  # the number of runs in the mean, or 0 if none were left out
        text += f" [{plural(int(setting['runs_if_incomplete']), 'run')}]"

    if _has_changed(setting):
        details = []
        if not comparison.is_own_change:
            details.append(comparison.format_change(setting["min_change"], setting["max_change"]))
        if shows_interval and _has_change_interval(setting):
            details.append(
                comparison.format_change(setting["change_low"], setting["change_high"], share_unit="")
            )
        if details:
            text += f" ({'; '.join(details)})"
    elif comparison.pairs is None and pd.notna(setting["mean_low"]) and not is_unfinished:
        low = comparison.format_number(setting["mean_low"])
        high = comparison.format_number(setting["mean_high"])
        text += f" ({low} to {high})"
    return f"{text}*" if _has_star(setting) else text


def _has_changed(setting: AnySeries) -> bool:
    return setting.get("direction") in ("higher", "lower")  # without a baseline, there is no such column


def _has_change_interval(setting: AnySeries) -> bool:
    """Return whether a change has an interval to show. A range of changes, such as "+2 to +5", has none."""
    is_exact = setting["min_change"] == setting["max_change"]
    return bool(is_exact and pd.notna(setting["change_low"]))


def _has_star(setting: AnySeries) -> bool:
    return bool(_has_changed(setting) and pd.notna(setting["mean"]) and setting["is_significant"])


def _explain_cells(comparison: Comparison, *, shows_interval: bool) -> str:
    """Return a sentence that says what the numbers and brackets of the table are."""
    statistic = "share of runs" if comparison.is_share else "mean"
    subject = f"{comparison.title}: {statistic} at each setting"
    shows_change = comparison.pairs is not None and not comparison.is_own_change
    change = f"change from {comparison.name_baseline()}" if shows_change else ""
    if shows_interval and _has_intervals(comparison):
        brackets = f"{change}; its 95 % interval" if change else "95 % interval"
        return f"{subject} ({brackets}). {comparison.interval_note}".strip()
    return f"{subject} ({change})." if change else f"{subject}."


def _has_intervals(comparison: Comparison) -> bool:
    settings = comparison.settings
    if comparison.pairs is None:
        return bool(settings["mean_low"].notna().any())
    return any(_has_change_interval(setting) for _, setting in settings.iterrows())
