"""The network: colours show the opinions, decisions or holdings of the parties, and rings mark traitors."""

from math import isnan
from typing import Any

import numpy as np

from ....agents.messages.base import Problem
from ....experiments.user_code.model_types import has_network
from ....models.agreement import AgreementModel
from ....models.declarations import Feature, features
from ...run_plots.diagrams import is_model
from ...run_plots.diagrams.incidents import find_crashed_parties
from ...styles.label_places import Label
from ...styles.style import GREY, PURPLE
from ...subjects.held_values import held
from ...subjects.mesa_model import is_society, trait_name, traits
from ...subjects.model_types import has_simulation
from ...subjects.opinions import shown_opinions, traitors_of
from .. import diagram
from ..honest_mean import add_honest_mean
from ..node_colours import HELD, Holdings, colour_holdings, explain_colours, get_ledger, name_grey, name_scale
from ..playback import Playback
from ..scale import categories
from . import Chart, view
lazy from ....models.messages.base import MessageModel

__all__ = ["network"]

_MAX_NAMED_PARTIES = 40  # with more parties, the chart shows no names
_MAX_DESCRIBED_PARTIES = 16  # with more parties, the names have no second line
_OUTSIDE_LABEL = "Outside the initial range"
_RING_SCALE = 1.6  # diameter of a traitor's ring, as a multiple of its node


def _has_informative_network(model: AgreementModel) -> bool:
    """Return whether the network can be drawn, and is worth drawing.

    It is not worth drawing if it has only two parties, or if everybody can deal with everybody. `price-ledger` has its
    own diagram of the network. A Mesa model of the class `Society` has this view because its links can change.
    """
    if is_society(model):
        return diagram.is_drawable(model)
    if Feature.NETWORK not in features(model):
        return False
    if is_model(model, "price-ledger") or not diagram.is_drawable(model) or len(diagram.parties(model)) <= 2:
        return False
    assert has_network(model)

    model_features = features(model)
    n = model.network.n
    is_network_unset = getattr(model.scenario, "network", "") is None  # False if there is no such field
    is_complete = 2 * model.network.m == n * (n - 1)  # m is the number of links
    are_all_linked = is_network_unset or is_complete
    has_only_deals = Feature.DEALS in model_features and Feature.MESSAGES not in model_features
    return not (are_all_linked and has_only_deals)


def _write_heading(model: AgreementModel) -> str:
    ledger = get_ledger(model)
    if ledger is None:
        return "Network"
    return f"Network: the latest ledger, whose true price is {ledger.price:.6g}"


@view("Network", fits=_has_informative_network, place=1, heading=_write_heading, colours=explain_colours)
def network(playback: Playback) -> Chart:
    """Lines are the links between the parties."""
    model = playback.model
    assert has_network(model)
    net = model.network
    all_parties = diagram.parties(model)
    party_count = len(all_parties)
    positions = diagram.places(model, party_count)
    # A holding is the value that gives a party its colour, and `scale` is the colour scale in the format of ECharts.
    holdings, scale = colour_holdings(playback, party_count)
    tooltip_columns, tooltip_rows = _tabulate_tooltips(model, party_count)

    items_by_role: dict[str, list[Any]] = {}
    for party, position, holding, tooltip_row in zip(
        all_parties, positions.tolist(), holdings, tooltip_rows, strict=True
    ):
        row: list[Any] = [*position, party.label, holding, *tooltip_row]
        items_by_role.setdefault(party.role, []).append(_build_party_item(row, scale))

    shapes = diagram.symbols(items_by_role)
    link_series = diagram.links(net, positions)
    # The page paints a crowd of plain dots itself, instead of ECharts (see chart.vue). This needs a continuous colour
    # scale, and links without arrowheads, whose series has the entry "large".
    has_crowd = diagram.is_crowd(party_count) and _is_continuous(scale) and "large" in link_series
    series = [link_series]
    for role, shape in shapes.items():
        role_series = _draw_role(role, shape, items_by_role[role], tooltip_columns, scale, party_count)
        if has_crowd and shape == "circle" and "traitor" not in role:
            role_series["crowd"] = True
        series.append(role_series)

    # The legend shows only the outline of each role, because a filled shape would stand for a colour.
    outline = {"color": "transparent", "borderColor": GREY, "borderWidth": 1.5}
    legend = [{"name": _name_role(role), "itemStyle": outline} for role in _list_legend_roles(shapes)]
    traitors = traitors_of(model)
    if len(traitors):
        rings = _draw_rings(positions[traitors], party_count)
        series.append(rings)
        legend.append({"name": rings["name"]})
    for name, colour in _list_colours_off_scale(model, holdings, scale).items():
        # a series without data only adds an entry to the legend
        series.append(
            {"type": "scatter", "name": name, "itemStyle": {"color": colour, "opacity": 1}, "data": []}
        )
        legend.append({"name": name})

    are_links_omitted = net.m > 0 and not link_series["data"]
    omission = f"{net.m} links, too many to draw" if are_links_omitted else ""
    chart = {
        **diagram.plane(right=110),
        "nodes": positions[: model.network.n].tolist(),
        "tooltip": {"confine": True},
        "legend": {"top": 0, "left": 0, "itemWidth": 14, "data": legend},
        "visualMap": name_scale(model, _drop_unmade_decisions(model, holdings, scale)),
        "title": [diagram.foot(omission)],
        "series": series,
    }

    if is_model(model, "averaging"):
        chart = add_honest_mean(chart, playback)
    if party_count > _MAX_NAMED_PARTIES:
        return chart
    return _add_party_names(chart, model, [party.label for party in all_parties], positions)


