"""Policies: tactics that choose a numbered action from a few observed numbers.

The environment of negotiations uses the same two functions as `Policy`. A learner therefore sees and does the same in
training and in a sweep.
"""

from abc import abstractmethod
from typing import Any, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import model_validator

from ...core.errors import InputError, quote_value
from ...core.parameters import get_public_name, list_changed_parameters
from .tactics import Tactic
from .view import Act, Answer, View

__all__ = ["ACTIONS", "Policy", "act_of", "observation_of"]

ACTIONS = 12
"""The number of actions. Action 0 accepts. Action k asks for at least (k - 1) / 10 of the greatest possible gain."""


def observation_of(view: View, offer: int | None) -> NDArray[np.float32]:
    """Return the time, the share that the rival offers, and the share that the party has last asked for, (3,).

    A share is a gain divided by the party's greatest possible gain, and at least -1. Before the first offers, the
    shares are 0 and 1. If the party cannot gain, they are 0 at its reservation value and -1 below it.
    """
    profile = view.profile
    utilities, least = profile.utilities, profile.reservation
    most = max(profile.best - least, 1e-300)
    offered = 0.0 if offer is None else max((utilities.item(offer) - least) / most, -1.0)
    asked = max((utilities.item(view.mine[-1]) - least) / most, -1.0) if view.mine else 1.0
    return np.array((view.time, offered, asked), dtype=np.float32)


def act_of(view: View, offer: int | None, action: Any) -> Act:
    """Return the move that an action stands for. Without an offer to accept, action 0 asks for the best outcome.

    Raises
    ------
    InputError
        If there is no such action.
    """
    number = action.item() if isinstance(action, np.integer | np.ndarray) and action.size == 1 else action
    if type(number) is not int or not 0 <= number < ACTIONS:
        raise InputError(
            f"action={quote_value(action)} is not an action",
            f"use 0 to accept, or an integer from 1 to {ACTIONS - 1} to offer",
        )
    if number == 0 and offer is not None:
        return Answer.ACCEPT
    profile, share = view.profile, (number - 1) / (ACTIONS - 2) if number else 1.0
    least = profile.reservation
    asked = max(least + share * (profile.best - least) - profile.rounding, least)
    return int(profile.above(asked))


class Policy(Tactic):
    """A tactic with the observations and actions of ``accord.environment("negotiation")``."""

    @model_validator(mode="after")
    def _decides_alone(self) -> Self:
        if "accept" in list_changed_parameters(self):
            raise InputError(f"the tactic {get_public_name(type(self))} accepts with action 0", "omit accept")
        return self

    @abstractmethod
    def action(self, observation: NDArray[np.float32]) -> int:
        """Return the action for an observation."""

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the move that the chosen action stands for."""
        return act_of(view, offer, self.action(observation_of(view, offer)))
