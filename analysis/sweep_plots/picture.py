"""Many runs: any result of a sweep against its factors, as seaborn's FacetGrid or on the user's Axes."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext, suppress
from copy import copy
from dataclasses import replace
from math import ceil
from typing import TYPE_CHECKING, Any, NamedTuple

import matplotlib.pyplot as plt
import numpy as np
import pandas as pd

from ...core.errors import InputError, UnknownNameError, quote_value
from ...experiments.frames.outcomes import issues
from ...experiments.frames.trade_names import add_needed_trade_names, add_trade_names
from ...experiments.result import Result
from ...models.mesa_model.class_gains import list_leading_class_gains
from ...models.records import choose_unused_column_names
from ..figures import figures
from ..labels import heading, plural
from ..runs.cautions import list_caption_cautions
from ..runs.frames import number_groups, require_rows_and_columns, select_finished_runs
from ..runs.headlines import find_frame_headlines, find_headlines
from ..runs.outcomes import list_numeric_outcomes, list_properties
from ..runs.quantities import quantities
from ..runs.reporter_names import find_reporters
from ..runs.reporters import add_reporter_advice, add_reporter_means
from ..statistics.by_factor import has_sampled_design
from ..statistics.endings import read_outcome
from ..statistics.of_result import list_column_names
from ..statistics.pairs import Pairs, list_varied_factors, pair_with_baseline
from ..statistics.result_titles import find_result_title
from ..styles.fitting import add_cautions, check_place, fit_axes, wrap_titles
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.style import GREY, font_size, style
from . import marks
from .estimates import STEP, Estimates, by_setting, over_time
from .factor_labels import run_labels, setting_name
from .panels import GRID_OPTIONS, RESULT, Factor, Panels, colours
from .seaborn_marks import KINDS, can_draw_rings, observations, seaborn_marks

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure
    from seaborn import FacetGrid

__all__ = ["draw", "without_pooling"]

_COLOURS = 7  # largest number of levels that different colours can show
_LEVELS = 24  # largest number of levels that have a panel each, or an entry in the legend
_BARS = 30  # largest number of levels whose intervals are bars
_MIN_RANGE = 0.05  # smallest range of a vertical axis, as a share of the value in its middle
_FACTOR_OPTIONS = ("hue", "col", "row")


class _Choice(NamedTuple):
    """The factors that the user has chosen for the horizontal axis, the colours and the panels. Each can be empty."""

    x: str = ""
    by: str = ""
    col: str = ""
    row: str = ""


class _Roles(NamedTuple):
    """The factors on the horizontal axis, in colours and in panels, and those whose levels are combined."""

    x: str
    by: str
    panels: list[str]
    combined: list[str]
    is_sample: bool
    rows_first: bool


class _Picture(NamedTuple):
    """What a picture shows, before anything is drawn."""

    result: Result  # without the runs of the baseline
    roles: _Roles
    estimates: dict[str, Estimates]  # by the name of the result
    baseline: str  # the setting to which differences refer; empty if the picture shows means
    note: str  # about headline results that the runs lack


class _Look(NamedTuple):
    """How all panels of a picture show their estimates."""

    along: Factor | None  # None stands for the steps
    hue: Factor | None
    shades: list[Any]
    seaborn_options: dict[str, Any]  # if there are any, seaborn draws the marks
    has_intervals: bool


def draw(
    result: Result,
    y: str | Sequence[str] = "",
    *,
    x: str = "",
    by: str = "",
    against: Mapping[str, Any] | None = None,
    figure: str = "",
    ax: "Axes | None" = None,
    width: float | None = None,
    shows_cautions: bool = True,
    **options: Any,
) -> "FacetGrid | Figure | Axes":
    """Draw a result of a sweep against its factors. `accord.Result.plot` explains the parameters.

    A report switches `shows_cautions` off, because it lists them above its figures.
    """
    check_place(ax, width)
    given = [] if y is None else list_column_names([y])
    names = [name for name in given if name]
    if len(names) > 1 and ax is not None:
        raise InputError("ax is one panel, but each result needs its own; leave out ax, or name one result")
    has_options = any((x, by, against, options))
    if figure:
        if names or has_options:
            raise InputError(
                f"figure {figure} chooses its own columns; give either figure or the other arguments"
            )
        return _draw_from_catalogue(result, figure, ax=ax, width=width, shows_cautions=shows_cautions)

    choice = _choose_factors(x, by, options)
    if not x and _may_name_figure_or_factor(result, names):
        is_factor = names[0] in list_varied_factors(result)
        if figures.get(names[0]) and not has_options:
            with suppress(InputError) if is_factor else nullcontext():
                return _draw_from_catalogue(
                    result, names[0], ax=ax, width=width, shows_cautions=shows_cautions
                )
        if is_factor:
            choice = choice._replace(x=names.pop())

    picture = _plan_picture(
        result,
        names,
        choice,
        against,
        has_one_panel=ax is not None,
        wraps_columns=bool(options.get("col_wrap")),
    )
    cautions = list_caption_cautions(result, picture.estimates) if shows_cautions else []
    with style():
        drawn = _draw_picture(picture, cautions, ax=ax, width=width, options=options)
    if ax is not None:
        fit_axes(ax)
        marks.drop_crowded_annotations([ax])
    return drawn


def _draw_from_catalogue(
    result: Result, name: str, *, ax: "Axes | None", width: float | None, shows_cautions: bool
) -> "Figure | Axes":
    drawn = figures[name](result, ax=ax, width=width)
    cautions = list_caption_cautions(result, figures[name].needs) if shows_cautions else []
    with style():
        add_cautions(drawn, cautions)
    if cautions and ax is not None:
        wrap_titles(ax)
    return drawn


def _may_name_figure_or_factor(result: Result, names: Sequence[str]) -> bool:
    """Return whether the user has given a single name, which is not that of a result."""
    if len(names) != 1 or names[0] in quantities:
        return False
    stored = {
        *add_trade_names(result.runs).columns,
        *_list_step_columns(result),
        *find_reporters(result),
        *issues([*result.runs.columns]),
    }
    return names[0] not in stored - {*result.design.levels}


def _choose_factors(x: str, by: str, options: Mapping[str, Any]) -> _Choice:
    """Combine `x` and `by` with seaborn's options `hue`, `col` and `row`."""
    chosen = {option: options.get(option) for option in _FACTOR_OPTIONS}
    for option, factor in chosen.items():
        if not isinstance(factor, str | None):
            raise InputError(
                f'{option}={quote_value(factor)} must be the name of one factor, such as "traitors"'
            )

    hue, col, row = (factor or "" for factor in chosen.values())
    if by and hue and by != hue:
        raise InputError(
            f"by={quote_value(by)} and hue={quote_value(hue)} both choose the colours; give only one"
        )
    if row and options.get("col_wrap"):
        raise InputError("col_wrap fills several rows, so it cannot be combined with row; give only one")
    return _Choice(x, by or hue, col, row)


