"""Copies of a large `Society`.

`pickle` and `deepcopy` go from an agent to its neighbours, and from these to theirs, until the stack overflows. They
stop at an object that they have met before. A society therefore first shows them all agents without attributes, and
only then the attributes. This also covers the user's own references, such as a dict with the trust in each neighbour.
"""

from collections.abc import Collection, Sequence
from typing import Any

import mesa

from ...agents.party.base import Party
from .conduct_attribute import store_conduct

__all__ = ["AgentsFirst"]

_OWN_WAYS = ("__reduce__", "__deepcopy__", "__hash__")  # these methods may need the attributes


class AgentsFirst:
    """Copies agents without recursion. It must precede all other attributes of the model that refer to them."""

    departed: Collection[mesa.Agent] = ()

    def __init__(self) -> None:
        self.agents: Sequence[mesa.Agent] = []

    def __getstate__(self) -> tuple[Any, ...]:
        everyone = [*self.agents, *self.departed]
        kinds = {kind for kind in {*map(type, everyone)} if _is_plain(kind)}
        plain = [agent for agent in everyone if type(agent) in kinds]
        blanks = [(_Hide(agent), agent, _Reveal(agent)) for agent in plain]
        states = [(agent, _read_state(agent)) for agent in plain]
        return blanks, states, self.agents

    def __setstate__(self, stored: tuple[Any, ...]) -> None:
        # the society supplies `departed` again
        _, states, self.agents = stored
        for agent, state in states:
            if hasattr(agent, "__setstate__"):
                agent.__setstate__(state)
                continue
            attributes, slots = state if isinstance(state, tuple) else (state, {})
            vars(agent).update(attributes)
            for name, value in slots.items():
                setattr(agent, name, value)
        for agent in self.agents:
            store_conduct(agent)


def _is_plain(kind: type) -> bool:
    base = Party if issubclass(kind, Party) else object
    return all(getattr(kind, name, None) is getattr(base, name, None) for name in _OWN_WAYS)


def _read_state(agent: mesa.Agent) -> Any:
    state = agent.__getstate__()
    # if the copy began at this agent, the copy of its own dict is still incomplete
    return dict(state) if state is vars(agent) else state


class _Hide:
    """When this mark is copied, the agent that follows it is copied without attributes."""

    def __init__(self, agent: mesa.Agent) -> None:
        self._agent = agent

    def __reduce__(self) -> tuple[Any, ...]:
        vars(self._agent)["__reduce_ex__"] = self._reduce_blank
        return object, ()

    def _reduce_blank(self, protocol: int) -> Any:
        del vars(self._agent)["__reduce_ex__"]
        return self._agent.__reduce_ex__(protocol)[:2]


class _Reveal:
    """Undoes `_Hide` for an agent that the copy has met before, and has therefore passed over."""

    def __init__(self, agent: mesa.Agent) -> None:
        self._agent = agent

    def __reduce__(self) -> tuple[Any, ...]:
        vars(self._agent).pop("__reduce_ex__", None)
        return object, ()
