"""The panel with the controls for the scenario and the seed. An error appears below the control that it concerns."""

import re
from collections.abc import Callable, Sequence
from secrets import randbelow
from typing import Any
from weakref import WeakKeyDictionary

import solara
from solara.alias import rv

from ...core.errors import InputError
from ...core.parameters import has_own_code, is_of_accord
from ...models.mesa_model import MesaModel
from ...models.society.scenario import SETTINGS
from .address import Address
from .button import Button
from .choice import Choice
from .controls import Control, controls, with_needs
from .error_messages import message_of
from .inputs import use_input
from .markup import Alert, PlainText
from .menus import list_main_settings, name_controls
from .playback import Playback
from .scene_limits import open_changed_run
from .state import use_state_of

__all__ = ["ControlPanel"]

# Unless a scene chooses others, the controls of these fields are shown with the main settings, and not under "More".
_FIRST_FIELDS = ("escrow", "reputation")
_UNSET = "not set"
# A change by the user can need other settings to change too. For each run that a change has opened, this has a text
# with those settings, such as "network.n=4".
_NEEDED_SETTINGS: WeakKeyDictionary[Playback, str] = WeakKeyDictionary()


@solara.component_vue("error_guide.vue")
def _ErrorGuide(message: str) -> None:
    """Bring the control that shows this message into sight, and close the menus that could cover it."""


@solara.component_vue("part_field.vue")
def _PartField(
    label: str,
    value: str,
    items: list[str],
    hint: str,
    placeholder: str,
    error_messages: list[str],
    class_: str,
    attributes: dict[str, str],
    event_chosen: Callable[[str], None],
) -> None:
    """Show a menu in which the user can also type."""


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
    parameters of the user's classes come first, then the main settings, and then those that a scene lists in `telling`.
    `show` opens a new run. `get_latest` returns the run that the user has asked for last, which may not be shown yet.
    """
    # `edits` has the typed texts that have not given a valid scenario yet, by the path of their control.
    # `path_and_error` has the path of the control that shows the error, and the message.
    edits, set_edits = use_state_of(playback, dict[str, str]())
    path_and_error, set_error = use_state_of(playback, ("", ""))
    error_path, error_message = path_and_error
    has_opened_more = solara.use_ref(False)
    address = playback.address
    offered = solara.use_memo(
        lambda: _list_offered_controls(playback) if is_open else [], [playback, is_open]
    )
    other_controls = [] if other is None else controls(other.scenario)
    other_values = {control.path: control.value for control in other_controls}
    first_controls = _choose_first_controls(playback, offered, telling)
    more_controls = [control for control in offered if control not in first_controls]

    def edit(path: str, text: str) -> None:
        # A change applies to the run that the user has asked for last, even if the page does not show it yet.
        latest = get_latest() if get_latest else playback
        pending = {**edits, path: text}
        try:
            seed = latest.address.seed
            if "seed" in pending:
                seed = Address.read(f"?seed={pending['seed']}").seed  # checked like the seed in an address
            settings = {key: value for key, value in pending.items() if key != "seed"}
            scenario, needed = with_needs(latest.scenario, settings)
            # Some errors appear only now, when the network is built.
            new_run = open_changed_run(latest, scenario, seed)
        except Exception as error:  # invalid input, or a bug in the model
            set_edits(pending)
            set_error((_choose_control_for_error(error, path, offered), message_of(error)))
        else:
            notes = (f"{name}={_format_value(text) or 'none'}" for name, text in needed.items())
            _NEEDED_SETTINGS[new_run] = " and ".join(notes)
            show(new_run)
            # A new run resets the edits. But if the user has restored the present value, no new run opens.
            discard()

    def discard() -> None:
        set_edits({})
        set_error(("", ""))

    def differs_from_other_run(control: Control) -> bool:
        return control.path in other_values and other_values[control.path] != control.value

    def show_controls(group: Sequence[Control]) -> None:
        for control in group:
            other_value = other_values[control.path] if differs_from_other_run(control) else ""
            Typed(control, edits, path_and_error, edit, other_value).key(control.path)
            if control.path == error_path:
                _Refusal(discard).key("refusal")

    with solara.Div():
        if is_open and not edits and _NEEDED_SETTINGS.get(playback):
            note = f"Your change needs {_NEEDED_SETTINGS[playback]}, so the page has set this too."
            rv.Html(tag="div", class_="accord-pinned", attributes={"role": "status"}, children=[note])
        show_controls(first_controls or more_controls)
        with solara.Row(classes=["accord-seed"], gap="4px", style="align-items: center").key("seed row"):
            seed = str(address.seed)
            seed_control = Control(
                "seed", "whole", seed, "seed of all random numbers (at least 0)", label="Seed"
            )
            other_seed = str(other.address.seed) if other else seed
            Typed(seed_control, edits, path_and_error, edit, "" if other_seed == seed else other_seed)
            Button(
                "New",
                on_click=lambda: edit("seed", str(randbelow(10**6))),
                variant="text",
                size="small",
                attributes={"title": "Run again with other random numbers"},
            )
        if error_path == "seed" and is_open:
            _Refusal(discard).key("refusal")
        if first_controls and more_controls:
            # "More" opens if it contains a setting that differs from its default. Most settings of a scene differ from
            # their defaults, so there only a difference from the other run counts. Only the user closes it again.
            differing_fields = {
                _get_field(control.path) for control in more_controls if differs_from_other_run(control)
            }
            is_scene = bool(telling)
            changed_fields = differing_fields if is_scene else playback.canonical.settings
            if any(_get_field(control.path) in changed_fields for control in more_controls):
                has_opened_more.current = True
            with rv.Html(
                tag="details",
                class_="accord-more",
                attributes={"open": True} if has_opened_more.current else {},
            ).key("more settings"):
                PlainText("summary", "More")
                show_controls(more_controls)
        _ErrorGuide(message=error_message).key("error guide")


@solara.component
def _Refusal(discard: Callable[[], None]) -> None:
    """Say that the changes have opened no run. This stands below the error, so that the edited field does not move."""
    with solara.Div(classes=["accord-refusal"]):
        Alert("warning", "These settings are not valid. The page still shows the last valid run.", dense=True)
        Button("Discard changes", on_click=discard, variant="text", size="small")


def _list_offered_controls(playback: Playback) -> list[Control]:
    """Return the controls of a run. In a game, omit those of the domain, which can reveal the rivals' preferences."""
    offered = list(name_controls(playback).values())
    if playback.is_secret:
        return [control for control in offered if control.owner != "domain"]
    return offered


