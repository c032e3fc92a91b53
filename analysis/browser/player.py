"""The player: it advances the runs of a page in a thread, and waits until the browser has drawn each frame."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from sys import maxsize
from threading import Event
from time import monotonic

import solara

from ...models.agreement import AgreementModel
from ...models.catalogue.price_ledger import PriceLedger
from ...models.declarations import Feature, features
from .error_messages import message_of
from .playback import Playback
from .scenes import Scene
from .settings import Habits
from .state import use_state_of
from .together import Together
from .transport import SPEEDS

__all__ = ["Player", "use_player"]

_FRAMES = 20  # largest number of frames per second; at higher speeds, several steps are made for each frame
_LONGEST_FRAME = 1.0  # up to so many seconds per frame, a slow browser skips steps to keep the chosen speed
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


@dataclass(frozen=True, kw_only=True)
class Player:
    """The state of the runs at one rendering of the page, and the actions that change it.

    `frame` grows whenever the runs have moved. `trouble` is the latest error, or empty. The page calls `confirm_frame`
    when a frame is on the screen.
    """

    runs: Together
    frame: int
    speed: int
    is_playing: bool
    trouble: str
    play: Callable[[], None]
    pause: Callable[[], None]
    go_to: Callable[[int], None]
    choose_speed: Callable[[int], None]
    set_trouble: Callable[[str], None]
    confirm_frame: Callable[[], None]


def use_player(
    playback: Playback,
    pinned: Playback | None,
    scene: Scene | None,
    habits: Habits,
    load_edits: Callable[[], None],
) -> Player:
    """Play a run in a component, together with a pinned run. Going to step 0 after an edit calls `load_edits`."""
    frame, set_frame = solara.use_state(0)
    goal, set_goal = use_state_of(playback, _choose_first_goal(playback, habits))
    speed, set_speed = use_state_of(
        playback, habits.speed or (_choose_scene_speed(scene, playback.model) if scene else 5)
    )
    trouble, set_trouble = use_state_of(playback, "")
    drawn = solara.use_memo(Event, [playback])
    pace = solara.use_ref(speed)
    pace.current = speed
    halt = solara.use_ref(Event())
    runs: Together = solara.use_memo(lambda: _join_runs(playback, pinned), [playback, pinned])

    def show() -> None:
        set_frame(lambda frame: frame + 1)

    def go_to(step: int) -> None:
        """Stop playing and go to a step as fast as possible."""
        halt.current.set()
        habits.plays = habits.plays and step == maxsize
        if not playback.is_outdated:  # an error in the changed file stays on the page
            set_trouble("")
        if step == 0 and playback.is_outdated:
            set_goal(_HERE)
            restart_run()
            return
        arrived = move(lambda: runs.go(step, _BURST))
        show()
        set_goal(_HERE if arrived else _Goal(step, fast=True))

    def restart_run() -> None:
        try:
            load_edits()
        except Exception as error:  # a bug in the user's file
            set_trouble(
                f"Your changed code cannot start, so this is still the earlier run: {message_of(error)}"
            )

    def play() -> None:
        habits.plays = True
        set_goal(_Goal(maxsize))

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
            set_trouble(playback.describe_error(error))
            return True

    def compute_frame(stride: int) -> bool:
        """Advance by some steps, and return whether the runs are at their goal. A slow run shows each message."""
        if not goal.fast and _shows_single_messages(scene) and pace.current <= _BY_MESSAGE:
            if runs.deliver():
                return False
            stride = 1
        stop = goal.step if goal.fast else runs.step + stride
        return runs.go(min(stop, goal.step), _BURST) and (stop >= goal.step or not runs.running)

    def travel(cancelled: Event) -> None:
        halted = halt.current = Event()
        arrived = goal is _HERE
        if not (arrived or goal.fast) and runs.step == 0:  # the start stays on the screen like any other step
            drawn.wait(_PATIENCE)
            halted.wait(1 / pace.current)

        steps_due = 0.0
        while not (arrived or cancelled.is_set()):
            began = monotonic()
            next_frame = began + 1 / min(pace.current, _FRAMES)
            drawn.clear()
            with playback.lock:
                if halted.is_set() or cancelled.is_set():  # the user has gone to another step or run
                    return
                arrived = move(partial(compute_frame, max(1, int(steps_due))))
            show()
            drawn.wait(_PATIENCE)
            if not goal.fast:
                halted.wait(max(0.0, next_frame - monotonic()))
            steps_due = steps_due % 1 + pace.current * min(monotonic() - began, _LONGEST_FRAME)
        if arrived and goal is not _HERE:
            set_goal(_HERE)

    def leave_run() -> None:
        """Wake the thread of this run, because that of the next run waits for its end."""
        halt.current.set()
        drawn.set()

    solara.use_effect(lambda: leave_run, [playback])
    solara.use_thread(travel, dependencies=[playback, goal], intrusive_cancel=False)
    return Player(
        runs=runs,
        frame=frame,
        speed=speed,
        is_playing=goal is not _HERE,
        trouble=trouble,
        play=play,
        pause=pause,
        go_to=go_to,
        choose_speed=choose_speed,
        set_trouble=set_trouble,
        confirm_frame=drawn.set,
    )


def _choose_first_goal(playback: Playback, habits: Habits) -> _Goal:
    """Return the goal of a run that has just opened. A slow run opens before it has reached the step of its address."""
    if habits.plays:
        return _Goal(maxsize)
    wanted = playback.address.step or 0
    return _Goal(wanted, fast=True) if playback.running and playback.step < wanted else _HERE


def _join_runs(playback: Playback, pinned: Playback | None) -> Together:
    """Return the runs that share the controls, after bringing a pinned run to the present step."""
    runs = Together(playback, pinned)
    runs.bring_pinned_to(playback.step, _BURST)
    return runs


def _shows_single_messages(scene: Scene | None) -> bool:
    """Return whether a slow run has a frame for each message. A network shows all messages of a step at once."""
    return scene is None or scene.picture not in ("Network", "Messages in flight")


def _choose_scene_speed(scene: Scene, model: AgreementModel) -> int:
    """Return the speed at which a scene shows its idea after about ten seconds. Short runs show each message."""
    is_short = Feature.MESSAGES in features(model) and Feature.STORE not in features(model)
    if is_short and _shows_single_messages(scene):
        return _BY_MESSAGE
    if isinstance(model, PriceLedger):  # a switch can change the length of the run a hundredfold
        return 10 if model.scenario.mechanism.converges else 1
    return next((speed for speed in SPEEDS if speed * _SCENE >= scene.step), SPEEDS[-1])
