"""Isolation: how a party that hears nobody in a step still follows its memory, a trend or chance.

A user's rule need not have been written for an empty neighbourhood. Unless it sets `handles_isolation`, such a party
keeps its opinion if the rule fails or returns no finite number.
"""

import warnings
from collections.abc import Callable

import numpy as np

from ...agents.opinions.rules import Rule
from ...core.array_types import Flags, Values
from ...core.parameters import has_own_code
from ..networks.network import Network

__all__ = ["mark_isolated_parties", "update_isolated_parties"]

Update = Callable[[Values, Values, Values], Values]


def mark_isolated_parties(rule: Rule, network: Network) -> Flags:
    """Mark the parties that hear nobody on the present links, but still apply their rule, (n,)."""
    is_isolated: Flags = network.in_degrees == 0
    if rule.handles_isolation:
        return is_isolated

    # a party that began without neighbours, such as a leader, stays fixed
    whole = network.initial or network
    return is_isolated & (whole.in_degrees > 0)


def update_isolated_parties(rule: Rule, update: Update, own: Values) -> Values:
    """Return the next opinions of isolated parties, (k, columns). `update` applies a rule with `takes_arrays`."""
    if not has_own_code(rule):  # one entry of NaN stands in for the neighbours
        return update(own.copy(), np.full((1, *own.shape), np.nan), np.zeros((1, len(own), 1)))

    arguments = own.copy(), np.zeros((0, *own.shape)), np.zeros((0, len(own), 1))
    if rule.handles_isolation:
        return update(*arguments)
    try:
        with warnings.catch_warnings(action="ignore"):
            alone = update(*arguments)
    except Exception:  # the user's code can reject an empty neighbourhood in any way
        return own
    return np.where(np.isfinite(alone), alone, own)
