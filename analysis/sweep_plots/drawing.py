"""Drawing: fill the panels of a picture with marks, and add its labels, its note and its legend."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from math import ceil
from typing import TYPE_CHECKING, Any, NamedTuple

import matplotlib.pyplot as plt
import numpy as np
import pandas as pd

from ...core.errors import InputError, quote_value
from ...experiments.frames.gain_changes import list_changes
from ..labels import heading, plural
from ..runs.traitor_effects import explain_changes
from ..styles.fitting import add_cautions
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.style import GREY, font_size
from . import marks
from .content import Picture
from .estimates import STEP, Estimates
from .panels import GRID_OPTIONS, RESULT, Factor, Panels, colours
from .roles import FACTOR_OPTIONS, MAX_LEVELS, Roles
from .seaborn_marks import KINDS, can_draw_rings, observations, seaborn_marks
from .worst_attacks import WorstEnd

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.lines import Line2D
    from seaborn import FacetGrid

__all__ = ["draw_picture"]

_MAX_BARS = 30  # largest number of levels whose intervals are bars
_MIN_RANGE = 0.05  # smallest range of a vertical axis, as a share of the value in its middle


class _Look(NamedTuple):
    """How all panels of a picture show their estimates."""

    along: Factor | None  # None stands for the steps
    hue: Factor | None
    shades: list[Any]
    seaborn_options: dict[str, Any]  # if there are any, seaborn draws the marks
    has_intervals: bool


def draw_picture(
    picture: Picture,
    cautions: Sequence[str],
    *,
    ax: "Axes | None",
    width: float | None,
    options: Mapping[str, Any],
) -> "FacetGrid | Axes":
    """Draw a picture on the user's Axes, or else on a new grid of panels."""
    look = _choose_look(picture, options)
    frames = {y: _tabulate_points(picture, y, look) for y in picture.estimates}
    definition = explain_changes(picture.result.runs, picture.estimates)
    note = " ".join(filter(None, [picture.note, definition, *_describe_estimates(picture, look)]))
    first = next(iter(frames))
    x_label = heading(picture.roles.x)
    y_label = picture.estimates[first].label if len(frames) == 1 else ""

    if ax is None:
        grid = _build_grid(picture, look, frames, width, options)
        with _close_after_refusal(grid):
            key = _fill_grid(grid, picture, look, frames)
        grid.finish(x_label, y_label, note, _choose_entries(key, look.hue, options), picture.roles.by)
        add_cautions(grid.figure, cautions)
        marks.drop_crowded_annotations(grid.figure.axes)
        return grid

    formulas = formulas_in(ax)
    all_rows = np.ones(len(frames[first]), dtype=bool)
    key = _fill_panel(ax, picture, look, first, frames[first], all_rows)
    ax.set(xlabel=x_label, ylabel=y_label)
    if note:
        ax.set_title(note, loc="left", fontsize=font_size(6.5))
    if entries := _choose_entries(key, look.hue, options):
        ax.legend(
            entries.values(), entries.keys(), title=heading(picture.roles.by), columnspacing=1, borderpad=0
        )
    keep_as_text(ax, but=formulas)
    add_cautions(ax, cautions)
    return ax


def _choose_look(picture: Picture, options: Mapping[str, Any]) -> _Look:
    result, roles = picture.result, picture.roles
    along = None if roles.x == STEP else Factor.of(result, roles.x, options.get("order"))
    hue = Factor.of(result, roles.by, options.get("hue_order")) if roles.by else None
    shades = colours(hue, options)

    of_marks = {name: value for name, value in options.items() if name not in GRID_OPTIONS + FACTOR_OPTIONS}
    if of_marks.get("kind", "line") not in KINDS:
        raise InputError(f"kind={quote_value(of_marks['kind'])} is unknown; use one of {', '.join(KINDS)}")
    if of_marks == {"errorbar": None}:
        return _Look(along, hue, shades, {}, has_intervals=False)
    return _Look(along, hue, shades, of_marks, has_intervals=True)


