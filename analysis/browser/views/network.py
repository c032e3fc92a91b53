"""The network: colours show the opinions, decisions or holdings of the parties, and rings mark traitors."""

from typing import TYPE_CHECKING, Any

import numpy as np

from ....agents.messages.base import Problem
from ....experiments.user_code.model_types import has_network
from ....models.agreement import AgreementModel
from ....models.declarations import Feature, features
from ...run_plots.diagrams import is_model
from ...run_plots.diagrams.incidents import find_crashed_parties
from ...styles.label_places import Label
from ...styles.style import PURPLE
from ...subjects.held_values import held
from ...subjects.mesa_model import is_society, trait_name, traits
from ...subjects.model_types import has_simulation
from ...subjects.opinions import shown_opinions, traitors_of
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
from ..honest_mean import add_honest_mean
from ..node_colours import HELD, colour_holdings, explain_colours, get_ledger, name_scale
from ..playback import Playback
from . import Chart, view

if TYPE_CHECKING:
    from ....models.messages.base import MessageModel

__all__ = ["network"]

_NAMED = 40  # with more parties, the chart shows no names
_DESCRIBED = 16  # with more parties, the names have no second line
_BEYOND = "outside the initial range"
_RING = 1.6  # diameter of a traitor's ring, as a multiple of its node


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

    has = features(model)
    n = model.network.n
    is_open = getattr(model.scenario, "network", "") is None or 2 * model.network.m == n * (n - 1)
    return not (is_open and Feature.DEALS in has and Feature.MESSAGES not in has)


def _write_heading(model: AgreementModel) -> str:
    ledger = get_ledger(model)
    return (
        "Network" if ledger is None else f"Network: the latest ledger, whose true price is {ledger.price:.6g}"
    )


@view("Network", fits=_fits, place=1, heading=_write_heading, colours=explain_colours)
def network(playback: Playback) -> Chart:
    """Red rings mark traitors."""
    model = playback.model
    assert has_network(model)
    net = model.network
    everybody = parties(model)
    where = places(model, len(everybody))
    holdings, scale = colour_holdings(playback, len(everybody))
    names, states = _states(model, len(everybody))

    by_role: dict[str, list[Any]] = {}
    for party, place, holding, state in zip(everybody, where.tolist(), holdings, states, strict=True):
        row: list[Any] = [*place, party.label, holding, *state]
        by_role.setdefault(party.role, []).append(_build_party_item(row, scale))

    marks = symbols(by_role)
    edges = links(net, where)
    has_crowd = is_crowd(len(everybody)) and "min" in scale and "large" in edges
    series = [edges]
    for role, symbol in marks.items():
        of_role = _draw_role(role, symbol, by_role[role], names, scale, len(everybody))
        if has_crowd and symbol == "circle" and "traitor" not in role:
            of_role["crowd"] = True
        series.append(of_role)

    key = _list_shapes(marks)
    traitors = traitors_of(model)
    if len(traitors):
        rings = _draw_rings(where[traitors], len(everybody))
        series.append(rings)
        key.append(rings["name"])
    if _ever_beyond(playback, scale):
        look = {"color": PURPLE, "opacity": 1}
        series.append({"type": "scatter", "name": _BEYOND, "itemStyle": look, "data": []})
        key.append(_BEYOND)

    chart = {
        **plane(right=110),
        "nodes": where[: model.network.n].tolist(),
        "tooltip": {"confine": True},
        "legend": {"top": 0, "left": 0, "itemWidth": 14, "data": key},
        "visualMap": scale,
        "title": [
            foot("" if edges["data"] or not net.m else f"{net.m} links, too many to draw"),
            *name_scale(model, scale),
        ],
        "series": series,
    }

    if is_model(model, "averaging"):
        chart = add_honest_mean(chart, playback)
    if len(everybody) > _NAMED:
        return chart

    radii = np.full(len(everybody), size(len(everybody)) / 2 + 1)
    radii[traitors] *= _RING
    texts = [party.label for party in everybody]
    if has_simulation(model):
        texts = _label_protocol_parties(model, texts)
    labels = list(map(Label, where.tolist(), texts, radii.tolist()))
    return add_labels(chart, labels, where[np.column_stack(net.edge_list[:2])])


