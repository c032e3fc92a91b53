"""The rules by which the agents of a `Society` copy successful neighbours."""

from array import array
from bisect import bisect
from collections import UserDict, UserList, deque
from collections.abc import Callable, Iterable, MutableSet, Sequence
from copy import copy
from itertools import accumulate, product
from math import exp
from typing import Any, Literal, get_args

import numpy as np
import pandas as pd

from ...core.errors import InputError, UnknownNameError, quote_value
from ..mesa_model.values import is_finite
from .state import Member

__all__ = ["ImitationRule", "imitate_neighbours"]

ImitationRule = Literal["fermi", "death-birth", "proportional", "best"]

_RULES = get_args(ImitationRule)
_FIXED = ("node", "unique_id", "label", "neighbours", "is_traitor")  # they belong to the node


def imitate_neighbours[MemberT: Member](
    agents: Iterable[MemberT],
    traits: Sequence[str],
    by: str | Callable[[MemberT], float],
    rule: ImitationRule,
    strength: float,
    draw: Callable[[], float],
    assign: Callable[[MemberT, str, Any], None] = setattr,
    hear: Callable[[MemberT, MemberT, str], Any] | None = None,
) -> None:
    """Let agents copy traits, as `Society.imitate` describes.

    `draw` returns a uniform random number, and `assign` sets a copied trait. `hear` returns what a learner is told,
    or None for silence. Without it, the learners read the traits themselves.
    """
    if rule not in _RULES:
        raise UnknownNameError("rule", rule, _RULES)
    if not (is_finite(strength) and strength >= 0):
        raise InputError(
            f"strength={quote_value(strength)} must be finite and at least 0",
            "for very strong selection, use rule=best",
        )
    if fixed := [name for name in traits if name in _FIXED]:
        raise InputError(f"{fixed[0]} belongs to the node and cannot spread; imitate a trait such as conduct")
    payoffs: dict[MemberT, float] = {}

    def payoff(agent: MemberT) -> float:
        if agent not in payoffs:
            value = getattr(agent, by) if isinstance(by, str) else by(agent)
            if not is_finite(value):
                raise InputError(
                    f"agent {agent.label} has the payoff {quote_value(value)}", "give finite numbers"
                )
            payoffs[agent] = float(value)
        return payoffs[agent]

    pairs = []
    for agent in agents:
        luck = draw(), draw()
        if agent.neighbours and (other := _role_model(agent, payoff, rule, strength, luck)) is not agent:
            pairs.append((agent, other))

    changes = []
    for (agent, other), name in product(pairs, traits):
        value = getattr(other, name) if hear is None else hear(agent, other, name)
        is_silence = hear is not None and value is None
        if not is_silence:
            changes.append((agent, name, _copy_trait(value)))
    for agent, name, value in changes:
        assign(agent, name, value)


def _role_model[MemberT: Member](
    agent: MemberT,
    payoff: Callable[[MemberT], float],
    rule: ImitationRule,
    strength: float,
    luck: tuple[float, float],
) -> MemberT:
    """Return the agent that an agent with neighbours copies, given two uniform random numbers. It can be itself."""
    candidates: Sequence[MemberT] = agent.neighbours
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
                f"rule=proportional cannot weigh the payoff {min(payoffs):g}", "add a constant, or use fermi"
            )
        weights = payoffs if best > 0 else [1.0] * len(payoffs)
    else:
        weights = [exp(strength * (value - best)) for value in payoffs]  # the shift prevents an overflow
    sums = [*accumulate(weights)]
    return candidates[bisect(sums, luck[1] * sums[-1], hi=len(sums) - 1)]


def _copy_trait(trait: Any) -> Any:
    """Return a trait with its own containers. Other objects, such as agents, are shared.

    Containers inside a set, an array or a table of pandas are shared, too.
    """
    if isinstance(trait, dict | list | deque | UserDict | UserList):
        own: Any = copy(trait)
        for key, value in trait.items() if isinstance(trait, dict | UserDict) else enumerate(trait):
            own[key] = _copy_trait(value)
        return own
    if type(trait) is tuple:
        return tuple(map(_copy_trait, trait))
    if isinstance(trait, tuple) and hasattr(trait, "_make"):  # a named tuple
        return trait._make(map(_copy_trait, trait))
    if isinstance(trait, pd.Series | pd.DataFrame):
        return trait.copy()
    return copy(trait) if isinstance(trait, MutableSet | bytearray | array | np.ndarray) else trait
