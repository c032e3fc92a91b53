"""The results page: a heat map of a sweep by two factors, the list of the runs in a cell, and figures."""

from collections.abc import Callable
from functools import partial
from math import ceil
from pathlib import Path
from typing import Any

import solara
from solara.alias import rv

from ...core.errors import InputError
from ...experiments.expected_cautions import list_unexpected_cautions
from ...experiments.result import Result
from ...experiments.storage.revisions import has_other_revision
from ..figures import figures
from ..labels import heading, join_names, plural
from ..runs.cautions import format_caution
from ..runs.headlines import find_headlines
from ..statistics.by_factor import has_sampled_design
from ..statistics.result_cautions import list_result_captions
from ..vocabulary.factors import name_factor
from ..vocabulary.sweeps import name_sweep
from .button import Button
from .cell_runs import MOST, listed, table
from .cells import Cells
from .choice import Boxes, Choice
from .drawing import Drawing
from .list_heading import ListHeading
from .markup import Alert, Markup, PlainText
from .menus import order_settings
from .picture import offered, picture
from .reopening import changed_since
from .selection import Selection, describe_level, level_texts, list_linked_factors, mixed, outcomes, worst
from .site import SITE

__all__ = ["ResultsPage"]

_NO_FIGURE = "none"
_MAP_HINT = (
    "Click a cell to list its runs, or use the arrow keys and Enter. The table has counts and intervals."
)


# All state of the page is in its address, which a `Selection` describes. The components below get two selections.
# `chosen` has only what the address says, and `fitted` also has the defaults. They show `fitted`, and react to a click
# by going to a changed copy of `chosen`. In a selection, `kept` has the filters as the levels to keep by factor, and
# `shown` is the outcome in the cells of the map.


@solara.component
def ResultsPage(asked: str) -> None:
    """Show the part of the site's results that an address selects."""
    router = solara.use_router()
    reload_count, set_reload_count = solara.use_state(0)  # each change of this number reads the folder again
    result_or_error = solara.use_memo(lambda: _open_results(SITE.results), [reload_count])

    def reload() -> None:
        set_reload_count(reload_count + 1)

    with solara.Div(classes=["accord-results"]):
        if isinstance(result_or_error, str):
            Alert("error", result_or_error)
            Button("Reload", icon="mdi-reload", on_click=reload, variant="text")
            return
        result = result_or_error
        try:
            chosen = Selection.read(asked)
            fitted = chosen.fitted(result)
        except InputError as error:
            Alert("error", f"This address cannot be opened: {error}")
            solara.Link(str(Selection()), children=["Show all runs"])
            return
        Sweep(result, chosen, fitted, lambda selection: router.push(str(selection)), reload)


@solara.component
def Sweep(
    result: Result,
    chosen: Selection,
    fitted: Selection,
    go_to: Callable[[Selection], None],
    reload: Callable[[], None],
) -> None:
    """Show a sweep.

    `chosen` is the selection in the address, and `fitted` is the same with defaults for missing parts. `go_to` gets the
    new selection when the user changes it. `reload` reads the folder again.
    """
    with solara.Div(classes=["accord-model"]):
        with rv.Html(tag="details", class_="accord-controls", attributes={"open": True}):
            PlainText("summary", "Selection")
            Choices(result, chosen, fitted, go_to)
        with rv.Html(tag="main", class_="accord-run"):
            About(result, reload)
            if len(result.runs):
                Map(result, chosen, fitted, go_to)
                Behind(result, chosen, fitted, go_to)
                Figures(result, chosen, fitted, go_to)
            else:
                Alert("info", "No run has finished yet. Press Reload to look for new runs.")


@solara.component
def About(result: Result, reload: Callable[[], None]) -> None:
    """Show the question of the study, the number of runs by status, the cautions, and any changed versions."""
    study = result.manifest.get("study") or {}
    counts = ", ".join(f"{count:,} {status}" for status, count in result.counts.items())
    run_count = plural(len(result.design) * result.replicates, "run")
    title = str(study.get("question") or name_sweep(result))
    with solara.Div(classes=["accord-about"]):
        PlainText("h2", title)
        with solara.Row(gap="12px", style="align-items: center"):
            solara.Text(f"{run_count} of {result.manifest['identity']['model']}: {counts}")
            Button("Reload", icon="mdi-reload", on_click=reload, variant="text", size="small")
        cautions = solara.use_memo(lambda: list_unexpected_cautions(result), [id(result)])
        for caution in cautions:
            Alert("warning", format_caution(caution), dense=True)
        for network_description in result.manifest["plan"].get("networks", ()):
            solara.Div(children=[solara.Text(network_description)])
        note = solara.use_memo(lambda: find_headlines(result).note.replace("`", ""), [id(result)])
        if note:
            Alert("info", note, dense=True)
        other_versions = solara.use_memo(lambda: changed_since(result), [id(result)])
        if other_versions and not has_other_revision(result.manifest):  # which has its caution above
            Alert(
                "warning",
                f"These runs were computed with {other_versions}. "
                "If you open a run, it may differ from its row in the list.",
                dense=True,
            )


