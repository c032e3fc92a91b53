"""Factors in a picture: the order and the words of their levels, and their places on an axis or their colours.

A factor is a parameter that varies in a sweep, and its levels are its values. The place of a level is its index.
"""

from collections.abc import Mapping, Sequence
from math import ceil
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
import seaborn as sns
from matplotlib import colormaps
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from ...experiments.result import Result
from ..styles.style import colour_map, font_size, palette
from ..vocabulary.factor_labels import factor_labels, find_level_label
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import name_levels_in_words, write_setting
from ..vocabulary.title import Title
from .scales import MAX_TICKS, Scale, needs_linear_axis, set_scale

__all__ = ["Factor", "colours"]

_MIN_TICK_GAP = 0.04  # as a share of the axis


class Factor(NamedTuple):
    """The levels of a factor in a picture, in the order in which they are shown."""

    name: str
    levels: list[Any]
    labels: list[str]
    is_numeric: bool = False  # whether all levels stand on an axis with numbers
    heading: Title = Title("")
    keys: Sequence[str] = ()  # the texts in summaries, by which a palette can also name the levels
    values: Sequence[float] = ()  # the levels on an axis with numbers; a last level None or infinity has none

    @classmethod
    def of(cls, result: Result, name: str, order: Sequence[Any] | None = None) -> Factor:
        """Return the levels that the runs have, or those in `order`. Numbers are sorted."""
        is_factor = name in result.factors
        key_by_level = factor_labels(result, name) if is_factor else {}
        words_by_level = name_levels_in_words(result, name) if is_factor else {}

        levels = result.runs[name].drop_duplicates().tolist()
        value_by_level = _read_numbers(result, name) if order is None else {}
        if order is not None:  # `order` can have levels, their keys or their words
            texts = [*words_by_level.items(), *key_by_level.items()]
            level_by_text = {text: level for level, text in texts}
            levels = [level_by_text.get(item, item) for item in order]
        elif value_by_level:
            levels.sort(key=value_by_level.__getitem__)

        values = [value_by_level.get(level, np.nan) for level in levels]
        if len(values) > 2 and values[-1] == np.inf:
            values.pop()
        if not np.isfinite(values).all():
            values = []
        is_numeric = len(values) == len(levels) and result.runs[name].dtype.kind in "iuf"
        labels = [find_level_label(level, words_by_level) for level in levels]
        keys = [find_level_label(level, key_by_level) for level in levels]
        heading = name_factor(result.runs, name)
        return cls(name, levels, labels, is_numeric, heading, keys, values)

    def places(self, frame: pd.DataFrame) -> Any:
        """Return the place of each row's level; -1 if the level is not shown."""
        # On both sides, "" stands for a missing value, so that missing values match each other.
        shown_levels = pd.Index(["" if pd.isna(level) else level for level in self.levels], dtype=object)
        column = frame[self.name].astype(object)
        row_levels = pd.Index(column.where(column.notna(), ""), dtype=object)
        return shown_levels.get_indexer(row_levels)

    def title(self, place: int) -> str:
        """Return the title of a level's panel."""
        return write_setting(self.heading, self.labels[place])

    @property
    def needed(self) -> float:
        """The width in inches that a horizontal axis needs for the names of the levels."""
        if self.values:
            return 0
        letter_width = font_size(0.06)  # 0.06 inches, or more if the user's font is larger
        longest = max(map(len, self.labels))
        return len(self.labels) * letter_width * min(longest, 10)  # at most 10 letters of a name count

    @property
    def preferred(self) -> float:
        """The width in inches at which the names of the levels need not be turned. Each can have three lines."""
        if self.values:
            return 0
        letters = max(max(len(label) / 2.5, *map(len, label.split()), 1) for label in self.labels)
        return len(self.labels) * font_size(0.06) * (letters + 2)

    def label_axis(self, ax: Axes, scale: Scale) -> NDArray[np.float64]:
        """Give a horizontal axis the scale and the ticks of the levels, and return their coordinates."""
        if not self.values:
            ax.set_xticks(range(len(self.levels)), self.labels)
            limits = (-0.5, len(self.levels) - 0.5)
            if (
                ax.get_autoscalex_on() or ax.get_xlim() != limits
            ):  # setting them is slow if many panels share them
                ax.set_xlim(limits)
            return np.arange(len(self.levels), dtype=float)

        set_scale(ax, "x", scale)
        x = np.array(self.values, dtype=float)
        has_last_level_apart = len(x) < len(self.levels)
        if has_last_level_apart:  # it stands a quarter of the axis to the right of the numbers
            transform = ax.xaxis.get_transform()
            first, last = transform.transform(x[[0, -1]])
            x = np.append(x, transform.inverted().transform(np.array([last + (last - first) / 4])))

        has_room = len(x) <= MAX_TICKS and not self._would_ticks_collide(ax)
        if has_room or has_last_level_apart or scale.name == "function":
            stride = ceil(len(x) / MAX_TICKS)
            ticked = slice((len(x) - 1) % stride, None, stride)  # the last level always has a tick
            ax.set_xticks(x[ticked], self.labels[ticked])
            ax.set_xticks([], minor=True)
        elif ax.get_xscale() == "linear":
            whole = all(isinstance(level, int) for level in self.levels)
            ax.xaxis.set_major_locator(MaxNLocator("auto", integer=whole, steps=[1, 2, 5, 10]))
        return x

    def _would_ticks_collide(self, ax: Axes) -> bool:
        """Return whether some numbers of traitors, such as 0, 1 and 50, are too close for a label at each."""
        if (
            ax.get_xscale() != "linear"
            or len(self.values) < 3
            or not needs_linear_axis(self.name, self.values)
        ):
            return False
        return bool(np.diff(self.values).min() < _MIN_TICK_GAP * np.ptp(self.values))


def _read_numbers(result: Result, name: str) -> dict[Any, float]:
    """Return the number of each level in the runs, with infinity for None. It is empty if a level is no number.

    Levels to which the user has given names do not count as numbers.
    """
    column = result.runs[name]
    if result._levels.get_names(name):
        return {}
    if column.dtype.kind in "iuf":
        return {} if column.hasnans else {level: float(level) for level in column.drop_duplicates().tolist()}

    # if None is among some numbers, the frame has them all as texts
    levels = result.factors.get(name, ())
    are_numbers = all(level is None or type(level) in (int, float) for level in levels)
    if not are_numbers:
        return {}
    return {str(level): np.inf if level is None else level for level in levels}


def colours(hue: Factor | None, options: Mapping[str, Any]) -> list[Any]:
    """Return a different colour for each level: from the options, from the palette, or else from the colour map."""
    user_palette = options.get("palette")
    usual = palette()
    if hue is None:
        return [options.get("color") or usual[0]]
    count = len(hue.levels)
    if isinstance(user_palette, Mapping):
        shades = []
        for names in zip(hue.levels, hue.keys, hue.labels, strict=True):
            known = [user_palette[name] for name in names if name in user_palette]
            shades.append(known[0] if known else None)
        if any(shade is None for shade in shades):
            raise InputError(
                f"palette={quote_value(user_palette)} needs a colour for each of {', '.join(hue.keys)}"
            )
        return shades
    if user_palette is not None:
        return list(sns.color_palette(user_palette, count))
    if count <= len(usual):
        return usual[:count]
    return list(colormaps[colour_map()](np.linspace(0, 0.9, count)))
