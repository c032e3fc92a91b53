"""The mean of one outcome at each setting of a sweep, and its change from the baseline.

Take a sweep with 0, 1 and 2 traitors on two networks. It has six settings, and the two without traitors are the
baseline. Every other run is paired with the baseline run that has the same network and random numbers. The change of a
setting is the mean difference within its pairs.

`answer` puts these numbers into words, and `comparison_table` into a table.
"""

from collections.abc import Sequence

import numpy as np
import pandas as pd

from ...core.frame_types import AnySeries, TextSeries
from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...models.records import has_traitors
from ..labels import number, share, span
from ..runs.replicates import has_shared_seeds
from ..statistics.by_factor import list_drawn_factors
from ..statistics.cells import round_to_intervals, round_to_margin
from ..statistics.directions import compute_directions
from ..statistics.endings import has_converged, read_outcome
from ..statistics.pairs import Pairs, list_varied_factors
from ..vocabulary.factor_labels import run_labels, setting_name
from ..vocabulary.level_phrases import write_setting_phrase
from ..vocabulary.results import name_result
from .column_words import attach_words

__all__ = ["Comparison"]

# the columns of `compute_directions` that have other names in `Comparison.settings`
_COLUMN_NAMES = {
    "counted": "runs_if_incomplete",
    "least": "min_change",
    "most": "max_change",
    "way": "direction",
    "is_clear": "is_significant",
}


class Comparison:
    """The means and changes of the outcome `name`. Without `pairs`, there is no baseline, so there are only means.

    Attributes
    ----------
    settings
        One row for each setting. If runs ended before their outcome was known, a mean or a change is a range of
        possible values. Otherwise, both ends of this range are equal. The main columns are:

        - `mean` and `mean_upper`: the range of the mean.
        - `min_change` and `max_change`: the range of the change.
        - `mean_low`, `mean_high`, `change_low` and `change_high`: the 95 % confidence intervals.
        - `mean_unfinished`: the number of durations that had not ended. They make the mean a lower bound.
        - `runs_if_incomplete`: the number of runs in the mean if some were left out, and otherwise 0.
        - `direction`: "higher", "lower", "same", or "open" if the range leaves it open. It is missing without a pair.
        - `is_significant`: whether the change is significant.
    levels
        The same rows, with the label of each factor's level. Its `attrs` have the words of `attach_words`.
    is_baseline
        For each row, whether it belongs to the baseline.
    compared_factors
        The factors in which the two runs of a pair can differ, such as `traitors`.
    sampled_factors
        The factors of a sampled design that have too many levels for a table to list.
    has_converged
        Whether the model stops within a tolerance, and the outcome is nearly 0 in all runs.
    is_own_change
        Whether the outcome is a change of gains and the baseline has no traitors, so that each mean equals its change.
    differs
        Whether any setting differs from its baseline, or may do so.
    """

    def __init__(self, result: Result, name: str, pairs: Pairs | None) -> None:
        runs = result.runs
        outcome = read_outcome(runs, name)
        self.has_converged = has_converged(runs, outcome)
        if self.has_converged:  # the values are only the tiny errors that remain, so they count as 0
            zeros = outcome.values.abs() * 0.0  # missing values stay missing
            outcome = outcome._replace(values=zeros)

        self._result = result
        self.name = name
        title = name_result(runs, name)
        self.title = title.words if outcome.is_share else str(title)  # shares are shown as percentages
        self.pairs = pairs
        self.is_share = outcome.is_share
        self.replicates = result.replicates
        self.has_independent_replicates = result.replicates > 1 and not has_shared_seeds(result)
        with watch_padding() as padding:
            settings = compute_directions(result, outcome, pairs).rename(columns=_COLUMN_NAMES)
        self.settings = _round_numbers(settings)
        self.interval_note = padding.note  # empty unless intervals were widened to allow for rare outcomes

        factors = [factor for factor in list_varied_factors(result) if runs[factor].nunique(dropna=False) > 1]
        first_runs = self.settings.index  # the position of each setting's first run
        labels = run_labels(result, factors, first_runs.tolist())
        self.levels = attach_words(result, labels, {factor: factor for factor in factors}, results={})
        self.sampled_factors = list_drawn_factors(result)
        if pairs is None:
            self.compared_factors = factors
            self.is_baseline = pd.Series(False, first_runs)
            self.is_own_change = False
            self.differs = False
        else:
            self.compared_factors = [factor for factor in factors if factor in pairs.factors]
            self.is_baseline = pd.Series(pairs.is_baseline[first_runs], first_runs)
            self.is_own_change = name in list_changes(runs) and not has_traitors(runs[pairs.is_baseline])
            self.differs = bool(self.settings["direction"].isin(["higher", "lower", "open"]).any())

    def name_settings(self, factors: Sequence[str]) -> TextSeries:
        """Return each setting's levels of some factors, such as "network = ring, traitors = 2"."""
        levels = self.levels[list(factors)]
        return pd.Series([setting_name(row) for row in levels.to_dict("records")], levels.index)

    @property
    def shared_factors(self) -> list[str]:
        """The varied factors whose levels are the same in the two runs of a pair."""
        return [factor for factor in self.levels.columns if factor not in self.compared_factors]

    def describe_level(self, setting: int, factors: Sequence[str] = ()) -> str:
        """Return a setting's levels of some factors, or else of the compared ones, such as "with 2 traitors"."""
        levels = {
            factor: self._result.runs[factor].iloc[setting] for factor in factors or self.compared_factors
        }
        return write_setting_phrase(self._result, levels)

    def name_baseline(self) -> str:
        """Return the baseline in words, such as "the runs without traitors"."""
        first_baseline = self.settings.index[self.is_baseline][0]
        return f"the runs {self.describe_level(first_baseline)}"

    def format_number(self, value: float) -> str:
        """Return a value of the outcome, as a percentage if it is a share of runs."""
        return share(value) if self.is_share else number(value, short=True)

    def format_mean(self, setting: AnySeries) -> str:
        """Return the mean in a row of `settings`, such as "3", the range "3–5" or the lower bound "≥ 3"."""
        lower = self.format_number(setting["mean"])
        if setting["mean_unfinished"] > 0:
            return f"≥ {lower}"
        return span(lower, self.format_number(setting["mean_upper"]))

    def format_change(self, low: float, high: float, share_unit: str = " points") -> str:
        """Return a range of changes, such as "+2", "+2 to +5", or "+2 or higher" if `high` is infinite."""
        unit = share_unit if self.is_share else ""
        if not (np.isfinite(low) and np.isfinite(high)):
            bound = self._format_with_sign(high if np.isfinite(high) else low) + unit
            return f"{bound} or higher" if high == np.inf else f"{bound} or lower"

        first = self._format_with_sign(low)
        last = self._format_with_sign(high)
        text = first if first == last else f"{first} to {last}"
        return text + unit

    def _format_with_sign(self, change: float) -> str:
        scale = 100 if self.is_share else 1  # shares change by percentage points
        sign = "+" if change > 0 else ""
        return sign + number(scale * change, short=True)


def _round_numbers(settings: pd.DataFrame) -> pd.DataFrame:
    """Return the means and changes with the digits that their intervals support. No change becomes 0."""
    rounded = round_to_intervals(settings)
    if "change_low" not in settings:
        return rounded
    margins = (settings["change_high"] - settings["change_low"]) / 2
    for column in ("min_change", "max_change"):
        pairs = zip(settings[column], margins, strict=True)
        rounded[column] = [
            round_to_margin(change, margin) or float(f"{change:.1g}") for change, margin in pairs
        ]
    return rounded
