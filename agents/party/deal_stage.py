"""The stage of a market or a negotiation. Values are private there, so no agent can read the model in its turn."""

from collections.abc import Mapping
from math import nan
from typing import Any

from ...core.errors import InputError
from .base import Party
from .dealing import HOOKS
from .model_types import StageModel
from .parts import Agents
from .reserved_names import ReservedNames
from .stage import Stage

__all__ = ["DealStage"]


class PublicModel:
    """The `model` of an agent during its turn: the clock, the seed and the names of the parties."""

    def __init__(self, model: StageModel) -> None:
        self._model = model

    def __getattr__(self, name: str) -> Any:
        if name in ("steps", "clock", "seed", "label"):  # Mesa's `steps` lags if a run skips Mesa's `step`
            return getattr(self._model, "clock" if name == "steps" else name)
        if name.startswith("_"):  # `copy` and `pickle` look for such names
            raise AttributeError(name)
        asked = "its neighbours" if name in ("neighbours", "parties_at") else f"model.{name}"
        raise InputError(
            f"an agent cannot read {asked}, because the values of others are private",
            "use the arguments turn and deal, self.model.steps, self.random or a parameter of __init__",
        )


class DealStage[Model: StageModel = StageModel](Stage[Model]):
    """The acting agents of a run with deals, after their ``__init__``.

    `honest` has the trader or the tactic of each node. `move` is the hook that the model asks for moves. A `Traitor`
    with this hook is the follower of its node.
    """

    def __init__(self, model: Model, honest: Mapping[int, object], move: str) -> None:
        self._traitors = frozenset(model.traitors.tolist())
        names = ReservedNames((), HOOKS, warns=model.issues_warnings)
        super().__init__(model, None, len(self._traitors), names, PublicModel(model))
        self.lies.are_missing = False  # a traitor that finds no reason to cheat is a result
        movers = {node: liar for node, liar in self.liars.items() if liar.defines(move)}
        self.followers = {}
        for node, part in honest.items():
            if isinstance(part, Agents) and node not in movers:
                self.followers[node] = self.create_agent(part, node)
        self.followers.update(movers)

        self.everybody = [agent for node in range(model.network.n) for agent in self.at(node)]
        self.classes = [*dict.fromkeys([*self.classes, *map(type, self.everybody)])]
        for kind in self.classes:
            self.names.check_class(kind, None)
        for agent in self.everybody:
            agent.data = agent.data  # the network is hidden in its turn
            self.initialise_agent(agent)

    def build_initial_attributes(self, part: Agents, node: int) -> dict[str, Any]:
        return super().build_initial_attributes(part, node) | {
            "is_traitor": node in self._traitors,
            "_opinion_of_accord": nan,
        }

    def at(self, node: int) -> list[Party]:
        """Return the agents of a node. A traitor can also have one of the honest class."""
        follower, liar = self.followers.get(node), self.liars.get(node)
        return [agent for agent in (follower, None if liar is follower else liar) if agent is not None]
