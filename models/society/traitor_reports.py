"""What a run reports about traitors that can move: who was one at each step, and which conducts acted or could have."""

from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...agents.conducts import Conduct, conducts
from ..mesa_bridge.versions import count_steps_begun
from .moves import shorten_conducts
from .state import SocietyState
lazy from .run import SocietyRun

__all__ = ["list_conducts_that_acted", "list_conducts_with_a_chance", "mark_traitor_rows"]


def mark_traitor_rows(
    run: SocietyRun, steps: NDArray[Any], seats: NDArray[Any], added_count: int
) -> NDArray[np.bool_]:
    """Mark the rows of the agents that were traitors when they were collected. The last rows were added now."""
    is_traitor = np.isin(seats, run.traitors)
    if run._moves is None:
        return is_traitor

    moments = run._collected.find_moments()
    rows_by_step = pd.Series(steps).groupby(steps).indices
    for time, traitors in run._moves.collected.items():
        rows = rows_by_step.get(moments.get(time), [])
        is_traitor[rows] = np.isin(seats[rows], traitors)
    first_added = len(seats) - added_count
    is_traitor[first_added:] = np.isin(seats[first_added:], run.present_traitors)
    return is_traitor


def list_conducts_that_acted(society: SocietyState) -> list[str]:
    """Return the texts of the conducts that have acted so far."""
    acts = society._acts_of_accord
    choices = [agent.conduct for agent in society.at if agent.node in acts.actors]
    present = {id(choice): choice for choice in choices if choice}
    return shorten_conducts([*acts.former_conducts, *map(str, map(conducts.choose, present.values()))])


def list_conducts_with_a_chance(run: SocietyRun) -> list[Conduct]:
    """Return the single conducts that should have acted: the initial ones, and those assigned before the last step.

    The summary already says if the model has replaced an initial conduct everywhere.
    """
    initial = run.conduct.singles if len(run.liars) else ()
    if run._moves is None:
        return [*initial]
    society = run.mesa_model
    choices = [agent.conduct for agent in society.at if agent.conduct]
    held = {type(single) for choice in choices for single in conducts.choose(choice).singles}
    last_step = count_steps_begun(society)
    assigned = [single for single, step in run._moves.first_assigned.values() if step < last_step]
    kept = [single for single in initial if type(single) in held]
    return [*{type(single): single for single in (*kept, *assigned)}.values()]
