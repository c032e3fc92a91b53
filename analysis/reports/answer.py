"""The answer of a sweep: a line that counts the directions of a result's changes, and a table of real settings."""

from collections.abc import Sequence
from typing import Any

import numpy as np
import pandas as pd

from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ..labels import heading, number, plural, share, span
from ..runs.frames import group_numbers
from ..runs.outcomes import has_shared_seeds
from ..statistics.by_factor import drawn_factors
from ..statistics.directions import directions
from ..statistics.endings import has_converged, outcome_of, title_of
from ..statistics.excerpts import with_all_levels
from ..statistics.of_result import Pairs, list_varied_factors
from ..sweep_plots.factor_labels import run_labels, setting_name
from .first_screen import MOST_ROWS
from .plain_text import code

__all__ = ["Comparison"]

_NARROW = 3  # largest number of columns with intervals, and of levels that a line names
_COLUMNS = 6  # largest number of columns with means
_ENOUGH_REPLICATES = 6  # with fewer, a change that is the same in every replicate cannot be significant
_WAYS = {"higher": "higher", "lower": "lower", "same": "the same", "open": "undecided"}


class Comparison:
    """One result of a sweep at each setting, and its changes from the baseline. Without `pairs`, it has no changes."""

    def __init__(self, result: Result, name: str, pairs: Pairs | None) -> None:
        runs = result.runs
        outcome = outcome_of(runs, name)
        self._has_converged = has_converged(runs, outcome)
        if self._has_converged:
            outcome = outcome._replace(values=outcome.values * 0 + 0.0)
        self.name, self.title = name, title_of(name, runs)
        self._pairs = pairs
        self._is_share = outcome.is_share
        self._replicates = result.replicates
        self._has_replicates = result.replicates > 1 and not has_shared_seeds(result)
        with watch_padding() as padding:
            self._cells = directions(result, outcome, pairs)
        self._padding = padding
        factors = [factor for factor in list_varied_factors(result) if runs[factor].nunique(dropna=False) > 1]
        self._levels = run_labels(result, factors, self._cells.index.tolist())
        self._drawn = drawn_factors(result)
        self._compared = [factor for factor in factors if pairs is None or factor in pairs.factors]
        self._is_baseline = pd.Series(
            pairs is not None and pairs.is_baseline[self._cells.index], self._cells.index
        )
        self.differs = pairs is not None and bool(self._cells["way"].isin(["higher", "lower", "open"]).any())

    def line(self) -> str:
        """Return a line that counts the settings by the direction of their change. Directions never cancel."""
        cells = self._cells[self._cells["mean"].notna()]
        if cells.empty:
            return f"{self.title}: no run has a value."
        if self._has_converged:
            return f"{self.title}: 0 in every setting, apart from errors of convergence."
        if len(self._cells) == 1:
            return f"{self.title}: {self._cell(cells.iloc[0], has_interval=True)}."
        ordered = cells.sort_values(["mean", "mean_upper"])
        highest = cells.sort_values(["mean_upper", "mean"])
        ends = dict.fromkeys(map(self._mean, (ordered.iloc[0], highest.iloc[-1])))
        spread = f"{'from ' if len(ends) > 1 else ''}{' to '.join(ends)} in {plural(len(cells), 'setting')}"
        if self._pairs is None or (len(ends) == 1 and not self.differs):
            return f"{self.title}: {spread}."
        alone = len(cells[cells["way"].isna() & ~self._is_baseline[cells.index]])
        unpaired = f" No pair has values in {plural(alone, 'other setting')}." if alone else ""
        return self._changes(spread) + (unpaired if self._cells["way"].notna().any() else "")

    def _changes(self, spread: str) -> str:
        cells, baseline = self._cells.dropna(subset="way"), self._baseline()
        if not self.differs:
            pairs = "No pair with {} has values" if cells.empty else "Each paired mean is the same as with {}"
            return f"{self.title}: {spread}. {pairs.format(baseline)}."
        levels = list(cells.groupby(self._names(self._compared), sort=False))
        if len(levels) > _NARROW:
            return f"{self.title}, compared with {baseline}: {self._counts(cells, is_single=False)}."
        is_single = len(levels) == len(cells)
        parts = [(code(level), self._counts(part, is_single=is_single)) for level, part in levels]
        if len(parts) == 1:
            return f"{self.title} with {parts[0][0]}, compared with {baseline}: {parts[0][1]}."
        counts = " ".join(f"With {level}: {words}." for level, words in parts)
        return f"{self.title}, compared with {baseline}. {counts}"

    def table(self) -> tuple[pd.DataFrame, str]:
        """Return the means and changes as texts, and a title. A long table keeps the extreme values and all levels."""
        across = self._across()
        down = [factor for factor in self._levels.columns if factor not in across]
        rows = group_numbers(self._levels, down)
        columns = self._names(across) if across else pd.Series(self.title, rows.index)
        sizes = self._cells[["change", "change_upper"] if self.differs else ["mean"]].mean(axis=1)
        extremes = sizes.fillna(0).groupby(rows).agg(lambda values: max(values, key=abs))
        first = (
            rows[self._is_baseline].unique().tolist() if self._is_baseline.sum() <= columns.nunique() else []
        )
        order = extremes.drop(first).sort_values(kind="stable").index.tolist()
        table = self._levels[down].set_axis(rows)[~rows.duplicated().to_numpy()]
        if len(extremes) > MOST_ROWS:
            first = first[:1]
            chosen = table.loc[[*first, *order[: MOST_ROWS // 2 - len(first)], *order[-MOST_ROWS // 2 :]]]
            table.attrs = {"factors": [factor for factor in down if factor not in self._drawn]}
            order = with_all_levels(table, chosen).index[len(first) :].tolist()
        kept = [*first, *sorted(order)]
        has_interval = columns.nunique() <= _NARROW
        texts = {
            (rows[place], columns[place]): self._cell(self._cells.loc[place], has_interval=has_interval)
            for place in rows.index[rows.isin(kept)]
        }
        table = table.loc[kept]
        table.attrs = {"is_excerpt": True}
        table.columns = pd.Index([heading(factor) for factor in down])
        for column in dict.fromkeys([*columns[self._is_baseline], *columns]):
            name = heading(column)
            while name in table.columns:  # different names can have the same heading
                name += "′"
            table[name] = [texts.get((row, column), "not run") for row in kept]
        title = f"{self.title}: {'share of runs' if self._is_share else 'mean'} at each setting"
        interval = "95 % interval" if has_interval and self._has_intervals() else ""
        change = "" if self._pairs is None else f"change from {self._baseline()}"
        brackets = "; its ".join(filter(None, [change, interval]))
        title += f" ({brackets})." if brackets else "."
        if interval:
            title = self._padding.extend_caption(title)
        if any(text.endswith("*") for text in texts.values()):
            title += (
                " A star marks a significant change, which needs more evidence if there are more settings."
            )
        if len(kept) < len(extremes):
            extreme = "changes" if self.differs else "values"
            title += f" Of {len(extremes):,} rows, these include the lowest and the highest {extreme}."
        return table.reset_index(drop=True), title

    def _has_intervals(self) -> bool:
        if self._pairs is None:
            return bool(self._cells["mean_low"].notna().any())
        return bool((self._cells["change_low"].notna() & (self._cells["least"] == self._cells["most"])).any())

    def _across(self) -> list[str]:
        """Return the factors whose levels are the columns of the table. These are the compared ones, if they fit."""
        if self._pairs is None or not self._pairs.shared:
            return []
        shared = self._pairs.shared
        levels, others = (self._names(factors).nunique() for factors in (self._compared, shared))
        if levels <= min(max(others, _NARROW), _COLUMNS):
            return self._compared
        return shared if others <= _COLUMNS else []

    def _names(self, factors: Sequence[str]) -> "pd.Series[str]":
        """Return for each setting the text with its levels of some factors."""
        levels = self._levels[list(factors)]
        return pd.Series([setting_name(row) for row in levels.to_dict("records")], levels.index)

    def _baseline(self) -> str:
        return code(setting_name(self._levels[self._compared].iloc[self._is_baseline.argmax()].to_dict()))

    def _counts(self, cells: pd.DataFrame, *, is_single: bool) -> str:
        """Return the number of settings with each direction, with the sizes of their changes."""
        parts: list[str] = []
        for way, words in _WAYS.items():
            some = cells[cells["way"] == way]
            if some.empty:
                continue
            if not is_single:
                words += f" in {len(some):,}" if parts else f" in {plural(len(some), 'setting')}"
            if way in ("higher", "lower"):
                notes = [self._change(some["least"].min(), some["most"].max())]
                if self._has_replicates:
                    clear = int(some["is_clear"].sum())
                    if clear == len(some):
                        notes.append("significant")
                    elif clear:
                        notes.append(f"{clear:,} significant")
                    elif self._replicates < _ENOUGH_REPLICATES:
                        notes.append(f"not significant with only {self._replicates} replicates")
                    else:
                        notes.append("not significant")
                words += f" ({'; '.join(notes)})"
            parts.append(words)
        return ", ".join(parts)

    def _cell(self, cell: "pd.Series[Any]", *, has_interval: bool) -> str:
        """Return the mean of a setting, with its change in brackets."""
        if pd.isna(cell["mean"]):
            return "unfinished" if cell["mean_unfinished"] > 0 else "no value"
        text, notes = self._mean(cell), []
        if cell["counted"]:
            text += f" [{plural(int(cell['counted']), 'run')}]"
        if self._pairs is None:
            if pd.notna(cell["mean_low"]) and not cell["mean_unfinished"] > 0:
                notes.append(f"{self._number(cell['mean_low'])} to {self._number(cell['mean_high'])}")
        elif cell["way"] in ("higher", "lower"):
            notes.append(self._change(cell["least"], cell["most"]))
            if has_interval and cell["least"] == cell["most"] and pd.notna(cell["change_low"]):
                notes.append(self._change(cell["change_low"], cell["change_high"]).removesuffix(" points"))
        return f"{text} ({'; '.join(notes)}){'*' if cell.get('is_clear') else ''}" if notes else text

    def _mean(self, cell: "pd.Series[Any]") -> str:
        lower, upper = self._number(cell["mean"]), self._number(cell["mean_upper"])
        return f"≥ {lower}" if cell["mean_unfinished"] > 0 else span(lower, upper)

    def _number(self, value: float) -> str:
        return share(value) if self._is_share else number(value, short=True)

    def _change(self, least: float, most: float) -> str:
        """Return a change, or a range of changes. One end is infinite if durations are unfinished."""
        scale, unit = (100, " points") if self._is_share else (1, "")
        ends = [end for end in (least, most) if np.isfinite(end)] or [least]
        sizes = " to ".join(
            dict.fromkeys(f"{'+' if end > 0 else ''}{number(scale * end, short=True)}" for end in ends)
        )
        if len(ends) == 2:
            return sizes + unit
        return sizes + (" or higher" if most == np.inf else " or lower")
