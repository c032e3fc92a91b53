"""Drawing: fill the panels of a picture with marks, and add its labels, its note and its legend."""

from collections.abc import Mapping, Sequence
from logging import getLogger
from math import ceil
from typing import Any, cast

import numpy as np
import pandas as pd
lazy from matplotlib.axes import Axes
lazy from matplotlib.lines import Line2D
lazy from seaborn import FacetGrid

from ...experiments.frames.gain_changes import list_changes
from ..styles.fitting import add_cautions, fit_axes
from ..styles.latex_text import Caption
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.shared_axes import PostponedAutoscaling
from ..styles.style import GREY, SMALL, font_size, style
from ..vocabulary.results import name_time
from . import marks
from .captions import write_caption
from .content import Picture
from .dodging import choose_dodge
from .estimates import STEP, Estimates
from .factors import Factor
from .look import Look, choose_look
from .panels import RESULT, Panels
from .roles import MAX_LEVELS
from .scales import LINEAR, set_scale
from .seaborn_marks import observations, seaborn_marks

__all__ = ["draw_picture"]

_MAX_BARS = 30  # largest number of levels whose intervals are bars
_MIN_RANGE = 0.05  # smallest range of a vertical axis, as a share of the value in its middle
_MOVED_LEVELS = (
    "ax had other levels on its horizontal axis, so its earlier marks no longer stand at their labels; "
    "give all sweeps on one ax the same levels"
)


def draw_picture(
    picture: Picture,
    cautions: Sequence[str],
    *,
    ax: Axes | None,
    width: float | None,
    options: Mapping[str, Any],
) -> FacetGrid | Axes:
    """Draw a picture on the user's Axes, or else on a new grid of panels. Either gets the attribute `caption`."""
    with style():
        look = choose_look(picture, options, ax)
        drawn = _draw_panels(picture, look, cautions, ax=ax, width=width, options=options)
    if ax is not None:
        fit_axes(ax)
    drawn.caption = Caption(write_caption(picture, look))
    return cast("FacetGrid | Axes", drawn)


def _draw_panels(
    picture: Picture,
    look: Look,
    cautions: Sequence[str],
    *,
    ax: Axes | None,
    width: float | None,
    options: Mapping[str, Any],
) -> Any:
    frames = {y: _tabulate_points(picture, y, look) for y in picture.estimates}
    note = _join_notes(picture)
    first = next(iter(frames))
    x_label = str(name_time(picture.result.runs) if look.along is None else look.along.heading)
    if picture.estimates[first].is_by_time:
        x_label = "Time"
    y_label = str(picture.estimates[first].label) if len(frames) == 1 else ""
    key_title = "" if look.hue is None else str(look.hue.heading)

    if ax is None:
        grid = _build_grid(picture, look, frames, width, options)
        key = _fill_grid(grid, picture, look, frames)
        grid.finish(x_label, y_label, note, _choose_entries(key, look.hue, options), key_title)
        add_cautions(grid.figure, cautions)
        return grid

    formulas = formulas_in(ax)
    all_rows = np.ones(len(frames[first]), dtype=bool)
    earlier_names = _locate_named_levels(ax)
    key = _fill_panel(ax, picture, look, first, frames[first], all_rows)
    if not earlier_names <= _locate_named_levels(ax):
        getLogger(__name__).warning(_MOVED_LEVELS)
    ax.set(xlabel=x_label, ylabel=y_label)
    if note:
        ax.set_title(note, loc="left", fontsize=font_size(SMALL))
    if entries := _choose_entries(key, look.hue, options):
        ax.legend(entries.values(), entries.keys(), title=key_title, columnspacing=1, borderpad=0)
    keep_as_text(ax, but=formulas)
    add_cautions(ax, cautions)
    return ax


def _locate_named_levels(ax: Axes) -> set[tuple[str, float]]:
    """Return the ticks of the horizontal axis that have words instead of numbers, each with its coordinate."""
    ticks = [(label.get_text(), label.get_position()[0]) for label in ax.get_xticklabels()]
    return {(text, x) for text, x in ticks if text[:1].isalpha()}


def _tabulate_points(picture: Picture, y: str, look: Look) -> pd.DataFrame:
    """Return the levels and the mean of each point, or for seaborn's marks those of each replicate."""
    estimates = picture.estimates[y]
    if look.seaborn_options:
        frame = observations(picture.result.runs, y, estimates)
    else:
        frame = estimates.levels.assign(**{y: estimates.numbers["mean"]})
    return frame.assign(**{RESULT: y}) if len(picture.estimates) > 1 else frame


def _build_grid(
    picture: Picture,
    look: Look,
    frames: Mapping[str, pd.DataFrame],
    width: float | None,
    options: Mapping[str, Any],
) -> Panels:
    """Return empty panels for all results and levels."""
    roles = picture.roles
    sides = ("row",) if roles.rows_first else ("col", "row")
    factors = [
        Factor.of(picture.result, name, options.get(f"{side}_order"))
        for name, side in zip(roles.panels, sides, strict=False)
    ]
    if len(frames) > 1:
        factors.append(Factor(RESULT, [*frames], [str(picture.estimates[y].label) for y in frames]))
    data = pd.concat(frames.values(), ignore_index=True)
    return Panels(data, factors, width, options, look.along, rows_first=roles.rows_first)


def _fill_grid(
    grid: Panels, picture: Picture, look: Look, frames: Mapping[str, pd.DataFrame]
) -> dict[str, Any]:
    """Draw each result in its panels, and return the mark of each group by its label."""
    parts = [(ax, y, rows) for y, frame in frames.items() for ax, rows in grid.parts(frame)]
    autoscaling = PostponedAutoscaling(grid.figure.axes, [ax for ax, _, rows in parts if rows.any()])
    key: dict[str, Any] = {}
    for ax, y, rows in parts:
        is_of_other_result = len(frames) > 1 and not rows.any()
        if not is_of_other_result:
            with autoscaling.focus_on(ax):
                key |= _fill_panel(ax, picture, look, y, frames[y], rows)
    return key


