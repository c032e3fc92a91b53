"""Opinions over time: a line for each party, or a heat map if there are many parties.

Some parties hold prices, shares or other values instead of opinions. Title and axis name them.
"""

from typing import Any

import numpy as np

from ....models.agreement import AgreementModel
from ....models.catalogue.negotiation import Negotiation
from ....models.declarations import Feature, features
from ...labels import axis_label
from ...run_plots.diagrams import is_model
from ...run_plots.diagrams.offers import colours_of
from ...styles.style import BLUE, VERMILION
from ...subjects.held_values import Trail, held, quantity
from ...subjects.mesa_model import is_society
from ...subjects.opinions import traitors_of
from ..curves import upto
from ..playback import Playback
from ..scale import gradient
from . import Chart, view

__all__ = ["opinions"]

_NAMED = 12  # with more parties, the chart shows no names
_HONEST, _TRAITOR, _QUOTING = "Honest party", "Traitor", "Traitor: mean of what it sends"
_TIME = {"name": "Step", "nameLocation": "middle", "nameGap": 26}


def _fits(model: AgreementModel) -> bool:
    if is_society(model):  # many societies have no gains
        return bool(model.gains().any())
    # the parties of a message protocol have no opinions that change over time; they decide once
    return held(model) is not None and Feature.MESSAGES not in features(model) and bool(quantity(model)[0])


def _noun(model: AgreementModel) -> str:
    noun, _ = quantity(model)
    return noun[:1].upper() + noun[1:]


def _write_heading(model: AgreementModel) -> str:
    if is_model(model, "price-ledger"):
        return "Prices of the first deal over time"
    return f"{_noun(model)} over time"


@view(
    "Opinions over time",
    fits=_fits,
    place=3,
    over_time=True,
    heading=_write_heading,
)
def opinions(playback: Playback) -> Chart:
    """Each line is one party. With more than 50 parties, colours show how many of them have each value."""
    trail = playback.trail
    return {
        "animation": False,
        "grid": {"left": 56, "right": 76, "top": 34, "bottom": 40},
        **(_lines if trail.values else _density)(playback.model, trail),
    }


def _lines(model: AgreementModel, trail: Trail) -> dict[str, Any]:
    traitors = set(traitors_of(model).tolist())
    parties = range(len(trail.values[0]))
    rows = [[_short(value) for value in row] for row in np.array(trail.values).T.tolist()]
    few = len(parties) <= _NAMED
    has_points = [any(value is not None for value in row) for row in rows]

    looks = {_HONEST: {"color": BLUE, "lineStyle": {"width": 1, "opacity": 0.5}, "z": 2}}
    speaks = (hasattr(model, "quotes") or hasattr(model, "mean_quotes")) and quantity(model)[0] != "wealth"
    traitor = _QUOTING if speaks else _TRAITOR
    if traitors:
        looks[traitor] = {
            "color": VERMILION,
            "lineStyle": {"width": 2, "opacity": 0.9, "type": "dashed"},
            "z": 3,
        }
    kinds = [traitor if node in traitors else _HONEST for node in parties]
    if isinstance(model, Negotiation) and len(model.tables) == 1:  # the colours of the offers
        table = model.tables[0]
        colours = colours_of(model, table)
        of_parties = {
            model.label(node): {**looks[kinds[node]], "color": colours[seat]}
            for seat, node in enumerate(table.nodes)
        }
        if len(of_parties) == len(parties):
            looks = of_parties
            kinds = [model.label(node) for node in parties]

    series = []
    for node in parties:
        is_named = few and has_points[node]  # ECharts raises an error for the label of a line without points
        line = {
            "type": "line",
            "name": model.label(node),
            "seriesLayoutBy": "row",
            "encode": {"x": 0, "y": 1 + node},
            "symbol": "none",
            **looks[kinds[node]],
            "endLabel": {"show": is_named, "formatter": "{a}", "fontSize": 10, "lineHeight": 11},
            "labelLayout": {"moveOverlap": "shiftY"},
            "emphasis": {"focus": "series"},
        }
        series.append(line)
    # the legend explains these two empty lines instead of every party
    for name, look in looks.items():
        if name in (_HONEST, traitor):
            series.append({"type": "line", "name": name, "symbol": "none", "data": [], **look})

    return {
        "legend": {
            "top": 0,
            "left": 44,
            "selectedMode": False,
            "itemStyle": {"opacity": 0},  # lines without dots
            "data": list(looks),
        },
        "tooltip": {"trigger": "axis", "show": few, "confine": True},
        "xAxis": {**_TIME, "type": "value", "min": 0, "max": upto(trail.steps[-1])},
        "yAxis": {**_held(model), "type": "value", "scale": True},
        "dataset": {"source": [trail.steps, *rows], "sourceHeader": False},
        "series": series,
    }


def _held(model: AgreementModel) -> dict[str, Any]:
    return {"name": axis_label(_noun(model), quantity(model)[1]), "nameLocation": "middle", "nameGap": 44}


def _density(model: AgreementModel, trail: Trail) -> dict[str, Any]:
    number = int(max(counts.sum() for counts in trail.counts))
    digits = max(0, int(np.ceil(-np.log10(trail.width or 1.0))))
    levels = [f"{trail.low + (place + 0.5) * trail.width:.{digits}f}" for place in range(trail.BINS)]
    columns = min(upto(len(trail.steps)), trail.MOST)
    times = [str(step) for step in trail.steps]
    times += [str(trail.every * place) for place in range(len(times), columns)]

    cells = [
        [time, levels[place], int(counts[place]), round(float(np.log10(counts[place])), 2)]
        for time, counts in zip(times, trail.counts, strict=False)
        for place in np.flatnonzero(counts).tolist()
    ]
    return {
        "tooltip": {"confine": True},
        "xAxis": {**_TIME, "type": "category", "data": times},
        "yAxis": {
            **_held(model),
            "type": "category",
            "data": levels,
            "axisLabel": {"interval": trail.BINS // 8 - 1},
            "axisTick": {"show": False},
        },
        "visualMap": gradient(
            0, round(float(np.log10(max(number, 2))), 2), dimension=3, ends=("1 party", f"{number} parties")
        ),
        "series": [
            {
                "type": "heatmap",
                "dimensions": ["step", quantity(model)[0], "parties", "log"],
                "encode": {"x": 0, "y": 1, "value": 2, "tooltip": [0, 1, 2]},
                "progressive": 0,
                "data": cells,
            }
        ],
    }


def _short(value: float) -> float | None:
    return float(f"{value:.5g}") if value == value else None
