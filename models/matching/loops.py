"""Compiled loops over the links of each node. They equal the methods of `Links` with the same names.

Import this module only if `accord.core.compiled.is_fast` returns true.
"""

import numpy as np
from numpy.typing import NDArray

from ...core.compiled import callable_in_loops, compiled
from .offers import share

__all__ = ["greatest", "greatest_of_others", "settled"]

Values = NDArray[np.float64]

callable_in_loops(share)


@compiled
def greatest(starts: NDArray[np.intp], values: Values) -> Values:
    """Return the greatest value on each node's links, (n,); 0 without a link."""
    found = np.zeros(len(starts) - 1)
    for node in range(len(found)):
        for link in range(starts[node], starts[node + 1]):
            found[node] = max(found[node], values[link])
    return found


@compiled
def greatest_of_others(starts: NDArray[np.intp], values: Values) -> Values:
    """Return, for each link, the greatest value on its source's other links, (2m,); 0 without other links."""
    found = np.empty(len(values))
    for node in range(len(starts) - 1):
        first = second = 0.0
        place = starts[node]  # of the greatest value
        for link in range(starts[node], starts[node + 1]):
            if values[link] > first:
                first, second, place = values[link], first, link
            elif values[link] > second:
                second = values[link]
        for link in range(starts[node], starts[node + 1]):
            found[link] = second if link == place else first
    return found


@compiled
def settled(
    starts: NDArray[np.intp],
    reverse: NDArray[np.intp],
    worths: Values,
    alternatives: Values,
    least: Values,
    most: Values,
    damping: float,
    tolerance: float,
    rounds: int,
) -> tuple[Values, int, bool]:
    """Exchange messages until no alternative changes by more than the tolerance, or a party at rest wakes up.

    The links of the parties that are awake come first, and `starts` refers to them. The remaining links lead from
    parties at rest to parties that are awake. Such a party wakes up if the offer that it receives on one of these links
    is less than `least` or more than `most`. See `settling`.

    Return the last alternatives, the number of rounds, and whether the messages have settled.
    """
    alternatives = alternatives.copy()
    received = np.empty(len(worths))
    own = starts[-1]
    for made in range(rounds):
        # Large matchings spend most of their time here. Comparisons use `min` and `max`, because branches are slower.
        for link in range(len(worths)):
            received[link] = share(worths[link], alternatives[reverse[link]], alternatives[link])
        wakes = False
        for place in range(len(least)):
            wakes |= (received[own + place] < least[place]) | (received[own + place] > most[place])
        if wakes:
            return alternatives, made, False
        greatest_change = 0.0
        for node in range(len(starts) - 1):
            first = second = 0.0
            for link in range(starts[node], starts[node + 1]):
                second = max(second, min(first, received[link]))
                first = max(first, received[link])
            for link in range(starts[node], starts[node + 1]):
                # the change of the alternative replaces the offer
                received[link] = (second if received[link] == first else first) - alternatives[link]
                greatest_change = max(greatest_change, abs(received[link]))
        if greatest_change <= tolerance:
            return alternatives, made + 1, True
        for link in range(own):
            alternatives[link] += damping * received[link]
    return alternatives, rounds, False
