"""Observers: the agents of a `Society` that have no node. They take conducts like those on the nodes."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Any

import mesa

from .conduct_attribute import STORED_NAME, choose_watched_class, has_own_conduct_property
from .corruption import assign_conduct, find_or_create_moves
from .state import Member, SocietyState, is_born_traitor

__all__ = ["ObserversWith", "admit_observer", "dismiss_observer", "is_observer"]


def admit_observer(society: SocietyState, agent: Any) -> None:
    """Give a new agent without a node the attributes `conduct` and `is_traitor`, and let its society watch them."""
    kind: type = type(agent)
    observer: Member = agent
    if is_born_traitor(agent):
        find_or_create_moves(society, observer).note_traitor(observer.unique_id)
        return
    watched_class = _find_watched_class(kind)
    if watched_class is None:  # each call reads the property
        return

    choice = getattr(agent, "conduct", None)
    own = vars(agent)
    own.pop("conduct", None)
    own.update({STORED_NAME: None, "_kind_of_accord": kind})
    if not hasattr(kind, "is_traitor"):
        own.setdefault("is_traitor", False)
    agent.__class__ = watched_class
    if choice:
        assign_conduct(society, agent, choice)


@lru_cache(maxsize=64)  # many models create observers in each step
def _find_watched_class(kind: type) -> type | None:
    """Return the class whose assignments to `conduct` reach the society; None if this is a property of the user."""
    return None if has_own_conduct_property(kind) else choose_watched_class(kind)


def dismiss_observer(society: SocietyState, agent: Member) -> type[mesa.Agent]:
    """Stop counting an agent among the present traitors, and return the class that it has while it is honest."""
    if society._observer_moves_of_accord is not None:
        society._observer_moves_of_accord.present.discard(agent.unique_id)
    honest_class: type[mesa.Agent] = vars(agent).get("_kind_of_accord", type(agent))
    return honest_class


def is_observer(society: SocietyState, agent: Member) -> bool:
    """Return whether a society has admitted an agent without a node. Copies and removed agents do not count."""
    return "_kind_of_accord" in vars(agent) and agent in society.agents


class ObserversWith:
    """The present observers that have an attribute, at the time of each loop."""

    def __init__(self, society: SocietyState, name: str) -> None:
        self._society = society
        self._name = name

    def __iter__(self) -> Iterator[Member]:
        agents: Any = self._society.agents
        observers = (agent for agent in agents if is_observer(self._society, agent))
        return (agent for agent in observers if hasattr(agent, self._name))
