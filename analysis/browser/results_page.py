"""The results page: a heat map of a sweep by two factors, the list of the runs in a cell, and figures."""

from collections.abc import Callable
from html import escape
from pathlib import Path
from typing import Any

import solara
from solara.alias import rv

from ...core.errors import InputError
from ...experiments.expected_cautions import list_unexpected_cautions
from ...experiments.result import Result
from ..figures import figures
from ..labels import heading, plural
from ..runs.cautions import format_caution
from ..runs.headlines import find_headlines
from .cell_runs import MOST, listed, table
from .cells import Cells
from .choice import Boxes, Choice
from .drawing import Drawing
from .picture import offered, picture
from .reopening import changed_since
from .selection import Selection, level_texts, mixed, outcomes, worst
from .site import SITE

__all__ = ["ResultsPage"]

_NO_FIGURE = "none"


@solara.component
def ResultsPage(asked: str) -> None:
    """Show the part of the site's results that an address selects."""
    router = solara.use_router()
    times, set_times = solara.use_state(0)
    opened = solara.use_memo(lambda: _open_results(SITE.results), [times])
    with solara.Div(classes=["accord-results"]):
        if isinstance(opened, str):
            solara.Error(opened)
            solara.Button("Reload", icon_name="mdi-reload", on_click=lambda: set_times(times + 1), text=True)
            return
        try:
            chosen = Selection.read(asked)
            fitted = chosen.fitted(opened)
        except InputError as error:
            solara.Error(f"This address cannot be opened: {error}")
            solara.Link(str(Selection()), children=["Show all runs"])
            return
        Sweep(opened, chosen, fitted, lambda new: router.push(str(new)), lambda: set_times(times + 1))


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
            solara.HTML(tag="summary", unsafe_innerHTML="Selection")
            Choices(result, chosen, fitted, go_to)
        with rv.Html(tag="main", class_="accord-run"):
            About(result, reload)
            if len(result.runs):
                Map(result, chosen, fitted, go_to)
                Behind(result, chosen, fitted, go_to)
                Figures(result, chosen, fitted, go_to)
            else:
                solara.Info("No run has finished yet. Press Reload to look for new runs.")


@solara.component
def About(result: Result, reload: Callable[[], None]) -> None:
    """Show the question of the study, the number of runs by status, the cautions, and any changed versions."""
    study = result.manifest.get("study") or {}
    counts = ", ".join(f"{count:,} {status}" for status, count in result.counts.items())
    runs = plural(len(result.design) * result.replicates, "run")
    with solara.Div(classes=["accord-about"]):
        solara.HTML(
            tag="h2",
            unsafe_innerHTML=escape(str(study.get("question") or heading(result.folder.resolve().name))),
        )
        with solara.Row(gap="12px", style="align-items: center"):
            solara.Text(f"{runs} of {result.manifest['identity']['model']}: {counts}")
            solara.Button("Reload", icon_name="mdi-reload", on_click=reload, text=True, small=True)
        cautions = solara.use_memo(lambda: list_unexpected_cautions(result), [id(result)])
        for caution in cautions:
            solara.Warning(format_caution(caution), dense=True)
        for line in result.manifest["plan"].get("networks", ()):
            solara.Div(children=[solara.Text(line)])
        note = solara.use_memo(lambda: find_headlines(result).note.replace("`", ""), [id(result)])
        if note:
            solara.Info(note, dense=True)
        changed = solara.use_memo(lambda: changed_since(result), [id(result)])
        if changed:
            solara.Warning(
                f"These runs were computed with {changed}. If you open a run, it may differ from its row in the list.",
                dense=True,
            )


@solara.component
def Choices(result: Result, chosen: Selection, fitted: Selection, go_to: Callable[[Selection], None]) -> None:
    """Show the controls for the outcome, the factors of the map, and the filters."""
    varied = {factor: list(map(str, levels)) for factor, levels in result.factors.items() if len(levels) > 1}
    names = outcomes(result)
    by_text = {text: name for name, text in names.items()}

    def turned(axis: str, factor: str) -> None:
        other = {"rows": "columns", "columns": "rows"}[axis]
        clash = {other: getattr(fitted, axis)} if getattr(fitted, other) == factor else {}
        go_to(
            chosen.but(**{"rows": fitted.rows, "columns": fitted.columns, axis: factor, "cell": (), **clash})
        )

    def keep(factor: str, levels: list[str]) -> None:
        others = {name: kept for name, kept in chosen.kept.items() if name != factor}
        ordered = tuple(level for level in varied[factor] if level in levels)
        if not ordered:
            ordered = tuple(varied[factor])
        # without a filter, the map shows all levels of its own factors, but only one level of the others
        needless = factor in fitted.axes and len(ordered) == len(varied[factor])
        go_to(chosen.but(kept=others if needless else {**others, factor: ordered}))

    with solara.Div():
        Choice(
            "outcome", names[fitted.shown], list(by_text), lambda text: go_to(chosen.but(shown=by_text[text]))
        )
        for axis in ("rows", "columns"):
            if getattr(fitted, axis):
                Choice(
                    axis, getattr(fitted, axis), list(varied), lambda factor, axis=axis: turned(axis, factor)
                )
        for factor, levels in varied.items():
            filters = factor in fitted.axes or factor in chosen.kept
            Boxes(
                f"filter by {factor}" if filters else f"{factor} on the map",
                list(fitted.kept.get(factor, ())),
                levels,
                lambda levels, factor=factor: keep(factor, levels),
                names=result._levels.get_names(factor),
            ).key(factor)
        if chosen.kept:
            solara.Button(
                "Remove filters", on_click=lambda: go_to(chosen.but(kept={})), text=True, small=True
            )


