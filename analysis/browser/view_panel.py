"""The views on the page of a model: which of them a run has, and the panel that shows one."""

from collections.abc import Callable
from html import escape
from typing import Any

import solara

from ...models.mesa_model import MesaModel
from ..subjects.model_types import has_mesa_model
from .axes import share_axes
from .drawing import Drawing
from .earlier import with_earlier
from .error_messages import message_of
from .markup import Alert, Markup, PlainText
from .playback import Playback
from .scenes import Scene, views_in
from .shared_colours import have_same_colours, share_colours
from .views import Chart, View, fitting

__all__ = ["Seen", "SeenWithPinned", "use_views"]

_OTHER_AXES = "Its axes differ from those of the present run."
_OTHER_COLOURS = "Its colour scale differs from that of the present run."


@solara.component
def Seen(
    view: View,
    playback: Playback,
    frame: int,
    to: Callable[[int], None],
    earlier: Playback | None,
    turn: Callable[[int], None] | None = None,
) -> None:
    """Show a view of the present step, and behind it the lines of an earlier run. A click on a node calls `turn`."""
    before = solara.use_memo(lambda: _line_chart(view, earlier), [view, earlier])
    chart = _draw_chart(view, playback)
    if before and not isinstance(chart, str):
        chart = with_earlier(chart, before)
    _show_chart(view, playback, chart, to, turn)


@solara.component
def SeenWithPinned(
    view: View,
    playback: Playback,
    pinned: Playback,
    frame: int,
    to: Callable[[int], None],
    turn: Callable[[int], None] | None = None,
) -> None:
    """Show a view of the present run, and next to it that of a pinned run, on the same axes."""
    chart, pinned_chart = _draw_chart(view, playback), _draw_chart(view, pinned)
    remark = ""
    if not isinstance(chart, str) and not isinstance(pinned_chart, str):
        chart, pinned_chart, are_axes_shared = share_axes(chart, pinned_chart)
        if _can_share_colours(view, playback, pinned):
            chart, pinned_chart = share_colours(chart, pinned_chart)
        if not are_axes_shared:
            remark = _OTHER_AXES
        elif not have_same_colours(chart, pinned_chart):
            remark = _OTHER_COLOURS
    with solara.Div(style="display: contents"):  # each chart is a cell of the page's grid
        _show_chart(view, playback, chart, to, turn)
        if isinstance(pinned_chart, str) and view not in fitting(pinned.model):
            PlainText("p", "The pinned run has no such chart.", classes=["accord-view", "is-pinned"])
        else:
            _show_chart(view, pinned, pinned_chart, to, None, is_pinned=True, remark=remark)


def _can_share_colours(view: View, playback: Playback, pinned: Playback) -> bool:
    """Return whether two runs show the same quantity of Mesa's agents. Other scales have ends with a meaning."""
    if not has_mesa_model(playback.model):
        return False
    return view.write_caption(playback.model) == view.write_caption(pinned.model)


def _draw_chart(view: View, playback: Playback) -> Chart | str:
    """Return the chart of the present step, or the reason why there is none."""
    try:
        return view(playback)
    except Exception as error:  # a bug in one view must not hide the others
        return f"{view.title} cannot be drawn: {message_of(error)}"


def _show_chart(
    view: View,
    playback: Playback,
    chart: Chart | str,
    to: Callable[[int], None],
    turn: Callable[[int], None] | None,
    *,
    is_pinned: bool = False,
    remark: str = "",
) -> None:
    if isinstance(chart, str):
        Alert("error", chart)
        return

    title = view.heading(playback.model)
    caption = f"{remark} {view.write_caption(playback.model)}".lstrip()
    if turn is None:
        chart = {key: value for key, value in chart.items() if key != "nodes"}
    elif "nodes" in chart:
        caption += " Click a node to make it a traitor or honest."
    with solara.Div(classes=["accord-view", *(["is-pinned"] if is_pinned else [])]):
        PlainText("h3", f"{title} (pinned run)" if is_pinned else title)
        Markup("p", escape(caption, quote=False))
        Drawing(chart, title, view.height, event_step=to, event_go=turn, run=str(playback.address))


def use_views(scene: Scene | None, playback: Playback) -> list[View]:
    """Return the views of a run. A Mesa model gets a view when it first has data for it, and then keeps this view."""
    known: dict[View, None] = solara.use_memo(dict, [playback])

    def list_views() -> list[View]:
        with playback.lock:
            known.update(dict.fromkeys(views_in(scene, playback.model)))
        return [*known]  # new views come last, so that the others do not move

    views: list[View] = solara.use_memo(
        list_views, [playback, issubclass(playback.kind, MesaModel) and playback.seen]
    )
    return views


def _line_chart(view: View, earlier: Playback | None) -> Any:
    """Return the chart of an earlier run, if it has lines over time."""
    try:
        return view(earlier) if earlier and view.over_time and view.fits(earlier.model) else None
    except Exception:  # the present run is more important
        return None
