"""One rehearsal: copies of all agents run without faults, and all have the same input."""

from collections.abc import Collection, Iterable, Sequence
from contextlib import AbstractContextManager, suppress
from copy import copy, deepcopy
from functools import cached_property
from math import ceil
from typing import Any, NamedTuple

import mesa

from ....core.debugging import interrupt_on_quit
from ...messages.keys import Keys
from ...messages.machine import Effect, Send, Value
from ..acting import Mail, Said
from ..base import Party
from ..machine import give_keys
from ..reserved_names import ReservedNames
from ..stage import Stage
from .isolation import undo_side_effects
from .signatures import Impostor, list_pieces

__all__ = ["Line", "Rehearsal", "Variant"]


class Line(NamedTuple):
    """A message that an agent sends in a step. Step 0 is its ``__init__``."""

    step: int
    to: tuple[int, ...]
    message: Said


class Variant(NamedTuple):
    """How a rehearsal is drawn out, because a real run with conflicts and losses takes longer.

    Parameters
    ----------
    forgets
        Whether the agents forget their decisions, so that they go on to further rounds.
    lag
        The number of first steps in which no message arrives yet.
    """

    forgets: bool = False
    lag: int = 0


class Rehearsal:
    """The messages of all parties in the first `steps` steps, if each has the input `value`.

    `pace` is the length of a step in rounds of the network.
    """

    def __init__(self, stage: Stage[Any], value: Value, variant: Variant, steps: int, pace: float) -> None:
        self.steps = steps
        self._stage, self._value, self._variant, self._pace = stage, value, variant, pace
        self.lines: list[list[Line]] = [[] for _ in range(stage.size)]
        self._inboxes: list[list[list[Mail]]] = [[[] for _ in range(steps + 1)] for _ in range(stage.size)]
        self._impersonations: dict[tuple[int, int], list[Line]] = {}
        self._secrets: dict[tuple[int, ...], set[Any]] = {}

        with self._isolate_copies():
            model = _RehearsedModel(stage, value, pace)
            for step in range(steps + 1):
                for node in range(stage.size):
                    lines = self._play_step(model, node, step)
                    self.lines[node] += lines
                    self._deliver_lines(node, lines)

    def impersonate_party(self, place: int, node: int) -> list[Line]:
        """Return what the party at `node` would send if it had the part and the inboxes of the party at `place`."""
        if (place, node) not in self._impersonations:
            with self._isolate_copies():
                model = _RehearsedModel(self._stage, self._value, self._pace)
                model.replace_agent_by_impostor(place, node)
                steps = [self._play_step(model, place, step) for step in range(self.steps + 1)]
            self._impersonations[place, node] = [line for lines in steps for line in lines]
        return self._impersonations[place, node]

    def find_secrets(self, coalition: tuple[int, ...]) -> Collection[Any]:
        """Return the pieces of data that the parties outside a coalition can make, but none of its members."""
        if coalition not in self._secrets:
            nodes = range(self._stage.size)
            honest = [self._find_personal_pieces(node) for node in nodes if node not in coalition]
            secrets = set().union(*honest).difference(*map(self._find_personal_pieces, coalition))
            self._secrets[coalition] = secrets.difference(nodes)  # an address is no secret
        return self._secrets[coalition]

    def _find_personal_pieces(self, node: int) -> set[Any]:
        """Return the pieces of a party's data that another node would not send in its place."""
        pieces = _collect_pieces(self.lines[node])
        if not pieces:
            return pieces
        other = (node + 1) % self._stage.size
        return pieces - _collect_pieces(self.impersonate_party(node, other))

    def _isolate_copies(self) -> AbstractContextManager[None]:
        return undo_side_effects(self._stage.classes, self._stage.model)

    def _play_step(self, model: "_RehearsedModel", node: int, step: int) -> list[Line]:
        if self._variant.forgets:
            model.party(node).decision = None
        effects = model.call_agent(node, step, tuple(self._inboxes[node][step]))
        sends = [effect for effect in effects if isinstance(effect, Send)]
        return [Line(step, send.to, send.message) for send in sends if isinstance(send.message, Said)]

    def _deliver_lines(self, sender: int, lines: Iterable[Line]) -> None:
        for step, recipients, message in lines:
            arrival = max(step, self._variant.lag) + 1
            mail = Mail(sender, message.value, message.topic, message.data)
            for recipient in recipients if arrival <= self.steps else ():
                self._inboxes[recipient][arrival].append(mail)


def _collect_pieces(lines: Iterable[Line]) -> set[Any]:
    return {piece for line in lines for piece in list_pieces(line.message.data)}


class _RehearsedModel:
    """The model as the copies see it. It has its own parties, clock and random numbers, and keeps what they assign."""

    def __init__(self, real: Stage[Any], value: Value, pace: float) -> None:
        self._real_model = real.model
        self._value, self._pace = value, pace

        self.stage = stage = copy(real)
        stage.model = stage._shown = self
        stage.names = ReservedNames((), (), warns=False)
        stage.liars = {}
        stage.followers = {
            node: self._copy_agent(agent._part_of_accord, node) for node, agent in real.followers.items()
        }

    def __getattr__(self, name: str) -> Any:
        return getattr(object.__getattribute__(self, "_real_model"), name)

    def _copy_agent(self, part: Any, node: int, keys: Keys | None = None) -> Party:
        agent = self.stage._create_agent(part, node)
        vars(agent).update(_opinion_of_accord=self._value, decision=None, inbox=())
        give_keys(agent, keys or self._real_model.create_keys(node))
        return agent

    def replace_agent_by_impostor(self, place: int, node: int) -> None:
        """Let the party at `node` play the part of the agent at `place`."""
        keys = self._real_model.create_keys(node)
        fellows = [owner for owner in keys.owners if owner != node]
        keys = Keys((Impostor(node, place), *fellows), keys.secret)
        part = self.party(place)._part_of_accord
        self.stage.followers[place] = self._copy_agent(part, Impostor(node, place), keys)

    def call_agent(self, node: int, step: int, inbox: tuple[Mail, ...]) -> list[Effect]:
        """Return the effects of a copy's step. An error only ends this step, because no real run need have it."""
        stage, agent = self.stage, self.party(node)
        self.steps = self.clock = self.time = ceil(round(step * self._pace, 9))
        vars(agent)["inbox"] = inbox
        effects: list[Effect] = []
        stage.effects = effects
        with suppress(Exception), interrupt_on_quit():
            if step:
                stage.call(agent, type(agent).step)
            else:
                stage.initialise_agent(agent)
        return effects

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
        """Ignore an agent that a copy creates."""

    def party(self, node: int) -> Party:
        return self.stage.followers[_find_place(node)]

    def parties_at(self, nodes: Iterable[int]) -> list[Party]:
        return [self.party(node) for node in nodes]

    def neighbours(self, node: int) -> Sequence[int]:
        neighbours: Sequence[int] = self._real_model.neighbours(_find_place(node))
        return neighbours

    def audience(self, node: int) -> list[int]:
        audience: list[int] = self._real_model.audience(_find_place(node))
        return audience

    def build_messages(self, node: int, value: Value, topic: str, data: Any) -> Sequence[Said]:
        return (Said(value, topic, data),)


def _find_place(node: int) -> int:
    return node.place if isinstance(node, Impostor) else node
