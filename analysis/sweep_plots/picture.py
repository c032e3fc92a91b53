"""Many runs: any result of a sweep against its factors, as seaborn's FacetGrid or on the user's Axes."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext, suppress
from copy import copy
from dataclasses import replace
from typing import TYPE_CHECKING, Any, NamedTuple

import matplotlib.pyplot as plt
import numpy as np
import pandas as pd

from ...core.errors import InputError, UnknownNameError, quote_value
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.frames.outcomes import issues
from ...experiments.frames.trade_names import add_needed_trade_names, add_trade_names
from ...experiments.result import Result
from ...models.records import choose_unused_column_names
from ..figures import figures
from ..labels import heading
from ..runs.cautions import list_caption_cautions
from ..runs.frames import number_groups, require_rows_and_columns, select_finished_runs
from ..runs.headlines import find_headlines
from ..runs.outcomes import list_numeric_outcomes, list_properties
from ..runs.quantities import quantities
from ..runs.reporter_names import find_reporters
from ..runs.reporters import add_reporter_advice, add_reporter_means
from ..statistics.by_factor import has_sampled_design
from ..statistics.endings import read_outcome
from ..statistics.of_result import list_column_names
from ..statistics.pairs import Pairs, list_varied_factors, pair_with_baseline
from ..statistics.result_titles import find_result_title
from ..styles.fitting import check_place, fit_axes
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.style import GREY, font_size, style
from . import marks
from .estimates import STEP, Estimates, by_setting, over_time
from .factor_labels import run_labels, setting_name
from .panels import GRID_OPTIONS, RESULT, Factor, Panels, colours
from .seaborn_marks import KINDS, observations, seaborn_marks

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure
    from seaborn import FacetGrid

__all__ = ["draw", "without_pooling"]

_COLOURS = 7  # largest number of levels that different colours can show
_LEVELS = 24  # largest number of levels that have a panel each, or an entry in the legend
_BARS = 30  # largest number of levels whose intervals are bars


class _Roles(NamedTuple):
    """The factors on the horizontal axis, in colours and in panels, and those whose levels are combined."""

    x: str
    by: str
    panels: list[str]
    combined: list[str]
    is_sample: bool
    rows_first: bool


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
    y, *more = list_column_names([] if y is None else [y]) or [""]
    if more and ax is not None:
        raise InputError("ax is one panel, but each result needs its own; leave out ax, or name one result")
    stored = {
        *add_trade_names(result.runs).columns,
        *_list_step_columns(result),
        *find_reporters(result),
        *issues([*result.runs.columns]),
    }
    is_result = y in quantities or y in stored - {*result.design.levels}
    if y and not (more or figure or x or is_result):  # the name of a figure, or of a factor
        is_factor = y in list_varied_factors(result)
        if figures.get(y) and not (by or against or options):
            with suppress(InputError) if is_factor else nullcontext():
                return figures[y](result, ax=ax, width=width)
        x, y = (y, "") if is_factor else (x, y)
    if figure:
        if y or x or by or against or options:
            raise InputError(
                f"figure {figure} chooses its own columns; give either figure or the other arguments"
            )
        return figures[figure](result, ax=ax, width=width)
    by, col, row = _take_factors(by, options)
    pairs = None if against is None else pair_with_baseline(result, against).drop_unpaired()
    original = result
    result = add_reporter_means(result.without_absolute_paths(), filter(None, (y, *more)))
    baseline = "" if pairs is None else _name(result, pairs.factors, int(pairs.partners[0]))
    if STEP in list_varied_factors(result):  # this name belongs to the steps of the runs
        name = choose_unused_column_names([STEP], {*result.runs.columns}, "_level")[STEP]
        result = _rename_factor(result, STEP, name)
        by, col, row = (name if factor == STEP else factor for factor in (by, col, row))
    _check_factors(result, x, {"by": by, "col": col, "row": row})
    require_rows_and_columns(select_finished_runs(result.runs), (), "plot")
    runs = result.runs if pairs is None else result.runs.iloc[pairs.treated]
    # a selection of runs can have fewer levels than its sweep
    factors = [
        name
        for name in list_varied_factors(result)
        if name in (x, by, col, row) or runs[name].nunique(dropna=False) > 1
    ]
    if pairs is not None and not {*factors} - {by, col, row}:  # the only other level is on the axis
        factors += [
            name for name in list_varied_factors(result) if name not in (by, col, row, *pairs.shared)
        ][:1]
    y, note = (y, "") if y else _default(result, x)
    for name in (y, *more) * 2:  # if one result needs the steps, all others need them too
        x = STEP if _is_over_time(result, name, x, by, factors) else x
    shown = copy(result)
    vars(shown).update(runs=runs)
    roles = _roles(shown, x, by, factors, has_one_panel=ax is not None, col=col, row=row)
    if ax is not None and roles.panels:
        name = roles.panels[0]
        level = runs[name].tolist()[0]
        chosen = f"{name}={level!r}" if name.isidentifier() else f"**{ ({name: level})!r}"
        raise InputError(
            f"ax is one panel, but each level of {name} needs its own; leave out ax, or choose one level first, as in "
            f"result.select({chosen})"
        )
    places = [name for name in dict.fromkeys([roles.x, roles.by, *roles.panels]) if name not in ("", STEP)]
    places = factors if roles.is_sample else places or ["model"]
    with watch_padding() as padding:
        estimates = {
            name: _estimates(result, name, places, pairs, is_over_time=x == STEP) for name in (y, *more)
        }
    caption = list_caption_cautions(original, estimates) if shows_cautions else []
    caption.append(note)
    if baseline:
        caption.append(f"Paired differences to {baseline}.")
    if "errorbar" not in options and options.get("kind", "line") in ("line", "point", "bar"):
        caption.append(padding.note)
    with style():
        return _draw_picture(
            shown, roles, estimates, caption, ax=ax, width=width, options=options, has_zero=bool(baseline)
        )


def _take_factors(by: str, options: dict[str, Any]) -> tuple[str, str, str]:
    """Remove seaborn's `hue`, `col` and `row` from the options. Return the factors of colours, columns and rows."""
    chosen = {option: options.pop(option, None) for option in ("hue", "col", "row")}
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
    return by or hue, col, row


