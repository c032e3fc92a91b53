"""Doubles: the hidden copies of all agents that act in a rehearsal, and the model that they see."""

from collections.abc import Iterable, Sequence
from contextlib import AbstractContextManager, suppress
from copy import copy, deepcopy
from functools import cached_property
from math import ceil
from typing import Any

import mesa

from ....core.debugging import interrupt_on_quit
from ...messages.keys import Keys
from ...messages.machine import Effect, Value
from ..acting import Mail, Said
from ..base import Party
from ..isolation import undo_side_effects
from ..machine import give_keys
from ..reserved_names import ReservedNames
from ..stage import Stage
from ..transcript import Line, list_lines
from .signatures import Impostor

__all__ = ["Doubles"]


class Doubles:
    """Doubles of the agents of a stage, with other inputs. `pace` is the length of a step in rounds of the network."""

    def __init__(self, real: Stage[Any], inputs: Sequence[Value], pace: float) -> None:
        self._real, self._inputs, self._pace = real, inputs, pace
        self._stage = stage = copy(real)
        stage.model = stage._shown = _ShownModel(real.model, stage)  # type: ignore[misc]  # in a copy
        stage.names = ReservedNames((), (), warns=False)
        stage.liars = {}
        stage.followers = {
            node: self._create_double(node, node, real.model.create_keys(node)) for node in real.followers
        }
        self.agents = stage.followers

    def create_impostor(self, node: Impostor) -> Party:
        """Return an agent with the node and the keys of one party, and with the class and the input of another."""
        keys = self._real.model.create_keys(int(node))
        fellows = [owner for owner in keys.owners if owner != int(node)]
        return self._create_double(node, node.place, Keys((node, *fellows), keys.secret))

    def _create_double(self, node: int, place: int, keys: Keys) -> Party:
        agent = self._stage.create_agent(self._real.followers[place]._part_of_accord, node)
        vars(agent).update(_opinion_of_accord=self._inputs[place], decision=None)
        give_keys(agent, keys)
        return agent

    def isolate_steps(self) -> AbstractContextManager[None]:
        """Return the block in which the doubles can make steps unnoticed."""
        return undo_side_effects(self._real.classes, vars(self._real.model).values())

    def play_step(self, agent: Party, step: int, inbox: Sequence[Mail]) -> list[Line]:
        """Return the messages of a double's step. An error only ends this step, because no real run need have it."""
        stage, model = self._stage, self._stage.model
        model.steps = model.clock = model.time = ceil(round(step * self._pace, 9))
        vars(agent)["inbox"] = tuple(inbox)
        effects: list[Effect] = []
        stage.effects = effects
        with suppress(Exception), interrupt_on_quit():
            if step:
                stage.call(agent, type(agent).step)
            else:
                stage.initialise_agent(agent)
        return list_lines(effects)


class _ShownModel:
    """The model as the doubles see it. It has its own parties, clock and random numbers, and keeps what they assign."""

    def __init__(self, real_model: Any, stage: Stage[Any]) -> None:
        self._real_model = real_model
        self.stage = stage

    def __getattr__(self, name: str) -> Any:
        return getattr(object.__getattribute__(self, "_real_model"), name)

    @cached_property
    def random(self) -> Any:
        return deepcopy(self._real_model.random)

    @cached_property
    def rng(self) -> Any:
        return deepcopy(self._real_model.rng)

    @property
    def agents(self) -> Any:
        return mesa.agent.AgentSet(self.stage.followers.values(), random=self.random)

    def register_agent(self, agent: mesa.Agent) -> None:
        """Ignore an agent that a double creates."""

    def party(self, node: int) -> Party:
        return self.stage.followers[node.place if isinstance(node, Impostor) else node]

    def parties_at(self, nodes: Iterable[int]) -> list[Party]:
        return [self.party(node) for node in nodes]

    def neighbours(self, node: int) -> Sequence[int]:
        neighbours: Sequence[int] = self._real_model.neighbours(_find_links(node))
        return neighbours

    def audience(self, node: int) -> list[int]:
        audience: list[int] = self._real_model.audience(_find_links(node))
        return audience

    def build_messages(self, node: int, value: Value, topic: str, data: Any) -> Sequence[Said]:
        return (Said(value, topic, data),)


def _find_links(node: int) -> int:
    """Return the node whose links an agent uses."""
    return node.links if isinstance(node, Impostor) else node
