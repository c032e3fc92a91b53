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
from .choice import Choice
from .controls import Control, controls
from .drawing import Drawing
from .error_messages import message_of
from .held_settings import varies_parameter_of
from .inputs import use_input
from .playback import Playback
from .small_sweep import SmallSweep
from .state import use_state_of
from .suggested_levels import suggest_levels
from .sweep_results import results_of
from .traitor_settings import explain_idle_comparison

__all__ = ["ManyRuns"]

_PAUSE = 0.3  # seconds between two pictures of the map
_NONE = "nothing"
_INTERVALS = (
    "Bars are 95 % confidence intervals. Those of a share can be padded to allow for a rare collapse."
)


@solara.component
def ManyRuns(
    playback: Playback, sweep: SmallSweep | None, set_sweep: Callable[[SmallSweep | None], None]
) -> None:
    """Let the user vary one or two settings, and show a share or a mean of the runs. The first is a headline result.

    The chart of the `sweep` is shown only beside a run that it fits. The form stays as the user has left it.
    """
    proposed = solara.use_memo(lambda: _recall_levels(sweep, playback), [sweep, playback])
    if not solara.use_memo(lambda: sweep and sweep.fits(playback), [sweep, playback]):
        sweep = None
    offered = {control.path: control for control in controls(playback.scenario)}
    offered.pop("max_steps", None)
    first = solara.use_memo(lambda: _first(offered, playback.scenario), [[*offered]])
    columns, set_columns = solara.use_state(first)
    rows, set_rows = solara.use_state(_NONE)
    # another mechanism or network has other parameters
    columns = columns if columns in offered else first
    rows = rows if rows in offered and rows != columns else _NONE
    levels, set_levels = solara.use_state({})
    number, set_number = solara.use_state("10")
    judged, set_judged = solara.use_state("")  # empty for the first result
    wrong, set_wrong = use_state_of(playback, "")
    failure, set_failure = use_state_of(sweep, "")
    finished, set_finished = use_state_of(sweep, 0)
    has_started, set_has_started = solara.use_state(False)
    cell, set_cell = solara.use_state(None)

    def text_of(path: str) -> str:
        only_names = varies_parameter_of(path, (columns, rows))
        if (path, only_names) not in proposed:
            control = offered[path]
            proposed[path, only_names] = suggest_levels(control, playback.scenario, only_names=only_names)
        return str(levels.get(path, proposed[path, only_names]))

    def typed(path: str, text: str) -> None:
        set_levels({**levels, path: text})

    def start() -> None:
        varied = {path: text_of(path) for path in (columns, rows) if path != _NONE}
        set_has_started(True)
        set_wrong("")
        set_cell(None)
        try:
            if not number.isdigit():
                raise InputError(f"runs={number!r} must be a whole number, such as 10")
            set_sweep(SmallSweep(playback, varied, int(number)))
        except Exception as error:  # invalid input, or a bug in the model
            set_sweep(None)
            set_wrong(message_of(error))

    def fill(cancelled: Event) -> None:
        shown = monotonic()
        try:
            if sweep:
                for count in sweep.compute():
                    if cancelled.is_set():
                        return
                    if monotonic() - shown > _PAUSE:
                        set_finished(count)
                        shown = monotonic()
                set_finished(sweep.total)
        except Exception as error:  # a bug in the model
            set_failure(message_of(error))

    results = solara.use_memo(lambda: sweep.results if sweep else [], [sweep, finished])
    warnings = solara.use_memo(lambda: sweep.warnings if sweep else [], [sweep, finished, failure])
    solara.use_thread(fill, dependencies=[sweep], intrusive_cancel=False)
    if not (offered and results_of(playback.kind)):
        return

    # a typed conduct can name its own traitors
    refusal = "" if "conduct" in levels else explain_idle_comparison(playback.scenario, (columns, rows))
    is_open = {"open": True} if has_started or sweep else {}
    with rv.Html(tag="details", class_="accord-many accord-view", attributes=is_open):
        solara.HTML(tag="summary", unsafe_innerHTML="Compare many runs")
        with solara.Div(classes=["accord-choices"]):
            for name, path, choose in (("columns", columns, set_columns), ("rows", rows, set_rows)):
                taken = columns if name == "rows" else rows
                others = [setting for setting in offered if setting != taken]
                if name == "rows":
                    others.insert(0, _NONE)
                Choice(name, path, others, choose)
                if path != _NONE:
                    _Text(
                        f"levels of {path}",
                        text_of(path),
                        lambda text, path=path: typed(path, text),
                    )
            _Text("runs for each cell", number, set_number)
            solara.Button(
                "Run", icon_name="mdi-play", on_click=start, color="primary", disabled=bool(refusal)
            )
        if refusal:
            solara.Info(refusal, dense=True)
        if wrong or failure:
            solara.Error(wrong or failure, dense=True)
        for sentence in warnings:
            solara.Warning(f"{sentence}.", dense=True)
        if sweep is not None:
            judged = judged if judged in results else results[0]
            _Map(sweep, results, judged, set_judged, finished, set_cell).key("map")
            if cell is not None:
                _Runs(sweep, cell, judged)