def _draw_role(
    role: str, symbol: str, items: list[Any], columns: list[str], scale: dict[str, Any], number: int
) -> dict[str, Any]:
    """Return the series of the parties with one role among a number of parties. Tooltips show the `columns`."""
    return {
        "type": "scatter",
        "name": role,
        "z": 3,
        "symbol": symbol,
        "symbolSize": size(number),
        "dimensions": [
            {"name": "x"},
            {"name": "y"},
            {"name": "party", "type": "ordinal"},
            # without a type, ECharts would treat all decisions as numbers if the first one is "0"
            {"name": "held", "type": "ordinal" if "categories" in scale else "number"},
            *({"name": name, "type": "ordinal"} for name in columns),
        ],
        "encode": {"itemName": 2, "tooltip": list(range(4, 4 + len(columns)))},
        "itemStyle": mark(number, is_traitor=False),
        "data": items,
    }


def _draw_rings(points: Any, number: int) -> dict[str, Any]:
    """Return the series of rings around the traitors among a number of parties."""
    return {
        "type": "scatter",
        "name": "Traitor",
        "silent": True,
        "z": 4,
        "symbolSize": _RING * size(number),
        "itemStyle": mark(number, is_traitor=True),
        "data": [{"value": point, "visualMap": False} for point in points.tolist()],
    }


def _list_shapes(marks: dict[str, str]) -> list[str]:
    """Return the roles for the key. A role of traitors is listed only if no honest party has its shape."""
    honest_shapes = {shape for role, shape in marks.items() if not role.endswith("traitor")}
    roles = []
    for role, shape in marks.items():
        if not role.endswith("traitor") or shape not in honest_shapes:
            roles.append(role)
    return roles


def _label_protocol_parties(model: "MessageModel", names: list[str]) -> list[str]:
    """Return the names with the sender or the newest leader, the crashes, and the ledgers or decisions."""
    notes = {leader: "★ leader" for _, leader, _ in model.simulation.led[-1:]}
    if model.scenario.protocol.problem is Problem.BROADCAST:
        notes[0] = "★ sender"
    notes |= dict.fromkeys(find_crashed_parties(model), "crashed")

    labels = []
    for node, name in enumerate(names):
        label = f"{name}: {notes[node]}" if node in notes else name
        if len(names) <= _DESCRIBED:
            if Feature.STORE in features(model):
                count, _, noun = model.holding(node).partition(" ")
                label += f"\n{noun}: {count}"
            elif model.simulation.decisions[node]:
                label += f"\ndecided {model.holding(node)}"
        labels.append(label)
    return labels


def _build_party_item(row: list[Any], scale: dict[str, Any]) -> Any:
    """Return the data of a party. A party whose value is outside the colour scale gets a separate colour."""
    holding = row[HELD]
    if holding is None:
        return {"value": row, "visualMap": False}
    if "min" in scale and not scale["min"] <= holding <= scale["max"]:
        return {"value": row, "visualMap": False, "itemStyle": {"color": PURPLE}}
    return row


def _ever_beyond(playback: Playback, scale: dict[str, Any]) -> bool:
    """Return whether any values have been outside the colour scale so far. The legend then explains their colour."""
    hull = None if is_society(playback.model) else playback.trail.hull  # its scale has all present values
    return "min" in scale and hull is not None and (hull[0] < scale["min"] or hull[1] > scale["max"])


# Tooltips ------------------------------------------------------------------------------------------


def _states(model: AgreementModel, number: int) -> tuple[list[str], list[tuple[str, ...]]]:
    """Return the names of the recorded columns, and the values of each party as text."""
    if is_society(model):
        agents = model.mesa_model.at
        reported = {trait_name(model.mesa_model, agents): traits(model.mesa_model, agents)}
        shown = {"neighbours": [len(agent.neighbours) for agent in agents], "gain": model.gains().tolist()}
        shown |= {"conduct": [agent.conduct for agent in agents]} | reported
        ledger = get_ledger(model)
        if ledger:
            shown["recorded price"] = ledger.entries
        return [*shown], list(zip(*(map(_text, values) for values in shown.values()), strict=True))

    known = {"neighbours": [str(len(model.neighbours(node))) for node in range(number)]}
    values = held(model)
    if hasattr(model, "quotes") and values is not None:
        known["sends"] = [_text(value) for value in shown_opinions(model, values).tolist()]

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
    return ["; ".join(of_party) for of_party in texts]


def _text(value: Any) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, float):
        return "none" if value != value else f"{value:.6g}"
    return str(value) if value is not None and value != "" else "none"
