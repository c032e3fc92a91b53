"""The default figures of a report: each outcome against the factors of the sweep, and over time."""

from collections.abc import Iterator, Sequence
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

from matplotlib import pyplot as plt

from ...core.errors import InputError
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...models.files.safe_names import file_name
from ..runs.frames import select_finished_runs
from ..runs.headlines import find_headlines, find_model_headlines
from ..runs.replicates import describe_single_replicate
from ..statistics.result_titles import find_result_title
from ..sweep_plots.picture import draw, without_pooling
from .escaping import escape_markdown, format_code
from .exhibits import SavedFigure, save_figure
from .methods import describe_replicates

__all__ = ["draw_headline_figure", "draw_outcomes"]


class _View(NamedTuple):
    """A way to draw an outcome."""

    frame: str  # the DataFrame of the result that has the values
    x: str  # the horizontal axis; if it is empty, `draw` chooses a factor
    title_suffix: str


_BY_FACTOR = _View(frame="runs", x="", title_suffix="")
_OVER_TIME = _View(frame="steps", x="step", title_suffix=" over time")


def draw_headline_figure(result: Result, folder: Path, cited: Sequence[str] = ()) -> SavedFigure | None:
    """Draw and save one of the model's main outcomes, preferably one that is `cited` in the report's answer."""
    if select_finished_runs(result.runs).empty:
        return None
    names = dict.fromkeys([*find_headlines(result).names, *find_model_headlines(result).names])
    cited_first = sorted(names, key=lambda name: name not in cited)
    return next(draw_outcomes(result, cited_first, folder), None)  # the generator draws only the first figure


def draw_outcomes(result: Result, outcomes: Sequence[str], folder: Path) -> Iterator[SavedFigure]:
    """Draw outcomes against the factors, and over time if they were recorded in each step. Save each figure."""
    used_stems: list[str] = []
    for outcome, view in product(outcomes, (_BY_FACTOR, _OVER_TIME)):
        if view is _OVER_TIME and outcome not in result.columns.get("steps", ()):
            continue
        # factors that the figure cannot show separately are fixed at their first level
        selected, fixed_levels = without_pooling(result, view.x, outcome)
        try:
            with watch_padding() as padding:
                grid: Any = draw(selected, outcome, x=view.x, shows_cautions=False)
        except InputError:  # for example, a column that has only missing values
            continue

        words = (outcome + view.title_suffix).lower()
        stem = file_name(words.replace(" ", "-").replace("_", "-"), used_stems)
        used_stems.append(stem)

        title = f"{find_result_title(outcome, result.runs)}{view.title_suffix}".strip()
        caption = padding.extend_caption(_compose_caption(result, outcome, view, fixed_levels))
        saved = save_figure(grid.figure, title, caption, folder / "figures" / f"{stem}.png")
        plt.close(grid.figure)
        yield saved


def _compose_caption(result: Result, outcome: str, view: _View, fixed_levels: str) -> str:
    sentences = []
    column = result.columns[view.frame].get(outcome)
    if column and column.meaning != outcome:  # an undocumented column has its name as its meaning
        sentences.append(f"Meaning: {escape_markdown(column.meaning)}.")
    has_single_replicate = bool(describe_single_replicate(result))
    if has_single_replicate:
        sentences.append("Each setting has only one run.")
    else:
        sentences.append(f"Means with 95 % intervals, from {describe_replicates(result)}.")
    whole = result._find_whole()
    if (missing := int(whole._layout.wanted.sum()) - len(whole.runs)) > 0:
        sentences.append(f"The sweep is unfinished, and lacks {missing:,} of its runs.")
    if view is _OVER_TIME:
        sentences.append("A run that has ended keeps its last value.")
    if fixed_levels:
        sentences.append(f"Shown for {format_code(fixed_levels)}.")
    return " ".join(sentences)