@solara.component
def Choices(result: Result, chosen: Selection, fitted: Selection, go_to: Callable[[Selection], None]) -> None:
    """Show the controls for the outcome, the factors of the map, and the filters."""
    factors = [factor for factor in order_settings(result.factors) if len(result.factors[factor]) > 1]
    varied = {factor: list(map(str, result.factors[factor])) for factor in factors}
    label_by_outcome = outcomes(result)
    titles = {factor: name_factor(result.runs, factor) for factor in varied}
    names = {factor: str(title) for factor, title in titles.items()}

    def set_axis(axis: str, factor: str) -> None:
        """Put a factor on an axis. If the other axis has this factor, the two axes swap their factors."""
        other_axis = "columns" if axis == "rows" else "rows"
        factor_by_axis = {"rows": fitted.rows, "columns": fitted.columns}
        if factor_by_axis[other_axis] == factor:
            factor_by_axis[other_axis] = factor_by_axis[axis]
        factor_by_axis[axis] = factor
        go_to(chosen.but(**factor_by_axis, cell=()))

    def set_filter(factor: str, levels: list[str]) -> None:
        """Keep only these levels of a factor."""
        filters = {name: kept for name, kept in chosen.kept.items() if name != factor}
        kept_levels = tuple(level for level in varied[factor] if level in levels)
        # Without a filter, the map shows all levels of its own factors, but only one level of the others.
        is_needless = factor in fitted.axes and len(kept_levels) == len(varied[factor])
        if not is_needless:
            filters[factor] = kept_levels
        go_to(chosen.but(kept=filters))

    with solara.Div():
        Choice(
            "Result",
            fitted.shown,
            list(label_by_outcome),
            lambda shown: go_to(chosen.but(shown=shown)),
            hint=fitted.shown,
            names=label_by_outcome,
        )
        for axis, factor in (("rows", fitted.rows), ("columns", fitted.columns)):
            if factor:
                Choice(
                    axis.capitalize(), factor, list(varied), partial(set_axis, axis), hint=factor, names=names
                )
        for factor, levels in varied.items():
            Boxes(
                f"{titles[factor].words} on the map",
                list(fitted.kept.get(factor, levels)),
                levels,
                lambda levels, factor=factor: set_filter(factor, levels),
                names=level_texts(result, factor),
            ).key(factor)
        if chosen.kept:
            Button(
                "Remove filters", on_click=lambda: go_to(chosen.but(kept={})), variant="text", size="small"
            )


@solara.component
def Map(result: Result, chosen: Selection, fitted: Selection, go_to: Callable[[Selection], None]) -> None:
    """Show the heat map."""
    # The cells do not depend on the selected figure, so another figure does not compute them again.
    cells = solara.use_memo(lambda: Cells(result, fitted), [id(result), str(fitted.but(figure=""))])
    option: Any = cells.option

    def toggle_cell(indices: list[int]) -> None:
        """Select the cell with these indices of the row and the column, or deselect it if it is selected."""
        index_by_factor = dict(zip((fitted.rows, fitted.columns), indices, strict=True))
        cell = tuple(str(result.factors[axis][index_by_factor[axis]]) for axis in fitted.axes)
        go_to(chosen.but(cell=() if cell == fitted.cell else cell))

    with solara.Div(classes=["accord-view"]):
        PlainText("h3", cells.title)
        if caption := f"{_write_map_caption(result, fitted)} {cells.note}".strip():
            PlainText("p", caption)
        for caution in cells.cautions:
            Alert("warning", format_caution(caution), dense=True)
        endings = cells.endings
        if endings:
            PlainText("p", endings)
        Drawing(option=option, name=cells.title, height=cells.height, event_go=toggle_cell)
        PlainText("p", _MAP_HINT)


@solara.component
def Behind(result: Result, chosen: Selection, fitted: Selection, go_to: Callable[[Selection], None]) -> None:
    """List the runs of the selected cell. If the map has no factors, list all runs that pass the filters."""
    if not fitted.axes or fitted.cell:
        runs = fitted.behind(result)  # the runs behind the number in the cell
        page_count = max(1, ceil(len(runs) / MOST))  # a page lists at most MOST runs
        page = min(fitted.page, page_count - 1)
        axes_and_levels = zip(fitted.axes, fitted.cell, strict=True)
        cell_description = ", ".join(describe_level(result, axis, level) for axis, level in axes_and_levels)
        cell_title = plural(len(runs), "run")
        if cell_description:
            cell_title += f" with {cell_description}"
        with solara.Div(classes=["accord-view"]):
            ListHeading(text=cell_title, cell=str(fitted.cell))
            PlainText("p", "Click the number of a run to watch it step by step.")
            Markup("div", table(listed(result, runs, page, SITE.models)))
            if page_count > 1:
                rv.Pagination(
                    v_model=page + 1,  # this widget counts from 1
                    on_v_model=lambda number: go_to(chosen.but(page=number - 1)),
                    length=page_count,
                    total_visible=9,
                )
                PlainText("p", "Pages count from 1 here, but from 0 in the address.")


