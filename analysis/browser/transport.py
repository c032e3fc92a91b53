"""The playback controls, and the tools for a whole run: pin it, save it as data or as a film, and link to it."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from sys import maxsize

import solara
from solara.alias import rv

from ...models.files.safe_names import file_name
from ..runs.reached_limit import name_reached_limit
from .button import Button
from .choice import Choice
from .download import frames_of
from .film import film
from .length import Length
from .markup import Markup
from .playback import Playback
from .python_line import write_python
from .save_button import SaveButton
from .together import Together

__all__ = ["SPEEDS", "Tools", "Transport"]

SPEEDS = (1, 2, 5, 10, 20, 100, 1000)
"""The speeds to choose from, in steps per second."""


@solara.component
def Transport(
    playback: Playback,
    runs: Together,
    frame: int,
    pause: Callable[[], None] | None,
    play: Callable[[], None],
    speed: int,
    set_speed: Callable[[int], None],
    to: Callable[[int], None],
    length: Length,
) -> None:
    """Show the present step and the controls that change it.

    `pause` stops a run; it is None if no run is playing. `length` gives the end of the slider.
    """
    step, running = runs.step, runs.running
    can_reset = step > 0 or playback.is_between or playback.is_watched
    can_replay = not running and step > 0 and playback.turn is None

    def replay() -> None:
        to(0)
        play()

    with solara.Row(classes=["accord-transport"], gap="4px", style="align-items: center"):
        if pause:
            _button("mdi-pause", "Pause", pause, False)
        elif can_replay:
            _button("mdi-replay", "Play", replay, False)
        else:
            _button("mdi-play", "Play", play, not running)
        _button("mdi-chevron-left", "Back", lambda: to(step - 1), step == 0)
        _button("mdi-chevron-right", "Step", lambda: to(step + 1), not running)
        _button("mdi-skip-previous", "Reset", lambda: to(0), not can_reset)
        _button("mdi-skip-next", "To the end", lambda: to(maxsize), not running)
        rv.Slider(
            v_model=step,
            on_v_model=lambda chosen: None if chosen == step else to(int(chosen)),
            min=0,
            max=max(runs.seen, length.last_step if running else 0, 1),
            step=1,
            hide_details=True,
            style_="min-width: 90px",
            attributes={"aria-label": "step"},
        ).key(f"slider {id(playback)}")  # a late move on the slider of another run means nothing
        remark = ""
        if not running:
            remark = f"<span class='ended'>, {_name_halt(playback)}</span>"
        elif length.is_guess:
            remark = "<span class='open-ended'>, end unknown</span>"
        Markup("div", f"step {step}{remark}", classes=["accord-step"])
        speeds = {f"{rate:,} {'steps' if rate > 1 else 'step'}/s": rate for rate in SPEEDS}
        now = next(text for text, rate in speeds.items() if rate == speed)
        Choice("speed", now, list(speeds), lambda text: set_speed(speeds[text]))


@solara.component
def Tools(playback: Playback, frame: int, is_pinned: bool, pin: Callable[[], None]) -> None:
    """Show what the user can do with the whole run: keep it for a comparison, save it, and link to it."""
    code = solara.use_memo(lambda: write_python(playback), [playback, playback.address])
    with solara.Row(classes=["accord-tools"], gap="0", style="align-items: center"):
        if not playback.is_secret:  # charts and data would show the rivals' preferences
            Button(
                "Unpin" if is_pinned else "Pin",
                icon="mdi-pin-off" if is_pinned else "mdi-pin",
                on_click=pin,
                style_="width: 84px",  # the same for both texts
                variant="text",
                size="small",
                color="primary" if is_pinned else None,
                attributes={"title": "Keep this run beside the next ones"},
            )
            name = file_name(playback.address.model)
            hint = "Save the values of this single run as CSV files"
            SaveButton("Data", "mdi-table", hint, f"{name}.zip", partial(frames_of, playback), playback)
            hint = "Save a page that plays alone"
            SaveButton("Film", "mdi-movie-outline", hint, f"{name}.html", partial(film, playback), playback)
            hint = "Copy the line of Python that repeats this run"
            Copy(label="Python", icon="mdi-language-python", hint=hint, text=code, is_path=False)
        hint = "Copy the address of this step"
        Copy(label="Link", icon="mdi-link-variant", hint=hint, text=str(playback.here), is_path=True)


@solara.component_vue("copy.vue")
def Copy(label: str, icon: str, hint: str, text: str, is_path: bool) -> None:
    """Show a button that copies a text, and then shows it. A path is completed with the address of the site."""


def _name_halt(playback: Playback) -> str:
    """Return the words after the step of a run that has no next step."""
    if playback.turn:
        return "your move"
    with playback.lock, suppress(Exception):  # the verdict panel reports a bug in the user's `judge`
        return "at limit" if name_reached_limit(playback.model) else "ended"
    return "ended"


def _button(icon: str, name: str, on_click: Callable[[], None], disabled: bool) -> None:
    attributes = {"aria-label": name, "title": name}
    Button("", on_click, icon, variant="text", disabled=disabled, attributes=attributes)
