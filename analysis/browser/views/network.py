"""The network: colours show the opinions, decisions or holdings of the parties, and rings mark traitors."""

import re
from collections.abc import Sequence
from math import isnan
from textwrap import wrap
from typing import TYPE_CHECKING, Any

import numpy as np

from ....experiments.user_code.model_types import has_network
from ....models.agreement import AgreementModel
from ....models.declarations import Feature, features
from ....models.mesa_model.society_state import SpreadLedger
from ...labels import axis_label
from ...run_plots.diagrams import is_model
from ...run_plots.diagrams.plane import first_opinions
from ...styles.label_places import Label
from ...styles.style import BLUE, GREY, ORANGE, PURPLE, VERMILION
from ...subjects.held_values import held, quantity
from ...subjects.mesa_model import is_society, trait_name, traits
from ...subjects.model_types import has_opinions, has_simulation
from ...subjects.opinions import rounding, shown_opinions
from ..curves import upto
from ..diagram import (
    add_labels,
    foot,
    is_crowd,
    is_drawable,
    links,
    mark,
    parties,
    places,
    plane,
    size,
    symbols,
)
from ..playback import Playback
from ..scale import KINDS, build_colour_scale, categories, gradient
from . import HEIGHT, Chart, view

if TYPE_CHECKING:
    from ....models.messages.base import MessageModel

__all__ = ["network"]

_NAMED = 40  # with more parties, the chart shows no names
_BEYOND = "outside the initial range"
_NAME = 16  # letters in each line of the name above the colour scale
_ABOVE, _LINE = HEIGHT // 2 - 96, 13  # pixels from the top to the end of this name, and the height of a line
_HELD = 3  # the column of the data that determines the colour
_ENTRY_COLOURS = {
    "witness": "#56B4E9",
    "true price": BLUE,
    "false price": ORANGE,
    "no price": GREY,
    "liar": VERMILION,
}

Holdings = Sequence[float | str | None]


def _fits(model: AgreementModel) -> bool:
    """Return whether the network can be drawn and tells something. Two dots and a line do not.

    Nor does a network in which everybody can deal with everybody. `price-ledger` has its own diagram of the network.
    A society always has this view, because its links can change.
    """
    if is_society(model):
        return is_drawable(model)
    if Feature.NETWORK not in features(model):
        return False
    if is_model(model, "price-ledger") or not is_drawable(model) or len(parties(model)) <= 2:
        return False
    assert has_network(model)
    has, n = features(model), model.network.n
    is_open = getattr(model.scenario, "network", "") is None or 2 * model.network.m == n * (n - 1)
    return not (is_open and Feature.DEALS in has and Feature.MESSAGES not in has)


def _get_ledger(model: AgreementModel) -> SpreadLedger | None:
    """Return the result of the latest call of `spread`, if the model is a society that has made one."""
    return model.mesa_model._ledger_of_accord if is_society(model) else None


def _write_heading(model: AgreementModel) -> str:
    ledger = _get_ledger(model)
    return (
        "Network" if ledger is None else f"Network: the latest ledger, whose true price is {ledger.price:.6g}"
    )


