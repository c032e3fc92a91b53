"""Inputs that keep what the user types or drags while a run plays."""

from collections.abc import Callable
from typing import Any

import solara
from solara.alias import rv

__all__ = ["use_input"]


def use_input(element: Any, value: object, on_value: Callable[[Any], None]) -> None:
    """Show `value` in a text field or a slider, and call `on_value` when the user has finished a change.

    The element must not have the argument `v_model`. Solara sets all arguments of all widgets again in each frame, and
    would thereby erase an unfinished change.
    """
    widget = solara.use_ref(None)

    def show() -> None:
        # Solara knows the widget of the first element, but not of later ones that are equal to it
        widget.current = widget.current or solara.get_widget(element)
        widget.current.v_model = value

    solara.use_effect(show, [value])
    # assets/custom.js sends this event
    rv.use_event(element, "finished", lambda _, event, data: on_value(data["detail"]))
