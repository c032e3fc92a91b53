"""The colours of the nodes in the browser: what each party holds, its colour scale, and the meaning in words."""

import re
from collections.abc import Sequence
from math import isnan
from textwrap import wrap
from typing import Any

import numpy as np

from ...models.agreement import AgreementModel
from ...models.declarations import Feature, features
from ...models.society.state import SpreadLedger
from ..labels import axis_label
from ..run_plots.diagrams import is_model
from ..run_plots.diagrams.incidents import find_crashed_parties
from ..run_plots.diagrams.plane import first_opinions
from ..styles.style import BLUE, GREY, ORANGE, VERMILION
from ..subjects.held_values import held, name_orders, quantity
from ..subjects.mesa_model import is_society, trait_name, traits
from ..subjects.model_types import has_opinions, has_simulation
from ..subjects.opinions import rounding, shown_opinions, traitors_of
from .curves import upto
from .playback import Playback
from .scale import KINDS, build_colour_scale, categories, gradient, label_ends
lazy from ...models.messages.base import MessageModel

__all__ = ["HELD", "Holdings", "colour_holdings", "explain_colours", "get_ledger", "name_grey", "name_scale"]

_NAME = 16  # letters in each line of the name above the colour scale
HELD = 3  # the column of the data that determines the colour
_ENTRY_COLOURS = {
    "witness": "#56B4E9",
    "true price": BLUE,
    "false price": ORANGE,
    "no price": GREY,
    "traitor": VERMILION,
}

Holdings = Sequence[float | str | None]


def get_ledger(model: AgreementModel) -> SpreadLedger | None:
    """Return the result of the latest call of `spread`, if the model is a society that has made one."""
    if not is_society(model):
        return None
    ledger = model.mesa_model._ledger_of_accord
    if ledger is None or not model.has_turnover:
        return ledger
    return ledger.renumber([agent.node for agent in model.mesa_model.at])


def explain_colours(model: AgreementModel) -> str:
    """Return what the colours of the nodes mean in a model."""
    if get_ledger(model):
        return "Colours show the entry of each agent."
    if is_society(model):
        trait = trait_name(model.mesa_model, model.mesa_model.at) or "class"
        return f"Colours show “{trait}”."
    if Feature.STORE in features(model):
        return "Colours show the number of entries or answers."
    if has_simulation(model):
        return "Colours show decisions."
    if is_model(model, "market"):
        return "Colours show the price of each trader's latest kept deal."
    if is_model(model, "averaging") and len(traitors_of(model)):
        return "Colours show opinions, or the mean of what a traitor sends."
    return f"Colours show {quantity(model)[0]}."


def name_grey(model: AgreementModel) -> str:
    """Return the legend's name for the parties that hold no value, and are therefore grey."""
    if Feature.STORE in features(model):
        return "Crashed"
    if has_simulation(model):
        return "Undecided"
    if is_model(model, "market"):
        return "No kept deal"
    return "Nothing sent" if is_model(model, "averaging") else "No value"


def colour_holdings(playback: Playback, number: int) -> tuple[Holdings, dict[str, Any]]:
    """Return the holdings of the parties, and their colour scale."""
    model = playback.model
    if ledger := get_ledger(model):
        return _colour_ledger(ledger)
    if is_society(model):
        society = model.mesa_model
        return build_colour_scale(traits(society, society.at), dimension=HELD, palette=playback.trail.palette)
    values = held(model)
    if values is None and has_opinions(model):  # vectors
        first = np.round(shown_opinions(model, model.opinions)[:, 0], 9)
        # the scale includes the start; otherwise parties that agree would have very different colours
        both = np.append(first, first_opinions(model)[:, 0].round(9))
        said = [None if isnan(value) else value for value in first.tolist()]
        return said, _gradient(float(np.nanmin(both)), float(np.nanmax(both)))
    if values is None:
        counts = [_count(model.holding(node)) for node in range(number)]
        scale = _gradient(0, upto(max((count for count in counts if count is not None), default=0)))
        crashed = find_crashed_parties(model) if has_simulation(model) else []
        return [None if node in crashed else count for node, count in enumerate(counts)], scale
    if has_simulation(model):
        values[[not made for made in model.simulation.decisions[: len(values)]]] = np.nan
        decisions = _decisions(model, values)
        if decisions is not None:
            return decisions
    numbers = [None if isnan(value) else round(value, 9) for value in shown_opinions(model, values).tolist()]
    opening = playback.trail.opening
    known = [value for value in numbers if value is not None]
    if opening is not None and quantity(model)[0] == "opinions":
        return numbers, _gradient(*opening, rounding(*opening))
    low, high = playback.trail.hull or (0.0, 1.0)
    return numbers, _gradient(min([low, *known]), max([high, *known]))