def _add_party_names(chart: dict[str, Any], model: AgreementModel, names: list[str], positions: Any) -> Chart:
    """Return the chart with a label for each party. The labels keep clear of the symbols and the links."""
    assert has_network(model)
    # the radii of the symbols are in pixels, with a margin of 1
    radii = np.full(len(names), diagram.size(len(names)) / 2 + 1)
    radii[traitors_of(model)] *= _RING_SCALE
    sources, targets, _ = model.network.edge_list
    link_ends = positions[np.column_stack((sources, targets))]

    texts = _label_protocol_parties(model, names) if has_simulation(model) else names
    labels = list(map(Label, positions.tolist(), texts, radii.tolist(), strict=True))
    return diagram.add_labels(chart, labels, link_ends)


def _is_continuous(scale: dict[str, Any]) -> bool:
    """Return whether a colour scale has a range of numbers, as opposed to categories."""
    return "min" in scale


def _name_role(role: str) -> str:
    """Return the name of a role's series. "Traitor" is the name of the rings."""
    return "Party, traitor" if role == "traitor" else role[:1].upper() + role[1:]


def _draw_role(
    role: str, shape: str, items: list[Any], columns: list[str], scale: dict[str, Any], party_count: int
) -> dict[str, Any]:
    """Return the series of the parties with one role.

    Each item has x, y, the party's name, the value that gives its colour, and then the `columns` of its tooltip.
    """
    return {
        "type": "scatter",
        "name": _name_role(role),
        "z": 3,
        "symbol": shape,
        "symbolSize": diagram.size(party_count),
        "dimensions": [
            {"name": "x"},
            {"name": "y"},
            {"name": "party", "type": "ordinal"},
            # without a type, ECharts would treat all decisions as numbers if the first one is "0"
            {"name": "held", "type": "ordinal" if "categories" in scale else "number"},
            *({"name": name, "type": "ordinal"} for name in columns),
        ],
        "encode": {"itemName": 2, "tooltip": list(range(4, 4 + len(columns)))},
        "itemStyle": diagram.mark(party_count, is_traitor=False),
        "data": items,
    }


def _draw_rings(points: Any, party_count: int) -> dict[str, Any]:
    """Return the series of rings around the traitors. Their size depends on the number of all parties."""
    return {
        "type": "scatter",
        "name": "Traitor",
        "silent": True,
        "z": 4,
        "symbolSize": _RING_SCALE * diagram.size(party_count),
        "itemStyle": diagram.mark(party_count, is_traitor=True),
        "data": [{"value": point, "visualMap": False} for point in points.tolist()],
    }


def _list_legend_roles(shapes: dict[str, str]) -> list[str]:
    """Return the roles for the legend. A role of traitors is listed only if no honest party has its shape."""
    honest_shapes = {shape for role, shape in shapes.items() if not role.endswith("traitor")}
    roles = []
    for role, shape in shapes.items():
        if not role.endswith("traitor") or shape not in honest_shapes:
            roles.append(role)
    return roles


def _label_protocol_parties(model: MessageModel, names: list[str]) -> list[str]:
    """Return the names with the sender or the newest leader, the crashes, and the ledgers or decisions."""
    notes: dict[int, str] = {}
    if model.simulation.led:  # it has the time, the node and the term of each new leader
        _, newest_leader, _ = model.simulation.led[-1]
        notes[newest_leader] = "★ leader"
    if model.scenario.protocol.problem is Problem.BROADCAST:
        notes[0] = "★ sender"
    notes |= dict.fromkeys(find_crashed_parties(model), "crashed")

    labels = []
    for node, name in enumerate(names):
        label = f"{name}: {notes[node]}" if node in notes else name
        if len(names) <= _MAX_DESCRIBED_PARTIES:
            if Feature.STORE in features(model):
                # the holding is a text that begins with a number, followed by a noun
                count, _, noun = model.holding(node).partition(" ")
                label += f"\n{noun}: {count}"
            elif model.simulation.decisions[node]:
                label += f"\ndecided {model.holding(node)}"
        labels.append(label)
    return labels


