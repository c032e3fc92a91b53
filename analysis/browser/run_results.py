"""The results beside the main chart, for the present and the pinned run. They survive errors in the user's code."""

from collections.abc import Callable
from typing import Any

import solara

from .deadlocks import explain_deadlocks
from .error_messages import message_of
from .markup import Alert, PlainText
from .own_runs import runs_user_code
from .playback import Playback
from .story import Cost, Happened, Treachery
from .verdict_panel import VerdictPanel

__all__ = ["PinnedResults", "Verdict", "show_results", "use_deadlocks"]


def _guard_component(component: Any, name: str) -> Any:
    """Return a component that shows an error of the user's code, such as `judge`, in place of its content.

    The given component must call all its hooks before the methods of the model.
    """

    @solara.component
    def Guarded(playback: Playback, frame: int, *arguments: object) -> None:
        try:
            component.f(playback, frame, *arguments)  # Solara would call it later, outside this block
        except Exception as error:
            if not runs_user_code(playback.kind, playback.scenario):
                raise
            Alert("error", f"{name} cannot be shown: {message_of(error)}", dense=True)

    return Guarded


_Treachery = _guard_component(Treachery, "The traitors")
_Cost = _guard_component(Cost, "The tiles")
_Happened = _guard_component(Happened, "The summary")
Verdict = _guard_component(VerdictPanel, "The verdict")


def show_results(playback: Playback, frame: int, is_playing: bool, deadlocks: list[str]) -> None:
    """Show the traitors, the warnings about deadlocks, the tiles and the summary."""
    _Treachery(playback, frame)
    for sentence in deadlocks:
        Alert("warning", f"{sentence}.", dense=True).key(sentence)
    _Cost(playback, frame)
    _Happened(playback, frame, is_playing)


def use_deadlocks(playback: Playback) -> list[str]:
    """Return the warnings about deadlocks in a component. They change only when a run ends."""
    deadlocks: list[str] = solara.use_memo(lambda: _list_deadlocks(playback), [playback, playback.running])
    return deadlocks


def _list_deadlocks(playback: Playback) -> list[str]:
    try:
        with playback.lock:
            return explain_deadlocks(playback)
    except Exception:  # the summary reports a bug in the user's results
        return []


@solara.component
def PinnedResults(
    pinned: Playback, frame: int, to: Callable[[int], None], is_playing: bool, error: str
) -> None:
    """Show the results and the verdict of a pinned run, and the `error` that has stopped it, if any."""
    deadlocks = use_deadlocks(pinned)
    with solara.Div(classes=["accord-beside", "is-pinned"]):
        PlainText("h3", f"Pinned run, step {pinned.step}")
        if error:
            Alert("error", error, dense=True)
        show_results(pinned, frame, is_playing, deadlocks)
        Verdict(pinned, frame, to)
