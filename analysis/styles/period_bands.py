"""Period bands: the mean of a quantity over the runs of markets in each period, with a band for most runs."""

from typing import Any, Final

from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame, isna

from ..vocabulary.factors import name_factor
from ..vocabulary.levels import write_setting
from ..vocabulary.results import name_time
from ..vocabulary.text_forms import level_labels
from .levels import draw_points
from .style import colour_of

__all__ = ["LINES", "period_bands"]

LINES: Final = ("trader", "sellers", "mix", "mix_side", "traders", "ceiling", "floor", "tax")
"""The settings of a market whose levels have their own lines."""
_COLOUR_COUNT: Final = 6  # the seventh colour is grey, which marks the equilibrium


def _name_level(steps: DataFrame, factor: str, level: Any) -> str:
    words = "None" if isna(level) else level_labels(steps[factor].dropna())[level]
    return write_setting(name_factor(steps, factor), words)


def period_bands(steps: DataFrame, shown: str, ax: Axes) -> list[tuple[str, DataFrame]]:
    """Draw the mean of the column `shown`, and a band from its 5th to its 95th percentile, for each level of `LINES`.

    Return the colour and the rows of each line.
    """
    steps = steps[steps["step"] > 0]
    setting_columns = [name for name in LINES if name in steps.columns]
    varied = [name for name in setting_columns if steps[name].nunique(dropna=False) > 1]
    # Each group is a pair of the levels and their rows. If no setting varies, all rows form one group.
    groups = steps.groupby(varied, sort=False, dropna=False, observed=True) if varied else [((), steps)]

    lines = []
    for index, (levels, rows) in enumerate(groups):
        colour = colour_of(index % _COLOUR_COUNT)
        settings = (_name_level(steps, name, level) for name, level in zip(varied, levels, strict=True))
        label = ", ".join(settings) or "Mean of the runs"
        values = rows[shown].astype(float).groupby(rows["step"])
        mean = values.mean()
        draw_points(ax, mean.index, mean, index, label, line_width=1.2, color=colour, markersize=3)

        low, high = values.quantile(0.05), values.quantile(0.95)
        ax.fill_between(mean.index, low, high, color=colour, alpha=0.18, linewidth=0)
        # a band has no width in a period whose neighbours have no values, so this period gets a bar
        lacks_neighbours = mean.shift(1).isna() & mean.shift(-1).isna()
        isolated = mean.index[mean.notna() & lacks_neighbours]
        if len(isolated):
            ax.vlines(isolated, low[isolated], high[isolated], color=colour, alpha=0.18, linewidth=8)
        lines.append((colour, rows))

    ax.xaxis.set_major_locator(MaxNLocator(6, integer=True, min_n_ticks=1))
    ax.set_xlabel(str(name_time(steps)))
    return lines
