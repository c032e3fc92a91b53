"""The answer of a sweep: a line that counts the directions of a result's changes, and a table of real settings.

Take a sweep with 0, 1 and 2 traitors on two networks. It has six *settings*, which are combinations of levels. Those
without traitors are the *baseline*. Every other run forms a *pair* with the baseline run that has the same network and
random numbers, and their difference is a *change*. Here, `traitors` is the *compared* factor, and `network` is
*shared*. The line then says, for example, that the price is "higher in 2 settings" with one traitor.

Some runs end before their result is known. A mean or a change is then a range of possible values, which is not a
confidence interval.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np
import pandas as pd

from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ..labels import heading, number, plural, share, span
from ..runs.frames import group_numbers
from ..runs.outcomes import has_shared_seeds
from ..statistics.by_factor import list_drawn_factors
from ..statistics.directions import compute_directions
from ..statistics.endings import find_result_title, has_converged, read_outcome
from ..statistics.excerpts import add_missing_levels
from ..statistics.of_result import Pairs, list_varied_factors
from ..sweep_plots.factor_labels import run_labels, setting_name
from .first_screen import MOST_ROWS
from .plain_text import code

__all__ = ["Comparison"]

_MAX_COLUMNS_WITH_INTERVALS = 3
_MAX_NAMED_LEVELS = 3  # largest number of compared levels that get their own sentence
_MAX_COLUMNS = 6  # largest number of columns with means
_ENOUGH_REPLICATES = 6  # with fewer, a change that is the same in every replicate cannot be significant
_DIRECTION_WORDS = {"higher": "higher", "lower": "lower", "same": "the same", "open": "undecided"}


class Comparison:
    """One result of a sweep at each setting, and its changes from the baseline. Without `pairs`, it has no changes.

    A *cell* is the row of `accord.analysis.statistics.directions` for one setting. It has these fields:

    - `mean` and `mean_upper`: the range of the mean. They are equal if all results are known.
    - `least` and `most`: the range of the change.
    - `mean_low`, `mean_high`, `change_low` and `change_high`: the 95 % intervals.
    - `mean_unfinished`: positive if durations had not ended, so that the mean is a lower bound.
    - `counted`: the number of runs in the mean if some were left out, and otherwise 0.
    - `way`: "higher", "lower", "same", or "open" if the range has no direction. It is missing without a pair.
    - `is_clear`: whether the change is significant.
    """

    def __init__(self, result: Result, name: str, pairs: Pairs | None) -> None:
        runs = result.runs
        outcome = read_outcome(runs, name)
        self._has_converged = has_converged(runs, outcome)
        if self._has_converged:  # the values are only errors of convergence, so they count as 0
            outcome = outcome._replace(values=outcome.values * 0 + 0.0)  # keeps NaN, and avoids -0.0

        self.name = name
        self.title = find_result_title(name, runs)
        self._pairs = pairs
        self._is_share = outcome.is_share
        self._replicates = result.replicates
        self._has_replicates = result.replicates > 1 and not has_shared_seeds(result)
        with watch_padding() as padding:
            self._cells = compute_directions(result, outcome, pairs)
        self._padding = padding  # knows whether intervals were widened, which the caption must say

        factors = [factor for factor in list_varied_factors(result) if runs[factor].nunique(dropna=False) > 1]
        self._levels = run_labels(result, factors, self._cells.index.tolist())
        self._sampled_factors = list_drawn_factors(result)
        self._compared = [factor for factor in factors if pairs is None or factor in pairs.factors]
        self._is_baseline = pd.Series(
            pairs is not None and pairs.is_baseline[self._cells.index], self._cells.index
        )
        self.differs = pairs is not None and bool(self._cells["way"].isin(["higher", "lower", "open"]).any())

    def line(self) -> str:
        """Return a line that counts the settings by the direction of their change, rather than averaging them."""
        cells = self._cells[self._cells["mean"].notna()]
        if cells.empty:
            return f"{self.title}: no run has a value."
        if self._has_converged:
            return f"{self.title}: 0 in every setting, apart from errors of convergence."
        if len(self._cells) == 1:
            return f"{self.title}: {self._format_cell(cells.iloc[0], has_interval=True)}."

        lowest = self._format_mean(cells.sort_values(["mean", "mean_upper"]).iloc[0])
        highest = self._format_mean(cells.sort_values(["mean_upper", "mean"]).iloc[-1])
        means = lowest if lowest == highest else f"from {lowest} to {highest}"
        range_of_means = f"{means} in {plural(len(cells), 'setting')}"
        if self._pairs is None or (lowest == highest and not self.differs):
            return f"{self.title}: {range_of_means}."

        line = self._describe_changes(range_of_means)
        unpaired = cells[cells["way"].isna() & ~self._is_baseline[cells.index]]
        if len(unpaired) and self._cells["way"].notna().any():
            line += f" No pair has values in {plural(len(unpaired), 'other setting')}."
        return line

    def _describe_changes(self, range_of_means: str) -> str:
        """Return the line about the changes. If there are none, it has the `range_of_means`."""
        cells = self._cells.dropna(subset="way")
        baseline = self._name_baseline()
        if cells.empty:
            return f"{self.title}: {range_of_means}. No pair with {baseline} has values."
        if not self.differs:
            return f"{self.title}: {range_of_means}. Each paired mean is the same as with {baseline}."

        # a few compared levels get a sentence each, and many are counted together
        levels = list(cells.groupby(self._name_settings(self._compared), sort=False))
        if len(levels) > _MAX_NAMED_LEVELS:
            return f"{self.title}, compared with {baseline}: {self._count_directions(cells, is_one_setting=False)}."
        is_one_setting = len(levels) == len(cells)
        parts = [
            (code(level), self._count_directions(part, is_one_setting=is_one_setting))
            for level, part in levels
        ]
        if len(parts) == 1:
            name, words = parts[0]
            return f"{self.title} with {name}, compared with {baseline}: {words}."
        counts = " ".join(f"With {level}: {words}." for level, words in parts)
        return f"{self.title}, compared with {baseline}. {counts}"

    def table(self) -> tuple[pd.DataFrame, str]:
        """Return the means and changes as texts, and a title. A long table keeps the extreme values and all levels."""
        # `rows` and `columns` give the row number and the column name of each setting
        column_factors = self._choose_column_factors()
        row_factors = [factor for factor in self._levels.columns if factor not in column_factors]
        rows = group_numbers(self._levels, row_factors)
        columns = self._name_settings(column_factors) if column_factors else pd.Series(self.title, rows.index)
        row_levels = self._levels[row_factors].set_axis(rows)[~rows.duplicated().to_numpy()]
        row_levels.attrs = {
            "factors": [factor for factor in row_factors if factor not in self._sampled_factors]
        }
        shown_rows = self._choose_rows(rows, row_levels, columns.nunique())

        has_interval = columns.nunique() <= _MAX_COLUMNS_WITH_INTERVALS
        cells = {
            (rows[setting], columns[setting]): self._cells.loc[setting]
            for setting in rows.index[rows.isin(shown_rows)]
        }
        texts = {
            position: self._format_cell(cell, has_interval=has_interval) for position, cell in cells.items()
        }

        table = self._arrange_texts(texts, row_levels.loc[shown_rows], columns)

        title = self._describe_table(has_interval=has_interval)
        if any(self._has_star(cell) for cell in cells.values()):
            title += (
                " A star marks a significant change, which needs more evidence if there are more settings."
            )
        if len(shown_rows) < len(row_levels):
            extreme = "changes" if self.differs else "values"
            title += f" Of {len(row_levels):,} rows, these include the lowest and the highest {extreme}."
        return table.reset_index(drop=True), title

    def _arrange_texts(
        self, texts: dict[tuple[Any, Any], str], row_levels: pd.DataFrame, columns: "pd.Series[str]"
    ) -> pd.DataFrame:
        """Return a table with the levels of each row, followed by its texts. The baseline's columns come first."""
        table = row_levels.copy()
        table.attrs = {"is_excerpt": True}
        table.columns = pd.Index([heading(factor) for factor in row_levels.columns])
        for column in dict.fromkeys([*columns[self._is_baseline], *columns]):
            name = heading(column)
            while name in table.columns:  # different names can have the same heading
                name += "′"
            table[name] = [texts.get((row, column), "not run") for row in row_levels.index]
        return table

    def _choose_rows(self, rows: "pd.Series[int]", row_levels: pd.DataFrame, column_count: int) -> list[int]:
        """Return the numbers of the rows to show. `rows` has the row of each setting."""
        baseline: list[int] = []
        if self._is_baseline.sum() <= column_count:  # a baseline that fits in one row comes first
            baseline = rows[self._is_baseline].unique().tolist()

        # rank the other rows by their most extreme cell, so that a long table can keep both ends
        range_ends = ["change", "change_upper"] if self.differs else ["mean"]
        midpoints = self._cells[range_ends].mean(axis=1)
        extremes = midpoints.fillna(0).groupby(rows).agg(lambda values: max(values, key=abs))
        others = extremes.drop(baseline).sort_values(kind="stable").index.tolist()
        if len(row_levels) > MOST_ROWS:
            baseline = baseline[:1]
            lowest = others[: MOST_ROWS // 2 - len(baseline)]
            highest = others[-MOST_ROWS // 2 :]
            chosen = add_missing_levels(row_levels, row_levels.loc[[*baseline, *lowest, *highest]])
            others = chosen.index[len(baseline) :].tolist()
        return [*baseline, *sorted(others)]

    def _describe_table(self, *, has_interval: bool) -> str:
        """Return a sentence that says what the numbers and brackets of the table are."""
        title = f"{self.title}: {'share of runs' if self._is_share else 'mean'} at each setting"
        interval = "95 % interval" if has_interval and self._has_intervals() else ""
        change = "" if self._pairs is None else f"change from {self._name_baseline()}"
        brackets = "; its ".join(filter(None, [change, interval]))
        title += f" ({brackets})." if brackets else "."
        if interval:
            title = self._padding.extend_caption(title)
        return title

    def _has_star(self, cell: "pd.Series[Any]") -> bool:
        """Return whether a cell shows a significant change."""
        if self._pairs is None or pd.isna(cell["mean"]):
            return False
        return cell["way"] in ("higher", "lower") and bool(cell["is_clear"])

    def _has_intervals(self) -> bool:
        if self._pairs is None:
            return bool(self._cells["mean_low"].notna().any())
        is_exact = self._cells["least"] == self._cells["most"]
        has_interval = self._cells["change_low"].notna()
        return bool((has_interval & is_exact).any())

    def _choose_column_factors(self) -> list[str]:
        """Return the factors whose levels are the columns of the table. These are the compared ones, if they fit."""
        if self._pairs is None or not self._pairs.shared:
            return []
        shared = self._pairs.shared
        compared_count = self._name_settings(self._compared).nunique()
        shared_count = self._name_settings(shared).nunique()
        is_compact = compared_count <= _MAX_COLUMNS_WITH_INTERVALS or compared_count <= shared_count
        if is_compact and compared_count <= _MAX_COLUMNS:
            return self._compared
        return shared if shared_count <= _MAX_COLUMNS else []

    def _name_settings(self, factors: Sequence[str]) -> "pd.Series[str]":
        """Return for each setting the text with its levels of some factors."""
        levels = self._levels[list(factors)]
        return pd.Series([setting_name(row) for row in levels.to_dict("records")], levels.index)

    def _name_baseline(self) -> str:
        first_baseline = self._is_baseline.argmax()
        levels = self._levels[self._compared].iloc[first_baseline]
        return code(setting_name(levels.to_dict()))

    def _count_directions(self, cells: pd.DataFrame, *, is_one_setting: bool) -> str:
        """Return the number of settings with each direction, with the sizes of their changes."""
        parts: list[str] = []
        for way, words in _DIRECTION_WORDS.items():
            matching = cells[cells["way"] == way]
            if matching.empty:
                continue
            if not is_one_setting:
                words += f" in {len(matching):,}" if parts else f" in {plural(len(matching), 'setting')}"
            if way in ("higher", "lower"):
                notes = [self._format_change(matching["least"].min(), matching["most"].max())]
                if self._has_replicates:
                    notes.append(self._describe_significance(matching))
                words += f" ({'; '.join(notes)})"
            parts.append(words)
        return ", ".join(parts)

    def _describe_significance(self, cells: pd.DataFrame) -> str:
        significant = int(cells["is_clear"].sum())
        if significant == len(cells):
            return "significant"
        if significant:
            return f"{significant:,} significant"
        if self._replicates < _ENOUGH_REPLICATES:
            return f"not significant with only {self._replicates} replicates"
        return "not significant"

    def _format_cell(self, cell: "pd.Series[Any]", *, has_interval: bool) -> str:
        """Return the mean of a setting, with its change in brackets."""
        if pd.isna(cell["mean"]):
            return "unfinished" if cell["mean_unfinished"] > 0 else "no value"

        text = self._format_mean(cell)
        if cell["counted"]:
            text += f" [{plural(int(cell['counted']), 'run')}]"
        notes = self._list_bracket_texts(cell, has_interval=has_interval)
        if notes:
            text += f" ({'; '.join(notes)})"
        return f"{text}*" if self._has_star(cell) else text

    def _list_bracket_texts(self, cell: "pd.Series[Any]", *, has_interval: bool) -> list[str]:
        """Return the change and its interval. Without a baseline, return the interval of the mean."""
        notes = []
        if self._pairs is None:
            if pd.notna(cell["mean_low"]) and not cell["mean_unfinished"] > 0:
                notes.append(
                    f"{self._format_number(cell['mean_low'])} to {self._format_number(cell['mean_high'])}"
                )
        elif cell["way"] in ("higher", "lower"):
            notes.append(self._format_change(cell["least"], cell["most"]))
            if has_interval and cell["least"] == cell["most"] and pd.notna(cell["change_low"]):
                notes.append(self._format_change(cell["change_low"], cell["change_high"], has_unit=False))
        return notes

    def _format_mean(self, cell: "pd.Series[Any]") -> str:
        lower, upper = self._format_number(cell["mean"]), self._format_number(cell["mean_upper"])
        return f"≥ {lower}" if cell["mean_unfinished"] > 0 else span(lower, upper)

    def _format_number(self, value: float) -> str:
        return share(value) if self._is_share else number(value, short=True)

    def _format_change(self, least: float, most: float, *, has_unit: bool = True) -> str:
        """Return a change, or a range of changes. One end is infinite if durations are unfinished."""
        scale = 100 if self._is_share else 1
        unit = " points" if self._is_share and has_unit else ""  # percentage points
        ends = [end for end in (least, most) if np.isfinite(end)] or [least]
        sizes = " to ".join(
            dict.fromkeys(f"{'+' if end > 0 else ''}{number(scale * end, short=True)}" for end in ends)
        )
        if len(ends) == 2:
            return sizes + unit
        return sizes + (" or higher" if most == np.inf else " or lower")
