"""Curves of the quantities that a model records in each step, except the disagreement, which has its own view."""

import numpy as np

from ....models.agreement import AgreementModel
from ...labels import axis_label, heading
from ...styles.style import BLUE, GREEN, GREY, ORANGE, PURPLE
from ..curves import Panel, chart, curve, meaning, span
from ..playback import Playback
from . import HEIGHT, Chart, view

__all__ = ["records"]

_COLOURS = (BLUE, GREEN, ORANGE, PURPLE, GREY)  # vermilion means a traitor
_ELSEWHERE = {"step", "disagreement"}  # disagreement has its own view
_POINTS = 250
_SHOWN = 50  # letters of a description that fit above a small panel


def _panels(model: AgreementModel) -> dict[str, list[str]]:
    """Return the numeric columns that a model records in each step, grouped by unit.

    A column without a unit has its own group.
    """
    panels: dict[str, list[str]] = {}
    for column, values in model.step_columns().items():
        if column not in _ELSEWHERE and np.issubdtype(values.dtype, np.number):
            declared = model.step_outcomes.get(column)
            unit = declared.unit if declared else "1"
            panels.setdefault(column if unit == "1" else unit, []).append(column)
    return panels


@view("Step by step", fits=lambda model: bool(_panels(model)), place=8, over_time=True)
def records(playback: Playback) -> Chart:
    """Quantities that the model records in each step, except the disagreement. Click a point to go to its step."""
    model = playback.model
    recorded = model.step_columns()
    panels = []
    for columns in _panels(model).values():
        values = [recorded[column].astype(float).tolist() for column in columns]
        whole = all(np.issubdtype(recorded[column].dtype, np.integer) for column in columns)
        colours = np.resize(_COLOURS, len(columns)).tolist()
        curves = [
            curve(heading(column), of_column, colour, most=_POINTS)
            for column, of_column, colour in zip(columns, values, colours, strict=True)
        ]
        vertical = span([value for of_column in values for value in of_column], whole=whole)
        panels.append(Panel(_describe_columns(model, columns), vertical, curves))
    return chart(panels, model.clock, HEIGHT)


def _describe_columns(model: AgreementModel, columns: list[str]) -> str:
    """Return the description of one column, or the names of several columns, with the unit."""
    declared = model.step_outcomes.get(columns[0])
    if declared is None:
        return ", ".join(map(heading, columns))
    # a panel shows only the start of a long description, which several columns can share
    alike = [
        other for other in model.step_outcomes.values() if other.meaning[:_SHOWN] == declared.meaning[:_SHOWN]
    ]
    if len(columns) > 1 or len(alike) > 1:
        return axis_label(", ".join(map(heading, columns)), declared.unit)
    return meaning(declared)