def _check_factors(result: Result, x: str, chosen: Mapping[str, str]) -> None:
    """Raise InputError unless the factors that the user has chosen for some options can be drawn together."""
    for option, factor in chosen.items():
        if factor and factor in (x, STEP):
            raise InputError(f"{factor} belongs on the horizontal axis; choose another factor for {option}")
    for factor in filter(None, (x, *chosen.values())):
        if factor not in (*list_varied_factors(result), STEP):
            raise UnknownNameError("factor with several levels", factor, [*list_varied_factors(result), STEP])

    if chosen["col"] and chosen["col"] == chosen["row"]:
        raise InputError(f"col and row are both {chosen['col']}; give only one")
    for factor in filter(None, (chosen["col"], chosen["row"])):
        if result.runs[factor].nunique() > _LEVELS:
            raise InputError(
                f"{factor} has more than {_LEVELS} levels, too many for panels; use it as x or hue"
            )


def without_pooling(result: Result, x: str = "") -> tuple[Result, str]:
    """Return the runs with the first level of each factor that a picture would combine, and these levels."""
    runs = result.runs
    factors = [name for name in list_varied_factors(result) if runs[name].nunique(dropna=False) > 1]
    roles = _roles(result, x, "", factors, has_one_panel=False)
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


def _rename_factor(result: Result, factor: str, name: str) -> Result:
    """Return a copy of a result for a picture. A factor has another name in its design and its frame of runs."""
    renamed = copy(result)
    levels = {name if each == factor else each: given for each, given in result.design.levels.items()}
    vars(renamed).update(
        runs=result.runs.rename(columns={factor: name}), _design=replace(result.design, levels=levels)
    )
    return renamed


def _default(result: Result, x: str) -> tuple[str, str]:
    """Return the first headline result that suits the horizontal axis, and the note about missing ones."""
    names, note = find_headlines(result)
    if x == STEP:
        recorded = _list_step_columns(result)
        names = (*(each for each in names if each in recorded), *recorded, *names)
    elif (
        "model_seed" in result.runs.columns
        and list_varied_factors(result)
        and not result.manifest["plan"].get("headlines")
    ):
        # the first reporter of a Mesa model may always end at the same value, as the number of infected does
        counts = result.runs.filter(names).drop(columns="steps", errors="ignore").nunique()
        names = (*counts.index[counts > 1], *names)
    return names[0], note.replace("`", "")


