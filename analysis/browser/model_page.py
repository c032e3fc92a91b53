"""The page of a model: its settings, the controls of the run, the verdict and the charts."""

from collections.abc import Callable
from dataclasses import dataclass
from html import escape
from sys import maxsize
from threading import Event
from time import monotonic
from typing import Any

import solara
from solara.alias import rv

from ...agents.language.speaker import find_language_model_parts
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.catalogue.price_ledger import PriceLedger
from ...models.declarations import Feature, features
from ...models.mesa_model import MesaModel
from ...models.networks.topologies.file import File
from ...models.networks.topologies.given import Given
from ..labels import heading
from .address import Address
from .allegiance import can_turn_nodes, turn_node
from .differences import describe_pinned
from .drawing import Drawing
from .earlier import with_earlier
from .error_messages import message_of
from .game import has_person
from .length import last_step
from .many_runs import ManyRuns
from .move_panel import MovePanel
from .node_picker import NodePicker
from .playback import Playback, Together
from .puzzle import PuzzlePanel, find_attempted_scene
from .scenes import Scene, side_of, views_in
from .settings import Habits, Settings
from .site import SITE, purpose
from .small_sweep import SmallSweep
from .story import Answer, Changed, Happened, Question, Rule, state_rule
from .switches import SWITCHES, Switches
from .transcript import Transcript
from .transport import SPEEDS, Tools, Transport
from .verdict_panel import VerdictPanel
from .views import View

__all__ = ["ModelPage"]

_FRAMES = 20  # largest number of frames per second; at higher speeds, several steps are made for each frame
_BURST = 0.25  # longest computing time for a frame, in seconds
_BY_MESSAGE = 5  # largest speed at which a run is shown message by message
_SCENE = 10  # seconds until a scene shows its idea
_PATIENCE = 5.0  # seconds to wait for a browser that does not draw, for example in a hidden tab


@dataclass(frozen=True, eq=False)  # two goals with the same step are different requests
class _Goal:
    """A step to go to, either at the chosen speed or as fast as possible."""

    step: int
    fast: bool = False


