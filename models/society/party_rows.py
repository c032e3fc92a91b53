"""The rows of a `Society` in the frame of parties: its agent reporters, and accord's own columns.

Each agent with a node has one *final row*, which holds its gain. It belongs to the last step, or, if the agent has
left, to the last step that ended with the agent still present. The rows of a step thus count the agents of this step.
"""

from bisect import bisect_left
from numbers import Real
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.array_types import Flags
from ..mesa_model.moments import Moments
from ..mesa_model.values import values_to_column
from .class_gains import CLASS_COLUMN
from .roster import Roster
from .scenario import read_role
from .traitor_reports import mark_traitor_rows
lazy from .run import SocietyRun

__all__ = ["build_party_columns"]

type Columns = dict[str, NDArray[Any]]


def build_party_columns(run: SocietyRun, reported: Columns) -> Columns:
    """Return the columns of the agent reporters, with the missing final rows and with accord's own columns."""
    roster = run.mesa_model._roster_of_accord
    moments = run._collected.moments
    columns = reported or {"step": np.arange(0), "party": np.arange(0)}
    final_steps = _find_final_steps(roster, moments, columns)
    columns, added_count = _add_final_rows(columns, final_steps)

    count = len(roster.everyone)
    # all observers have the seat after the last agent
    seat = final_steps.index.get_indexer(pd.Index(columns["party"])) % (count + 1)
    is_observer = seat == count
    is_final = columns["step"] == np.append(final_steps.to_numpy(), _find_last_step(moments))[seat]
    gains = np.full(len(seat), np.nan)
    gains[is_final] = _read_gains(run, columns["party"][is_final].tolist())
    own = {
        "label": _spread_texts([run.label(agent.node) for agent in roster.everyone], seat),
        "traitor": mark_traitor_rows(run, columns["step"], columns["party"], added_count=added_count),
        "gain": gains,
    }
    if run.node_roles and "role" not in columns:
        roles_of_newcomers = [read_role(agent.data) for agent in roster.everyone[roster.founder_count :]]
        own["role"] = _spread_texts([*run.node_roles, *roles_of_newcomers], seat)

    # the gain of an agent can change between its last report and its departure
    is_present = np.isin(columns["party"], [*roster.present_by_node])
    _merge_reporters_of_same_name(own, columns, is_final, is_present, is_observer)
    if roster.has_several_classes and CLASS_COLUMN not in columns:
        columns[CLASS_COLUMN] = _spread_texts(roster.name_classes(roster.everyone), seat)
    return own | columns


def _find_last_step(moments: Moments) -> int:
    return moments.first_number + len(moments.times) - 1


def _find_final_steps(roster: Roster, moments: Moments, columns: Columns) -> pd.Series[int]:
    """Return the step of the final row of each agent that has had a node, by node."""
    steps = dict.fromkeys(roster.kinds, _find_last_step(moments))
    if roster.departed:
        last_reports = pd.Series(columns["step"]).groupby(columns["party"]).max().to_dict()
        for agent, time in roster.departed.items():
            step_before = moments.first_number + max(bisect_left(moments.times, time) - 1, 0)
            # a model can collect its data before it removes the agent in the same step
            steps[agent.node] = max(step_before, int(last_reports.get(agent.node, step_before)))
    return pd.Series(steps, dtype=np.int64)


def _add_final_rows(columns: Columns, final_steps: pd.Series[int]) -> tuple[Columns, int]:
    """Return the columns with the final rows that no reporter has made, and the number of these rows."""
    is_final = final_steps.reindex(columns["party"]).to_numpy() == columns["step"]
    absent = final_steps.drop(columns["party"][is_final])
    if absent.empty:
        return columns, 0

    added: dict[str, list[Any]] = {"step": absent.tolist(), "party": absent.index.tolist()}
    blanks = [None] * len(absent)
    extended = {
        name: values_to_column([*column.tolist(), *added.get(name, blanks)])
        for name, column in columns.items()
    }
    return extended, len(absent)


def _spread_texts(texts: list[str], seat: NDArray[np.intp]) -> NDArray[np.object_]:
    """Return the text of each row's agent; empty for an observer."""
    return np.array([*texts, ""], dtype=object)[seat]


def _read_gains(run: SocietyRun, ids: list[int]) -> list[float]:
    """Return the gains of the agents with some ids; 0 for an observer that has no gain or has left."""
    society = run.mesa_model
    gain_by_id = {agent.unique_id: getattr(agent, "gain", None) for agent in society.agents}
    gain_by_id.update(zip(society._roster_of_accord.kinds, run.tally_gains().values.tolist(), strict=True))
    return [float(gain) if isinstance(gain, Real) else 0.0 for gain in map(gain_by_id.get, ids)]


def _merge_reporters_of_same_name(
    own: Columns, columns: Columns, is_final: Flags, is_present: Flags, is_observer: Flags
) -> None:
    """Let a reporter with the name of one of accord's columns keep a column only if its values differ."""
    for name in sorted(own.keys() & columns.keys()):
        reported = columns.pop(name)
        is_observer_report = is_observer & pd.notna(reported)
        compared = is_final & is_present
        if name != "gain":
            compared |= is_observer_report
        if reported[compared].tolist() != own[name][compared].tolist():
            columns[f"{name}_reported"] = reported
        elif name == "gain":  # the reporter adds the earlier steps, and observers that have since left
            own[name] = np.where(~is_final | is_observer_report, reported, own[name])
