"""The views on the page of a model: which of them a run has, and the panel that shows one."""

from collections.abc import Callable
from html import escape
from typing import Any

import solara

from ...models.mesa_model import MesaModel
from .drawing import Drawing
from .earlier import with_earlier
from .error_messages import message_of
from .markup import PlainText
from .playback import Playback
from .scenes import Scene, views_in
from .views import View

__all__ = ["Seen", "use_views"]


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
    before = solara.use_memo(lambda: _line_chart(view, earlier), [view, earlier])
    title = view.heading(playback.model)
    try:
        option: Any = view(playback)
    except Exception as error:  # a bug in one view must not hide the others
        solara.Error(f"{title} cannot be drawn: {message_of(error)}")
        return

    caption = view.write_caption(playback.model)
    if turn is None:
        option = {key: value for key, value in option.items() if key != "nodes"}
    elif "nodes" in option:
        caption += " Click a node to make it a traitor or honest."
    with solara.Div(classes=["accord-view", *(["is-pinned"] if is_pinned else [])]):
        PlainText("h3", f"{title} (pinned run)" if is_pinned else title)
        solara.HTML(tag="p", unsafe_innerHTML=escape(caption, quote=False))
        chart = with_earlier(option, before) if before else option
        Drawing(chart, title, view.height, event_step=to, event_go=turn, run=str(playback.address))


def use_views(scene: Scene | None, playback: Playback) -> list[View]:
    """Return the views of a run. A Mesa model gets a view when it first has data for it, and then keeps this view."""
    known: dict[View, None] = solara.use_memo(dict, [playback])

    def fitting() -> list[View]:
        with playback.lock:
            known.update(dict.fromkeys(views_in(scene, playback.model)))
        return [*known]  # new views come last, so that the others do not move

    views: list[View] = solara.use_memo(
        fitting, [playback, issubclass(playback.kind, MesaModel) and playback.seen]
    )
    return views


def _line_chart(view: View, earlier: Playback | None) -> Any:
    """Return the chart of an earlier run, if it has lines over time."""
    try:
        return view(earlier) if earlier and view.over_time and view.fits(earlier.model) else None
    except Exception:  # the present run is more important
        return None