_HERE = _Goal(-1)  # the page stays at the present step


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
    again with the present code of the user's files.
    """

    earlier: Playback | None
    pinned: Playback | None
    pin: Callable[[Playback | None], None]
    sweep: SmallSweep | None
    set_sweep: Callable[[SmallSweep | None], None]
    scene: Scene | None
    habits: Habits
    load_edits: Callable[[], None] = lambda: None


@solara.component
def ModelPage(kind: type[AgreementModel], address: Address, plays: bool = False) -> None:
    """Show a run of a model, at the step that the address names. `plays` starts the run at once."""
    router = solara.use_router()
    made = solara.use_ref(None)  # the run that the control panel created to check new settings
    latest = solara.use_ref(None)
    scene = solara.use_ref(None)
    # the scene of each visited run, for going back
    origins: dict[str, Scene | None] = solara.use_memo(dict, [])
    habits = solara.use_memo(lambda: Habits(own_parts=dict(SITE.own_parts.get(address.model, {}))), [])
    visible = solara.use_memo(Event, [])
    pinned, pin = solara.use_state(None)
    sweep, set_sweep = solara.use_state(None)
    edits, set_edits = solara.use_state(0)

    def load_edits() -> None:
        made.current = _start_playback(kind, address.at(None))
        set_edits(edits + 1)

    def show(playback: Playback) -> None:
        made.current = playback
        is_bare = playback.address == Address(playback.address.model)  # this address would open a scene
        router.push(str(playback.address.at(0) if is_bare else playback.address))

    def opened_at_first() -> tuple[Playback | str, Playback | None]:
        playback, made.current = made.current, None
        if playback and playback.is_outdated:
            playback = None
        earlier = None if latest.current and latest.current.is_secret else latest.current
        found = (
            playback if playback and playback.address == address.at(None) else _open_playback(kind, address)
        )
        if not isinstance(found, str):
            latest.current = found
            told = side_of(found.canonical)
            before = side_of(earlier.canonical) if earlier else None
            if told:
                scene.current = told[0]
            elif found is not playback:
                scene.current = origins.get(str(found.canonical)) or find_attempted_scene(found)
            origins[str(found.canonical)] = scene.current
            if found is not playback:
                habits.plays = plays
            if told and found is not playback and not (before and before[0] is told[0]):
                earlier = None  # a link to another scene is no change of the earlier run
        return found, earlier

    opened, earlier = solara.use_memo(opened_at_first, [str(address), edits])
    if isinstance(opened, str):
        solara.Error(f"This address cannot be opened: {opened}")
        solara.Link(str(Address(address.model)), children=[f"Open the first scene of {address.model}"])
        return
    if sweep and sweep.is_watched and sweep.code_version < opened.code_version:
        sweep = None
    if SITE.results and opened.is_watched and opened.code_version:
        solara.Warning(
            "Your code has changed, so this run can differ from those in the results folder.", dense=True
        )
    bench = _Bench(earlier, pinned, pin, sweep, set_sweep, scene.current, habits, load_edits)
    Run(opened, bench, show, router.push, visible).key(f"{address} {edits}")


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
    """
    has_settings, set_has_settings = solara.use_state(visible.is_set())
    scene, habits = bench.scene, bench.habits
    told = solara.use_memo(lambda: side_of(playback.canonical), [])
    frame, set_frame = solara.use_state(0)
    goal, set_goal = solara.use_state(_Goal(maxsize) if habits.plays else _HERE)
    speed, set_speed = solara.use_state(habits.speed or (_pace(scene, playback.model) if scene else 5))
    trouble, set_trouble = solara.use_state("")
    can_turn = can_turn_nodes(playback)
    drawn = solara.use_memo(Event, [])
    pace = solara.use_ref(speed)
    pace.current = speed
    halt = solara.use_ref(Event())
    has_words = solara.use_memo(lambda: bool(find_language_model_parts(playback.scenario)), [])
    # in a game, these sentences could reveal the secret preferences
    warned = solara.use_memo(lambda: [] if playback.is_secret else playback.scenario.setting_warnings(), [])
    seen = _use_views(told[0] if told else scene, playback)
    pinned = None if bench.pinned is playback or playback.is_secret else bench.pinned
    runs: Together = solara.use_memo(lambda: _together(playback, pinned), [pinned])

    compared = [playback, *filter(None, [pinned])] if has_settings else []
    last = solara.use_thread(
        lambda cancelled: max((last_step(each, cancelled) for each in compared), default=0),
        dependencies=[has_settings, pinned, playback.last],
        intrusive_cancel=False,
    )

    def show() -> None:
        set_frame(lambda frame: frame + 1)

    def to(step: int) -> None:
        """Stop playing and go to a step as fast as possible."""
        halt.current.set()
        habits.plays = habits.plays and step == maxsize
        if not playback.is_outdated:  # an error in the changed file stays on the page
            set_trouble("")
        if step == 0 and playback.is_outdated:
            set_goal(_HERE)
            load_edits()
            return
        arrived = move(lambda: runs.go(step, _BURST))
        show()
        set_goal(_HERE if arrived else _Goal(step, fast=True))

    def load_edits() -> None:
        try:
            bench.load_edits()
        except Exception as error:  # a bug in the user's file
            set_trouble(
                f"Your changed code cannot start, so this is still the earlier run: {message_of(error)}"
            )

    def play() -> None:
        habits.plays = True
        set_goal(_Goal(maxsize))

    def play_other(other: Playback) -> None:
        habits.plays = True
        show_other(other)

    def turn(node: int) -> None:
        try:
            turned = turn_node(playback, node)
        except Exception as error:  # invalid input, or a bug in the model
            set_trouble(f"This node cannot change sides: {message_of(error)}")
        else:
            play_other(turned)

    def choose_speed(chosen: int) -> None:
        habits.speed = chosen
        set_speed(chosen)

    def pause() -> None:
        habits.plays = False
        halt.current.set()
        set_goal(_HERE)

    def move(advance: Callable[[], bool]) -> bool:
        """Advance the runs, and show any error. Return True if all runs have arrived or cannot continue."""
        try:
            return advance()
        except Exception as error:  # a bug in the model must not break the page
            set_trouble(f"Step {runs.step} failed: {message_of(error)}")
            return True

    def compute_frame() -> bool:
        """Advance by one frame, and return whether the runs are at their goal. A slow run shows each message."""
        if not goal.fast and pace.current <= _BY_MESSAGE and runs.deliver():
            return False
        stop = goal.step if goal.fast else runs.step + max(1, pace.current // _FRAMES)
        return runs.go(min(stop, goal.step), _BURST) and (stop >= goal.step or not runs.running)

    def travel(cancelled: Event) -> None:
        halted = halt.current = Event()
        arrived = goal is _HERE
        while not (arrived or cancelled.is_set()):
            next_frame = monotonic() + 1 / min(pace.current, _FRAMES)
            drawn.clear()
            with playback.lock:
                if halted.is_set():  # the user has gone to another step
                    return
                arrived = move(compute_frame)
            show()
            drawn.wait(_PATIENCE)
            if not goal.fast:
                halted.wait(max(0.0, next_frame - monotonic()))
        if arrived and goal is not _HERE:
            set_goal(_HERE)

    def on_drawn(_: int) -> None:
        drawn.set()
        visible.set()
        set_has_settings(True)

    def transcripts() -> None:
        Transcript(playback, frame)
        if pinned:
            Transcript(pinned, frame, is_pinned=True)

    def charts(views: list[View]) -> None:
        if playback.is_secret:
            return
        earlier = None if pinned else bench.earlier
        for view in views:
            Seen(view, playback, frame, to, earlier, turn=turn if can_turn else None).key(view.title)
            if pinned:
                Seen(view, pinned, frame, to, None, is_pinned=True).key(f"pinned {view.title}")

    solara.use_thread(travel, dependencies=[goal], intrusive_cancel=False)

    is_game = has_person(playback.scenario)
    has_switches = playback.address.model in SWITCHES
    paired = ["is-paired"] if pinned else []
    with solara.Div(classes=["accord-model"]):
        with rv.Html(tag="main", class_="accord-run"):
            with solara.Div(classes=["accord-title"]):
                solara.HTML(tag="h1", unsafe_innerHTML=escape(heading(playback.address.model)))
                if not (scene or has_switches) and (about := purpose(playback.kind)):
                    solara.HTML(tag="p", unsafe_innerHTML=escape(about))
            if has_switches:  # above all texts whose height a click can change
                Switches(playback, play_other, habits.own_parts)
            rule = state_rule(playback.model)
            if told:
                Question(told, rule)
            elif scene:
                Changed(scene, rule)
            elif rule:
                with solara.Div(classes=["accord-question"]):
                    Rule(rule)
            if bench.pinned and not playback.is_secret:
                note = describe_pinned(bench.pinned, playback)
                rv.Html(tag="div", class_="accord-pinned", attributes={"role": "status"}, children=[note])
            for sentence in map(str, warned):
                solara.Warning(f"{sentence}.", dense=True)
            if trouble:
                solara.Error(trouble)
            if isinstance(getattr(playback.model.scenario, "network", None), File | Given):
                assert has_network(playback.model)
                solara.Text(playback.model.scenario.describe_network(playback.model.network))
            stop = None if goal is _HERE else pause
            Transport(playback, runs, frame, stop, play, speed, choose_speed, to, last.value or 0)
            if has_words:
                with solara.Div(classes=["accord-views"]):
                    if is_game:
                        MovePanel(playback, frame, lambda: to(maxsize))
                    transcripts()
            if not playback.is_secret:
                with solara.Div(classes=["accord-first", *paired]):
                    with solara.Div(classes=["accord-views", *paired, *([] if has_words else ["is-main"])]):
                        charts(seen[:1])
                        if not seen:
                            solara.Text(
                                "Charts appear when the model collects data or its agents make deals."
                            )
                    with solara.Div(classes=["accord-beside"]):
                        is_told = told is not None and not playback.running
                        Happened(playback, frame, is_playing=goal is not _HERE, is_told=is_told)
                        if scene and scene.puzzle:
                            PuzzlePanel(scene, playback, has_ended=not playback.running)
                        if can_turn:
                            NodePicker(playback, turn)
                        if told:
                            Answer(told, playback.seen >= told[0].step or not playback.running)
                        elif scene:
                            Answer((scene, scene.side), False, is_changed=True)
                        VerdictPanel(playback, frame, to)
            is_pinned = bench.pinned is not None
            Tools(playback, frame, is_pinned, lambda: bench.pin(None if is_pinned else playback))
            with solara.Div():  # the charts below keep their widgets when the comparison appears
                if has_settings and not has_words:
                    ManyRuns(playback, bench.sweep, bench.set_sweep)
            with solara.Div(classes=["accord-views", *paired]):
                charts(seen[1:])
                if not has_words:
                    transcripts()
            Beat(frame=frame, address=str(playback.here), event_drawn=on_drawn)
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
        ).key(f"secret {playback.is_secret}")


