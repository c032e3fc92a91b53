"""Pages: the panels of a figure of the catalogue in a grid, with their titles and one legend."""

from collections.abc import Callable, Sequence
from textwrap import fill
from typing import Any, NamedTuple

import numpy as np
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.ticker import FixedLocator
from numpy.typing import NDArray
from pandas import DataFrame

from ..runs.frames import select_marked_rows
from ..vocabulary.text_forms import find_name, level_labels, panel_title
from .fitting import NARROWEST, fit, panels_across, wrap_rows
from .lettering import keep_as_text
from .style import COLUMN, PAGE, SMALL, Page, font_size, recolour, style
from .undecided import write_below

__all__ = [
    "FOOTNOTE_HEIGHT",
    "add_footnote",
    "add_legend",
    "draw_page",
    "name_row",
    "panels_of",
    "split",
    "wrap_text",
]

FOOTNOTE_HEIGHT = 0.25  # inches for each sentence
_WRAP = 3  # largest number of panels side by side, if the panels differ in only one column of the frame


class Panel(NamedTuple):
    """A panel of a page: its row and column, its rows of the frame, and the texts above it and to its right."""

    place: tuple[int, int]
    frame: DataFrame
    title: str
    margin: str = ""


def panels_of(
    frame: DataFrame, rows: str | None, columns: str | None, width: float | None = None
) -> list[Panel]:
    """Return the panels of a page: a grid with titles at its margins.

    If the panels differ in only one column of the frame, they fill the page row by row. They also do so if a grid
    would be too narrow at the given width.
    """
    down, across = split(frame, rows), split(frame, columns)
    if width is not None and len(down) > 1 and width / len(across) < NARROWEST:
        across = [(f"{title}\n{margin}", strip & part) for margin, strip in down for title, part in across]
        down = down[:1]
    if len(down) == 1 or len(across) == 1:
        sequence = across if len(down) == 1 else down
        wrap = 2 if len(sequence) in (2, 4) else _WRAP
        wrap = wrap if width is None else panels_across(len(sequence), width)
        return [
            Panel(divmod(i, wrap), select_marked_rows(frame, part), title)
            for i, (title, part) in enumerate(sequence)
        ]
    panels = []
    for i, (margin, strip) in enumerate(down):
        for j, (title, part) in enumerate(across):
            above = title if i == 0 else ""
            beside = margin if j == len(across) - 1 else ""
            panels.append(Panel((i, j), select_marked_rows(frame, strip & part), above, beside))
    return panels


def split(frame: DataFrame, column: str | None) -> list[tuple[str, NDArray[np.bool_]]]:
    """Return a title for each level of a column, with the marks of its rows. Levels are in order of appearance."""
    if column is not None and column in frame.columns:
        places, levels = frame[column].factorize(use_na_sentinel=False)
        if len(levels) > 1:
            labels = level_labels(levels)
            titles = [
                find_name(level, column) or panel_title(column, label) for level, label in labels.items()
            ]
            return [(title, places == place) for place, title in enumerate(titles)]
    return [("", np.ones(len(frame), dtype=np.bool_))]


def wrap_text(text: str, width: float) -> str:
    """Break a small text into lines for a drawing with the given width in inches."""
    return fill(text, int(18 * width / font_size(1)), break_long_words=False, break_on_hyphens=False)


def add_footnote(ax: Axes, sentences: Sequence[str], *, below: Artist) -> None:
    """Write any sentences in small type below a part of a panel, such as its legend."""
    if sentences:
        write_below(ax, wrap_text(" ".join(sentences), 0.7 * COLUMN), below)


