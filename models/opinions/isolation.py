"""Isolation: how a party that hears nobody in a step still follows its memory, a trend or chance.

A rule need not have been written for an empty neighbourhood. It may fail there, or take the mean of no opinions to be
zero. Unless it sets `handles_isolation`, a party therefore makes only a move that it would also make beside a neighbour
of its own opinion, because such a move cannot be an artefact of the missing neighbours.
"""

import warnings
from collections.abc import Callable
from contextlib import suppress

import numpy as np

from ...agents.opinions.rules import Rule
from ...core.array_types import Flags, Values
from ...core.parameters import has_own_code
from ..networks.network import Network

__all__ = ["mark_isolated_parties", "update_isolated_parties", "update_without_neighbours"]

Update = Callable[[Values, Values, Values], Values]

_ROUNDING = 1e-12  # relative difference up to which two results count as the same


def mark_isolated_parties(rule: Rule, network: Network) -> Flags:
    """Mark the parties that hear nobody on the present links, but still apply their rule, (n,)."""
    is_isolated: Flags = network.in_degrees == 0
    if rule.handles_isolation:
        return is_isolated

    # a party that began without neighbours, such as a leader, stays fixed
    whole = network.initial or network
    return is_isolated & (whole.in_degrees > 0)


def update_isolated_parties(rule: Rule, update: Update, own: Values) -> Values:
    """Return the next opinions of isolated parties, (k, columns). `update(own, heard, weights)` applies the rule."""
    if rule.handles_isolation:
        return update_without_neighbours(rule, update, own)

    try:
        with warnings.catch_warnings(action="ignore"):
            alone = update_without_neighbours(rule, update, own)
            in_company = update(own.copy(), own[None].copy(), np.full((1, len(own), 1), 0.5))
            is_same = np.abs(alone - in_company) <= _ROUNDING * (np.abs(own) + np.abs(alone))
    except Exception:  # the user's code can reject an empty neighbourhood in any way
        return own
    return np.where(is_same & np.isfinite(alone), alone, own)


def update_without_neighbours(rule: Rule, update: Update, own: Values) -> Values:
    """Apply a rule to parties that hear nobody. One entry of NaN stands in for the neighbours if the rule needs it."""
    unpadded = np.full_like(own, np.nan)
    if has_own_code(rule):  # it might count that entry
        with suppress(Exception), warnings.catch_warnings(action="ignore"):
            unpadded[:] = update(own.copy(), np.zeros((0, *own.shape)), np.zeros((0, len(own), 1)))
        if np.isfinite(unpadded).all():
            return unpadded

    padded = update(own.copy(), np.full((1, *own.shape), np.nan), np.zeros((1, len(own), 1)))
    return np.where(np.isfinite(unpadded), unpadded, padded)
