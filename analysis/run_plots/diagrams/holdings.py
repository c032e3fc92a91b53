"""Holdings: the wealth in an exchange of money and its inequality, or the prices and gains in an exchange of goods."""

from typing import Any

import numpy as np

from ...labels import number, plural
from ...styles.style import GREY, PURPLE
from . import diagram
from .gains import gains
from .plots import Mark, Plot, rows
from .shares import by_step, course, sides
lazy from ....models.catalogue.exchange import Exchange

__all__ = ["holdings"]


@diagram("Holdings", model="exchange", place=0, main=True)
def holdings(model: Exchange) -> list[Plot]:
    """Bars show each party's money. With goods, they show its own price, and trade stops when all prices are equal."""
    broken = f"; {plural(model.breached, 'broken deal')}" if model.breached else ""
    if model.rule.priced:
        rates, price = model.opinions, model.outcome()["walras_price"]
        rates = np.where(np.isfinite(rates), rates, np.nan)
        theory: Any = [("diamond", "Theory, if nobody lies", GREY, np.full(len(rates), price))]
        title = f"Step {model.clock}: what the first good is truly worth to each party{broken}"
        bars = rows(title, "Worth (units of the second good)", model, rates, sides(model), theory)
        return [bars, gains(model)]
    wealth = model.wealth
    start: Any = [("diamond", "At the start", GREY, wealth - model.gains())]
    most, least = number(wealth.max(), short=True), number(wealth.min(), short=True)
    title = f"Step {model.clock}: the richest has {most}, the poorest {least}{broken}"
    bars, ginis = rows(title, "Money", model, wealth, sides(model), start), model.step_columns()["gini"]
    if np.isnan(ginis).all():
        return [bars]
    line = [Mark("line", "", PURPLE, by_step(ginis))]
    inequality_title = "Inequality: 0 if all are equal, 1 if one has all"
    return [bars, course(inequality_title, "Gini coefficient", line, model.clock, 0, 1)]