def _choose_first_controls(
    playback: Playback, offered: Sequence[Control], telling: Sequence[str]
) -> list[Control]:
    """Return the controls above "More": those of the user's classes, the main ones, and the scene's or usual ones.

    A part and its parameters always stay together.
    """
    paths = [control.path for control in offered]
    of_scene = [_get_field(path) for path in telling if path in paths]
    fields = [*_list_user_fields(playback), *list_main_settings(paths), *(of_scene or _FIRST_FIELDS)]
    return _select_controls(offered, list(dict.fromkeys(fields)))


def _select_controls(offered: Sequence[Control], fields: Sequence[str]) -> list[Control]:
    """Return the controls of some fields and of their parts, in the order of the fields."""
    selected: list[Control] = []
    for field in fields:
        selected += [control for control in offered if _get_field(control.path) == field]
    return selected


def _list_user_fields(playback: Playback) -> list[str]:
    """Return the fields that contain a class of the user, and then those that the user's model declares."""
    scenario = playback.scenario
    fields = type(scenario).model_fields
    # The inherited fields are those that accord provides, so the user has declared all others.
    if issubclass(playback.kind, MesaModel):
        inherited = {*SETTINGS, "traitor_share", "channel", "model_seed", "max_steps"}
    else:
        bases = filter(is_of_accord, type(scenario).__mro__)
        inherited = {field for base in bases for field in getattr(base, "model_fields", ())}

    with_user_class = [field for field in fields if has_own_code(vars(scenario)[field])]
    declared = [field for field in fields if field not in inherited]
    return with_user_class + [field for field in declared if field not in with_user_class]


def _get_field(path: str) -> str:
    """Return the field of the scenario to which a control belongs, such as "network" for `network.n`."""
    return path.partition(".")[0]


