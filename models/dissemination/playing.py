"""Play a whole task without a model, on arrays if possible."""

from .arrays.choice import are_arrays_worthwhile, can_average_on_arrays, find_obstacle_to_loops
from .arrays.playing import play_on_arrays
from .arrays.rounds import ArrayRounds
from .history import History
from .rounds import Rounds
from .task import Task

__all__ = ["can_use_array_rounds", "simulate_dissemination"]


def simulate_dissemination(task: Task, max_rounds: int) -> History:
    """Return the history of a task at its end, or after `max_rounds`."""
    conducts = [coalition.conduct for coalition in task.coalitions]
    are_lies_fixed = task.statements is not None
    obstacle = find_obstacle_to_loops(
        task.mechanism, conducts, task.channel, task.resends, are_lies_fixed=are_lies_fixed
    )
    if obstacle is None and are_arrays_worthwhile(
        task.mechanism, task.network, len(task.witnesses), len(task.prices)
    ):
        history = play_on_arrays(task, max_rounds)
        if history is not None:
            return history

    if can_use_array_rounds(task):
        array_rounds = ArrayRounds(task)
        array_rounds.play_until_end(max_rounds)
        return array_rounds.history

    rounds = Rounds(task)
    while rounds.history.ending is None and rounds.history.clock < max_rounds:
        rounds.play_round(rounds.take_turn)
    return rounds.history


def can_use_array_rounds(task: Task) -> bool:
    """Return whether `ArrayRounds` can play a task."""
    conducts = [coalition.conduct for coalition in task.coalitions]
    fits = can_average_on_arrays(
        task.mechanism, conducts, task.channel, lies_use_channel=task.lies_use_channel
    )
    return fits and bool(task.prices)
