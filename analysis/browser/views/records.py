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
_OMITTED_COLUMNS = {"step", "disagreement"}  # disagreement has its own view
_MAX_POINTS = 250  # of one curve
_MAX_TITLE_LETTERS = 50  # letters of a description that fit above a small panel


def _group_columns(model: AgreementModel) -> dict[str, list[str]]:
    """Return the numeric columns that a model records in each step, grouped by unit.

    A column without a unit has its own group.
    """
    groups: dict[str, list[str]] = {}
    for column, values in model.step_columns().items():
        if column not in _OMITTED_COLUMNS and np.issubdtype(values.dtype, np.number):
            declared = model.step_outcomes.get(column)
            unit = declared.unit if declared else "1"
            group = column if unit == "1" else unit  # "1" means that there is no unit
            groups.setdefault(group, []).append(column)
    return groups


@view("Step by step", fits=lambda model: bool(_group_columns(model)), place=8, over_time=True)
def records(playback: Playback) -> Chart:
    """Quantities that the model records in each step, except the disagreement. Click a point to go to its step."""
    model = playback.model
    recorded = model.step_columns()
    panels = []
    for columns in _group_columns(model).values():
        values = [recorded[column].astype(float).tolist() for column in columns]
        are_integers = all(np.issubdtype(recorded[column].dtype, np.integer) for column in columns)
        colours = np.resize(_COLOURS, len(columns)).tolist()
        curves = [
            curve(heading(column), of_column, colour, most=_MAX_POINTS)
            for column, of_column, colour in zip(columns, values, colours, strict=True)
        ]
        y_axis = span([value for of_column in values for value in of_column], whole=are_integers)
        panels.append(Panel(_describe_columns(model, columns), y_axis, curves))
    return chart(panels, model.clock, HEIGHT)


def _describe_columns(model: AgreementModel, columns: list[str]) -> str:
    """Return the description of one column, or the names of several columns, with the unit."""
    declared = model.step_outcomes.get(columns[0])
    if declared is None:
        return ", ".join(map(heading, columns))
    # a panel shows only the start of a long description, which several columns can share
    with_same_start = [
        other
        for other in model.step_outcomes.values()
        if other.meaning[:_MAX_TITLE_LETTERS] == declared.meaning[:_MAX_TITLE_LETTERS]
    ]
    if len(columns) > 1 or len(with_same_start) > 1:
        return axis_label(", ".join(map(heading, columns)), declared.unit)
    return meaning(declared)