@view("Network", fits=_fits, place=1, heading=_write_heading)
def network(playback: Playback) -> Chart:
    """Colours show opinions, decisions or holdings. Traitors have red borders."""
    model = playback.model
    assert has_network(model)
    net = model.network
    everybody = parties(model)
    where = places(model, len(everybody))
    holdings, scale = _colour_holdings(playback, len(everybody))
    names, states = _states(model, len(everybody))
    by_role: dict[str, list[Any]] = {}
    for party, place, holding, state in zip(everybody, where.tolist(), holdings, states, strict=True):
        row: list[Any] = [*place, party.label, holding, *state]
        by_role.setdefault(party.role, []).append(_build_party_item(row, scale))
    marks, edges = symbols(by_role), links(net, where)
    beyond = [_BEYOND] if _ever_beyond(playback, scale) else []
    has_crowd = is_crowd(len(everybody)) and "min" in scale and "large" in edges
    chart = {
        **plane(right=110),
        "nodes": where[: model.network.n].tolist(),
        "tooltip": {"confine": True},
        "legend": {"top": 0, "left": 0, "itemWidth": 14, "data": [*marks, *beyond]},
        "visualMap": scale,
        "title": [
            foot("" if edges["data"] or not net.m else f"{net.m} links, too many to draw"),
            *_scale_name(model, scale),
        ],
        "series": [
            edges,
            *(
                {
                    "type": "scatter",
                    "name": role,
                    "symbol": symbol,
                    "symbolSize": size(len(everybody)),
                    "dimensions": [
                        {"name": "x"},
                        {"name": "y"},
                        {"name": "party", "type": "ordinal"},
                        # without a type, ECharts would treat all decisions as numbers if the first one is "0"
                        {"name": "held", "type": "ordinal" if "categories" in scale else "number"},
                        *({"name": name, "type": "ordinal"} for name in names),
                    ],
                    "encode": {"itemName": 2, "tooltip": list(range(4, 4 + len(names)))},
                    "itemStyle": mark(len(everybody), is_traitor="traitor" in role),
                    "data": by_role[role],
                    **({"crowd": True} if has_crowd and symbol == "circle" and "traitor" not in role else {}),
                }
                for role, symbol in marks.items()
            ),
            *(
                {"type": "scatter", "name": name, "itemStyle": {"color": PURPLE, "opacity": 1}, "data": []}
                for name in beyond
            ),
        ],
    }
    if len(everybody) > _NAMED:
        return chart
    radius, spots = size(len(everybody)) / 2 + 1, where.tolist()
    labels = [Label(spots[node], party.label, radius) for node, party in enumerate(everybody)]
    return add_labels(chart, labels, where[np.column_stack(net.edge_list[:2])])


def _build_party_item(row: list[Any], scale: dict[str, Any]) -> Any:
    """Return the data of a party. A party whose value is outside the colour scale gets a separate colour."""
    holding = row[_HELD]
    if holding is None:
        return {"value": row, "visualMap": False}
    if "min" in scale and not scale["min"] <= holding <= scale["max"]:
        return {"value": row, "visualMap": False, "itemStyle": {"color": PURPLE}}
    return row


def _ever_beyond(playback: Playback, scale: dict[str, Any]) -> bool:
    """Return whether any values have been outside the colour scale so far. The legend then explains their colour."""
    hull = None if is_society(playback.model) else playback.trail.hull  # its scale has all present values
    return "min" in scale and hull is not None and (hull[0] < scale["min"] or hull[1] > scale["max"])


# Holdings ------------------------------------------------------------------------------------------


def _colour_holdings(playback: Playback, number: int) -> tuple[Holdings, dict[str, Any]]:
    """Return the holdings of the parties, and their colour scale."""
    model = playback.model
    if ledger := _get_ledger(model):
        return _colour_ledger(ledger)
    if is_society(model):
        society = model.mesa_model
        return build_colour_scale(
            traits(society, society.at), dimension=_HELD, palette=playback.trail.palette
        )
    values = held(model)
    if values is None and has_opinions(model):  # vectors
        first = np.round(shown_opinions(model, model.opinions)[:, 0], 9)
        # the scale includes the start; otherwise parties that agree would have very different colours
        both = np.append(first, first_opinions(model)[:, 0].round(9))
        said = [each if each == each else None for each in first.tolist()]
        return said, _gradient(float(np.nanmin(both)), float(np.nanmax(both)))
    if values is None:
        counts = [_count(model.holding(node)) for node in range(number)]
        return counts, _gradient(0, upto(max((each for each in counts if each is not None), default=0)))
    if has_simulation(model):
        values[[not made for made in model.simulation.decisions[: len(values)]]] = np.nan
        decisions = _decisions(model, values)
        if decisions is not None:
            return decisions
    numbers = [round(each, 9) if each == each else None for each in shown_opinions(model, values).tolist()]
    opening, known = playback.trail.opening, [each for each in numbers if each is not None]
    if opening is not None and quantity(model)[0] == "opinions":
        return numbers, _gradient(*opening, rounding(*opening))
    low, high = playback.trail.hull or (0.0, 1.0)
    return numbers, _gradient(min([low, *known]), max([high, *known]))


