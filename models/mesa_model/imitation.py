"""The rules by which the agents of a `Society` copy successful neighbours."""

from bisect import bisect
from collections import deque
from collections.abc import Callable, MutableSet, Sequence
from copy import copy
from itertools import accumulate
from math import exp
from typing import Any, Literal

import numpy as np

from ...core.errors import InputError

__all__ = ["ImitationRule", "copied", "role_model"]

ImitationRule = Literal["fermi", "death-birth", "proportional", "best"]


def role_model(
    agent: Any,
    payoff: Callable[[Any], float],
    rule: ImitationRule,
    strength: float,
    luck: tuple[float, float],
) -> Any:
    """Return the agent that an agent with neighbours copies, given two uniform random numbers. It can be itself."""
    candidates: Sequence[Any] = agent.neighbours
    if rule == "fermi":
        candidates = [agent, candidates[int(luck[0] * len(candidates))]]
    elif rule != "death-birth":
        candidates = [agent, *candidates]
    payoffs = [*map(payoff, candidates)]
    best = max(payoffs)
    if rule == "best":
        if payoffs[0] == best:
            return agent
        weights = [float(value == best) for value in payoffs]
    elif rule == "proportional":
        if min(payoffs) < 0:
            raise InputError(
                f"rule=proportional cannot weigh the payoff {min(payoffs):g}; add a constant, or use fermi"
            )
        weights = payoffs if best > 0 else [1.0] * len(payoffs)
    else:
        weights = [exp(strength * (value - best)) for value in payoffs]  # the shift prevents an overflow
    sums = [*accumulate(weights)]
    return candidates[bisect(sums, luck[1] * sums[-1], hi=len(sums) - 1)]


def copied(trait: Any) -> Any:
    """Return a trait with its own containers at all depths. Other objects, such as agents, are shared."""
    if isinstance(trait, dict | list):
        own = copy(trait)
        for key, value in trait.items() if isinstance(trait, dict) else enumerate(trait):
            own[key] = copied(value)
        return own
    if type(trait) is tuple:
        return tuple(map(copied, trait))
    return copy(trait) if isinstance(trait, MutableSet | deque | np.ndarray) else trait
