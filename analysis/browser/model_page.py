"""The page of a model: its settings, the controls of the run, the verdict and the charts."""

from collections.abc import Callable
from dataclasses import dataclass
from sys import maxsize
from threading import Event

import solara
from solara.alias import rv

from ...agents.language.speaker import find_language_model_parts
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.networks.topologies.file import File
from ...models.networks.topologies.given import Given
from ..labels import heading
from .address import Address
from .allegiance import can_turn_nodes, turn_node
from .differences import describe_pinned
from .error_messages import message_of
from .game import has_person
from .length import Length, find_length, join_lengths
from .many_runs import ManyRuns
from .markup import Alert, PlainText
from .move_panel import MovePanel
from .node_picker import NodePicker
from .opening import use_opening
from .playback import Playback
from .player import use_player
from .puzzle import PuzzlePanel
from .repetition_notes import list_repetition_notes
from .run_results import PinnedResults, Verdict, show_results, use_deadlocks
from .scenes import Scene, side_of
from .settings import Habits, Settings
from .site import SITE, purpose
from .small_sweep import SmallSweep
from .state import use_state_of
from .story import Answer, Changed, Question, Rule, state_rule
from .switches import Switches, find_switched_scene, list_switches
from .transcript import Transcript
from .transport import Tools, Transport
from .view_panel import Seen, SeenWithPinned, use_views
from .views import View

__all__ = ["ModelPage"]


@solara.component_vue("beat.vue")
def Beat(frame: int, address: str, event_drawn: Callable[[int], None]) -> None:
    """Call `event_drawn` when a frame is on the screen. Show the address of the present step in the address bar."""


@dataclass(frozen=True, eq=False)
class _Bench:
    """The runs that a page compares with the present one.

    `earlier` is the run before the last change. Its lines are grey. `pinned` is a run that the user keeps. Its charts
    are beside those of the present run. `pin` keeps a run, or removes it if it gets None.

    `sweep` has the runs of the heat map. `scene` is the scene from which the user has come by changing settings, or the
    scene of the run itself. `habits` are the user's choices that a change of the run keeps. `load_edits` starts the run
    again with the present code of the user's files. `Opening` explains `get_latest` and `key`.
    """

    earlier: Playback | None
    pinned: Playback | None
    pin: Callable[[Playback | None], None]
    sweep: SmallSweep | None
    set_sweep: Callable[[SmallSweep | None], None]
    scene: Scene | None
    habits: Habits
    load_edits: Callable[[], None]
    get_latest: Callable[[], Playback] | None
    key: str


@solara.component
def ModelPage(kind: type[AgreementModel], address: Address, plays: bool = False) -> None:
    """Show a run of a model, at the step that the address names. `plays` starts the run at once."""
    router = solara.use_router()
    habits = solara.use_memo(lambda: Habits(own_parts=dict(SITE.own_parts.get(address.model, {}))), [])
    visible = solara.use_memo(Event, [])
    pinned, pin = solara.use_state(None)
    sweep, set_sweep = solara.use_state(None)
    opening = use_opening(kind, address, habits, plays=plays)

    opened = opening.playback
    if isinstance(opened, str):
        Alert("error", f"This address cannot be opened: {opened}")
        solara.Link(str(Address(address.model)), children=[f"Open the first scene of {address.model}"])
        return
    if sweep and sweep.is_watched and sweep.code_version < opened.code_version:
        sweep = None
    if SITE.results and opened.is_watched and opened.code_version:
        Alert(
            "warning",
            "Your code has changed, so this run can differ from those in the results folder.",
            dense=True,
        )
    bench = _Bench(
        opening.earlier,
        pinned,
        pin,
        sweep,
        set_sweep,
        opening.scene,
        habits,
        opening.load_edits,
        opening.get_latest,
        opening.key,
    )
    Run(opened, bench, opening.show, router.push, visible)