def draw_page(
    panels: Sequence[Panel],
    paint: Callable[[DataFrame, Axes], set[str]],
    key: Callable[[Figure, Sequence[Axes]], None],
    *,
    choice: str,
    width: float | None,
    aspect: float,
    wide: bool,
    shared: str,
) -> Figure:
    """Draw a page. `paint` draws one panel and returns its formulas. `choice` names the runs that are shown."""
    down, across = (1 + max(place) for place in zip(*(panel.place for panel in panels), strict=True))
    inches = width or (COLUMN if across == 1 and not wide else PAGE)
    with style():
        page = Page(figsize=(inches, aspect * inches / across * down + 0.4), layout="constrained")
        grid = page.subplots(down, across, squeeze=False, sharex="x" in shared, sharey="y" in shared)
        drawn, formulas = [], set()
        for panel in panels:
            ax = grid[panel.place]
            if not panel.frame.empty:  # a design can lack some combinations of levels
                formulas |= paint(panel.frame, ax)
                drawn.append(ax)
            ax.set_title(panel.title)
            if panel.margin:
                name_row(ax, panel.margin)
        _tidy(grid, drawn, shared)
        key(page, drawn)
        if choice:
            page.suptitle(wrap_text(choice, inches), fontsize=font_size(SMALL))
        recolour(page)
        keep_as_text(page, but=formulas)
        if width is not None or _has_long_texts(page, drawn, inches / across, aspect):
            fit(page, list(grid.flat), aspect)
        else:
            for ax in drawn:
                wrap_rows(ax, 0.45 * page.bbox.width)
    return page


def _has_long_texts(page: Figure, drawn: Sequence[Axes], inches: float, aspect: float) -> bool:
    """Return whether a text is too long for a panel with the given width, or a legend for the page."""
    room = 0.9 * inches * page.dpi
    for ax in drawn:
        upright = [ax.yaxis.label, *(text for text in ax.texts if text.get_rotation() == 270)]
        if any(text.get_window_extent().width > room for text in (ax.title, ax.xaxis.label)):
            return True
        if any(text.get_window_extent().height > aspect * room for text in upright):
            return True
    return any(legend.get_window_extent().width > page.bbox.width for legend in page.legends)


def name_row(ax: Axes, title: str) -> Artist:
    """Write the title of a row to the right of its last panel."""
    look: dict[str, Any] = {"rotation": 270, "va": "center", "ma": "center", "fontsize": font_size(8)}
    return ax.annotate(title, (1.03, 0.5), xycoords="axes fraction", **look)


def _tidy(grid: Any, drawn: Sequence[Axes], shared: str) -> None:
    """Hide empty panels, and show axis labels and the numbers of shared axes only at the margins."""
    for row, line in enumerate(grid):
        for column, ax in enumerate(line):
            lowest = row + 1 == len(grid) or grid[row + 1][column] not in drawn
            if ax not in drawn:
                ax.set_axis_off()
            if not lowest:
                ax.set_xlabel("")
            if column:
                ax.set_ylabel("")
            if "x" in shared:
                ax.tick_params(labelbottom=lowest)
            if "y" in shared:
                ax.tick_params(labelleft=column == 0)
            elif column and (names := _list_row_names(ax)) and names == _list_row_names(line[0]):
                ax.tick_params(labelleft=False)


def _list_row_names(ax: Axes) -> list[str]:
    """Return the names on the vertical axis; none if it shows numbers."""
    has_rows = ax.yaxis_inverted() and isinstance(ax.yaxis.get_major_locator(), FixedLocator)
    return [label.get_text() for label in ax.get_yticklabels()] if has_rows else []


def add_legend(page: Figure, drawn: Sequence[Axes], **look: Any) -> None:
    """Add a legend, inside a single panel or below several panels. Dashed and dotted lines come last."""
    pairs = [pair for ax in drawn for pair in zip(*ax.get_legend_handles_labels(), strict=True)]
    pairs.sort(key=lambda pair: isinstance(pair[0], Line2D) and pair[0].get_linestyle() in ("--", "-.", ":"))
    marks = {label: mark for mark, label in pairs}
    if not marks:
        return
    if len(drawn) == 1:
        drawn[0].legend(marks.values(), marks.keys(), **look)
    else:
        columns = min(len(marks), 4)
        page.legend(marks.values(), marks.keys(), loc="outside lower center", ncols=columns, **look)
