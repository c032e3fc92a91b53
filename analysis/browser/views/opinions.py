"""Opinions over time: a line for each party, or a heat map if there are many parties.

Some parties hold prices, shares or other values instead of opinions. Title and axis name them.
"""

from math import isnan
from typing import Any

import numpy as np

from ....models.agreement import AgreementModel
from ....models.catalogue.negotiation import Negotiation
from ....models.declarations import Feature, features
from ...labels import axis_label, party_name
from ...run_plots.diagrams import is_model
from ...run_plots.diagrams.offers import colours_of
from ...styles.style import BLUE, VERMILION
from ...subjects.held_values import Trail, held, quantity
from ...subjects.mesa_model import is_society
from ...subjects.opinions import traitors_of
from ..curves import LINE_LEGEND, upto
from ..playback import Playback
from ..scale import gradient
from . import Chart, view

__all__ = ["opinions"]

_MAX_NAMED_PARTIES = 12  # with more parties, the chart shows no names
_HONEST = "Honest party"
_TRAITOR = "Traitor"
_QUOTING_TRAITOR = "Traitor: mean of what it sends"
_END_LABEL = {"fontSize": 10, "verticalAlign": "bottom"}  # above the line, and thus above the horizontal axis
_LABEL_HEIGHT = 0.05  # of a name at the end of a line, as a share of the range of all values


def _has_values_over_time(model: AgreementModel) -> bool:
    if is_society(model):  # for a `Society`, this view shows the gains of the agents, if there are any
        return bool(model.gains().any()) and not model.has_turnover
    # the parties of a message protocol have no opinions that change over time; they decide once
    if held(model) is None or Feature.MESSAGES in features(model):
        return False
    noun, _ = quantity(model)
    return bool(noun)


def _name_quantity(model: AgreementModel) -> str:
    """Return the noun for the values that the parties hold, such as "Prices"."""
    noun, _ = quantity(model)
    return noun[:1].upper() + noun[1:]


def _write_heading(model: AgreementModel) -> str:
    if is_model(model, "price-ledger"):
        return "Prices of the first deal over time"
    return f"{_name_quantity(model)} over time"


def _explain_marks(model: AgreementModel) -> str:
    values = held(model)
    assert values is not None
    if len(values) <= Trail.FEW:
        return "Each line is one party."
    return "Colours show how many parties have each value."


@view(
    "Opinions over time",
    fits=_has_values_over_time,
    place=3,
    over_time=True,
    heading=_write_heading,
    colours=_explain_marks,
)
def opinions(playback: Playback) -> Chart:
    """Only the steps so far are shown."""
    trail = playback.trail
    # the trail keeps the value of each party if there are few parties, and otherwise only histograms
    draw = _draw_lines if trail.values else _draw_heat_map
    grid = {"left": 56, "right": 76, "top": 34, "bottom": 40}
    return {"animation": False, "grid": grid, **draw(playback.model, trail)}


def _draw_lines(model: AgreementModel, trail: Trail) -> dict[str, Any]:
    """Return a chart with one line for each party."""
    parties = range(len(trail.values[0]))
    # The trail has an array for each step, but the chart needs a row for each party.
    rows = [[_round_value(value) for value in row] for row in np.array(trail.values).T.tolist()]
    are_few = len(parties) <= _MAX_NAMED_PARTIES
    drawn = [node for node in parties if set(rows[node]) != {None}]
    end_labels = _label_ends(rows, drawn) if are_few else {}
    looks, look_names = _choose_looks(model, len(parties))

    series = []
    for node in parties:
        line = {
            "type": "line",
            "name": party_name(model.label(node)),
            "seriesLayoutBy": "row",
            "encode": {"x": 0, "y": 1 + node},  # row 0 of the dataset has the steps
            "symbol": "none",
            **looks[look_names[node]],
            "endLabel": {"show": node in end_labels, "formatter": end_labels.get(node, ""), **_END_LABEL},
            "emphasis": {"focus": "series"},
        }
        series.append(line)
    # The legend has an entry for honest parties and one for traitors. Each needs a series, which has no data.
    for name, look in looks.items():
        if name in (_HONEST, _name_traitor_lines(model)):
            series.append({"type": "line", "name": name, "symbol": "none", "data": [], **look})

    drawn_looks = {look_names[node] for node in drawn}
    legend_names = [name for name in looks if name in drawn_looks]
    return {
        "legend": {**LINE_LEGEND, "selectedMode": False, "data": legend_names},
        "tooltip": {"trigger": "axis", "show": are_few, "confine": True},
        "xAxis": {**_build_time_axis(model), "type": "value", "min": 0, "max": upto(trail.steps[-1])},
        "yAxis": {**_build_value_axis(model), "type": "value", "scale": True},
        "dataset": {"source": [trail.steps, *rows], "sourceHeader": False},
        "series": series,
    }


