"""The part of a model's page that compares many runs: a curve for one varied setting, and a heat map for two."""

from collections.abc import Callable, Mapping
from html import escape
from threading import Event
from time import monotonic

import solara
from solara.alias import rv

from ...core.errors import InputError
from ...models.scenario import Scenario
from ..labels import plural
from ..runs.cautions import format_caution
from ..vocabulary.factors import name_factor
from .choice import Choice
from .controls import Control, controls
from .drawing import Drawing
from .error_messages import message_of
from .held_settings import varies_parameter_of
from .inputs import use_input
from .playback import Playback
from .small_sweep import SmallSweep, tabulate_parts
from .state import use_state_of
from .suggested_levels import suggest_levels
from .sweep_results import results_of
from .traitor_settings import explain_idle_comparison

__all__ = ["ManyRuns"]

_REDRAW_SECONDS = 0.3  # seconds between two pictures of the map
_NO_ROWS = "nothing"  # the choice for the rows if only one setting varies
_INTERVALS_NOTE = (
    "Bars are 95 % confidence intervals. Those of a share can be padded to allow for a rare collapse."
)


@solara.component
def ManyRuns(
    playback: Playback, sweep: SmallSweep | None, set_sweep: Callable[[SmallSweep | None], None]
) -> None:
    """Let the user vary one or two settings, and show a share or a mean of the runs.

    The chart begins with the most important result. It is shown only while the open run belongs to the `sweep`, or
    differs from its runs only in the varied settings. The form stays as the user has left it.
    """
    # The levels of a setting are a text, such as "0..4". The form proposes levels until the user types others.
    # A key of `proposed` is the pair (path, only_names). `only_names` is true for `network` if `network.n` varies too,
    # because the levels of `network` must then be names without parameters.
    proposed = solara.use_memo(lambda: _recall_levels(sweep, playback), [sweep, playback])
    fits_open_run = solara.use_memo(lambda: sweep and sweep.fits(playback), [sweep, playback])
    if not fits_open_run:
        sweep = None
    offered = {control.path: control for control in controls(playback.scenario)}
    offered.pop("max_steps", None)
    names = solara.use_memo(lambda: _name_settings(playback, offered), [playback])

    # `columns` and `rows` are the paths of the varied settings.
    default_columns = solara.use_memo(
        lambda: _choose_default_columns(offered, playback.scenario), [list(offered)]
    )
    columns, set_columns = solara.use_state(default_columns)
    rows, set_rows = solara.use_state(_NO_ROWS)
    # A chosen setting can disappear, because another mechanism or network has other parameters.
    columns = columns if columns in offered else default_columns
    rows = rows if rows in offered and rows != columns else _NO_ROWS

    typed_levels, set_typed_levels = solara.use_state({})  # by the path of their setting
    runs_text, set_runs_text = solara.use_state("10")
    shown_result, set_shown_result = solara.use_state("")  # empty until the user chooses one
    input_error, set_input_error = use_state_of(playback, "")
    run_error, set_run_error = use_state_of(sweep, "")
    finished, set_finished = use_state_of(sweep, 0)  # the number of finished runs
    has_started, set_has_started = solara.use_state(False)
    cell, set_cell = solara.use_state(None)  # the indices of the clicked cell's levels

    def get_levels(path: str) -> str:
        only_names = varies_parameter_of(path, (columns, rows))
        if (path, only_names) not in proposed:
            control = offered[path]
            proposed[path, only_names] = suggest_levels(control, playback.scenario, only_names=only_names)
        return str(typed_levels.get(path, proposed[path, only_names]))

    def show_levels_field(path: str) -> None:
        def edit_levels(text: str) -> None:
            set_typed_levels({**typed_levels, path: text})

        if path != _NO_ROWS:
            _TextField(f"levels of {path}", get_levels(path), edit_levels)

    def start() -> None:
        varied = {path: get_levels(path) for path in (columns, rows) if path != _NO_ROWS}
        set_has_started(True)
        set_input_error("")
        set_cell(None)
        try:
            if not runs_text.isdigit():
                raise InputError(f"runs={runs_text!r} must be a whole number, such as 10")
            set_sweep(SmallSweep(playback, varied, int(runs_text)))
        except Exception as error:  # invalid input, or a bug in the model
            set_sweep(None)
            set_input_error(message_of(error))

    def compute_runs(cancelled: Event) -> None:
        if not sweep:
            return
        last_update = monotonic()
        try:
            for count in sweep.compute():
                if cancelled.is_set():
                    return
                if monotonic() - last_update > _REDRAW_SECONDS:
                    set_finished(count)
                    last_update = monotonic()
            set_finished(sweep.total)
        except Exception as error:  # a bug in the model
            set_run_error(message_of(error))

    results = solara.use_memo(lambda: sweep.results if sweep else [], [sweep, finished])
    warnings = solara.use_memo(lambda: sweep.warnings if sweep else [], [sweep, finished, run_error])
    solara.use_thread(compute_runs, dependencies=[sweep], intrusive_cancel=False)
    if not (offered and results_of(playback.kind)):
        return

    # A comparison of conducts or placements needs traitors, and `refusal` says so if there are none. Conducts that the
    # user has typed can name their own traitors, so they are not refused.
    refusal = "" if "conduct" in typed_levels else explain_idle_comparison(playback.scenario, (columns, rows))
    open_attribute = {"open": True} if has_started or sweep else {}
    with rv.Html(tag="details", class_="accord-many accord-view", attributes=open_attribute):
        solara.HTML(tag="summary", unsafe_innerHTML="Compare many runs")
        with solara.Div(classes=["accord-choices"]):
            column_choices = [path for path in offered if path != rows]
            Choice("columns", columns, column_choices, set_columns, hint=columns, names=names)
            show_levels_field(columns)

            row_choices = [path for path in offered if path != columns]
            Choice("rows", rows, [_NO_ROWS, *row_choices], set_rows, hint=rows, names=names)
            show_levels_field(rows)

            _TextField("runs for each cell", runs_text, set_runs_text)
            solara.Button(
                "Run", icon_name="mdi-play", on_click=start, color="primary", disabled=bool(refusal)
            )
        if refusal:
            solara.Info(refusal, dense=True)
        if input_error or run_error:
            solara.Error(input_error or run_error, dense=True)
        for sentence in warnings:
            solara.Warning(f"{sentence}.", dense=True)
        if sweep is not None:
            shown_result = shown_result if shown_result in results else results[0]
            _SweepChart(sweep, results, shown_result, set_shown_result, finished, set_cell).key("map")
            if cell is not None:
                _CellRuns(sweep, cell, shown_result)


