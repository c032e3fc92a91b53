"""Switches: rows of buttons above a run, which change its main settings with one click."""

import re
from collections.abc import Callable
from contextlib import suppress
from functools import cache, partial

import solara
from solara.alias import rv

from ...core.errors import InputError
from ...core.parameters import has_own_code
from ...core.text_form import text_to_value
from ...experiments.user_code.model_types import has_network
from ...models.catalogue import models
from ...models.scenario import Scenario
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import shorten_factor_title, write_value
from .controls import changed
from .error_messages import message_of
from .game import has_person
from .markup import Alert
from .menus import tabulate_parts
from .playback import Playback
from .scene_limits import open_changed_run
from .scenes import Scene, scenes_of
from .state import use_state_of
from .switch_values import MIN_NODES, SWITCHES, Switch
from .traitor_settings import explain_idle_conduct

__all__ = ["Switches", "find_switched_scene", "list_switches"]


def list_switches(playback: Playback) -> list[Switch]:
    """Return the switches of a run with all their values. Games and runs on tiny networks or none have no switches."""
    model, scenario = playback.model, playback.scenario
    name = playback.address.model
    if name not in SWITCHES or playback.kind is not models[name] or has_person(scenario):
        return []
    if getattr(scenario, "network", None) is None or not has_network(model) or model.network.n < MIN_NODES:
        return []

    parts = tabulate_parts(playback.kind, [scenario])
    switches = []
    for _, field, values in SWITCHES[name]:
        sized = [value.format(n=model.network.n) for value in values or scenario.choices(field)]
        by_text = {
            write_value(parts, field, text_to_value(value.partition("(")[0])): value for value in sized
        }
        # The title of a figure's panel has the short form, such as "Traitors: 3", with which all rows fit in one line.
        label = shorten_factor_title(name_factor(parts, field))
        switches.append(Switch(label, field, by_text))
    return switches


def find_switched_scene(playback: Playback) -> Scene | None:
    """Return a scene with the model's opening picture from which switches and clicks on nodes lead to this run."""
    switches = list_switches(playback)
    scenes = scenes_of(playback.address.model)
    if not (switches and scenes):
        return None
    fields = {"placement", "max_steps", *(switch.field for switch in switches)}
    for scene in scenes:
        with suppress(Exception):  # a scene that fails shows its error on its own page
            differences = scene.side.address.settings.items() ^ playback.canonical.settings.items()
            if scene.picture == scenes[0].picture and all(field in fields for field, _ in differences):
                return scene
    return None


@solara.component
def Switches(
    playback: Playback,
    show: Callable[[Playback], None],
    own_parts: dict[str, str] | None = None,
    get_latest: Callable[[], Playback] | None = None,
) -> None:
    """Show the switches of a run's model. A value that does not fit the other settings is disabled, with its reason.

    A class of the user has the first button. `own_parts` remembers it by field, so that the user can return to it.
    `Opening` explains `get_latest`.
    """
    wrong, set_wrong = use_state_of(playback, "")
    reason, set_reason = use_state_of(playback, "")
    address, scenario = playback.address, playback.scenario
    own = {} if own_parts is None else own_parts
    own.update({field: str(part) for field, part in scenario if has_own_code(part)})
    switches = solara.use_memo(lambda: list_switches(playback), [playback])
    explain = solara.use_memo(lambda: cache(partial(_explain_refusal, scenario)), [playback])

    def choose(field: str, value: str) -> None:
        latest = get_latest() if get_latest else playback
        if latest is playback and is_chosen(field, value):
            return
        try:
            switched = changed(latest.scenario, {field: value})
            made = open_changed_run(latest, switched, latest.address.seed)
        except Exception as error:  # invalid input, or a bug in the model
            set_wrong(message_of(error))
        else:
            show(made)

    def is_chosen(field: str, value: str) -> bool:
        text = value if value == own.get(field) else _canonical(address.model, field, value)
        return text == str(getattr(scenario, field))

    def show_button(text: str, field: str, value: str, refusal: str = "") -> None:
        press = partial(set_reason, refusal) if refusal else partial(choose, field, value)
        _Button(text, f"{field}={value}", is_chosen(field, value), press, refusal)

    with solara.Div(classes=["accord-switches"]):
        for label, field, values in switches:
            with rv.Html(tag="div", attributes={"role": "group", "aria-label": label}):
                rv.Html(tag="span", children=[label])
                if field in own:
                    show_button(_name_classes(own[field]), field, own[field])
                for text, value in values.items():
                    show_button(text, field, value, explain(field, value))
        if reason:  # a touch screen shows no tooltips
            Alert("info", reason, dense=True)
        if wrong:
            Alert("error", wrong, dense=True)


def _explain_refusal(scenario: Scenario, field: str, value: str) -> str:
    """Return why a value does not fit the other settings. The text is empty if it fits."""
    try:
        other = changed(scenario, {field: value})
        return "" if explain_idle_conduct(scenario) else explain_idle_conduct(other)
    except Exception as error:  # invalid input, or a bug in a class of the user
        return message_of(error)


def _name_classes(text: str) -> str:
    """Return the names of the user's classes in the text of a part.

    >>> _name_classes("rules/mine.py:Careful(share=0.4)")
    'Careful'
    """
    return " + ".join(re.findall(r"\.py:(\w+)", text)) or text.partition("(")[0]


@cache
def _canonical(model: str, field: str, value: str) -> str:
    """Return a value as a scenario writes it."""
    try:
        return str(getattr(models[model].Scenario(**{field: text_to_value(value)}), field))
    except InputError:  # the entry needs parameters, as a click on its button explains
        return value


@solara.component
def _Button(text: str, setting: str, is_chosen: bool, choose: Callable[[], None], refusal: str = "") -> None:
    attributes = {"aria-pressed": str(is_chosen).lower(), "title": refusal or setting}
    if refusal:
        attributes["aria-disabled"] = "true"
    style = "opacity: 0.45; cursor: not-allowed" if refusal else ""
    button = rv.Html(tag="button", attributes=attributes, style_=style, children=[text])
    rv.use_event(button, "click", lambda *_: choose())
