"""The settings of a page: the menu of models and the control panel, with the buttons that show and hide them."""

from collections.abc import Callable
from dataclasses import dataclass, field

import solara

from ..labels import heading
from .address import Address
from .button import Button
from .choice import Choice
from .control_panel import ControlPanel
from .playback import Playback
from .site import SITE

__all__ = ["Habits", "Settings"]


@dataclass
class Habits:
    """What the user has chosen, and what a change of the run keeps. None means that the user has not chosen yet."""

    plays: bool = False
    speed: int | None = None
    is_open: bool | None = None
    is_described: bool | None = None
    # the user's latest class in each field, with its parameters
    own_parts: dict[str, str] = field(default_factory=dict)


@solara.component
def Settings(
    playback: Playback,
    other: Playback | None,
    show: Callable[[Playback], None],
    open_path: Callable[[str], None],
    habits: Habits,
    begins_open: bool,
    has_panel: bool,
    telling: tuple[str, ...] = (),
    get_latest: Callable[[], Playback] | None = None,
) -> None:
    """Show the settings of a run. Unless they begin open, they and their descriptions appear on demand."""
    if habits.is_open is None:  # if a later run opened or closed the settings, all buttons would move
        habits.is_open = begins_open
    is_open, set_open = solara.use_state(habits.is_open)
    is_described, set_described = solara.use_state(
        begins_open if habits.is_described is None else habits.is_described
    )

    def toggle() -> None:
        habits.is_open = not is_open
        set_open(not is_open)

    def describe() -> None:
        habits.is_described = not is_described
        set_described(not is_described)

    classes = ["accord-controls"]
    if not is_open:
        classes.append("is-closed")
    if not is_described:
        classes.append("is-brief")

    with solara.Div(classes=classes):
        Button(
            "Settings",
            icon="mdi-chevron-down" if is_open else "mdi-tune",
            on_click=toggle,
            variant="text",
            class_="accord-opener",
            attributes={"aria-expanded": str(is_open).lower()},
        )
        if is_open:
            model = playback.address.model
            titles = {name: heading(name) for name in SITE.models}
            Choice("Model", model, [*titles], lambda name: open_path(str(Address(name))), model, names=titles)
            label = f"{'Hide' if is_described else 'Show'} descriptions"
            Button(label, on_click=describe, variant="text", size="small", color="primary")
        if has_panel:
            ControlPanel(playback, show, other, is_open, telling, get_latest).key("panel")
