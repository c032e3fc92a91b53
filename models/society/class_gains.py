"""The gains of a `Society` by class of agents, and the columns that record them.

A mean over all honest agents also changes if the traitors merely come from a poor or a rich class. For example, it
rises whenever a server without gains turns traitor. The mean of one class does not have this fault.
"""

import shlex
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.frame_types import BoolSeries

__all__ = [
    "CLASSES_COLUMN",
    "CLASS_COLUMN",
    "GainTally",
    "average_gains",
    "average_honest_gains_by_class",
    "build_class_columns",
    "is_class_column",
    "list_class_gains",
    "list_leading_class_gains",
    "sum_weighted_gains",
]

CLASS_COLUMN = "agent_class"
"""The column of the parties with the class of each agent."""
CLASSES_COLUMN = "agent_classes"
"""The column of the runs that lists their classes. It tells a class without honest members from an absent one."""
_PREFIX = "honest_gain_"

Gains = NDArray[np.float64]
Nodes = NDArray[np.intp]


class GainTally(NamedTuple):
    """The gain and the class of each agent that has had a node, and the positions of the two sides in these lists."""

    values: Gains
    classes: Sequence[str]
    honest: Nodes
    traitors: Nodes


def average_gains(gains: Gains) -> float:
    """Return the mean of some gains; NaN if there are none."""
    return float(gains.mean()) if len(gains) else np.nan


def average_honest_gains_by_class(gains: Gains, classes: Sequence[str], honest: Nodes) -> dict[str, float]:
    """Return the honest mean of each class in alphabetical order, given the gain and the class of each node."""
    honest_classes = np.array(classes)[honest]
    return {name: average_gains(gains[honest[honest_classes == name]]) for name in sorted(set(classes))}


def sum_weighted_gains(gains: Gains, classes: Sequence[str], honest: Nodes) -> float:
    """Add up each class's honest mean times its full size. A class of only traitors counts with their gains."""
    total = 0.0
    for name, mean in average_honest_gains_by_class(gains, classes, honest).items():
        members = gains[np.array(classes) == name]
        total += float(members.sum()) if np.isnan(mean) else mean * len(members)
    return total


def build_class_columns(gains: Gains, classes: Sequence[str], honest: Nodes) -> dict[str, float | str]:
    """Return the further results of a run with several classes."""
    means = average_honest_gains_by_class(gains, classes, honest)
    columns: dict[str, float | str] = {_PREFIX + name: mean for name, mean in means.items()}
    columns[CLASSES_COLUMN] = shlex.join(means)
    return columns


def is_class_column(name: str) -> bool:
    """Return whether a column has one of the names that a society with several classes records."""
    return name in (CLASS_COLUMN, CLASSES_COLUMN) or name.startswith(_PREFIX)


def list_class_gains(runs: pd.DataFrame) -> list[str]:
    """Return the columns with the honest gain of one class. Reporters such as `honest_gain_sd` are not among them."""
    if CLASSES_COLUMN not in runs or "honest_gain" not in runs:
        return []
    candidates = sorted(runs.filter(regex=f"^{_PREFIX}").select_dtypes("number").columns)
    return [column for column in candidates if _mark_runs_with_class(runs, column).any()]


def list_leading_class_gains(runs: pd.DataFrame) -> list[str]:
    """Return the columns that readers see in place of `honest_gain`: those of the classes that gain or lose.

    The list is empty if a run has a gain, but lacks one of these columns.
    """
    gaining = [column for column in list_class_gains(runs) if runs[column].fillna(0).any()]
    if not gaining:
        return []
    measured = runs.dropna(subset="honest_gain")
    are_complete = all(_mark_runs_with_class(measured, column).all() for column in gaining)
    return gaining if are_complete else []


def _mark_runs_with_class(runs: pd.DataFrame, column: str) -> BoolSeries:
    """Return whether each run has the class whose gain is in a column."""
    word = shlex.quote(column.removeprefix(_PREFIX))
    return runs[CLASSES_COLUMN].map(lambda listed: f" {word} " in f" {listed} ")