def _plan_picture(
    original: Result,
    given_names: Sequence[str],
    given_choice: _Choice,
    against: Mapping[str, Any] | None,
    *,
    has_one_panel: bool,
    wraps_columns: bool,
) -> _Picture:
    """Choose the results and the roles of the factors that the user has left open, and compute the estimates."""
    pairs = None if against is None else pair_with_baseline(original, against).drop_unpaired()
    result = add_reporter_means(original.without_absolute_paths(), given_names)
    baseline = "" if pairs is None else _name(result, pairs.factors, int(pairs.partners[0]))
    result, choice = _rename_step_factor(result, given_choice)
    _check_factors(result, choice)
    require_rows_and_columns(select_finished_runs(result.runs), (), "plot")

    shown = copy(result)
    if pairs is not None:
        vars(shown).update(runs=result.runs.iloc[pairs.treated])
    factors = _list_shown_factors(result, shown.runs, choice, pairs)
    first, note = (given_names[0], "") if given_names else _default(result, choice.x)
    names = [first, *given_names[1:]]
    if not (given_names or has_one_panel or wraps_columns):
        class_gains = list_leading_class_gains(result.runs)
        if first in class_gains:  # one class can profit from the loss of another
            names = class_gains
    if any(_is_over_time(result, name, choice.x, choice.by, factors) for name in names):
        _require_steps(result, names)
        choice = choice._replace(x=STEP)

    roles = _roles(shown, choice, factors, has_one_panel=has_one_panel)
    if has_one_panel:
        _require_one_panel(shown.runs, roles)
    places = factors if roles.is_sample else _list_separated_factors(roles)
    estimates = {
        name: _estimates(result, name, places, pairs, is_over_time=roles.x == STEP) for name in names
    }
    return _Picture(shown, roles, estimates, baseline, note)