def _colour_ledger(ledger: SpreadLedger) -> tuple[Holdings, dict[str, Any]]:
    """Return whether each entry is true. If the witnesses themselves disagree, return the prices instead."""
    liars = set(ledger.liars)
    if ledger.limit is None:
        prices = [None if node in liars else entry for node, entry in enumerate(ledger.entries)]
        return build_colour_scale(prices, dimension=HELD)

    states = []
    for node, entry in enumerate(ledger.entries):
        if node in liars:
            states.append("traitor")
        elif node in ledger.witnesses:
            states.append("witness")
        elif isnan(entry):
            states.append("no price")
        else:
            states.append("true price" if abs(entry - ledger.price) <= ledger.limit else "false price")
    return states, categories(_ENTRY_COLOURS, dimension=HELD)


def _decisions(model: MessageModel, values: Any) -> tuple[Holdings, dict[str, Any]] | None:
    """Return the decision of each party as text, and a colour scale. Return None if there are too few colours."""
    made = model.simulation.decisions
    # a decision without a number is a deal that traitors invented
    values = np.where(np.isnan(values) & list(map(bool, made[: len(values)])), -1.0, values)
    order = sorted(np.flatnonzero(values == values).tolist(), key=lambda node: made[node][0].time)
    inputs = getattr(model, "inputs", None)
    kinds = {} if inputs is None else {value: f"{value:.6g}" for value in sorted({0, 1, *inputs})}
    kinds |= {
        value: model.holding(node) for node, value in reversed([(node, values[node]) for node in order])
    }
    kinds = {value: name.capitalize() for value, name in (kinds | name_orders(model)).items()}
    if len(kinds) > len(KINDS):
        return None
    holdings = [kinds[value] if value == value else "Undecided" for value in values.tolist()]
    colours = {**dict(zip(kinds.values(), KINDS, strict=False)), "Undecided": GREY}
    return holdings, categories(colours, dimension=HELD)


def _gradient(low: float, high: float, slack: float = 0.0) -> dict[str, Any]:
    """Return the colour scale for values between two ends."""
    return gradient(low, high, dimension=HELD, ends=label_ends(low, high), slack=slack)


def name_scale(model: AgreementModel, scale: dict[str, Any]) -> dict[str, Any]:
    """Return a colour scale with the name of its values, if it is continuous.

    The name is part of the upper label, so that it stays above the bar in a chart of any height.
    """
    if "min" not in scale:
        return scale
    if get_ledger(model):
        name = "recorded price"
    elif is_society(model):
        name = trait_name(model.mesa_model, model.mesa_model.at)
    elif Feature.STORE in features(model):
        name = "entries of a server, answers of a client"
    elif has_opinions(model):
        name = axis_label(*quantity(model)) if held(model) is not None else "first coordinate of the opinions"
    else:
        return scale
    lines = wrap(name if is_society(model) else name[:1].upper() + name[1:], _NAME)
    high_label, low_label = scale["text"]
    style = {"fontSize": 11, "lineHeight": 14}
    return {**scale, "text": ["\n".join([*lines, high_label]), low_label], "textStyle": style}


def _count(holding: str) -> float | None:
    """Return the number at the start of a holding such as "3 entries"."""
    found = re.match(r"-?\d+(\.\d+)?", holding)
    return float(found[0]) if found else None
