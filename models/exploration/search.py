"""Search: visit all states of a system, breadth first, until a state breaks a condition or the budget ends."""

from array import array
from collections.abc import Callable
from dataclasses import dataclass, field
from math import exp, inf, log
from time import monotonic

import numpy as np

from .system import System

__all__ = ["Budget", "Search", "expected_states", "search"]

_CHECKED = 1_000  # number of states between two looks at the clock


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
    parents: "array[int]"
    widths: list[int] = field(default_factory=lambda: [1])
    found: int | None = None
    stopped: str = ""
    cyclic: bool = False

    def path(self, state: int) -> list[int]:
        """Return the states on a shortest path from the initial state to a visited state."""
        number = self.numbers[state]
        wanted = {number}
        while number:
            number = self.parents[number]
            wanted.add(number)
        return [state for state, place in self.numbers.items() if place in wanted]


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
    end = monotonic() + budget.seconds
    successors, required = system.successors, system.required

    level = [system.initial]
    place = 0  # the number of the state whose successors are visited
    while level:
        reached: list[int] = []
        first = len(numbers)  # the next level has the numbers from here on
        for state in level:
            if not required(state) and is_stuck(state):
                result.found = state
                return result
            if place % _CHECKED == 0 and monotonic() > end:
                result.stopped = "seconds"
                return result

            quiet, loud = successors(state)
            for after in quiet:
                number = numbers.get(after)
                if number is None:
                    numbers[after] = len(parents)
                    parents.append(place)
                    reached.append(after)
                elif number < first:
                    result.cyclic = True
            for after in loud:
                number = numbers.get(after)
                if number is None:
                    numbers[after] = len(parents)
                    parents.append(place)
                    reached.append(after)
                    if is_bad(after):
                        result.found = after
                        return result
                elif number < first:
                    result.cyclic = True

            place += 1
            if len(parents) > budget.states:
                result.stopped = "states"
                return result

        if reached:
            result.widths.append(len(reached))
        level = reached
    return result


def expected_states(widths: list[int]) -> float:
    """Estimate the number of all states from the numbers of states at the distances 0, 1, ... from the initial state.

    These numbers usually grow, and later shrink, like a normal distribution. Their logarithm is then a parabola, which
    is fitted to the last numbers. Return inf if the numbers do not grow more slowly yet.

    >>> from math import comb
    >>> round(expected_states([comb(20, k) for k in range(12)]) / 2**20, 1)
    1.0
    """
    last = widths[-6:]
    if len(last) < 4:
        return inf

    places = np.arange(len(last)) - len(last) + 1
    bend, slope, height = np.polyfit(places, [log(width) for width in last], 2)
    if bend >= -1e-3:
        return inf

    later = 0.0
    for place in range(1, 100_000):
        width = exp(min(bend * place**2 + slope * place + height, 600))
        later += width
        if width < 1 and 2 * bend * place + slope < 0:
            break
    return sum(widths) + later