def _list_shown_factors(
    result: Result, shown: pd.DataFrame, choice: _Choice, pairs: Pairs | None
) -> list[str]:
    """Return the factors that the user has chosen, and those that vary among the `shown` runs."""
    varied = list_varied_factors(result)
    # a selection of runs can have fewer levels than its sweep
    factors = [name for name in varied if name in choice or shown[name].nunique(dropna=False) > 1]
    off_axis = {choice.by, choice.col, choice.row}
    if pairs is not None and off_axis.issuperset(factors):  # the only other level is on the axis
        compared = [name for name in varied if name not in (*off_axis, *pairs.shared)]
        return factors + compared[:1]
    return factors


def _list_separated_factors(roles: _Roles) -> list[str]:
    """Return the columns whose levels have separate points. Without a factor, the model is the only level."""
    placed = dict.fromkeys([roles.x, roles.by, *roles.panels])
    factors = [name for name in placed if name not in ("", STEP)]
    return factors or ["model"]


def _require_one_panel(runs: pd.DataFrame, roles: _Roles) -> None:
    """Raise InputError if a factor needs panels."""
    if not roles.panels:
        return
    name = roles.panels[0]
    level = runs[name].tolist()[0]
    chosen = f"{name}={level!r}" if name.isidentifier() else f"**{ ({name: level})!r}"
    raise InputError(
        f"ax is one panel, but each level of {name} needs its own; leave out ax, or choose one level first, as in "
        f"result.select({chosen})"
    )


def _check_factors(result: Result, choice: _Choice) -> None:
    """Raise InputError unless the factors that the user has chosen can be drawn together."""
    for option, factor in {"by": choice.by, "col": choice.col, "row": choice.row}.items():
        if factor and factor in (choice.x, STEP):
            raise InputError(f"{factor} belongs on the horizontal axis; choose another factor for {option}")
    for factor in filter(None, choice):
        if factor not in (*list_varied_factors(result), STEP):
            raise UnknownNameError("factor with several levels", factor, [*list_varied_factors(result), STEP])

    if choice.col and choice.col == choice.row:
        raise InputError(f"col and row are both {choice.col}; give only one")
    for factor in filter(None, (choice.col, choice.row)):
        if result.runs[factor].nunique() > _LEVELS:
            raise InputError(
                f"{factor} has more than {_LEVELS} levels, too many for panels; use it as x or hue"
            )


def without_pooling(result: Result, x: str = "") -> tuple[Result, str]:
    """Return the runs with the first level of each factor that a picture would combine, and these levels."""
    runs = result.runs
    factors = [name for name in list_varied_factors(result) if runs[name].nunique(dropna=False) > 1]
    roles = _roles(result, _Choice(x), factors, has_one_panel=False)
    separate = number_groups(runs, [name for name in factors if name not in roles.combined])
    if has_sampled_design(result) or separate.equals(number_groups(runs, factors)):
        return result, ""
    first = runs["run"][number_groups(runs, roles.combined) == 0]
    return result.only(first), _name(result, roles.combined, 0)


def _name(result: Result, factors: Sequence[str], place: int) -> str:
    """Return the levels of some factors in the run at a place, as text."""
    return setting_name(run_labels(result, factors, [place]).iloc[0].to_dict())