@solara.component
def Seen(
    view: View,
    playback: Playback,
    frame: int,
    to: Callable[[int], None],
    earlier: Playback | None,
    is_pinned: bool = False,
    turn: Callable[[int], None] | None = None,
) -> None:
    """Show a view of the present step, and behind it the lines of an earlier run. A click on a node calls `turn`."""
    before = solara.use_memo(lambda: _line_chart(view, earlier), [earlier])
    title = view.heading(playback.model)
    try:
        option: Any = view(playback)
    except Exception as error:  # a bug in one view must not hide the others
        solara.Error(f"{title} cannot be drawn: {message_of(error)}")
        return

    caption = view.caption
    if turn is None:
        option = {key: value for key, value in option.items() if key != "nodes"}
    elif "nodes" in option:
        caption += " Click a node to make it a traitor or honest."
    with solara.Div(classes=["accord-view", *(["is-pinned"] if is_pinned else [])]):
        solara.HTML(tag="h3", unsafe_innerHTML=escape(f"{title} (pinned run)" if is_pinned else title))
        solara.HTML(tag="p", unsafe_innerHTML=caption)
        Drawing(
            option=with_earlier(option, before) if before else option,
            name=title,
            height=view.height,
            event_step=to,
            event_go=turn,
        )


def _use_views(scene: Scene | None, playback: Playback) -> list[View]:
    """Return the views of a run. A Mesa model gets a view when it first has data for it, and then keeps this view."""
    known: dict[View, None] = solara.use_memo(dict, [])

    def fitting() -> list[View]:
        with playback.lock:
            known.update(dict.fromkeys(views_in(scene, playback.model)))
        return [*known]  # new views come last, so that the others do not move

    views: list[View] = solara.use_memo(fitting, [issubclass(playback.kind, MesaModel) and playback.seen])
    return views