@solara.component
def Map(result: Result, chosen: Selection, fitted: Selection, go_to: Callable[[Selection], None]) -> None:
    """Show the heat map."""
    cells = solara.use_memo(lambda: Cells(result, fitted), [id(result), str(fitted.but(figure=""))])
    option: Any = cells.option

    def go(place: list[int]) -> None:
        at = dict(zip((fitted.rows, fitted.columns), place, strict=True))
        cell = tuple(str(result.factors[axis][at[axis]]) for axis in fitted.axes)
        go_to(chosen.but(cell=() if cell == fitted.cell else cell))

    with solara.Div(classes=["accord-view"]):
        solara.HTML(tag="h3", unsafe_innerHTML=escape(cells.title))
        solara.HTML(tag="p", unsafe_innerHTML=escape(f"{_write_map_caption(result, fitted)} {cells.note}"))
        endings = cells.endings
        if endings:
            solara.HTML(tag="p", unsafe_innerHTML=escape(endings))
        Drawing(option=option, name=cells.title, height=cells.height, event_go=go)


@solara.component
def Behind(result: Result, chosen: Selection, fitted: Selection, go_to: Callable[[Selection], None]) -> None:
    """List the runs of the selected cell. If the map has no factors, list all runs that pass the filters."""
    if not fitted.axes or fitted.cell:
        runs = fitted.behind(result)
        pages = max(1, -(-len(runs) // MOST))
        page = min(fitted.page, pages - 1)
        cell = zip(fitted.axes, fitted.cell, strict=True)
        where = ", ".join(
            f"{axis} {result._levels.get_names(axis).get(level, level)}" for axis, level in cell
        )
        cell_title = plural(len(runs), "run")
        if where:
            cell_title += f": {where}"
        with solara.Div(classes=["accord-view"]):
            solara.HTML(tag="h3", unsafe_innerHTML=escape(cell_title))
            solara.HTML(tag="p", unsafe_innerHTML="Click the number of a run to watch it step by step.")
            solara.HTML(tag="div", unsafe_innerHTML=table(listed(result, runs, page, SITE.models)))
            if pages > 1:
                rv.Pagination(
                    v_model=page + 1, on_v_model=lambda number: go_to(chosen.but(page=number - 1)), length=pages,
                    total_visible=9,
                )  # fmt: skip


@solara.component
def Figures(result: Result, chosen: Selection, fitted: Selection, go_to: Callable[[Selection], None]) -> None:
    """Offer the figures that fit the runs that the user keeps, first those of the study. Draw the selected figure."""
    kept = solara.use_memo(lambda: result.only(chosen.runs(result)["run"]), [id(result), str(chosen.kept)])
    fitting = solara.use_thread(lambda: offered(kept), dependencies=[id(kept)], intrusive_cancel=False)
    of_study, others = fitting.value or ([], [])
    name = figures.listed_name(fitted.figure)

    def draw() -> bytes | str:
        if not name:
            return ""
        try:
            return picture(kept, name)
        except InputError as error:
            return f"{error}."
        except Exception as error:  # a bug in a figure must not break the page
            return f"{heading(name)} cannot be drawn: {type(error).__name__}: {error}"

    drawn = solara.use_thread(draw, dependencies=[id(kept), name], intrusive_cancel=False)

    def toggle(figure: str) -> None:
        go_to(chosen.but(figure="" if figure == name else figure))

    def choose(figure: str) -> None:
        go_to(chosen.but(figure="" if figure == _NO_FIGURE else figure))

    with solara.Div(classes=["accord-view"]):
        solara.HTML(
            tag="h3",
            unsafe_innerHTML="Figures of the filtered runs" if chosen.kept else "Figures of all runs",
        )
        with solara.Row(gap="8px", style="align-items: center; flex-wrap: wrap"):
            for figure in of_study:
                solara.Button(
                    heading(figure),
                    on_click=lambda figure=figure: toggle(figure),
                    outlined=True,
                    small=True,
                    color="primary" if figure == name else None,
                ).key(figure)
            Choice("choose a figure", name if name in others else _NO_FIGURE, [_NO_FIGURE, *others], choose)
        if fitting.value is None:
            solara.Text("Looking for the figures that fit these runs ...")
        if drawn.state in (solara.ResultState.STARTING, solara.ResultState.RUNNING) and name:
            solara.Text(f"Drawing {heading(name)} ...")
        elif isinstance(drawn.value, bytes):
            solara.Image(drawn.value, classes=["accord-picture"])
        elif drawn.value:
            solara.Info(drawn.value, dense=True)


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
            held.append(f"{factor} {level_texts(result, factor)[levels[0]]}")
    pooled = mixed(result, fitted)
    harm = worst(result, fitted)

    sentences = []
    if held:
        sentences.append(f"All cells have runs with {', '.join(held)}.")
    if pooled:
        sentences.append(f"Each cell combines runs with different levels of {', '.join(pooled)}.")
    if harm:
        sentences.append(f"Each cell shows the runs with the most harmful {' and '.join(harm)}.")
    sentences.append("Hover over a cell for counts and intervals. Click it to list its runs.")
    return " ".join(sentences)
