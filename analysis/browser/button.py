"""The buttons of the pages."""

from collections.abc import Callable
from typing import Any

import solara
from solara.alias import rv

__all__ = ["Button"]


@solara.component
def Button(label: str, on_click: Callable[[], object], icon: str = "", **options: Any) -> solara.Element:
    """Show a button with a label, an icon, or both. The `options` are those of Vuetify's button.

    Solara's own button passes arguments to its icon that ipyvuetify warns about.
    """
    icons = [rv.Icon(children=[icon], start=bool(label))] if icon else []
    button = rv.Btn(children=[*icons, label] if label else icons, icon=not label, **options)
    rv.use_event(button, "click", lambda *_: on_click())
    return button
