"""The panel with the controls for the scenario and the seed. An error appears below the control that it concerns."""

import re
from collections.abc import Callable, Sequence
from html import escape
from secrets import randbelow
from typing import Any
from weakref import WeakKeyDictionary

import solara
from solara.alias import rv

from ...core.parameters import has_own_code, is_of_accord
from ...models.mesa_model import MesaModel
from ...models.mesa_model.society_scenario import SETTINGS
from .address import Address
from .choice import Choice
from .controls import Control, controls, with_needs
from .error_messages import message_of
from .inputs import use_input
from .playback import Playback
from .state import use_state_of

__all__ = ["ControlPanel"]

# the fields that decide most; the others are under "More"
_FIRST = ("traitors", "conduct", "network", "escrow", "reputation")
_UNSET = "not set"
_NEEDED: WeakKeyDictionary[Playback, str] = WeakKeyDictionary()  # the settings that a change has added


@solara.component
def ControlPanel(
    playback: Playback,
    show: Callable[[Playback], None],
    other: Playback | None = None,
    is_open: bool = True,
    telling: tuple[str, ...] = (),
    get_latest: Callable[[], Playback] | None = None,
) -> None:
    """Show the settings. A change opens a new run if all changed settings are valid. Otherwise, an error appears.

    Settings that differ from those of the `other` run are highlighted. A closed panel shows only the seed. The
    parameters of the user's classes come first, and then the `telling` controls of a scene. `Opening` explains
    `get_latest`.
    """
    edits, set_edits = use_state_of(playback, dict[str, str]())
    wrong, set_wrong = use_state_of(playback, ("", ""))
    address = playback.address
    offered = _list_offered_controls(playback) if is_open else []
    before = {} if other is None else {control.path: control.value for control in controls(other.scenario)}
    first = _choose_first_controls(playback, offered, telling)
    rest = [control for control in offered if control not in first]

    def edit(path: str, text: str) -> None:
        latest = get_latest() if get_latest else playback
        pending = {**edits, path: text}
        try:
            seed = Address.read(f"?seed={pending['seed']}").seed if "seed" in pending else latest.address.seed
            settings = {key: value for key, value in pending.items() if key != "seed"}
            scenario, needed = with_needs(latest.scenario, settings)
            new = Address.of(address.model, scenario, seed, latest.address.replicate)
            changed = Playback(playback.kind, new)  # some errors appear only when the network is built
        except Exception as error:  # invalid input, or a bug in the model
            message = message_of(error)
            set_edits(pending)
            set_wrong((_find_control_in_error(message, offered) or path, message))
        else:
            notes = (f"{name}={_readable(text) or 'none'}" for name, text in needed.items())
            _NEEDED[changed] = " and ".join(notes)
            show(changed)
            discard()  # no new run opens if the user has restored the present value

    def discard() -> None:
        set_edits({})
        set_wrong(("", ""))

    def typed(group: Sequence[Control]) -> None:
        for control in group:
            old = before.get(control.path, control.value)
            Typed(control, edits, wrong, edit, "" if old == control.value else old).key(control.path)

    with solara.Div():
        if edits and is_open:
            solara.Warning(
                "These settings are not valid. The page still shows the last valid run.", dense=True
            )
            solara.Button("Discard changes", on_click=discard, text=True, small=True)
        elif is_open and _NEEDED.get(playback):
            note = f"Your change needs {_NEEDED[playback]}, so the page has set this too."
            rv.Html(tag="div", class_="accord-pinned", attributes={"role": "status"}, children=[note])
        typed(first or rest)
        with solara.Row(classes=["accord-seed"], gap="4px", style="align-items: center").key("seed row"):
            seed = Control("seed", "whole", str(address.seed), "seed of all random numbers (at least 0)")
            old = str(other.address.seed) if other else seed.value
            Typed(seed, edits, wrong, edit, "" if old == seed.value else old)
            solara.Button(
                "New",
                on_click=lambda: edit("seed", str(randbelow(10**6))),
                text=True,
                small=True,
                attributes={"title": "Run again with other random numbers"},
            )
        if first and rest:
            # most settings of a scene differ from their defaults, so only the latest change counts there
            edited = {_field(new) for new in rest if before.get(new.path, new.value) != new.value}
            used = edited if telling else playback.canonical.settings
            is_used = any(_field(control) in used or control.path == wrong[0] for control in rest)
            with rv.Html(
                tag="details", class_="accord-more", attributes={"open": True} if is_used else {}
            ).key("more settings"):
                solara.HTML(tag="summary", unsafe_innerHTML="More")
                typed(rest)


def _list_offered_controls(playback: Playback) -> list[Control]:
    """Return the controls of a run. Those of a domain can contain the rivals' preferences, which can be secret."""
    offered = controls(playback.scenario)
    if playback.is_secret:
        return [control for control in offered if control.owner != "domain"]
    return offered