def _estimates(
    result: Result, name: str, places: Sequence[str], pairs: Pairs | None, *, is_over_time: bool
) -> Estimates:
    """Return the means of a result, or of its differences in some pairs."""
    if pairs is None:
        return over_time(result, name, places) if is_over_time else by_setting(result.runs, name, places)
    if is_over_time:
        estimates = over_time(result, name, places, pairs)
    else:
        change = pairs.subtract_partners(read_outcome(result.runs, name))
        estimates = by_setting(result.runs.iloc[pairs.treated], name, places, change)
    title = find_result_title(name, result.runs)
    # a difference of lower bounds is no lower bound
    note = estimates.note.replace("Means with unfinished", "Differences of unfinished")
    note = note.replace("are lower bounds", "are uncertain in both directions")
    label = f"Change: {title[:1].lower()}{title[1:]}"
    return estimates._replace(
        numbers=estimates.numbers.assign(is_bound=False), label=label, note=note, span=(0,)
    )


def _rename_step_factor(result: Result, choice: _Choice) -> tuple[Result, _Choice]:
    """Give another name to a factor that is called `step`, because this name belongs to the steps of the runs."""
    if STEP not in list_varied_factors(result):
        return result, choice
    names = choose_unused_column_names([STEP], {*result.runs.columns}, "_level")
    levels = {names.get(factor, factor): given for factor, given in result.design.levels.items()}
    renamed = copy(result)
    vars(renamed).update(
        runs=result.runs.rename(columns=names), _design=replace(result.design, levels=levels)
    )
    by, col, row = (names.get(factor, factor) for factor in (choice.by, choice.col, choice.row))
    return renamed, _Choice(choice.x, by, col, row)


def _default(result: Result, x: str) -> tuple[str, str]:
    """Return the first headline result that suits the horizontal axis, and the note about missing ones."""
    names, note = find_headlines(result)
    if x == STEP:
        recorded = _list_step_columns(result)
        declared = find_frame_headlines(result).names  # the lead is chosen by the ends of the runs
        names = (*(name for name in declared if name in recorded), *recorded, *declared)
    return names[0], note.replace("`", "")


def _is_over_time(result: Result, y: str, x: str, by: str, factors: Sequence[str]) -> bool:
    """Return whether the horizontal axis has the steps. Raise InputError if the result cannot be drawn like this."""
    is_final = _has_final_value(result, y)
    if not is_final and x not in ("", STEP):
        raise InputError(f'{y} is recorded only over time; use x="step" and by="{x}"')
    if is_final and not x and list(factors) == [by]:
        raise InputError(f'{by} is the only factor with several levels; use x="{by}"')
    has_steps = "steps" in result.manifest["plan"]["record"]
    return x == STEP or not is_final or (not factors and y in _list_step_columns(result) and has_steps)


def _has_final_value(result: Result, y: str) -> bool:
    """Return whether a result has one value for each run. Raise InputError if it has no values over time either."""
    recorded = _list_step_columns(result)
    columns = add_needed_trade_names(result.runs, {y} - {*recorded}).columns
    is_final = y in columns or y in issues([*columns]) or (y in quantities and y not in recorded)
    if is_final or y in recorded:
        return is_final
    combined = [name for name, quantity in quantities.items() if quantity.fits_columns(set(columns))]
    known = [
        *list_properties(result),
        *list_numeric_outcomes(result),
        *combined,
        *recorded,
        *find_reporters(result),
    ]
    raise add_reporter_advice(UnknownNameError("column of this result", y, known), result, y)


def _require_steps(result: Result, names: Sequence[str]) -> None:
    """Raise InputError unless all these results were recorded over time."""
    recorded = _list_step_columns(result)
    only_final = [name for name in names if _has_final_value(result, name) and name not in recorded]
    if not only_final:
        return
    y = only_final[0]
    column = result.columns["runs"].get(y)
    is_reporter = y in find_reporters(result) or (column is not None and column.meaning == y)
    advice = ""
    if is_reporter and "trajectories" not in result.manifest["plan"]["record"]:
        advice = '; to draw a reporter of agents over time, repeat the sweep with record=["trajectories"]'
    raise InputError(
        f"{y} is one number for each run; draw it against a factor, or a column over time "
        f"({', '.join(recorded) or 'none'}){advice}"
    )


