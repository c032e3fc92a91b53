"""The offers in a negotiation session. The axes are the utilities of the first two parties."""

from collections.abc import Iterator
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ....models.agreement import AgreementModel
from ....models.bargaining.session import Table
from ...diagrams.offers import MEDIATOR, YELLOW, colours_of
from ...drawing.style import GREY
from ...labels import shortened
from ...subjects.negotiation import SOLUTIONS, OfferSpace, bids
from ..curves import TOOLTIP, named_axis, span, thinned, upright
from ..playback import Playback
from ..plots import STAR
from . import Chart, view

__all__ = ["offer_space"]

_OUTCOMES, _OFFERS = 2_000, 200  # largest number of outcomes, and of offers from each party, that are drawn
_SYMBOLS = {"s": "rect", "D": "diamond", "^": "triangle", "o": "circle"}  # the keys are matplotlib markers

Series = dict[str, Any]


def _table(model: AgreementModel) -> Table | None:
    """Return the first negotiation session of a model, or None if it has none."""
    tables: Any = getattr(model, "tables", ())
    return tables[0] if len(tables) and isinstance(tables[0], Table) else None


@view("Offer space", features=("deals",), fits=lambda model: _table(model) is not None, place=5)
def offer_space(playback: Playback) -> Chart:
    """Each offer's utilities for two parties, with all outcomes, the Pareto frontier and bargaining solutions."""
    model: Any = playback.model
    table = _table(model)
    assert table is not None, "the view does not fit"
    names = {seat: shortened(model.label(node), 20) for seat, node in enumerate(table.nodes)}
    space = OfferSpace.of(table)
    ends = np.stack([space.outcomes.min(axis=0), space.outcomes.max(axis=0), space.no_deal])
    across, along = span(ends[:, 0].tolist()), span(ends[:, 1].tolist())
    shown = ""
    if len(table.nodes) > 2 or len(model.tables) > 1:
        shown = f" (session 1 of {len(model.tables)}, 2 of {len(table.nodes)} parties)"
    return {
        "animation": False,
        "tooltip": {"formatter": "{b}", **TOOLTIP},
        "legend": {"top": 0, "itemWidth": 16, "itemGap": 8, "textStyle": {"fontSize": 11}},
        "grid": {"left": 64, "right": 16, "top": 96, "bottom": 40},
        "xAxis": {**across, **named_axis(f"Utility of {names[0]}", 24)},
        "yAxis": {**along, **upright(f"Utility of {names[1]}{shown}"), "splitLine": {"show": False}},
        "series": [
            *_background(space, across, along),
            *_offers(table, space, {**names, MEDIATOR: "the mediator"}, colours_of(model, table)),
            *_solutions(space),
            *_deal(table, space),
        ],
    }


def _background(space: OfferSpace, across: Series, along: Series) -> Iterator[Series]:
    """Return the series for all outcomes, the frontier and the utilities without a deal."""
    dots = _points(space, space.outcomes[thinned(len(space.outcomes), _OUTCOMES)])
    frontier = _points(space, space.frontier[thinned(len(space.frontier), _OFFERS)])
    yield {**_dots("All outcomes", dots, "#9a9a9a", 3), "itemStyle": {"opacity": 0.35}, "silent": True}
    yield {
        **_dots("Frontier", frontier, GREY, 5),
        "type": "line" if space.is_curve else "scatter",
        "lineStyle": {"width": 1.5},
        "silent": True,
    }
    ((first, second),) = _points(space, space.no_deal[None])
    ends = [[first, along["min"]], [first, along["max"]], [None, None], [across["min"], second]]
    yield {
        **_dots("No deal", [*ends, [across["max"], second]], GREY, 0),
        "type": "line",
        "lineStyle": {"width": 1, "type": "dotted"},
        "silent": True,
    }


def _offers(
    table: Table, space: OfferSpace, names: dict[int, str], colours: dict[int, str]
) -> Iterator[Series]:
    """Return the offers of each party as a path. If a mediator has made offers, they are another path."""
    for seat, name in names.items():
        made = bids(table, seat)
        shown = thinned(len(made.rounds), _OFFERS)
        outcomes, rounds = made.outcomes[shown], made.rounds[shown].tolist()
        points = _points(space, space.outcomes[outcomes])
        data = [
            {
                "value": point,
                "name": f"{name} in round {number}:\n{_text(table, outcome)}",
                "step": number + 1,
            }
            for point, number, outcome in zip(points, rounds, outcomes.tolist(), strict=True)
        ]
        if data or seat != MEDIATOR:
            path = {"type": "line", "lineStyle": {"width": 1.2, "opacity": 0.7}, "z": 3}
            yield {**_dots(f"Offers of {name}", data, colours[seat], 6), **path}


def _solutions(space: OfferSpace) -> Iterator[Series]:
    for name, point in space.solutions.items():
        label, colour, marker = SOLUTIONS[name]
        (place,) = _points(space, point[None])
        dot = _dots(label, [{"value": place, "name": label}], "transparent", 13)
        border = {"borderColor": colour, "borderWidth": 2.5}
        yield {**dot, "symbol": _SYMBOLS[marker], "itemStyle": border, "z": 4}


def _deal(table: Table, space: OfferSpace) -> Iterator[Series]:
    deal = table.deal
    if deal is not None and deal.outcome is not None:
        (place,) = _points(space, space.outcomes[[deal.outcome]])
        text = f"{deal.ending.value.capitalize()} in round {deal.round}:\n{_text(table, deal.outcome)}"
        dot = _dots("Deal", [{"value": place, "name": text, "step": deal.round + 1}], YELLOW, 20)
        yield {**dot, "symbol": STAR, "itemStyle": {"borderColor": "#444", "borderWidth": 1}, "z": 5}


def _points(space: OfferSpace, points: NDArray[np.float64]) -> list[list[float]]:
    """Return points as lists of rounded numbers. The greatest utility determines the number of decimals."""
    greatest = np.abs(space.outcomes).max() or 1.0
    shown: list[list[float]] = np.round(points, 4 - int(np.floor(np.log10(greatest)))).tolist()
    return shown


def _dots(name: str, data: list[Any], colour: str, size: float) -> Series:
    return {
        "type": "scatter",
        "name": name,
        "color": colour,
        "symbol": "circle",
        "symbolSize": size,
        "data": data,
    }


def _text(table: Table, outcome: int) -> str:
    """Return an outcome as text for a tooltip."""
    issues = table.space.outcome(outcome).items()
    return shortened(", ".join(f"{issue}={value}" for issue, value in issues), 160)