def _build_party_item(row: list[Any], scale: dict[str, Any]) -> Any:
    """Return the data of a party. A party whose value is outside the colour scale gets a separate colour."""
    holding = row[HELD]  # the value that gives the party its colour
    if holding is None:
        return {"value": row, "visualMap": False}
    if _is_outside(holding, scale):
        return {"value": row, "visualMap": False, "itemStyle": {"color": PURPLE}}
    return row


def _is_outside(holding: Any, scale: dict[str, Any]) -> bool:
    return holding is not None and _is_continuous(scale) and not scale["min"] <= holding <= scale["max"]


def _list_colours_off_scale(
    model: AgreementModel, holdings: Holdings, scale: dict[str, Any]
) -> dict[str, str]:
    """Return the colours that some party has although the scale lacks them, by their names in the legend."""
    colours = {}
    if None in holdings:
        colours[name_grey(model)] = GREY
    if any(_is_outside(holding, scale) for holding in holdings):
        colours[_OUTSIDE_LABEL] = PURPLE
    return colours


def _drop_unmade_decisions(
    model: AgreementModel, holdings: Holdings, scale: dict[str, Any]
) -> dict[str, Any]:
    """Return a colour scale without the decisions that no party has made. The others keep their colours."""
    if _is_continuous(scale) or not has_simulation(model):
        return scale
    colours = zip(scale["categories"], scale["inRange"]["color"], strict=True)
    return categories({name: colour for name, colour in colours if name in holdings}, dimension=HELD)


# Tooltips ------------------------------------------------------------------------------------------


def _tabulate_tooltips(model: AgreementModel, party_count: int) -> tuple[list[str], list[tuple[str, ...]]]:
    """Return the names of the columns of the tooltips, and a row of texts for each party."""
    if is_society(model):
        agents = model.mesa_model.at
        values_by_column: dict[str, Any] = {
            "neighbours": [len(agent.neighbours) for agent in agents],
            "gain": [float(agent.gain) for agent in agents],
            "conduct": [agent.conduct for agent in agents],
            trait_name(model.mesa_model, agents): traits(model.mesa_model, agents),
        }
        ledger = get_ledger(model)
        if ledger:
            values_by_column["recorded price"] = ledger.entries
        column_texts = [map(_format_value, values) for values in values_by_column.values()]
        return list(values_by_column), list(zip(*column_texts, strict=True))

    computed = {"neighbours": [str(len(model.neighbours(node))) for node in range(party_count)]}
    holdings = held(model)
    if hasattr(model, "quotes") and holdings is not None:
        computed["sends"] = [_format_value(value) for value in shown_opinions(model, holdings).tolist()]
    recorded = _format_recorded_columns(model, party_count)
    return [*computed, *recorded], list(zip(*computed.values(), *recorded.values(), strict=True))


def _format_recorded_columns(model: AgreementModel, party_count: int) -> dict[str, list[str]]:
    """Return what the model has recorded about its parties in the present step: a text for each party, by column."""
    columns = dict(model.party_columns())  # they have the rows of all steps so far
    if not columns:
        return {}
    is_now = columns.pop("step") == model.counted_steps
    nodes = columns.pop("party")[is_now].tolist()
    columns.pop("label", None)
    if "role" in columns:  # the data call an honest party a negotiator, whatever it does
        columns["role"] = np.where(columns["role"] == "negotiator", "honest", columns["role"].astype(object))
    return {
        name: _join_values_by_party(nodes, values[is_now].tolist(), party_count)
        for name, values in columns.items()
    }


def _join_values_by_party(nodes: list[int], values: list[Any], party_count: int) -> list[str]:
    """Return the values of each party as one text. A party in several sessions has several values."""
    if nodes == list(range(party_count)):
        return [_format_value(value) for value in values]
    # the keys of each dictionary are the distinct texts of one party, in their order
    texts: list[dict[str, None]] = [{} for _ in range(party_count)]
    for node, value in zip(nodes, values, strict=True):
        texts[node][_format_value(value)] = None
    return ["; ".join(of_party) for of_party in texts]


def _format_value(value: Any) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, float):
        return "none" if isnan(value) else f"{value:.6g}"
    return str(value) if value is not None and value != "" else "none"