def _name_settings(playback: Playback, offered: Mapping[str, Control]) -> dict[str, str]:
    parts = tabulate_parts(playback.kind, [playback.scenario])
    return {path: str(name_factor(parts, path)) for path in offered}


def _recall_levels(sweep: SmallSweep | None, playback: Playback) -> dict[tuple[str, bool], str]:
    """Return the levels that the form keeps from the last comparison, by the pair (path, only_names)."""
    levels = sweep.select_fitting_levels(playback) if sweep else {}
    return {(path, varies_parameter_of(path, levels)): text for path, text in levels.items()}


def _choose_default_columns(offered: Mapping[str, Control], scenario: Scenario) -> str:
    """Return the setting of the columns at the start: the traitors, or else the first number with several levels."""
    # False sorts first: the traitors, then the controls without choices, and then all others.
    for path in sorted(offered, key=lambda path: (path != "traitors", bool(offered[path].choices))):
        if suggest_levels(offered[path], scenario) != offered[path].value:
            return path
    return next(iter(offered), "")


@solara.component
def _TextField(label: str, value: str, on_value: Callable[[str], None]) -> None:
    use_input(rv.TextField(label=label, dense=True, hide_details=True), value, on_value)


@solara.component
def _SweepChart(
    sweep: SmallSweep,
    results: list[str],
    shown_result: str,
    set_shown_result: Callable[[str], None],
    finished: int,
    choose_cell: Callable[[tuple[int, ...]], None],
) -> None:
    """Show the curve or the map, the result that it shows, and the command for the same runs."""
    # The chart is cached, because the page is drawn again at every step of its run.
    titles, option, endings, population_notes, cautions = solara.use_memo(
        lambda: (
            {name: sweep.title(name) for name in results},
            sweep.option(shown_result),
            sweep.endings(shown_result),
            sweep.describe_population(shown_result),
            sweep.list_result_cautions(shown_result),
        ),
        [sweep, shown_result, finished],
    )
    with solara.Row(gap="12px", style="align-items: center"):
        Choice("result", shown_result, results, set_shown_result, hint=shown_result, names=titles)
        progress = f"{finished:,} of {plural(sweep.total, 'run')}"
        solara.Text("All runs are finished." if finished == sweep.total else progress)
    title = titles[shown_result]
    solara.HTML(tag="h3", unsafe_innerHTML=escape(title))
    for caution in cautions:
        solara.Warning(format_caution(caution.caption), dense=True)
    for note in filter(None, [endings, *population_notes]):
        solara.HTML(tag="p", unsafe_innerHTML=escape(note))
    is_heat_map = len(sweep.levels) > 1
    height = 300  # pixels
    if is_heat_map:
        _, row_levels = sweep.levels.values()
        height = 128 + 34 * len(row_levels)  # the margins, and 34 pixels for each row
    Drawing(
        option=option,
        name=title,
        height=height,
        event_go=lambda cell: choose_cell(tuple(cell)),
        run=sweep.command,
    )
    hint = (
        "Click a cell to list its runs."
        if is_heat_map
        else f"{_INTERVALS_NOTE} Click a point to list its runs."
    )
    solara.HTML(tag="p", unsafe_innerHTML=f"{hint} This command computes the same runs:")
    solara.HTML(tag="code", unsafe_innerHTML=escape(sweep.command))


@solara.component
def _CellRuns(sweep: SmallSweep, cell: tuple[int, ...], shown_result: str) -> None:
    """List the runs of a cell. A click opens a run."""
    solara.HTML(tag="h3", unsafe_innerHTML=escape(f"Runs with {sweep.where(cell)}"))
    with rv.Html(tag="ul", class_="accord-links"):
        texts = sweep.texts(cell, shown_result)
        for number, (result, run) in enumerate(zip(texts, sweep.runs(cell), strict=False), start=1):
            with rv.Html(tag="li"), solara.Link(str(run.address)):
                text = f"run {number}: {shown_result} {result}"
                solara.HTML(tag="span", unsafe_innerHTML=escape(text))
