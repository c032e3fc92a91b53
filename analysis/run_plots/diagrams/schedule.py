"""Schedule: the power of each unit of a dispatch next to the cheapest schedule, and the prices in each step."""

from typing import TYPE_CHECKING, Any

import numpy as np

from ...labels import number, party_name
from ...styles.style import GREY, VERMILION
from . import diagram
from .plots import NAMED, Mark, Plot, rows, some
from .shares import POINTS, course, sides

if TYPE_CHECKING:
    from ....models.catalogue.dispatch import Dispatch

__all__ = ["schedule"]

_LIARS = 3  # largest number of lies in the key


@diagram("Schedule", model="dispatch", place=0, main=True)
def schedule(model: "Dispatch") -> list[Plot]:
    """Each unit chooses its power by its own price. The schedule is cheapest when all have the same, right price."""
    power = model.delivered
    gap = round(model.mismatch, 1)
    balance = "the demand is met"
    if gap:
        balance = f"{number(abs(gap), short=True)} MW too {'much' if gap > 0 else 'little'}"
    notes = dict.fromkeys(np.flatnonzero(power != model.powers[-1]).tolist(), ", breaks the deal")
    best: Any = [("diamond", "Cheapest schedule", GREY, model.best.powers)]
    heading = f"Step {model.clock}: {balance}"
    bars = rows(heading, "Power (MW)", model, power, sides(model), best, role="unit", notes=notes)

    true = model.units.marginal(model.powers[-1])
    claimed = model.claimed.marginal(model.powers[-1])
    liars = np.flatnonzero(~np.isclose(true, claimed)).tolist()
    if len(power) <= NAMED:
        for node in liars[:_LIARS]:
            lie = f"{party_name(model.label(node), 'unit')} claims a cost of "
            lie += f"{number(claimed[node], short=True)}, truly {number(true[node], short=True)}"
            bars.marks.append(Mark("ring", lie, VERMILION, [(power[node], node)], size=0.6))

    steps = some(len(model.prices), POINTS // 2).tolist()
    prices = np.array([*(model.prices[at] for at in steps), np.full(len(power), np.nan)])
    marks = []
    for name, (colour, has) in sides(model).items():
        units = np.flatnonzero(has)
        lines = [np.column_stack([[*steps, np.nan], prices[:, unit]]) for unit in units[some(len(units), 12)]]
        marks.append(Mark("line", name, colour, lines, size=0.7))
        marks.append(Mark("dot", "", colour, [line[-2] for line in lines], size=0.6))
    marks.append(
        Mark("dashed", "Price of the cheapest schedule", GREY, [(at, model.optima[at].price) for at in steps])
    )
    title = f"The median price is {number(model.price, short=True)}; the best is {number(model.best.price, short=True)}"
    return [bars, course(title, "Price (money/MWh)", marks, model.clock)]
