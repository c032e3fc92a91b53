"""Price path: the price in each step or of each deal, with theoretical prices."""

from typing import Any

import numpy as np

from ...labels import axis_label, heading, number
from ...styles.style import BLUE, GREY, VERMILION
from ...subjects.market import DealPrices
from ...subjects.mesa_model import is_society
from . import diagram
from .plots import Mark, Plot, some
from .shares import POINTS, by_step, course
lazy from ....models.deals.base import DealingModel

__all__ = ["price_path"]


def _theory(model: DealingModel) -> dict[str, float]:
    """Return the theoretical prices by column. These are the outcomes whose names end in "_price"."""
    columns = [column for column in model.outcomes if column.endswith("_price")]
    outcome = model.outcome() if columns else {}
    return {column: outcome[column] for column in columns if np.isfinite(outcome[column])}


def _fits(model: DealingModel) -> bool:
    if is_society(model):  # the diagram `sales` has its prices
        return False
    is_market = hasattr(model, "closes")  # its main picture has the prices
    return not is_market and ("price" in model.step_columns() or bool(_theory(model)))


@diagram("Price path", features=("deals",), fits=_fits, place=6, over_time=True)
def price_path(model: DealingModel) -> Plot:
    """Prices of the recorded deals, or the price in each step. Dashed lines are theoretical prices."""
    recorded, theory, made = model.step_columns(), _theory(model), DealPrices.of(model)
    if "price" in recorded:
        along, last, path = "Step", model.clock, by_step(recorded["price"])
        dots = Mark("dot", "Price", BLUE, path, size=0.4, steps=[step for step, _ in path])
        marks = [Mark("line", "Price", BLUE, path), dots]
    else:
        along, last, recorded = "Deal", len(made.deals), {}
        marks = [_deals(model, made, Mark("dot", "Kept", BLUE, (), size=0.7), made.kept)]
        marks.append(_deals(model, made, Mark("diamond", "Breached", VERMILION, ()), ~made.kept))
    for name, now in theory.items():  # a theoretical price can change during the run
        line = by_step(recorded[name]) if name in recorded and last else [(0, now), (max(last, 4), now)]
        marks.append(Mark("dashed", f"{heading(name)}, {number(now)}", GREY, line))
    column = {**model.outcomes, **model.step_outcomes}.get("price")
    # the axis of deals has room for prices on both sides of the theoretical price
    room = [0.0, *(2 * price for price in theory.values())] if along == "Deal" else []
    plot = course("", axis_label("Price", column.unit if column else "1"), marks, last, *room)
    return plot._replace(x=plot.x._replace(name=along))


def _deals(model: DealingModel, made: DealPrices, look: Mark, chosen: Any) -> Mark:
    """Return the chosen deals as a mark with a tooltip for each deal."""
    shown, texts = np.flatnonzero(chosen)[some(chosen.sum(), 2 * POINTS)], []
    for at in shown.tolist():
        deal = made.deals[at]
        parties = " and ".join(map(model.label, deal.parties))
        texts.append(f"Deal {at + 1} between {parties}\nat {number(deal.outcome)} in round {deal.round}")
    return look._replace(points=np.column_stack([shown + 1, made.prices[shown]]), texts=texts, side="tooltip")