def _recall_levels(sweep: SmallSweep | None, playback: Playback) -> dict[tuple[str, bool], str]:
    """Return the levels that the form keeps from the last comparison, by setting and by whether they are only names."""
    levels = sweep.select_fitting_levels(playback) if sweep else {}
    return {(path, varies_parameter_of(path, levels)): text for path, text in levels.items()}


def _first(offered: Mapping[str, Control], scenario: Scenario) -> str:
    """Return the setting of the columns at the start: the traitors, or else the first number with several levels."""
    for path in sorted(offered, key=lambda path: (path != "traitors", bool(offered[path].choices))):
        if suggest_levels(offered[path], scenario) != offered[path].value:
            return path
    return next(iter(offered), "")


@solara.component
def _Text(label: str, value: str, on_value: Callable[[str], None]) -> None:
    use_input(rv.TextField(label=label, dense=True, hide_details=True), value, on_value)


@solara.component
def _Map(
    sweep: SmallSweep,
    results: list[str],
    judged: str,
    set_judged: Callable[[str], None],
    finished: int,
    choose: Callable[[tuple[int, ...]], None],
) -> None:
    """Show the curve or the map, the result that it shows, and the command for the same runs."""
    # the page is drawn again at every step of its run
    option, endings = solara.use_memo(
        lambda: (sweep.option(judged), sweep.endings(judged)), [sweep, judged, finished]
    )
    with solara.Row(gap="12px", style="align-items: center"):
        Choice("result", judged, results, set_judged)
        progress = f"{finished:,} of {plural(sweep.total, 'run')}"
        solara.Text("All runs are finished." if finished == sweep.total else progress)
    name = sweep.title(judged)
    solara.HTML(tag="h3", unsafe_innerHTML=escape(name))
    if endings:
        solara.HTML(tag="p", unsafe_innerHTML=escape(endings))
    _, *rows = sweep.levels.values()
    height = 128 + 34 * len(rows[0]) if rows else 300
    Drawing(
        option=option, name=name, height=height, event_go=lambda cell: choose(tuple(cell)), run=sweep.command
    )
    hint = "Click a cell to list its runs." if rows else f"{_INTERVALS} Click a point to list its runs."
    solara.HTML(tag="p", unsafe_innerHTML=f"{hint} This command computes the same runs:")
    solara.HTML(tag="code", unsafe_innerHTML=escape(sweep.command))


@solara.component
def _Runs(sweep: SmallSweep, cell: tuple[int, ...], judged: str) -> None:
    """List the runs of a cell. A click opens a run."""
    solara.HTML(tag="h3", unsafe_innerHTML=escape(f"Runs with {sweep.where(cell)}"))
    with rv.Html(tag="ul", class_="accord-links"):
        texts = sweep.texts(cell, judged)
        for number, (result, run) in enumerate(zip(texts, sweep.runs(cell), strict=False), start=1):
            with rv.Html(tag="li"), solara.Link(str(run.address)):
                text = f"run {number}: {judged} {result}"
                solara.HTML(tag="span", unsafe_innerHTML=escape(text))
