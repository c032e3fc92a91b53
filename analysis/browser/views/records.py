"""Curves of the quantities that a model records in each step, except the disagreement, which has its own view."""

from itertools import cycle

import numpy as np

from ....models.agreement import AgreementModel
from ...styles.style import BLUE, GREEN, GREY, ORANGE, PURPLE
from ...subjects.model_types import has_mesa_model
from ...vocabulary.results import name_column
from ...vocabulary.title import write_own_name
from ..curves import Panel, chart, curve, span
from ..playback import Playback
from . import HEIGHT, Chart, view

__all__ = ["records"]

_COLOURS = (BLUE, GREEN, ORANGE, PURPLE, GREY)  # vermilion means a traitor
_OMITTED_COLUMNS = {"step", "disagreement"}  # disagreement has its own view
_MAX_POINTS = 250  # of one curve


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
        curves = []
        all_values: list[float] = []
        for column, colour in zip(columns, cycle(_COLOURS)):
            values = recorded[column].astype(float).tolist()
            steps = model.list_report_steps(column) if has_mesa_model(model) else None
            curves.append(curve(_name_curve(model, column), values, colour, steps=steps, most=_MAX_POINTS))
            all_values += values
        are_integers = all(np.issubdtype(recorded[column].dtype, np.integer) for column in columns)
        y_axis = span(all_values, whole=are_integers)
        name = curves[0]["name"] if len(curves) == 1 else ""  # several curves get a legend
        panels.append(Panel(name, y_axis, curves))
    return chart(panels, model.clock, HEIGHT, along=model.step_noun.capitalize())


def _name_curve(model: AgreementModel, column: str) -> str:
    """Return the title that a column has in figures."""
    declared = model.step_outcomes.get(column)
    return str(write_own_name(column) if declared is None else name_column(column, declared))