def _list_step_columns(result: Result) -> list[str]:
    """Return the columns of the frame of steps, and the reporters of agents, that can be drawn over time."""
    reported = find_reporters(result) if "trajectories" in result.manifest["plan"]["record"] else {}
    return [name for name in (*result.columns.get("steps", ()), *reported) if name not in ("run", STEP)]


def _roles(result: Result, choice: _Choice, factors: Sequence[str], *, has_one_panel: bool) -> _Roles:
    """Give a role to each factor for which the user has chosen none."""
    runs = result.runs
    is_sample = bool(factors) and has_sampled_design(result)
    unchosen = [factor for factor in factors if factor not in choice]
    x = choice.x or _choose_axis(runs, unchosen, is_sample=is_sample)
    others = [factor for factor in unchosen if factor != x]

    if is_sample:  # a level of a group must be shared by several points
        separable = _list_with_few_levels(runs, others, min(_COLOURS, len(result.design) // 2))
        for_colours = separable
    else:
        separable = _list_with_few_levels(runs, others, _LEVELS)
        for_colours = _list_with_few_levels(runs, others, _COLOURS) + _list_numeric(runs, others)
        if has_one_panel:
            for_colours += separable
    by = choice.by or next(iter(for_colours), "")

    unplaced = (factor for factor in separable if factor != by)
    col = choice.col or next(unplaced, "")
    row = choice.row or next(unplaced, "")
    panels = list(filter(None, (col, row)))
    combined = [factor for factor in others if factor not in (by, *panels)]
    return _Roles(x, by, panels, combined, is_sample and x != STEP, rows_first=bool(row) and not col)


def _choose_axis(runs: pd.DataFrame, factors: Sequence[str], *, is_sample: bool) -> str:
    """Return the first factor with numbers, or else the first one. A sample prefers numbers with many levels."""
    numeric = _list_numeric(runs, factors)
    if is_sample:
        few = _list_with_few_levels(runs, numeric, _COLOURS)
        numeric.sort(key=lambda factor: factor in few)
    return next(iter([*numeric, *factors]), "model")


def _list_numeric(runs: pd.DataFrame, factors: Sequence[str]) -> list[str]:
    return [factor for factor in factors if runs[factor].dtype.kind in "iuf"]


def _list_with_few_levels(runs: pd.DataFrame, factors: Sequence[str], most: int) -> list[str]:
    return [factor for factor in factors if runs[factor].nunique(dropna=False) <= most]


def _draw_picture(
    picture: _Picture,
    cautions: Sequence[str],
    *,
    ax: "Axes | None",
    width: float | None,
    options: Mapping[str, Any],
) -> "FacetGrid | Axes":
    look = _choose_look(picture, options)
    frames = {y: _tabulate_points(picture, y, look) for y in picture.estimates}
    note = " ".join(filter(None, [picture.note, *_describe_estimates(picture, look)]))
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


def _choose_look(picture: _Picture, options: Mapping[str, Any]) -> _Look:
    result, roles = picture.result, picture.roles
    along = None if roles.x == STEP else Factor.of(result, roles.x, options.get("order"))
    hue = Factor.of(result, roles.by, options.get("hue_order")) if roles.by else None
    shades = colours(hue, options)

    of_marks = {name: value for name, value in options.items() if name not in GRID_OPTIONS + _FACTOR_OPTIONS}
    if of_marks.get("kind", "line") not in KINDS:
        raise InputError(f"kind={quote_value(of_marks['kind'])} is unknown; use one of {', '.join(KINDS)}")
    if of_marks == {"errorbar": None}:
        return _Look(along, hue, shades, {}, has_intervals=False)
    return _Look(along, hue, shades, of_marks, has_intervals=True)


def _tabulate_points(picture: _Picture, y: str, look: _Look) -> pd.DataFrame:
    """Return the levels and the mean of each point, or for seaborn's marks those of each replicate."""
    estimates = picture.estimates[y]
    if look.seaborn_options:
        frame = observations(picture.result.runs, y, estimates)
    else:
        frame = estimates.levels.assign(**{y: estimates.numbers["mean"]})
    return frame.assign(**{RESULT: y}) if len(picture.estimates) > 1 else frame


def _build_grid(
    picture: _Picture,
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
    grid: Panels, picture: _Picture, look: _Look, frames: Mapping[str, pd.DataFrame]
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
    ax: "Axes", picture: _Picture, look: _Look, y: str, frame: pd.DataFrame, rows: Any
) -> dict[str, Any]:
    """Draw some rows of a result's frame, and return the mark of each group by its label."""
    estimates = picture.estimates[y]
    if look.seaborn_options:
        key = seaborn_marks(
            ax, frame[rows], y, look.along, look.hue, look.shades, estimates, look.seaborn_options
        )
    else:
        key = _by_accord(ax, estimates, rows, look, is_sample=picture.roles.is_sample)
        _scale_axes(ax, estimates, look.along)
    if picture.baseline:
        key[f"Baseline: {picture.baseline}"] = ax.axhline(0, color=GREY, linewidth=0.6, zorder=0)
    else:
        _widen_narrow_range(ax)
    return key | marks.explain_rings(ax)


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
    stride = ceil(len(hue.labels) / _LEVELS)
    others = [label for label in key if label not in hue.labels]
    return {label: key[label] for label in hue.labels[::stride] + others if label in key}


def _describe_estimates(picture: _Picture, look: _Look) -> Iterator[str]:
    """Yield the note on each result. If there are several results, it begins with the label."""
    for estimates in picture.estimates.values():
        sentences = [estimates.note, *_explain_marks(picture.roles, estimates, bool(look.seaborn_options))]
        is_uncovered = estimates.numbers["is_uncovered"]
        if is_uncovered.any() and not can_draw_rings(look.seaborn_options):
            sentences.append(
                f"Outside the proven bounds: {is_uncovered.sum():,} of {plural(len(is_uncovered), 'point')}."
            )
        note = " ".join(filter(None, sentences))
        yield f"{estimates.label}: {note}" if note and len(picture.estimates) > 1 else note


def _explain_marks(roles: _Roles, estimates: Estimates, by_seaborn: bool) -> list[str]:
    """Return sentences that explain unusual marks, and name the factors that the picture does not separate."""
    means, sentences = estimates.numbers["mean"], []
    if (estimates.numbers.get("mean_upper", means) > means).any():
        sentences.append(
            "The marks show only the lower ends." if by_seaborn else "Broad bars show the ranges."
        )
    if not by_seaborn and roles.x != STEP:
        if (estimates.numbers["is_bound"] & means.notna()).any():
            sentences.append("They have open marks.")
        if means.isna().any():
            sentences.append("A cross on the axis marks a setting without a value.")
        among = [each for each in estimates.numbers[means.notna()].get("among", ()) if each]
        if len(among) > 1:  # their labels may have no room
            sentences.append(f"One share rests on only {min(among, key=lambda text: int(text.split()[0]))}.")
    if roles.combined and roles.is_sample:
        sentences.append(f"The points of the sample also differ in {', '.join(roles.combined)}.")
    elif roles.combined:
        sentences.append(f"Means over all levels of {', '.join(roles.combined)}.")
    return sentences


def _shows_runs(x: str, estimates: Estimates) -> bool:
    """Return whether the picture has only one mean, and room for the runs behind it."""
    return (
        x == "model"
        and len(estimates.levels) == 1
        and not estimates.is_share
        and estimates.values.iloc[:, 0].count() > 1
    )


def _by_accord(
    ax: "Axes", estimates: Estimates, rows: Any, look: _Look, *, is_sample: bool
) -> dict[str, Any]:
    """Draw some rows of the estimates, and return the mark of each group by its label."""
    along, hue, levels = look.along, look.hue, estimates.levels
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
        own = np.flatnonzero(is_shown & (groups == place))
        if not len(own):
            continue
        own = own[np.argsort(x[own], kind="stable")]
        shown = (ax, x[own], numbers.iloc[own], marks.Group(colour, place, len(look.shades)))
        if is_sample:
            mark = marks.dots(*shown)
        elif along is None or (along.is_numeric and len(along.levels) > _BARS and _is_plain(estimates)):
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
    return bool(estimates.numbers["mean"].notna().all() and not estimates.numbers["is_bound"].any())
