"""Search: visit all states of a system, breadth first, until a state breaks a condition or the budget ends."""

from array import array
from collections.abc import Callable
from dataclasses import dataclass, field
from math import exp, inf, log
from time import monotonic

import numpy as np

from .system import System

__all__ = ["Budget", "Search", "expected_states", "search"]

_STATES_PER_TIME_CHECK = 1_000


@dataclass(frozen=True)
class Budget:
    """The largest number of states to visit, and the largest time in seconds."""

    states: float = inf
    seconds: float = inf


@dataclass
class Search:
    """The visited states.

    Attributes
    ----------
    numbers
        The number of each visited state, in the order of the visits. The initial state has the number 0.
    parents
        For each state, the number of the state from which it was reached first.
    widths
        Number of states at each distance from the initial state.
    found : int or None
        The state that breaks the condition, if there is one. No such state is nearer to the initial state.
    stopped : str
        The budget that ended the search, "states" or "seconds"; empty if the search is complete or found a state.
    cyclic : bool
        Whether some event led back to a state that is not farther from the initial state. Only then can the graph of
        states have cycles.
    """

    numbers: dict[int, int]
    parents: array[int]
    widths: list[int] = field(default_factory=lambda: [1])
    found: int | None = None
    stopped: str = ""
    cyclic: bool = False

    def path(self, state: int) -> list[int]:
        """Return the states on a shortest path from the initial state to a visited state."""
        number = self.numbers[state]
        numbers_on_path = {number}
        while number != 0:
            number = self.parents[number]
            numbers_on_path.add(number)
        # A state is visited after its parent, so the order of the visits is also the order of the path.
        return [state for state, state_number in self.numbers.items() if state_number in numbers_on_path]


def search(
    system: System,
    is_bad: Callable[[int], bool],
    is_stuck: Callable[[int], bool] = lambda state: False,
    budget: Budget = Budget(),  # immutable
) -> Search:
    """Visit all states of a system, breadth first.

    `is_bad` tests safety, in states in which a party has just decided. `is_stuck` tests liveness, in states in which no
    event must happen.
    """
    numbers = {system.initial: 0}
    parents = array("L", [0])
    result = Search(numbers, parents)
    deadline = monotonic() + budget.seconds
    successors, required = system.successors, system.required

    level = [system.initial]  # the states at one distance from the initial state
    current_number = 0  # the number of the state whose successors are visited
    while level:
        next_level: list[int] = []
        first_of_next_level = len(numbers)  # states with lower numbers are in this level or an earlier one
        for state in level:
            # `required` returns the pending events that must happen eventually.
            if not required(state) and is_stuck(state):
                result.found = state
                return result
            if current_number % _STATES_PER_TIME_CHECK == 0 and monotonic() > deadline:
                result.stopped = "seconds"
                return result

            # The two loops differ only in the test `is_bad`, which only states with a new decision need.
            without_new_decision, with_new_decision = successors(state)
            for after in without_new_decision:
                number = numbers.get(after)
                if number is None:
                    numbers[after] = len(parents)
                    parents.append(current_number)
                    next_level.append(after)
                elif number < first_of_next_level:
                    result.cyclic = True
            for after in with_new_decision:
                number = numbers.get(after)
                if number is None:
                    numbers[after] = len(parents)
                    parents.append(current_number)
                    next_level.append(after)
                    if is_bad(after):
                        result.found = after
                        return result
                elif number < first_of_next_level:
                    result.cyclic = True

            current_number += 1
            if len(parents) > budget.states:
                result.stopped = "states"
                return result

        if next_level:
            result.widths.append(len(next_level))
        level = next_level
    return result


def expected_states(widths: list[int]) -> float:
    """Estimate the number of all states from the numbers of states at the distances 0, 1, ... from the initial state.

    These numbers usually grow, and later shrink, like a normal distribution. Their logarithm is then a parabola, which
    is fitted to the last numbers. Return inf if the numbers do not grow more slowly yet.

    >>> from math import comb
    >>> round(expected_states([comb(20, k) for k in range(12)]) / 2**20, 1)
    1.0
    """
    last_widths = widths[-6:]
    if len(last_widths) < 4:
        return inf

    # Distances are measured from the last known one, so they are ..., -2, -1, 0.
    distances = np.arange(len(last_widths)) - len(last_widths) + 1
    bend, slope, height = np.polyfit(distances, [log(width) for width in last_widths], 2)
    if bend >= -1e-3:  # the parabola does not clearly open downwards
        return inf

    # Follow the parabola to greater distances, until it falls below one state.
    unvisited = 0.0
    for distance in range(1, 100_000):
        log_width = bend * distance**2 + slope * distance + height
        width = exp(min(log_width, 600))  # the limit prevents an overflow
        unvisited += width
        is_shrinking = 2 * bend * distance + slope < 0  # the derivative of the parabola
        if width < 1 and is_shrinking:
            break
    return sum(widths) + unvisited