def _tabulate_points(picture: Picture, y: str, look: _Look) -> pd.DataFrame:
    """Return the levels and the mean of each point, or for seaborn's marks those of each replicate."""
    estimates = picture.estimates[y]
    if look.seaborn_options:
        frame = observations(picture.result.runs, y, estimates)
    else:
        frame = estimates.levels.assign(**{y: estimates.numbers["mean"]})
    return frame.assign(**{RESULT: y}) if len(picture.estimates) > 1 else frame


def _build_grid(
    picture: Picture,
    look: _Look,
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
        factors.append(Factor(RESULT, [*frames], [picture.estimates[y].label for y in frames]))
    data = pd.concat(frames.values(), ignore_index=True)
    needed = 0 if look.along is None else look.along.needed
    return Panels(data, factors, width, options, needed, rows_first=roles.rows_first)


@contextmanager
def _close_after_refusal(grid: Panels) -> Iterator[None]:
    """Close the figure if this block raises InputError. A notebook would otherwise show its empty panels."""
    try:
        yield
    except InputError:
        plt.close(grid.figure)
        raise


def _fill_grid(
    grid: Panels, picture: Picture, look: _Look, frames: Mapping[str, pd.DataFrame]
) -> dict[str, Any]:
    """Draw each result in its panels, and return the mark of each group by its label."""
    key: dict[str, Any] = {}
    for y, frame in frames.items():
        for ax, rows in grid.parts(frame):
            is_of_other_result = len(frames) > 1 and not rows.any()
            if not is_of_other_result:
                key |= _fill_panel(ax, picture, look, y, frame, rows)
    return key


def _fill_panel(
    ax: "Axes", picture: Picture, look: _Look, y: str, frame: pd.DataFrame, rows: Any
) -> dict[str, Any]:
    """Draw some rows of a result's frame, and return the mark of each group by its label."""
    estimates = picture.estimates[y]
    if look.seaborn_options:
        key = seaborn_marks(
            ax, frame[rows], y, look.along, look.hue, look.shades, estimates, look.seaborn_options
        )
    else:
        key = _draw_estimates(ax, estimates, rows, look, is_sample=picture.roles.is_sample)
        _scale_axes(ax, estimates, look.along)
    if picture.baseline:
        key[f"Baseline: {picture.baseline}"] = _draw_zero_line(ax)
    elif y in list_changes(picture.result.runs):
        _draw_zero_line(ax)
    else:
        _widen_narrow_range(ax)
    return key | marks.explain_rings(ax)


def _draw_zero_line(ax: "Axes") -> "Line2D":
    return ax.axhline(0, color=GREY, linewidth=0.6, zorder=0)


def _widen_narrow_range(ax: "Axes") -> None:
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


def _describe_estimates(picture: Picture, look: _Look) -> list[str]:
    """Return the notes on the results. If they differ, each begins with the label of its result."""
    notes = []
    for name, estimates in picture.estimates.items():
        sentences = [
            estimates.note,
            *_explain_marks(picture.roles, estimates, bool(look.seaborn_options)),
            *_describe_combined_factors(picture.roles, picture.worst_ends.get(name)),
        ]
        is_uncovered = estimates.numbers["is_uncovered"]
        if is_uncovered.any() and not can_draw_rings(look.seaborn_options):
            sentences.append(
                f"Outside the proven bounds: {is_uncovered.sum():,} of {plural(len(is_uncovered), 'point')}."
            )
        notes.append(" ".join(filter(None, sentences)))

    if len(set(notes)) == 1:
        return notes[:1]
    labels = [estimates.label for estimates in picture.estimates.values()]
    return [f"{label}: {note}" for label, note in zip(labels, notes, strict=True) if note]


def _explain_marks(roles: Roles, estimates: Estimates, by_seaborn: bool) -> list[str]:
    """Return sentences that explain unusual marks."""
    means = estimates.numbers["mean"]
    sentences = []
    if (estimates.numbers.get("mean_upper", means) > means).any():
        sentences.append(
            "The marks show only the lower ends." if by_seaborn else "Broad bars show the ranges."
        )
    if not by_seaborn and roles.x != STEP:
        if (estimates.numbers["is_bound"] & means.notna()).any():
            sentences.append("They have open marks.")
        if marks.find_missing_means(estimates.numbers).any():
            sentences.append("A cross on the axis marks a setting without a value.")
        run_counts = [text for text in estimates.numbers[means.notna()].get("among", ()) if text]
        if len(run_counts) > 1:  # their labels may have no room
            fewest = min(run_counts, key=lambda text: int(text.split()[0]))
            sentences.append(f"One share rests on only {fewest}.")
    return sentences


def _describe_combined_factors(roles: Roles, worst_end: WorstEnd | None) -> Iterator[str]:
    """Yield sentences that name the factors that the picture does not separate."""
    averaged = roles.combined
    if worst_end:
        averaged = [factor for factor in roles.combined if factor not in roles.attacks]
        attacks = " and ".join(roles.attacks)
        yield f"Each point shows the worst {attacks}: the {worst_end} of their means, with its interval."
    if averaged and roles.is_sample:
        yield f"The points of the sample also differ in {', '.join(averaged)}."
    elif averaged:
        yield f"Means over all levels of {', '.join(averaged)}."


def _shows_runs(x: str, estimates: Estimates) -> bool:
    """Return whether the picture has only one mean, and room for the runs behind it."""
    return (
        x == "model"
        and len(estimates.levels) == 1
        and not estimates.is_share
        and estimates.values.iloc[:, 0].count() > 1
    )


def _draw_estimates(
    ax: "Axes", estimates: Estimates, rows: Any, look: _Look, *, is_sample: bool
) -> dict[str, Any]:
    """Draw some rows of the estimates, and return the mark of each group by its label."""
    along, hue = look.along, look.hue
    levels = estimates.levels
    numbers = estimates.numbers if look.has_intervals else estimates.numbers.assign(low=np.nan, high=np.nan)
    if along is None or along.is_numeric:
        x = levels[STEP if along is None else along.name].to_numpy(dtype=float)
        is_shown = rows
    else:
        x = along.places(levels)
        is_shown = rows & (x >= 0)

    key = {}
    groups = np.zeros(len(levels)) if hue is None else hue.places(levels)
    for place, colour in enumerate(look.shades):
        members = np.flatnonzero(is_shown & (groups == place))
        if not len(members):
            continue
        members = members[np.argsort(x[members], kind="stable")]
        shown = (ax, x[members], numbers.iloc[members], marks.Group(colour, place, len(look.shades)))
        if is_sample:
            mark = marks.dots(*shown)
        elif along is None or (along.is_numeric and len(along.levels) > _MAX_BARS and _is_plain(estimates)):
            mark = marks.curve(*shown)
        else:
            mark = marks.points(*shown, joined=along.is_numeric)
        if hue is not None:
            key[hue.labels[place]] = mark
    if along is not None and _shows_runs(along.name, estimates):
        key["Single runs, in ascending order"] = marks.single_runs(ax, estimates.values.iloc[:, 0])
    return key


def _scale_axes(ax: "Axes", estimates: Estimates, along: Factor | None) -> None:
    """Set the ranges and the ticks of a panel with accord's marks."""
    if along is None:
        ax.locator_params(axis="x", integer=True, steps=[1, 2, 5, 10])
    else:
        along.label_axis(ax)
    ax.update_datalim([(1, value) for value in estimates.span], updatex=False)
    if estimates.is_share:
        ax.update_datalim([(1, 0), (1, 1)], updatex=False)
        ax.set_yticks([0, 0.25, 0.5, 0.75, 1])
    ax.autoscale_view()


def _is_plain(estimates: Estimates) -> bool:
    """Return whether no point needs a mark of its own."""
    return not (marks.find_missing_means(estimates.numbers).any() or estimates.numbers["is_bound"].any())