def _is_over_time(result: Result, y: str, x: str, by: str, factors: Sequence[str]) -> bool:
    """Return whether the horizontal axis has the steps. Raise InputError if the result cannot be drawn like this."""
    recorded = _list_step_columns(result)
    columns = add_needed_trade_names(result.runs, {y} - {*recorded}).columns
    is_final = y in columns or y in issues([*columns]) or (y in quantities and y not in recorded)
    if not is_final and y not in recorded:
        combined = [name for name, each in quantities.items() if each.fits_columns(set(columns))]
        known = [
            *list_properties(result),
            *list_numeric_outcomes(result),
            *combined,
            *recorded,
            *find_reporters(result),
        ]
        raise add_reporter_advice(UnknownNameError("column of this result", y, known), result, y)
    if x == STEP and y not in recorded:
        column = result.columns["runs"].get(y)
        is_reporter = y in find_reporters(result) or (column is not None and column.meaning == y)
        advice = ""
        if is_reporter and "trajectories" not in result.manifest["plan"]["record"]:
            advice = '; to draw a reporter of agents over time, repeat the sweep with record=["trajectories"]'
        raise InputError(
            f"{y} is one number for each run; draw it against a factor, or a column over time "
            f"({', '.join(recorded) or 'none'}){advice}"
        )
    if not is_final and x not in ("", STEP):
        raise InputError(f'{y} is recorded only over time; use x="step" and by="{x}"')
    if is_final and not x and list(factors) == [by]:
        raise InputError(f'{by} is the only factor with several levels; use x="{by}"')
    has_steps = "steps" in result.manifest["plan"]["record"]
    return x == STEP or not is_final or (not factors and y in recorded and has_steps)


def _list_step_columns(result: Result) -> list[str]:
    """Return the columns of the frame of steps, and the reporters of agents, that can be drawn over time."""
    reported = find_reporters(result) if "trajectories" in result.manifest["plan"]["record"] else {}
    return [name for name in (*result.columns.get("steps", ()), *reported) if name not in ("run", STEP)]