def _label_ends(rows: list[list[Any]], drawn: list[int]) -> dict[int, str]:
    """Return the labels at the ends of the drawn lines, by party. Lines that end close together share one label."""
    points = {}
    for node in drawn:
        points[node] = [value for value in rows[node] if value is not None]
    values = [value for line in points.values() for value in line]
    room = _LABEL_HEIGHT * (max(values, default=0) - min(values, default=0))
    groups: list[list[int]] = []
    for node in sorted(drawn, key=lambda node: points[node][-1]):
        if not groups or points[node][-1] - points[groups[-1][0]][-1] > room:
            groups.append([])
        groups[-1].append(node)
    # ECharts replaces {a} by the name of the line.
    return {group[0]: "{a}" if len(group) == 1 else f"{len(group)} parties" for group in groups}


def _choose_looks(model: AgreementModel, party_count: int) -> tuple[dict[str, dict[str, Any]], list[str]]:
    """Return the styles of lines by their names in the legend, and the name of each party's style."""
    traitors = set(traitors_of(model).tolist())
    traitor_name = _name_traitor_lines(model)
    looks: dict[str, dict[str, Any]] = {
        _HONEST: {"color": BLUE, "lineStyle": {"width": 1, "opacity": 0.5}, "z": 2}
    }
    if traitors:
        dashed = {"width": 2, "opacity": 0.9, "type": "dashed"}
        looks[traitor_name] = {"color": VERMILION, "lineStyle": dashed, "z": 3}
    look_names = [traitor_name if node in traitors else _HONEST for node in range(party_count)]

    # If all parties negotiate at one table, each has the colour that it has in the diagram of the offers.
    if isinstance(model, Negotiation) and len(model.tables) == 1:
        table = model.tables[0]
        colours = colours_of(model, table)
        party_looks = {}
        for seat, node in enumerate(table.nodes):
            look_of_role = looks[look_names[node]]
            party_looks[party_name(model.label(node))] = {**look_of_role, "color": colours[seat]}
        if len(party_looks) == party_count:
            return party_looks, [party_name(model.label(node)) for node in range(party_count)]
    return looks, look_names


def _name_traitor_lines(model: AgreementModel) -> str:
    """Return the legend's name for traitors. If they send values to neighbours, their lines show the mean of these."""
    noun, _ = quantity(model)
    has_quotes = hasattr(model, "quotes") or hasattr(model, "mean_quotes")
    return _QUOTING_TRAITOR if has_quotes and noun != "wealth" else _TRAITOR


def _build_time_axis(model: AgreementModel) -> dict[str, Any]:
    return {"name": model.step_noun.capitalize(), "nameLocation": "middle", "nameGap": 26}


def _build_value_axis(model: AgreementModel) -> dict[str, Any]:
    _, unit = quantity(model)
    return {"name": axis_label(_name_quantity(model), unit), "nameLocation": "middle", "nameGap": 44}


def _draw_heat_map(model: AgreementModel, trail: Trail) -> dict[str, Any]:
    """Return a heat map with a column for each recorded step, and a row for each bin of the trail's histograms."""
    noun, _ = quantity(model)
    # `trail.counts` has a histogram for each recorded step. Its bins begin at `trail.low`, and are `trail.width` wide.
    party_count = int(max(counts.sum() for counts in trail.counts))
    digits = max(0, int(np.ceil(-np.log10(trail.width or 1.0))))  # enough to tell the bins apart
    bin_centres = [f"{trail.low + (row + 0.5) * trail.width:.{digits}f}" for row in range(trail.BINS)]

    # Empty columns for later steps fill the axis up to 10, 20, 50, ... columns. The trail records at most
    # `trail.MOST` steps, at a distance of `trail.every`.
    column_count = min(upto(len(trail.steps)), trail.MOST)
    steps = [str(step) for step in trail.steps]
    steps += [str(trail.every * column) for column in range(len(steps), column_count)]

    # the last entry of a cell is the logarithm of its count, and gives its colour
    cells = [
        [step, bin_centres[row], int(counts[row]), round(float(np.log10(counts[row])), 2)]
        for step, counts in zip(steps, trail.counts, strict=False)
        for row in np.flatnonzero(counts).tolist()
    ]
    greatest_log = round(float(np.log10(max(party_count, 2))), 2)
    return {
        "tooltip": {"confine": True},
        "xAxis": {**_build_time_axis(model), "type": "category", "data": steps},
        "yAxis": {
            **_build_value_axis(model),
            "type": "category",
            "data": bin_centres,
            # the interval is the number of skipped labels, so that eight remain
            "axisLabel": {"interval": trail.BINS // 8 - 1},
            "axisTick": {"show": False},
        },
        "visualMap": gradient(0, greatest_log, dimension=3, ends=("1 party", f"{party_count} parties")),
        "series": [
            {
                "type": "heatmap",
                "dimensions": ["step", noun, "parties", "log"],
                "encode": {"x": 0, "y": 1, "value": 2, "tooltip": [0, 1, 2]},
                "progressive": 0,
                "data": cells,
            }
        ],
    }


def _round_value(value: float) -> float | None:
    """Return a value with five significant digits; None for NaN."""
    return None if isnan(value) else float(f"{value:.5g}")
