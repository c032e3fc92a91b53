"""The part of a model's page that compares many runs: a curve for one varied setting, and a heat map for two."""

from collections.abc import Callable, Mapping
from threading import Event
from time import monotonic

import solara
from solara.alias import rv

from ...core.errors import InputError
from ...models.scenario import Scenario
from ..labels import plural
from ..runs.cautions import format_caution
from .button import Button
from .choice import Choice
from .controls import Control
from .drawing import Drawing
from .error_messages import message_of
from .held_settings import varies_parameter_of
from .inputs import use_input
from .list_heading import ListHeading
from .markup import Alert, ListedLink, PlainText
from .menus import name_controls, order_settings
from .playback import Playback
from .small_sweep import SmallSweep
from .state import use_state_of
from .suggested_levels import suggest_levels
from .sweep_charts import measure_heat_map
from .sweep_results import results_of
from .traitor_settings import explain_idle_comparison

__all__ = ["ManyRuns"]

_REDRAW_SECONDS = 0.3  # seconds between two pictures of the map
_NO_ROWS = "nothing"  # the choice for the rows if only one setting varies
_INTERVALS_NOTE = (
    "Bars are 95 % confidence intervals. Those of a share can be padded to allow for a rare collapse."
)
_UNFINISHED_NOTE = (
    "The comparison is unfinished, so its values can still change. n is the number of runs that count."
)
_COMMAND_NOTE = (
    "The page saves nothing. Run this command where you started accord watch to compute the same runs. "
    "It saves them in the folder after --out. If that folder has results of other code, it is renamed first."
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
    named = solara.use_memo(lambda: name_controls(playback), [playback])
    offered = {path: named[path] for path in order_settings(named) if path != "max_steps"}
    names = {_NO_ROWS: "None"} | {path: control.label for path, control in offered.items()}

    default_columns = solara.use_memo(
        lambda: _choose_default_columns(offered, playback.scenario), [list(offered)]
    )
    # While another thread draws the page, a change of the form is drawn only later. A click on Run can come in
    # between, so it must read the present values of the form, and not those of the last drawing.
    chosen_columns = solara.use_reactive(solara.use_memo(lambda: default_columns, []))
    chosen_rows = solara.use_reactive(_NO_ROWS)
    typed_levels = solara.use_reactive(dict[str, str]())  # by the path of their setting
    runs_text = solara.use_reactive("10")
    shown_result, set_shown_result = solara.use_state("")  # empty until the user chooses one
    input_error, set_input_error = use_state_of(playback, "")
    run_error, set_run_error = use_state_of(sweep, "")
    finished, set_finished = use_state_of(sweep, 0)  # the number of finished runs
    has_started, set_has_started = solara.use_state(False)
    cell, set_cell = solara.use_state(None)  # the indices of the clicked cell's levels

    def get_axes() -> tuple[str, str]:
        """Return the paths of the settings of the columns and of the rows."""
        # A chosen setting can disappear, because another mechanism or network has other parameters.
        columns = chosen_columns.value if chosen_columns.value in offered else default_columns
        has_rows = chosen_rows.value in offered and chosen_rows.value != columns
        return columns, chosen_rows.value if has_rows else _NO_ROWS

    def get_levels(path: str) -> str:
        only_names = varies_parameter_of(path, get_axes())
        if (path, only_names) not in proposed:
            control = offered[path]
            proposed[path, only_names] = suggest_levels(control, playback.scenario, only_names=only_names)
        return str(typed_levels.value.get(path, proposed[path, only_names]))

    def show_levels_field(axis: str, path: str) -> None:
        def edit_levels(text: str) -> None:
            typed_levels.set({**typed_levels.value, path: text})

        if path != _NO_ROWS:
            field = _WideField if offered[path].choices else _TextField
            field(f"Levels of the {axis}", get_levels(path), edit_levels).key(f"levels of {path}")

    def start() -> None:
        varied = {path: get_levels(path) for path in get_axes() if path != _NO_ROWS}
        set_has_started(True)
        set_input_error("")
        set_cell(None)
        try:
            if not runs_text.value.isdigit():
                raise InputError(f"runs={runs_text.value!r} must be a whole number, such as 10")
            set_sweep(SmallSweep(playback, varied, int(runs_text.value)))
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

    columns, rows = get_axes()
    # A comparison of conducts or placements needs traitors, and `refusal` says so if there are none. Conducts that the
    # user has typed can name their own traitors, so they are not refused.
    refusal = (
        "" if "conduct" in typed_levels.value else explain_idle_comparison(playback.scenario, (columns, rows))
    )
    open_attribute = {"open": True} if has_started or sweep else {}
    with rv.Html(tag="details", class_="accord-many accord-view", attributes=open_attribute):
        PlainText("summary", "Compare many runs")
        with solara.Div(classes=["accord-choices"]):
            column_choices = [path for path in offered if path != rows]
            Choice("Columns", columns, column_choices, chosen_columns.set, hint=columns, names=names)
            show_levels_field("columns", columns)

            row_choices = [path for path in offered if path != columns]
            Choice("Rows", rows, [_NO_ROWS, *row_choices], chosen_rows.set, hint=rows, names=names)
            show_levels_field("rows", rows)

            # Without keys, these widgets would be replaced when a field appears before them, and lose their input.
            _TextField("Runs for each cell", runs_text.value, runs_text.set).key("runs")
            Button("Run", start, icon="mdi-play", color="primary", disabled=bool(refusal)).key("start")
        if refusal:
            Alert("info", refusal, dense=True)
        if input_error or run_error:
            Alert("error", input_error or run_error, dense=True)
        for sentence in warnings:
            Alert("warning", f"{sentence}.", dense=True)
        if sweep is not None:
            shown_result = shown_result if shown_result in results else results[0]
            _SweepChart(sweep, results, shown_result, set_shown_result, finished, set_cell).key("map")
            if cell is not None:
                _CellRuns(sweep, cell, shown_result)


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
    use_input(rv.TextField(label=label, hide_details=True), value, on_value)


@solara.component
def _WideField(label: str, value: str, on_value: Callable[[str], None]) -> None:
    """Show a field that grows with its text, because named levels such as networks can fill several lines."""
    field = rv.Textarea(
        label=label,
        rows=1,
        auto_grow=True,
        hide_details=True,
        style_="flex: 1 1 60%",
    )
    use_input(field, value, lambda text: on_value(text.replace("\n", "")))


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
    titles, option, endings, notes, cautions = solara.use_memo(
        lambda: (
            {name: sweep.title(name) for name in results},
            sweep.option(shown_result),
            sweep.endings(shown_result),
            sweep.list_notes(shown_result),
            sweep.list_result_cautions(shown_result),
        ),
        [sweep, shown_result, finished],
    )
    with solara.Row(gap="12px", style="align-items: center"):
        Choice("Result", shown_result, results, set_shown_result, hint=shown_result, names=titles)
        progress = f"{finished:,} of {plural(sweep.total, 'run')}"
        solara.Text("All runs are finished." if finished == sweep.total else progress)
    title = titles[shown_result]
    PlainText("h3", title)
    for caution in cautions:
        Alert("warning", format_caution(caution.plain), dense=True)
    unfinished_note = _UNFINISHED_NOTE if finished < sweep.total else ""
    if caption := " ".join(filter(None, [unfinished_note, endings, *notes])):
        PlainText("p", caption)
    is_heat_map = len(sweep.levels) > 1
    hint = f"{_INTERVALS_NOTE} Click a point to list its runs, or use the arrow keys and Enter."
    height = 300  # pixels
    if is_heat_map:
        hint = "Click a cell to list its runs, or use the arrow keys and Enter."
        _, row_levels = sweep.levels.values()
        height = measure_heat_map(len(row_levels))
    Drawing(option, title, height, event_go=lambda cell: choose_cell(tuple(cell)), run=sweep.command)
    PlainText("p", f"{hint} {_COMMAND_NOTE}")
    PlainText("code", sweep.command)


@solara.component
def _CellRuns(sweep: SmallSweep, cell: tuple[int, ...], shown_result: str) -> None:
    """List the runs of a cell. A click opens a run."""
    ListHeading(text=f"Runs with {sweep.where(cell)}", cell=str(cell))
    PlainText("div", f"{sweep.name_result_of_run(shown_result)}:")
    with rv.Html(tag="ul", class_="accord-links"):
        texts = sweep.texts(cell, shown_result)
        for result, run in zip(texts, sweep.runs(cell), strict=False):
            ListedLink(str(run.address), f"Replicate {run.address.replicate}: {result}")
