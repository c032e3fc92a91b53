"""What the diagrams with a bar for each party share: the sides of the parties, and a panel over time."""

from typing import Any

import numpy as np

from ....experiments.user_code.model_types import has_network
from ...styles.style import BLUE, VERMILION
from .plots import Axis, Mark, Plot, some
lazy from ....models.agreement import AgreementModel

__all__ = ["POINTS", "by_step", "course", "sides"]

POINTS = 200  # largest number of points in a line


def sides(model: AgreementModel) -> dict[str, Any]:
    """Return the colour of the honest parties and of the traitors, and whether each party is one."""
    assert has_network(model)
    is_traitor = np.isin(np.arange(model.network.n), model.traitors)
    return {"Honest party": (BLUE, ~is_traitor), "Traitor": (VERMILION, is_traitor)}


def course(title: str, name: str, marks: list[Mark], steps: int, *also: float, counts: bool = False) -> Plot:
    """Return a panel over time, whose vertical axis `also` contains some values."""
    # The vertical axis is called `name`. It covers the marks and the numbers in `also`, such as 0. With `counts`, its
    # ticks are whole numbers.
    y_values = np.concatenate([also, *(mark.xy[:, 1] for mark in marks)])
    y_axis = Axis.around(name, y_values)._replace(counts=counts)
    # The horizontal axis has at least 4 steps, and a margin of 3 % at its end.
    step_axis = Axis("Step", 0, 1.03 * max(steps, 4), counts=True)
    return Plot(title, step_axis, y_axis, marks)


def by_step(values: Any) -> Any:
    """Return the points of a line with a value for each step."""
    steps = some(len(values), POINTS).tolist()  # evenly spaced indices
    return [(step, values[step]) for step in steps]
