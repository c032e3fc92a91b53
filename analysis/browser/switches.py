"""Switches: rows of buttons above a run, which change its main settings with one click."""

import re
from collections.abc import Callable, Mapping
from functools import cache, partial
from typing import NamedTuple

import solara
from solara.alias import rv

from ...core.errors import InputError
from ...core.parameters import has_own_code
from ...core.text_form import text_to_value
from ...models.catalogue import models
from ...models.placements.given import Given
from ..labels import heading
from .address import Address
from .controls import changed
from .error_messages import message_of
from .playback import Playback

__all__ = ["SWITCHES", "Switch", "Switches"]


class Switch(NamedTuple):
    """A row of buttons for one field of a scenario. `values` has the value of each button, by its text.

    Without `values`, the row has a button for each entry of the field's catalogue.
    """

    label: str
    field: str
    values: Mapping[str, str] | None = None


SWITCHES = {
    "price-ledger": (
        Switch("Mechanism", "mechanism"),
        Switch(
            "Topology",
            "network",
            {
                "Ring lattice": "circulant(n=36, offsets=[1, 2])",
                "Grid": "grid(rows=6, columns=6)",
                "Torus": "torus(rows=6, columns=6)",
                "Small world": "watts-strogatz(n=36, k=4, p=0.2)",
                "Scale-free": "barabasi-albert(n=36, m=2)",
            },
        ),
        Switch("Traitors", "traitors", {count: count for count in ("0", "1", "3", "6", "9", "12", "18")}),
    )
}
"""The switches of each model that has some. All networks for `price-ledger` have 36 servers."""

_LABELS = {"merkle": "Merkle (trusted root)"}  # the name alone would hide the decisive assumption


@solara.component
def Switches(
    playback: Playback, show: Callable[[Playback], None], own_parts: dict[str, str] | None = None
) -> None:
    """Show the switches of a run's model. If a value does not fit the other settings, an error appears.

    A class of the user has the first button. `own_parts` remembers it by field, so that the user can return to it.
    """
    wrong, set_wrong = solara.use_state("")
    address, scenario = playback.address, playback.scenario
    own = {} if own_parts is None else own_parts
    own.update({field: str(part) for field, part in scenario if has_own_code(part)})

    def choose(field: str, value: str) -> None:
        edits = {field: value}
        if (
            field == "traitors" and hasattr(scenario, "placement") and isinstance(scenario.placement, Given)
        ):  # a number replaces the clicked nodes
            edits["placement"] = str(scenario.default_of("placement"))
        try:
            new = Address.of(address.model, changed(scenario, edits), address.seed, address.replicate)
            made = Playback(playback.kind, new)
        except Exception as error:  # invalid input, or a bug in the model
            set_wrong(message_of(error))
        else:
            show(made)

    def is_chosen(field: str, value: str) -> bool:
        return _canonical(address.model, field, value) == str(getattr(scenario, field))

    with solara.Div(classes=["accord-switches"]):
        for label, field, values in SWITCHES[address.model]:
            with rv.Html(tag="div", attributes={"role": "group", "aria-label": label}):
                rv.Html(tag="span", children=[label])
                if field in own:
                    is_own = own[field] == str(getattr(scenario, field))
                    _Button(_name_classes(own[field]), is_own, partial(choose, field, own[field]))
                buttons = values or {
                    _LABELS.get(name, heading(name)): name for name in scenario.choices(field)
                }
                for text, value in buttons.items():
                    _Button(text, is_chosen(field, value), partial(choose, field, value))
        if wrong:
            solara.Error(wrong, dense=True)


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
def _Button(text: str, is_chosen: bool, choose: Callable[[], None]) -> None:
    button = rv.Html(tag="button", attributes={"aria-pressed": str(is_chosen).lower()}, children=[text])
    rv.use_event(button, "click", lambda *_: None if is_chosen else choose())