@solara.component
def Run(
    playback: Playback,
    bench: _Bench,
    show_other: Callable[[Playback], None],
    open_path: Callable[[str], None],
    visible: Event,
) -> None:
    """Show a run, the controls that play it, its settings, and a menu of all models.

    The settings are half of all widgets. A new page therefore adds them after it is `visible` with its charts.

    The controls keep their widgets from run to run, because a click is lost if its widget has been replaced before it
    reaches the server. Their fixed keys identify them even if a text above them comes or goes.
    """
    has_settings, set_has_settings = solara.use_state(visible.is_set())
    scene, habits = bench.scene, bench.habits
    told = solara.use_memo(lambda: side_of(playback.canonical), [playback])
    can_turn = can_turn_nodes(playback)
    has_words = solara.use_memo(lambda: bool(find_language_model_parts(playback.scenario)), [playback])
    warned = solara.use_memo(playback.list_cautions, [playback])
    # a link to a switched run opens with the same picture
    pictured = solara.use_memo(lambda: scene or find_switched_scene(playback), [playback])
    seen = use_views(told[0] if told else pictured, playback)
    pinned = None if bench.pinned is playback or playback.is_secret else bench.pinned
    player = use_player(playback, pinned, scene, habits, bench.load_edits)
    frame = player.frame
    to = player.go_to
    deadlocks = use_deadlocks(playback)

    compared = [playback, *filter(None, [pinned])] if has_settings else []
    length, set_length = use_state_of(playback, Length())
    solara.use_thread(
        lambda cancelled: set_length(join_lengths([find_length(run, cancelled) for run in compared])),
        dependencies=[has_settings, playback, pinned, playback.last],
        intrusive_cancel=False,
    )

    def play_other(other: Playback) -> None:
        habits.plays = True
        show_other(other)

    def turn(node: int) -> None:
        try:
            turned = turn_node(bench.get_latest() if bench.get_latest else playback, node)
        except Exception as error:  # invalid input, or a bug in the model
            player.set_trouble(f"This node cannot change sides: {message_of(error)}")
        else:
            play_other(turned)

    def on_drawn(_: int) -> None:
        player.confirm_frame()
        visible.set()
        set_has_settings(True)

    def transcripts() -> None:
        Transcript(playback, frame)
        if pinned:
            Transcript(pinned, frame, is_pinned=True)

    def charts(views: list[View]) -> None:
        if playback.is_secret:
            return
        for view in views:
            if pinned:
                SeenWithPinned(view, playback, pinned, frame, to, turn if can_turn else None).key(view.title)
            else:
                Seen(view, playback, frame, to, bench.earlier, turn if can_turn else None).key(view.title)

    is_game = has_person(playback.scenario)
    has_switches = bool(list_switches(playback))
    paired = ["is-paired"] if pinned else []
    with solara.Div(classes=["accord-model"]):
        with rv.Html(tag="main", class_="accord-run"):
            with solara.Div(classes=["accord-title"]):
                PlainText("h1", heading(playback.address.model))
                if not (scene or has_switches) and (about := purpose(playback.kind)):
                    PlainText("p", about)
            if has_switches:  # above all texts whose height a click can change
                Switches(playback, play_other, habits.own_parts, bench.get_latest)
            rule = state_rule(playback.model)
            has_ended = playback.last is not None  # also after a step back
            if told:
                Question(told, rule, has_ended)
            elif scene:
                Changed(scene, playback, rule, has_ended)
            elif rule:
                with solara.Div(classes=["accord-question"]):
                    Rule(rule)
            if bench.pinned and not playback.is_secret:
                note = describe_pinned(bench.pinned, playback)
                rv.Html(tag="div", class_="accord-pinned", attributes={"role": "status"}, children=[note])
            for sentence in map(str, warned):
                Alert("warning", f"{sentence}.", dense=True)
            for note in list_repetition_notes(playback, pinned):
                Alert("warning", note, dense=True)
            if player.trouble:
                Alert("error", player.trouble)
            if isinstance(getattr(playback.model.scenario, "network", None), File | Given):
                assert has_network(playback.model)
                solara.Text(playback.model.scenario.describe_network(playback.model.network))
            stop = player.pause if player.is_playing else None
            Transport(
                playback, player.runs, frame, stop, player.play, player.speed, player.choose_speed, to, length
            ).key("transport")
            if has_words:
                with solara.Div(classes=["accord-views"]):
                    if is_game:
                        MovePanel(playback, frame, lambda: to(maxsize)).key(f"moves {bench.key}")
                    transcripts()
            if not playback.is_secret:
                with solara.Div(classes=["accord-first", *paired]).key("first"):
                    with solara.Div(classes=["accord-views", *paired, *([] if has_words else ["is-main"])]):
                        charts(seen[:1])
                        if not seen:
                            solara.Text(
                                "Charts appear when the model collects data or its agents make deals."
                            )
                    with solara.Div(classes=["accord-beside"]):
                        if pinned:
                            PlainText("h3", f"Present run, step {playback.step}")
                        show_results(playback, frame, player.is_playing, deadlocks)
                        if scene and scene.puzzle:
                            PuzzlePanel(scene, playback, has_ended=not playback.running).key(
                                f"puzzle {bench.key}"
                            )
                        if can_turn:
                            NodePicker(playback, turn).key("picker")
                        if told:
                            Answer(told, playback.seen >= told[0].step or not playback.running)
                        elif scene:
                            Answer((scene, scene.side), False, is_changed=True)
                        Verdict(playback, frame, to)
                    if pinned:
                        PinnedResults(pinned, frame, to, player.is_playing, player.runs.pinned_error)
            is_pinned = bench.pinned is not None
            Tools(playback, frame, is_pinned, lambda: bench.pin(None if is_pinned else playback)).key("tools")
            with solara.Div().key("comparison"):
                if has_settings and not has_words:
                    ManyRuns(playback, bench.sweep, bench.set_sweep)
            with solara.Div(classes=["accord-views", *paired]).key("further views"):
                charts(seen[1:])
                if not has_words:
                    transcripts()
            Beat(frame=frame, address=str(playback.here), event_drawn=on_drawn).key(f"beat {bench.key}")
        other = pinned or bench.earlier
        Settings(
            playback,
            other,
            show_other,
            open_path,
            habits,
            not (scene or is_game),
            has_settings,
            scene.settings if scene else (),
            bench.get_latest,
        ).key(f"secret {playback.is_secret}")
