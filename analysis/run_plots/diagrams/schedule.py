"""Schedule: the power of each unit of a dispatch next to the cheapest schedule, and the prices in each step."""

from typing import Any

import numpy as np

from ...labels import number, party_name
from ...styles.style import GREY, VERMILION
from . import diagram
from .plots import NAMED, Mark, Plot, rows, some
from .shares import POINTS, course, sides
lazy from ....models.catalogue.dispatch import Dispatch

__all__ = ["schedule"]

_MAX_LIARS = 3  # largest number of lies in the legend
_MAX_LINES = 12  # largest number of price lines for the honest units, and again for the traitors


@diagram("Schedule", model="dispatch", place=0, main=True)
def schedule(model: Dispatch) -> list[Plot]:
    """Each unit chooses its power by its own price. The schedule is cheapest when all have the same, right price."""
    delivered_powers = model.delivered
    agreed_powers = model.powers[-1]
    surplus = round(model.mismatch, 1)
    balance = "the demand is met"
    if surplus:
        balance = f"{number(abs(surplus), short=True)} MW too {'much' if surplus > 0 else 'little'}"
    breaking_units = np.flatnonzero(delivered_powers != agreed_powers).tolist()
    notes = dict.fromkeys(breaking_units, ", breaks the deal")
    benchmarks: Any = [("diamond", "Cheapest schedule", GREY, model.best.powers)]
    heading = f"Step {model.counted_steps}: {balance}"
    bars = rows(
        heading, "Power (MW)", model, delivered_powers, sides(model), benchmarks, role="unit", notes=notes
    )

    true_costs = model.units.marginal(agreed_powers)
    claimed_costs = model.claimed.marginal(agreed_powers)
    liars = np.flatnonzero(~np.isclose(true_costs, claimed_costs)).tolist()
    if len(delivered_powers) <= NAMED:  # only then does each unit have its own row, with its name
        for node in liars[:_MAX_LIARS]:
            lie = f"{party_name(model.label(node), 'unit')} claims a cost of "
            lie += f"{number(claimed_costs[node], short=True)}, truly {number(true_costs[node], short=True)}"
            bars.marks.append(Mark("ring", lie, VERMILION, [(delivered_powers[node], node)], size=0.6))

    return [bars, _plot_prices(model, len(delivered_powers))]


def _plot_prices(model: Dispatch, unit_count: int) -> Plot:
    """Return the panel with the prices of some units over time, and the price of the cheapest schedule."""
    steps = some(model.counted_steps + 1, POINTS // 2).tolist()  # evenly spaced indices
    # A last row of NaN ends the line of each unit, so that one mark can have the lines of several units.
    prices = np.array([*(model.prices[step] for step in steps), np.full(unit_count, np.nan)])
    marks = []
    for name, (colour, is_on_side) in sides(model).items():  # the honest units, and the traitors
        units = np.flatnonzero(is_on_side)
        shown_units = units[some(len(units), _MAX_LINES)]
        lines = [np.column_stack([[*steps, np.nan], prices[:, unit]]) for unit in shown_units]
        latest_points = [line[-2] for line in lines]  # the last point before the NaN
        marks.append(Mark("line", name, colour, lines, size=0.7))
        marks.append(Mark("dot", "", colour, latest_points, size=0.6))

    best_prices = [(step, model.optima[step].price) for step in steps]
    marks.append(Mark("dashed", "Price of the cheapest schedule", GREY, best_prices))
    title = f"The median price is {number(model.price, short=True)}; the best is {number(model.best.price, short=True)}"
    return course(title, "Price (money/MWh)", marks, model.counted_steps)
