"""Mesa's `agents_by_type` in a `Society`, from which `agenttype_reporters` take their agents.

Mesa groups agents by their exact class. But the user chooses the class of each node, and the society derives another
class from it for a traitor. The traitor stays in the group of the chosen class, as it does with a built-in conduct.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import mesa
from mesa.agent import AgentSet

from ..mesa_bridge.versions import add_to_group, get_groups_of_mesa
from .state import SocietyState

__all__ = ["AgentsByType", "list_under_class", "pose_as_class"]


class AgentsByType(dict[type[mesa.Agent], AgentSet]):
    """The groups of a society's agents. Looking up a class of traitors returns all its agents, from any group."""

    def __init__(self, society: SocietyState) -> None:
        super().__init__(get_groups_of_mesa(society))
        self._society = society

    def __getitem__(self, kind: type[mesa.Agent]) -> AgentSet:
        if kind in self._society._classes:
            agents = [agent for agent in self._society.agents if isinstance(agent, kind)]
            return AgentSet(agents, random=self._society.random)
        return super().__getitem__(kind)

    def get(self, kind: type[mesa.Agent], default: Any = None, /) -> Any:
        """Return the agents of a class, or the default if the society does not know it."""
        return self[kind] if kind in self or kind in self._society._classes else default


def list_under_class(society: SocietyState, agent: mesa.Agent, old: type, new: type) -> None:
    """Move an agent to the group of another class, if it is in that of the class `old`."""
    by_type = get_groups_of_mesa(society)
    listed = by_type.get(old, ())
    if old is new or agent not in listed:
        return

    # the user's loop over the old set may be under way, so this set stays as it is
    create_set = type(by_type.pop(old))
    remaining = [other for other in listed if other is not agent]
    if remaining:
        by_type[old] = create_set(remaining, random=society.random)
    if new not in by_type:
        by_type[new] = create_set([], random=society.random)
    add_to_group(by_type[new], agent)


@contextmanager
def pose_as_class(agent: mesa.Agent, honest_class: type[mesa.Agent]) -> Iterator[None]:
    """Give an agent its honest class inside the block. Mesa removes an agent from the group of its exact class."""
    present_class = type(agent)
    agent.__class__ = honest_class
    try:
        yield
    finally:
        agent.__class__ = present_class