def _roles(
    result: Result,
    x: str,
    by: str,
    factors: Sequence[str],
    *,
    has_one_panel: bool,
    col: str = "",
    row: str = "",
) -> _Roles:
    runs, design = result.runs, result.design
    counts = {each: runs[each].nunique(dropna=False) for each in factors}
    numeric = [each for each in factors if runs[each].dtype.kind in "iuf"]
    has_points = bool(factors) and has_sampled_design(result)
    if has_points:
        numeric.sort(key=lambda each: counts[each] <= _COLOURS)
    x = x or next((each for each in (*numeric, *factors) if each not in (by, col, row)), "model")
    others = [each for each in factors if each not in (x, by, col, row)]
    # in a sample, a level of a group must be shared by several points
    free = [
        each
        for each in others
        if counts[each] <= (min(_COLOURS, len(design) // 2) if has_points else _LEVELS)
    ]
    if not by:
        few = [each for each in free if counts[each] <= _COLOURS]
        shades = [] if has_points else [each for each in others if each in numeric]
        by = next(iter([*few, *shades, *(free if has_one_panel else ())]), "")

    unplaced = (factor for factor in free if factor != by)
    col = col or next(unplaced, "")
    row = row or next(unplaced, "")
    panels = [factor for factor in (col, row) if factor]
    combined = [factor for factor in others if factor not in (by, *panels)]
    return _Roles(x, by, panels, combined, has_points and x != STEP, rows_first=bool(row) and not col)


@contextmanager
def _close_after_refusal(grid: Panels | None) -> Iterator[None]:
    """Close the figure if this block raises InputError. A notebook would otherwise show its empty panels."""
    try:
        yield
    except InputError:
        if grid is not None:
            plt.close(grid.figure)
        raise


def _draw_picture(
    result: Result,
    roles: _Roles,
    results: dict[str, Estimates],
    caption: Sequence[str],
    *,
    ax: "Axes | None",
    width: float | None,
    options: Mapping[str, Any],
    has_zero: bool,
) -> "FacetGrid | Axes":
    along = None if roles.x == STEP else Factor.of(result, roles.x, options.get("order"))
    hue = Factor.of(result, roles.by, options.get("hue_order")) if roles.by else None
    shades = colours(hue, options)
    own = {name: value for name, value in options.items() if name not in GRID_OPTIONS}
    if "errorbar" in own and own["errorbar"] is None and len(own) == 1:
        own = {}
        for y, estimates in results.items():
            results[y] = estimates._replace(numbers=estimates.numbers.assign(low=np.nan, high=np.nan))
    if own.get("kind", "line") not in KINDS:
        raise InputError(f"kind={quote_value(own['kind'])} is unknown; use one of {', '.join(KINDS)}")
    frames = {
        y: observations(result.runs, y, estimates)
        if own
        else estimates.levels.assign(**{y: estimates.numbers["mean"]})
        for y, estimates in results.items()
    }
    grid, formulas = None, set() if ax is None else formulas_in(ax)
    if ax is None:
        sides = ("row",) if roles.rows_first else ("col", "row")
        orders = [options.get(f"{side}_order") for side in sides]
        panels = [Factor.of(result, *each) for each in zip(roles.panels, orders, strict=False)]
        if len(results) > 1:
            panels.append(Factor(RESULT, [*results], [estimates.label for estimates in results.values()]))
            frames = {y: frame.assign(**{RESULT: y}) for y, frame in frames.items()}
        data = pd.concat(frames.values(), ignore_index=True)
        grid = Panels(
            data, panels, width, options, 0 if along is None else along.needed, rows_first=roles.rows_first
        )
    key: dict[str, Any] = {}
    notes = [*caption]
    for y, estimates in results.items():
        frame = frames[y]
        for panel, rows in [(ax, np.ones(len(frame), dtype=bool))] if grid is None else grid.parts(frame):
            assert panel is not None
            if len(results) > 1 and not rows.any():  # the panel of another result
                continue
            if own:
                with _close_after_refusal(grid):
                    key |= seaborn_marks(panel, frame[rows], y, along, hue, shades, estimates, own)
            else:
                key |= _by_accord(panel, estimates, rows, along, hue, shades, is_sample=roles.is_sample)
            if has_zero:
                panel.axhline(0, color=GREY, linewidth=0.6, zorder=0)
        note = " ".join(filter(None, [estimates.note, *_explain_marks(roles, estimates, bool(own))]))
        notes.append(f"{estimates.label}: {note}" if note and len(results) > 1 else note)
    if hue is not None:
        some = hue.labels[:: -(-len(hue.labels) // _LEVELS)]
        key = {
            each: key[each]
            for each in (*some, *key)
            if each in key and (each in some or each not in hue.labels)
        }
    key = key if options.get("legend", True) else {}
    note = " ".join(filter(None, notes))
    labels = heading(roles.x), estimates.label if len(results) == 1 else ""
    if grid is not None:
        grid.finish(*labels, note, key, roles.by)
        marks.drop_crowded_annotations(grid.figure.axes)
        return grid
    assert ax is not None
    ax.set(xlabel=labels[0], ylabel=labels[1])
    if note:
        ax.set_title(note, loc="left", fontsize=font_size(6.5))
    if key:
        ax.legend(key.values(), key.keys(), title=heading(roles.by))
    keep_as_text(ax, but=formulas)
    fit_axes(ax)
    marks.drop_crowded_annotations([ax])
    return ax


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
        if _shows_runs(roles.x, estimates):
            sentences.append("Grey dots are single runs, in ascending order.")
    if roles.combined and roles.is_sample:
        sentences.append(
            f"Each dot is a point of the sample. The points also differ in {', '.join(roles.combined)}."
        )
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
    ax: "Axes",
    estimates: Estimates,
    rows: Any,
    along: Factor | None,
    hue: Factor | None,
    shades: Sequence[Any],
    *,
    is_sample: bool,
) -> dict[str, Any]:
    """Draw some rows of the estimates, and return the mark of each group by its label."""
    levels, key = estimates.levels, {}
    if along is None or along.is_numeric:
        x = levels[STEP if along is None else along.name].to_numpy(dtype=float)
    else:
        x = along.places(levels)
        rows = rows & (x >= 0)
    groups = np.zeros(len(levels)) if hue is None else hue.places(levels)
    for place, colour in enumerate(shades):
        own = np.flatnonzero(rows & (groups == place))
        if not len(own):
            continue
        own = own[np.argsort(x[own], kind="stable")]
        shown = (ax, x[own], estimates.numbers.iloc[own], marks.Group(colour, place, len(shades)))
        if is_sample:
            mark = marks.dots(*shown)
        elif along is None or (along.is_numeric and len(along.levels) > _BARS and _is_plain(estimates)):
            mark = marks.curve(*shown)
        else:
            mark = marks.points(*shown, joined=along.is_numeric)
        if hue is not None:
            key[hue.labels[place]] = mark
    if along is None:
        ax.locator_params(axis="x", integer=True, steps=[1, 2, 5, 10])
    else:
        along.label_axis(ax)
        if _shows_runs(along.name, estimates):
            marks.single_runs(ax, estimates.values.iloc[:, 0])
    ax.update_datalim([(1, each) for each in estimates.span], updatex=False)
    if estimates.is_share:
        ax.update_datalim([(1, 0), (1, 1)], updatex=False)
        ax.set_yticks([0, 0.25, 0.5, 0.75, 1])
    ax.autoscale_view()
    return key


def _is_plain(estimates: Estimates) -> bool:
    """Return whether no point needs a mark of its own."""
    return bool(estimates.numbers["mean"].notna().all() and not estimates.numbers["is_bound"].any())
