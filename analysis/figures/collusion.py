"""Prices over the periods of repeated markets, for each institution."""

from itertools import cycle
from textwrap import fill

from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..labels import plural
from ..runs.frames import require_rows_and_columns
from ..styles.style import BLACK, BLUE, GREEN, ORANGE, PURPLE, VERMILION, font_size
from ..subjects.market import is_last, last_prices
from ..vocabulary.results import name_step_result, name_time
from ..vocabulary.text_forms import level_labels
from ..vocabulary.title import lower_first_word
from . import Overview, figure

__all__ = ["collusion"]

_WINDOWS = 100  # points of the longest line
_SAMPLE = 20_000  # about so many periods of the longest run are drawn


def _sample_periods(result: Result, runs: DataFrame) -> DataFrame:
    """Return evenly spaced periods and the last ones, because the settings of all periods would fill the memory."""
    steps = result.only(runs["run"]).steps
    require_rows_and_columns(steps, ("step", "price"), "figure collusion")
    kept = is_last(steps) | (steps["step"] % max(steps["step"].max() // _SAMPLE, 1) == 0)
    sample: DataFrame = steps.loc[kept, ["run", "step", "price"]]
    return sample.merge(runs[["run", "model", "institution"]], on="run")


@figure(
    features=("deals",),
    theory=("market",),
    needs=("run", "step", "price", "institution"),
    record=_sample_periods,
    separates=("institution",),
    aspect=0.5,
    wide=True,
    overview=Overview("price", columns="institution"),
)
def collusion(steps: DataFrame, *, ax: Axes) -> None:
    """Prices over the periods, for each institution.

    A thin line is one run, and a thick line is the mean of all runs. A point of a line is the mean price in a hundredth
    of the longest run; very long runs are sampled. The title has the mean prices of the last 1,000 periods. A run has
    settled if 950 of them have the same price.

    Parameters
    ----------
    steps
        `run`, `step`, `price` and `institution`.
    """
    width, names = max(steps["step"].max() // _WINDOWS, 1), level_labels(steps["institution"])
    colours, ends = cycle((VERMILION, BLUE, GREEN, PURPLE, ORANGE, BLACK)), []
    for name, rows in steps.groupby("institution", sort=False, observed=True):
        window = (-(-rows["step"] // width) * width).clip(upper=rows["step"].max())  # its last period
        lines = rows.groupby([window, "run"])["price"].mean().unstack()
        colour, last = next(colours), last_prices(rows)
        label = f"{names[name]}: {last['settled'].sum()} of {plural(len(last), 'run')} settled"
        ax.plot(lines.index, lines.to_numpy(), color=colour, linewidth=0.5, alpha=0.35)
        ax.plot(lines.mean(axis=1), color=colour, linewidth=2.4, marker="o", markevery=[-1], label=label)
        if last["price"].notna().any():
            ends.append(f"{last['price'].mean():.2f} ({lower_first_word(names[name])})")
    title = f"Prices end at {' and '.join(ends)}" if ends else "The last periods have no deals"
    ax.set_title(fill(title, 76), loc="left", fontweight="bold", fontsize=font_size(9.5))
    ax.xaxis.set_major_formatter("{x:,.10g}")
    ax.set(xlabel=str(name_time(steps)), ylabel=str(name_step_result(steps, "price")))
    ax.update_datalim([(0, 0)])
    ax.autoscale_view()