def _fill_panel(
    ax: Axes, picture: Picture, look: Look, y: str, frame: pd.DataFrame, rows: Any
) -> dict[str, Any]:
    """Draw some rows of a result's frame, and return the mark of each group by its label."""
    estimates = picture.estimates[y]
    if look.seaborn_options:
        key = seaborn_marks(ax, frame[rows], y, look, estimates)
        if look.along is not None and look.x_scale is not LINEAR:
            look.along.label_axis(ax, look.x_scale)
    else:
        key = _draw_estimates(ax, estimates, rows, look, is_sample=picture.roles.is_sample)
        _scale_vertical_axis(ax, estimates)
    set_scale(ax, "y", look.y_scales[y])
    if picture.baseline:
        key[f"Baseline: {picture.baseline}"] = _draw_zero_line(ax)
    elif y in list_changes(picture.result.runs):
        _draw_zero_line(ax)
    else:
        _widen_narrow_range(ax)
    return key | marks.explain_rings(ax)


def _draw_zero_line(ax: Axes) -> Line2D:
    return ax.axhline(0, color=GREY, linewidth=0.6, zorder=0)


def _widen_narrow_range(ax: Axes) -> None:
    """Keep a tiny change, such as one from 0.4998 to 0.4991, from filling the vertical axis."""
    low, high = ax.dataLim.intervaly
    if low > high:  # the panel is empty
        return
    middle = (low + high) / 2
    reach = _MIN_RANGE * abs(middle) / 2
    ax.update_datalim([(1, middle - reach), (1, middle + reach)], updatex=False)
    ax.autoscale_view(scalex=False)


def _choose_entries(key: Mapping[str, Any], hue: Factor | None, options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the entries of the legend. The levels come first, and are thinned out if they are many."""
    if not options.get("legend", True):
        return {}
    if hue is None:
        return dict(key)
    stride = ceil(len(hue.labels) / MAX_LEVELS)
    others = [label for label in key if label not in hue.labels]
    return {label: key[label] for label in hue.labels[::stride] + others if label in key}


def _join_notes(picture: Picture) -> str:
    """Return the counts of unusual runs. If the results have different ones, each begins with its title."""
    all_estimates = picture.estimates.values()
    notes = {estimates.note for estimates in all_estimates}
    if len(notes) == 1:
        return notes.pop()
    noted = [estimates for estimates in all_estimates if estimates.note]
    return " ".join(f"{estimates.title.words}: {estimates.note}" for estimates in noted)


def _shows_runs(x: str, estimates: Estimates) -> bool:
    """Return whether the picture has only one mean, and room for the runs behind it."""
    return (
        x == "model"
        and len(estimates.levels) == 1
        and not estimates.is_share
        and estimates.values.iloc[:, 0].count() > 1
    )


def _draw_estimates(
    ax: Axes, estimates: Estimates, rows: Any, look: Look, *, is_sample: bool
) -> dict[str, Any]:
    """Draw some rows of the estimates, and return the mark of each group by its label."""
    along, hue = look.along, look.hue
    levels = estimates.levels
    numbers = estimates.numbers if look.shows_intervals else estimates.numbers.assign(low=np.nan, high=np.nan)
    if along is None:
        ax.locator_params(axis="x", integer=not estimates.is_by_time, steps=[1, 2, 5, 10])
        x = levels[STEP].to_numpy(dtype=float)
        is_shown = rows
    else:
        places = along.places(levels)
        x = along.label_axis(ax, look.x_scale)[places]
        is_shown = rows & (places >= 0)

    is_joined = along is not None and bool(along.values)
    dodge = choose_dodge(ax, x[is_shown], numbers[is_shown], len(look.shades)) if is_joined else 0

    key = {}
    groups = np.zeros(len(levels)) if hue is None else hue.places(levels)
    for place, colour in enumerate(look.shades):
        members = np.flatnonzero(is_shown & (groups == place))
        if not len(members):
            continue
        members = members[np.argsort(x[members], kind="stable")]
        shown = (ax, x[members], numbers.iloc[members], marks.Group(colour, place, len(look.shades), dodge))
        if is_sample:
            mark = marks.dots(*shown)
        elif along is None or (along.is_numeric and len(along.levels) > _MAX_BARS and _is_plain(estimates)):
            mark = marks.curve(*shown)
        else:
            mark = marks.points(*shown, joined=bool(along.values), last_number=max(along.values, default=0))
        if hue is not None:
            key[hue.labels[place]] = mark
    if along is not None and _shows_runs(along.name, estimates):
        key["Single runs, in ascending order"] = marks.single_runs(ax, estimates.values.iloc[:, 0])
    return key if along is None else key | marks.explain_unusual_marks(numbers[is_shown])


def _scale_vertical_axis(ax: Axes, estimates: Estimates) -> None:
    """Set the range and the ticks of a panel with accord's marks."""
    ax.update_datalim([(1, value) for value in estimates.span], updatex=False)
    if estimates.is_share:
        ax.update_datalim([(1, 0), (1, 1)], updatex=False)
        ax.set_yticks([0, 0.25, 0.5, 0.75, 1])
    ax.autoscale_view()


def _is_plain(estimates: Estimates) -> bool:
    """Return whether no point needs a mark of its own."""
    return not (marks.find_missing_means(estimates.numbers).any() or estimates.numbers["is_bound"].any())
