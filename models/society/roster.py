"""The roster of a `Society`: which agents have a node now, and which have had one.

The *founders* are the agents of the initial network, and have the nodes 0 to n - 1. A *newcomer* takes the next free
`unique_id` as its node, so no number is used twice. The *place* of an agent is its position among the present ones.
Places and nodes are equal until an agent leaves, or until an observer has taken a number before a newcomer.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from itertools import filterfalse
from operator import attrgetter
from typing import Any, NoReturn

import mesa

from ...core.errors import InputError
lazy from .state import Member

__all__ = ["PresentAgents", "Roster", "name_newcomer"]


class PresentAgents(list[Any]):
    """The list `at`. A loop over it meets the agents that were present at its start, unless they have left since."""

    departed: dict[Member, float]

    def __iter__(self) -> Iterator[Any]:
        return filterfalse(self.departed.__contains__, self.copy())


class _AgentsWithGaps(PresentAgents):
    """The list `at` when an index would no longer be a node."""

    def __getitem__(self, index: object) -> NoReturn:
        raise InputError(
            "at cannot be indexed, because the numbers of the nodes have gaps, as after a departure",
            "look an agent up with model.party(node), or choose among model.agents or list(model.at)",
        )


class Roster:
    """The agents with a node, in the order of their nodes.

    Attributes
    ----------
    at, present : list
        The present agents. Users get the first list, and accord reads the second one, which is faster.
    present_by_node : dict
        The same agents.
    everyone : list
        All agents that have had a node.
    kinds : dict
        Maps the node of each of these to its class. For a traitor, this is the class that it has while it is honest.
    distinct_kinds : dict
        Its keys are these classes, in the order of their first agents.
    departed : dict
        Maps each agent that has left to the model's time at its departure.
    """

    def __init__(self, founders: Sequence[Member], kinds: Sequence[type[mesa.Agent]]) -> None:
        self.founder_count = len(founders)
        self.everyone = [*founders]
        self.present = [*founders]
        self.present_by_node = dict(enumerate(founders))
        self.kinds = dict(enumerate(kinds))
        self.distinct_kinds = dict.fromkeys(kinds)
        self.has_several_classes = _have_several_names(self.distinct_kinds)
        self.departed: dict[Member, float] = {}
        self.at = PresentAgents(founders)
        self.at.departed = self.departed

    @property
    def founders(self) -> list[Member]:
        """The agents of the initial network, including those that have left."""
        return self.everyone[: self.founder_count]

    @property
    def founder_kinds(self) -> list[type[mesa.Agent]]:
        """The classes of these agents."""
        return [self.kinds[node] for node in range(self.founder_count)]

    @property
    def has_turnover(self) -> bool:
        """Whether an agent has joined or left."""
        return bool(self.departed) or len(self.everyone) > self.founder_count

    @property
    def has_gaps(self) -> bool:
        """Whether places and nodes can differ."""
        return isinstance(self.at, _AgentsWithGaps)

    def name_classes(self, agents: Sequence[Member]) -> list[str]:
        """Return the name of each agent's class."""
        return [self.kinds[agent.node].__name__ for agent in agents]

    def find_place(self, agent: Member) -> int:
        """Return the position of a present agent."""
        return bisect_left(self.present, agent.node, key=attrgetter("node"))

    def add_newcomer(self, agent: Member, kind: type[mesa.Agent]) -> None:
        """Add an agent whose node is greater than all others."""
        if agent.node != len(self.everyone):
            self.at.__class__ = _AgentsWithGaps
        self.everyone.append(agent)
        self.present.append(agent)
        self.at.append(agent)
        self.present_by_node[agent.node] = agent
        self.kinds[agent.node] = kind
        self.distinct_kinds[kind] = None
        self.has_several_classes = _have_several_names(self.distinct_kinds)

    def note_departure(self, agent: Member, time: float) -> None:
        """Take an agent out of the present ones."""
        # a change of class also reaches the user's other names for this list
        self.at.__class__ = _AgentsWithGaps
        place = self.find_place(agent)
        del self.present[place]
        del self.at[place]
        del self.present_by_node[agent.node]
        self.departed[agent] = time


def name_newcomer(node: int) -> str:
    """Return the label of a newcomer in a network with names. These can also be numbers, so the node will not do."""
    return f"new-{node}"


def _have_several_names(kinds: Iterable[type]) -> bool:
    return len({kind.__name__ for kind in kinds}) > 1
