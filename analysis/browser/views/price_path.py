"""The prices of the deals in the order in which they were made, with theoretical prices."""

from itertools import pairwise
from math import isfinite
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ....models.agreement import AgreementModel
from ...drawing.style import BLUE, VERMILION
from ...labels import axis_label, heading, number
from ...subjects.market import DealPrices
from ..curves import TOOLTIP, Panel, chart, curve, dashes, rounded, span, thinned
from ..playback import Playback
from . import HEIGHT, Chart, view

__all__ = ["price_path"]


def _theory(model: AgreementModel) -> dict[str, float]:
    """Return the theoretical prices by column. These are the outcomes whose names end in "_price"."""
    columns = [column for column in model.outcomes if column.endswith("_price")]
    outcome = model.outcome() if columns else {}
    return {column: outcome[column] for column in columns if isfinite(outcome[column])}


def _fits(model: AgreementModel) -> bool:
    is_market = hasattr(model, "closes")  # its main picture has the prices
    return not is_market and ("price" in model.step_columns() or bool(_theory(model)))


@view("Price path", features=("deals",), fits=_fits, place=6, over_time=True)
def price_path(playback: Playback) -> Chart:
    """Prices of the recorded deals, or the price in each step. Dashed lines are theoretical prices."""
    model = playback.model
    column = {**model.outcomes, **model.step_outcomes}.get("price")
    name = axis_label("Price", column.unit if column else "1")
    theory = _theory(model)
    made = DealPrices.of(model)
    if made.closes is None and "price" in model.step_columns():
        path = model.step_columns()["price"].tolist()
        # a theoretical price can change during the run
        courses = {each: model.step_columns().get(each, np.array([now])) for each, now in theory.items()}
        vertical = span([*path, *(price for course in courses.values() for price in np.unique(course))])
        series = [curve("Price", path, BLUE), *(_course(heading(each), courses[each]) for each in courses)]
        return chart([Panel(name, vertical, series)], model.clock, HEIGHT)
    # the axis has room for prices on both sides of the theoretical price
    vertical = span([0.0, *made.prices.tolist(), *(2 * price for price in theory.values())])
    series = [_dots(model, made, kept=kept) for kept in (True, False)]
    series += [dashes(heading(each), price) for each, price in theory.items()]
    drawn = chart([Panel(name, vertical, series)], len(made.deals), HEIGHT, along="Deal")
    return {**drawn, "tooltip": {"formatter": "{b}", **TOOLTIP}}


def _course(name: str, prices: NDArray[np.float64]) -> dict[str, Any]:
    """Return a dashed line with a theoretical price for each step. It jumps in the steps in which the price changes."""
    line, jumps = dashes(name, float(prices[0])), (np.flatnonzero(np.diff(prices)) + 1).tolist()
    if not jumps:
        return line
    parts = pairwise([0, *jumps, len(prices) - 1])
    data = [[step, rounded(prices[start])] for start, end in parts for step in (start, end)]
    return {**line, "name": name, "data": data}


def _dots(model: AgreementModel, made: DealPrices, *, kept: bool) -> dict[str, Any]:
    """Return the kept deals or the breached deals as dots."""
    numbers = np.flatnonzero(made.kept == kept).tolist()
    data: list[dict[str, Any]] = []
    for at in (numbers[each] for each in thinned(len(numbers))):
        deal = made.deals[at]
        parties = " and ".join(model.label(node) for node in deal.parties)
        text = f"Deal {at + 1} between {parties}\nat {number(deal.outcome)} in round {deal.round}: {deal.ending.value}"
        data.append({"value": [at + 1, rounded(deal.outcome)], "name": text})
    return {
        "type": "scatter",
        "name": "Kept" if kept else "Breached",
        "color": BLUE if kept else VERMILION,
        "symbol": "circle" if kept else "diamond",
        "symbolSize": 7 if kept else 11,
        "data": data,
    }