def _format_value(text: str) -> str:
    """Return a value as a field shows it: empty if it is not set, and without the last digits of long decimals.

    >>> _format_value("None"), _format_value("turn(by=6.283185307179586, until=None)")
    ('', 'turn(by=6.28319, until=none)')
    """
    if text == "None":
        return ""
    # The pattern finds numbers with at least ten decimals that are no part of a name or a path.
    short = re.sub(r"(?<![\w./])\d+\.\d{10,}(?![\w.])", lambda match: f"{float(match[0]):.6g}", text)
    return re.sub(r"=None\b", "=none", short)


def _choose_control_for_error(error: Exception, edited: str, offered: Sequence[Control]) -> str:
    """Return the path of the control that shows an error: that of the refused setting, or else the edited one."""
    refused = error.setting if isinstance(error, InputError) else ""
    is_offered = any(control.path == refused for control in offered)
    # if a whole part is refused, its edited parameter is the more exact place
    return refused if is_offered and refused != _get_field(edited) else edited


@solara.component
def Typed(
    control: Control,
    edits: dict[str, str],
    wrong: tuple[str, str],
    edit: Callable[[str, str], None],
    before: str = "",
) -> None:
    """Show one control. `before` is its value in the other run, if that is different."""
    # `wrong` has the path of the control that shows the panel's error, and the message.
    value = _format_value(edits.get(control.path, control.value))
    error_path, message = wrong
    errors = [message] if error_path == control.path else []

    def on_value(new: Any) -> None:
        text = "" if new is None or new == _UNSET else str(new)
        if text != value:
            edit(control.path, text or "None")

    def on_part(new: str) -> None:
        # The menu shows the words for a part, and the user can add parameters to them, as in "Ring(n=9)".
        words, bracket, parameters = new.partition("(")
        name_by_words = {text: name for name, text in control.words.items()}
        on_value(name_by_words.get(words.strip(), words) + bracket + parameters)

    classes = []
    if control.owner:
        classes.append("accord-part")
    if before:
        classes.append("accord-changed")

    other_value = control.words.get(before) or _format_value(before) or _UNSET
    other_hint = f"Other run: {other_value}" if before else ""
    tooltip = f"{control.label}: {control.path}={value or 'none'}"
    field_options: dict[str, Any] = {
        "label": control.label,
        "hint": ". ".join(filter(None, [control.help, control.about, other_hint])),
        "error_messages": errors,
        "class_": " ".join(classes),
        "attributes": {"data-control": control.path, "title": tooltip},
    }
    if control.kind == "switch":
        rv.Switch(v_model=value == "True", on_v_model=on_value, persistent_hint=True, **field_options)
    elif control.kind == "part":
        _PartField(
            value=control.words.get(value, value),
            event_chosen=on_part,
            items=list(control.words.values()),
            placeholder=_UNSET,
            **field_options,
        )
    elif control.kind == "choice":
        error_classes = ["v-input--error"] if errors else []
        with solara.Div(classes=["v-input", "accord-chosen", *error_classes, *classes]):
            choices = [*control.choices] if value else [*control.choices, _UNSET]
            Choice(control.label, value or _UNSET, choices, on_value, tooltip, control.path, control.words)
            PlainText("small", " ".join([*errors, field_options["hint"]]))
    else:
        field = rv.TextField(
            placeholder=_UNSET, persistent_placeholder=True, persistent_hint=True, **field_options
        )
        use_input(field, value, on_value)
        if control.ends is not None:
            _Slider(control, value, on_value)


@solara.component
def _Slider(control: Control, value: str, on_value: Callable[[Any], None]) -> None:
    """Show a slider below the text field of a number."""
    low, high = control.ends or (0.0, 1.0)
    is_whole = control.kind == "whole"
    try:
        number = float(value)
    except ValueError:  # the user has typed something else, or nothing
        number = low
    slider = rv.Slider(
        min=low,
        max=high,
        step=1 if is_whole else (high - low) / 100,
        hide_details=True,
        class_="accord-slider",
        attributes={"aria-label": f"{control.label}, slider"},
    )

    def on_slide(new: float) -> None:
        on_value(int(new) if is_whole else round(new, 6))

    use_input(slider, int(number) if is_whole else number, on_slide)
    rv.use_event(slider, "end", lambda _, event, new: on_slide(new))  # the end of a drag
