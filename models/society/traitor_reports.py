"""What a run reports about traitors that can move: who was one at each step, and which conducts acted or could have."""

from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...agents.conducts import Conduct, conducts
from ..mesa_bridge.versions import count_steps_begun
from .conduct_attribute import read_conduct
from .moves import Moves, shorten_conducts
from .state import SocietyState
lazy from .run import SocietyRun

__all__ = ["list_conducts_that_acted", "list_conducts_with_a_chance", "mark_traitor_rows"]


def mark_traitor_rows(
    run: SocietyRun, steps: NDArray[Any], ids: NDArray[Any], added_count: int
) -> NDArray[np.bool_]:
    """Mark the rows of the agents that were traitors when they were collected. The last rows were added now."""
    is_traitor = _mark_collected_traitors(run, steps, ids, run.traitors, run._moves)
    of_observers = run.mesa_model._observer_moves_of_accord
    is_traitor |= _mark_collected_traitors(run, steps, ids, np.arange(0), of_observers)
    first_added = len(ids) - added_count
    final_traitors = [agent.node for agent in run.mesa_model._roster_of_accord.everyone if agent.is_traitor]
    is_traitor[first_added:] = np.isin(ids[first_added:], final_traitors)
    return is_traitor


def _mark_collected_traitors(
    run: SocietyRun, steps: NDArray[Any], ids: NDArray[Any], initial: NDArray[np.intp], moves: Moves | None
) -> NDArray[np.bool_]:
    is_traitor = np.isin(ids, initial)
    if moves is None:
        return is_traitor

    moments = run._collected.find_moments()
    rows_by_step = pd.Series(steps).groupby(steps).indices
    for time, traitors in moves.collected.items():
        rows = rows_by_step.get(moments.get(time), [])
        is_traitor[rows] = np.isin(ids[rows], traitors)
    return is_traitor


def list_conducts_that_acted(society: SocietyState) -> list[str]:
    """Return the texts of the conducts that have acted so far."""
    acts = society._acts_of_accord
    choices = [read_conduct(agent) for agent in society.agents if agent.unique_id in acts.actors]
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
    choices = [agent.conduct for agent in society._roster_of_accord.everyone if agent.conduct]
    held = {type(single) for choice in choices for single in conducts.choose(choice).singles}
    last_step = count_steps_begun(society)
    assigned = [single for single, step in run._moves.first_assigned.values() if step < last_step]
    kept = [single for single in initial if type(single) in held]
    return [*{type(single): single for single in (*kept, *assigned)}.values()]