def _together(playback: Playback, pinned: Playback | None) -> Together:
    """Return the runs that share the controls, after bringing a pinned run to the present step."""
    if pinned is None:
        return Together(playback)
    pinned.go(playback.step, _BURST)
    return Together(playback, pinned)


def _line_chart(view: View, earlier: Playback | None) -> Any:
    """Return the chart of an earlier run, if it has lines over time."""
    try:
        return view(earlier) if earlier and view.over_time and view.fits(earlier.model) else None
    except Exception:  # the present run is more important
        return None


def _pace(scene: Scene, model: AgreementModel) -> int:
    """Return the speed at which a scene shows its idea after about ten seconds. Short runs show each message."""
    if Feature.MESSAGES in features(model) and Feature.STORE not in features(model):
        return _BY_MESSAGE
    if isinstance(model, PriceLedger):  # a switch can change the length of the run a hundredfold
        return 10 if model.scenario.mechanism.converges else 1
    return next(each for each in SPEEDS if each * _SCENE >= scene.step or each == SPEEDS[-1])


def _start_playback(kind: type[AgreementModel], address: Address) -> Playback:
    """Return a run with the present code of the user's files."""
    if SITE.code.is_used_by(address):
        SITE.load_edits()
        kind = SITE.model(address.model)
    return Playback(kind, address)


def _open_playback(kind: type[AgreementModel], address: Address) -> Playback | str:
    try:
        return _start_playback(kind, address)
    except Exception as error:  # invalid input, or a bug in the model
        return message_of(error)