def _colour_ledger(ledger: SpreadLedger) -> tuple[Holdings, dict[str, Any]]:
    """Return whether each entry is true. If the witnesses themselves disagree, return the prices instead."""
    liars = set(ledger.liars)
    if ledger.limit is None:
        prices = [None if node in liars else entry for node, entry in enumerate(ledger.entries)]
        return build_colour_scale(prices, dimension=_HELD)

    states = []
    for node, entry in enumerate(ledger.entries):
        if node in liars:
            states.append("liar")
        elif node in ledger.witnesses:
            states.append("witness")
        elif isnan(entry):
            states.append("no price")
        else:
            states.append("true price" if abs(entry - ledger.price) <= ledger.limit else "false price")
    return states, categories(_ENTRY_COLOURS, dimension=_HELD)


def _decisions(model: "MessageModel", values: Any) -> tuple[Holdings, dict[str, Any]] | None:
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
    if len(kinds) > len(KINDS):
        return None
    holdings = [kinds[value] if value == value else "undecided" for value in values.tolist()]
    colours = {**dict(zip(kinds.values(), KINDS, strict=False)), "undecided": GREY}
    return holdings, categories(colours, dimension=_HELD)


def _gradient(low: float, high: float, slack: float = 0.0) -> dict[str, Any]:
    """Return the colour scale for values between two ends."""
    return gradient(low, high, dimension=_HELD, ends=(f"{low:.4g}", f"{high:.4g}"), slack=slack)


def _scale_name(model: AgreementModel, scale: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the name of the values above a continuous colour scale."""
    if "min" not in scale:
        return []
    if _get_ledger(model):
        name = "recorded price"
    elif is_society(model):
        name = trait_name(model.mesa_model, model.mesa_model.at)
    elif Feature.STORE in features(model):
        name = "entries of a server, answers of a client"
    elif has_opinions(model):
        name = axis_label(*quantity(model)) if held(model) is not None else "first coordinate of the opinions"
    else:
        return []
    lines = wrap(name, _NAME)
    style = {"fontSize": 11, "fontWeight": "normal", "lineHeight": _LINE}
    return [{"text": "\n".join(lines), "right": 0, "top": _ABOVE - _LINE * len(lines), "textStyle": style}]


def _count(holding: str) -> float | None:
    """Return the number at the start of a holding such as "3 entries"."""
    found = re.match(r"-?\d+(\.\d+)?", holding)
    return float(found[0]) if found else None


# Tooltips ------------------------------------------------------------------------------------------


def _states(model: AgreementModel, number: int) -> tuple[list[str], list[tuple[str, ...]]]:
    """Return the names of the recorded columns, and the values of each party as text."""
    if is_society(model):
        agents = model.mesa_model.at
        reported = {trait_name(model.mesa_model, agents): traits(model.mesa_model, agents)}
        shown = {"neighbours": [len(agent.neighbours) for agent in agents], "gain": model.gains().tolist()}
        shown |= {"conduct": [agent.conduct for agent in agents]} | reported
        if ledger := _get_ledger(model):
            shown["recorded price"] = ledger.entries
        return [*shown], list(zip(*(map(_text, values) for values in shown.values()), strict=True))
    known = {"neighbours": [str(len(model.neighbours(node))) for node in range(number)]}
    values = held(model)
    if hasattr(model, "quotes") and values is not None:
        known["sends"] = [_text(each) for each in shown_opinions(model, values).tolist()]
    columns = dict(model.party_columns())
    if not columns:
        return [*known], list(zip(*known.values(), strict=True))
    now = columns.pop("step") == model.clock
    nodes = columns.pop("party")[now].tolist()
    columns.pop("label", None)
    texts = [_by_party(nodes, values[now].tolist(), number) for values in columns.values()]
    return [*known, *columns], list(zip(*known.values(), *texts, strict=True))


def _by_party(nodes: list[int], values: list[Any], number: int) -> list[str]:
    """Return the values of each party as one text. A party in several sessions has several values."""
    if nodes == list(range(number)):
        return [_text(value) for value in values]
    texts: list[dict[str, None]] = [{} for _ in range(number)]
    for node, value in zip(nodes, values, strict=True):
        texts[node][_text(value)] = None
    return ["; ".join(each) for each in texts]


def _text(value: Any) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, float):
        return "none" if value != value else f"{value:.6g}"
    return str(value) if value is not None and value != "" else "none"