def _choose_first_controls(
    playback: Playback, offered: Sequence[Control], telling: Sequence[str]
) -> list[Control]:
    """Return the controls above "More": those of the user's classes, and then the telling or the usual ones."""
    first: list[Control] = []
    for path in telling:
        first += [control for control in offered if control.path == path]
    if not first:
        first = _select_controls(offered, _FIRST)

    of_user = _select_controls(offered, _list_own_fields(playback))
    return of_user + [control for control in first if control not in of_user]


def _select_controls(offered: Sequence[Control], fields: Sequence[str]) -> list[Control]:
    """Return the controls of some fields and of their parts, in the order of the fields."""
    selected: list[Control] = []
    for field in fields:
        selected += [control for control in offered if _field(control) == field]
    return selected


def _list_own_fields(playback: Playback) -> list[str]:
    """Return the fields that contain a class of the user, and then those that the user's model declares."""
    scenario = playback.scenario
    fields = type(scenario).model_fields
    if issubclass(playback.kind, MesaModel):
        inherited = {*SETTINGS, "traitor_share", "channel", "model_seed", "max_steps"}
    else:
        bases = filter(is_of_accord, type(scenario).__mro__)
        inherited = {field for base in bases for field in getattr(base, "model_fields", ())}

    parts = [field for field in fields if has_own_code(vars(scenario)[field])]
    declared = [field for field in fields if field not in inherited]
    return parts + [field for field in declared if field not in parts]


def _field(control: Control) -> str:
    return control.path.partition(".")[0]


def _readable(text: str) -> str:
    """Return a value as a field shows it: empty if it is not set, and without the last digits of long decimals.

    >>> _readable("None"), _readable("turn(by=6.283185307179586, until=None)")
    ('', 'turn(by=6.28319, until=none)')
    """
    short = re.sub(r"(?<![\w./])\d+\.\d{10,}(?![\w.])", lambda match: f"{float(match[0]):.6g}", text)
    return "" if text == "None" else re.sub(r"(?<==)None\b", "none", short)


def _find_control_in_error(message: str, offered: Sequence[Control]) -> str:
    """Return the control that an error message names first, such as "traitors=9"; empty if there is none."""
    match = re.search(r"(?:^|: )([\w.]+)=", message)
    paths = {control.path for control in offered}
    return match[1] if match and match[1] in paths else ""


@solara.component
def Typed(
    control: Control,
    edits: dict[str, str],
    wrong: tuple[str, str],
    edit: Callable[[str, str], None],
    before: str = "",
) -> None:
    """Show one control. `before` is its value in the other run, if that is different."""
    value = _readable(edits.get(control.path, control.value))
    errors = [wrong[1]] if wrong[0] == control.path else []

    def on_value(new: Any) -> None:
        text = "" if new is None or new == _UNSET else str(new)
        if text != value:
            edit(control.path, text or "None")

    classes = []
    if control.owner:
        classes.append("accord-part")
    if before:
        classes.append("accord-changed")

    other = f"Other run: {_readable(before) or _UNSET}" if before else ""
    look: dict[str, Any] = {
        "label": control.label,
        "hint": ". ".join(filter(None, [control.help, control.about, other])),
        "persistent_hint": True,
        "error_messages": errors,
        "dense": True,
        "class_": " ".join(classes),
        "attributes": {"data-control": control.path},
    }
    if control.kind == "switch":
        rv.Switch(v_model=value == "True", on_v_model=on_value, **look)
    elif control.kind == "part":
        rv.Combobox(
            v_model=value, on_v_model=on_value, items=list(control.choices), placeholder=_UNSET, **look
        )
    elif control.kind == "choice":
        error_classes = ["error--text"] if errors else []
        with solara.Div(classes=["v-input", "accord-chosen", *error_classes, *classes]):
            choices = [*control.choices] if value else [*control.choices, _UNSET]
            Choice(control.label, value or _UNSET, choices, on_value, look["hint"], control.path)
            solara.HTML(tag="small", unsafe_innerHTML=escape(" ".join([*errors, look["hint"]])))
    else:
        use_input(rv.TextField(placeholder=_UNSET, **look), value, on_value)
        if control.ends is not None:
            _Slider(control, value, on_value)


@solara.component
def _Slider(control: Control, value: str, on_value: Callable[[Any], None]) -> None:
    """Show a slider below the text field of a number."""
    low, high = control.ends or (0.0, 1.0)
    is_whole = control.kind == "whole"
    try:
        now = float(value)
    except ValueError:  # the user has typed something else, or nothing
        now = low
    slider = rv.Slider(
        min=low,
        max=high,
        step=1 if is_whole else (high - low) / 100,
        dense=True,
        hide_details=True,
        class_="accord-slider",
        attributes={"aria-label": f"{control.label}, slider"},
    )

    def on_slide(new: float) -> None:
        on_value(int(new) if is_whole else round(new, 6))

    use_input(slider, int(now) if is_whole else now, on_slide)