@solara.component
def Figures(result: Result, chosen: Selection, fitted: Selection, go_to: Callable[[Selection], None]) -> None:
    """Offer the figures that fit the runs that the user keeps, first those of the study. Draw the selected figure."""
    filtered = solara.use_memo(
        lambda: result.only(chosen.runs(result)["run"]), [id(result), str(chosen.kept)]
    )
    figure_search = solara.use_thread(
        lambda: offered(filtered), dependencies=[id(filtered)], intrusive_cancel=False
    )
    study_figures, other_figures = figure_search.value or ([], [])
    selected = fitted.figure

    def draw() -> bytes | str:
        """Return the image of the selected figure, or a message if it cannot be drawn. Without a figure, return ""."""
        if not selected:
            return ""
        try:
            return picture(filtered, selected)
        except InputError as error:
            return f"{error}."
        except Exception as error:  # a bug in a figure must not break the page
            return f"{heading(selected)} cannot be drawn: {type(error).__name__}: {error}"

    drawing = solara.use_thread(draw, dependencies=[id(filtered), selected], intrusive_cancel=False)

    def toggle(figure: str) -> None:
        go_to(chosen.but(figure="" if figure == selected else figure))

    def choose(figure: str) -> None:
        go_to(chosen.but(figure="" if figure == _NO_FIGURE else figure))

    with solara.Div(classes=["accord-view"]):
        PlainText("h3", "Figures of the filtered runs" if chosen.kept else "Figures of all runs")
        with solara.Row(gap="8px", style="align-items: center; flex-wrap: wrap"):
            for figure in study_figures:
                Button(
                    heading(figure),
                    on_click=lambda figure=figure: toggle(figure),
                    variant="outlined",
                    size="small",
                    color="primary" if figure == selected else None,
                ).key(figure)
            Choice(
                "Choose a figure",
                selected if selected in other_figures else _NO_FIGURE,
                [_NO_FIGURE, *other_figures],
                choose,
                hint=selected,
                names={figure: heading(figure) for figure in (_NO_FIGURE, *other_figures)},
            )
        if figure_search.value is None:
            solara.Text("Looking for the figures that fit these runs ...")
        if drawing.state in (solara.ResultState.STARTING, solara.ResultState.RUNNING) and selected:
            solara.Text(f"Drawing {heading(selected)} ...")
        elif isinstance(drawing.value, bytes):
            for caution in list_result_captions(filtered, figures[selected].needs if selected else ()):
                Alert("warning", caution, dense=True)
            solara.Image(drawing.value, classes=["accord-picture"])
        elif drawing.value:
            Alert("info", drawing.value, dense=True)


def _open_results(folder: Path | None) -> Result | str:
    """Return the results in a folder, or an error message."""
    if folder is None:
        return "The server has no results folder; restart it with: accord watch --results FOLDER"
    try:
        result = Result.open(folder)
        _ = result.counts, result.runs  # read the files now, so that errors appear here
    except InputError as error:
        return f"These results cannot be shown: {error}"
    except Exception as error:  # the folder may contain any files
        return f"{folder} cannot be read ({type(error).__name__}: {error}); check that it is the folder of a sweep"
    return result


def _write_map_caption(result: Result, fitted: Selection) -> str:
    """Return the text below the title of the map. It names the factors that are held fixed or vary within the cells."""
    held = []
    for factor, levels in fitted.kept.items():
        is_held = len(levels) == 1 and len(result.factors[factor]) > 1
        if is_held and factor not in fitted.axes:
            held.append(describe_level(result, factor, levels[0]))
    pooled_factors = [name_factor(result.runs, factor).phrase for factor in mixed(result, fitted)]
    harmful_factors = [name_factor(result.runs, factor).phrase for factor in worst(result, fitted)]

    linked_factors = [
        name_factor(result.runs, factor).phrase for factor in list_linked_factors(result, fitted)
    ]

    sentences = []
    if has_sampled_design(result):
        sentences.append("This sweep is a sample, in which all factors vary at once.")
    if linked_factors:
        sentences.append(
            f"The cells also differ in {join_names(linked_factors)}, so they show no factor's effect alone."
        )
    if held:
        sentences.append(f"All cells have runs with {', '.join(held)}.")
    if pooled_factors:
        sentences.append(f"Each cell combines runs with different levels of {', '.join(pooled_factors)}.")
    if harmful_factors:
        sentences.append(f"Each cell shows the runs with the most harmful {' and '.join(harmful_factors)}.")
    return " ".join(sentences)
