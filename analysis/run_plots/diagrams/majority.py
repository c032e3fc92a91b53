"""Sampling: the shares of the honest voters on the larger and on the smaller side, and of those that have decided."""

import numpy as np

from ...labels import plural, share
from ...styles.style import BLUE, GREY, ORANGE
from . import diagram
from .plots import Axis, Mark, Plot, some
lazy from ....models.catalogue.sampling import Sampling

__all__ = ["majority"]

_POINTS = 400  # largest number of points of a line


@diagram("Majority", model="sampling", place=0, main=True)
def majority(model: Sampling) -> Plot:
    """Lines are shares of the honest voters. A vote can only end after one side has taken the lead."""
    steps, traitors = model.step_columns(), model.scenario.traitors
    shown = some(len(steps["step"]), _POINTS)
    fewer = steps["disagreement"]
    lines = {
        "Larger side": (BLUE, 1 - fewer),
        "Smaller side": (ORANGE, fewer),
        "Has decided": (GREY, steps["decided"]),
    }
    marks = []
    for name, (colour, shares) in lines.items():
        points = np.column_stack([steps["step"], shares])[shown]
        marks += [
            Mark("dashed" if colour == GREY else "line", name, colour, points),
            Mark("dot", "", colour, points[-1]),
        ]
    voters = f"{plural(len(model.opinions) - traitors, 'honest voter')} and {plural(traitors, 'traitor')}"
    title = f"Step {model.clock}: {voters}; {share(steps['decided'][-1], short=True)} have decided"
    step_axis = Axis("Step", 0, max(1.02 * model.clock, 10), counts=True)
    return Plot(title, step_axis, Axis("Share of the honest voters", -0.03, 1.03), marks)
