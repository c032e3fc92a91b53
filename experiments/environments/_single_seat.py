"""The environment of one seat, with the interface of Gymnasium."""

from typing import Any

from gymnasium import Env
from gymnasium.envs.registration import EnvSpec
from pettingzoo import AECEnv

__all__ = ["SingleSeat"]


class SingleSeat(Env):  # type: ignore[misc]  # the types of Gymnasium are not read
    """The episodes of a PettingZoo environment with one agent. `call` has the arguments of `environment`."""

    model = property(lambda self: self._episodes.model, doc="The run of the current episode.")
    scenario = property(lambda self: self._episodes.scenario, doc="The settings, with the traitors' seats.")

    def __init__(self, episodes: Any, call: dict[str, Any]) -> None:
        self._episodes = episodes
        [self._agent] = episodes.possible_agents
        self.observation_space = episodes.observation_space(self._agent)
        self.action_space = episodes.action_space(self._agent)
        self.spec = EnvSpec(episodes.metadata["name"], "accord:environment", kwargs=call)

    def reset(self, *, seed: int | None = None, options: Any = None) -> tuple[Any, dict[str, Any]]:
        """Start an episode. Return the first observation and the info."""
        self._episodes.reset(seed, options)
        super().reset(seed=seed)
        return self._episodes.observe(self._agent), {}

    def step(self, action: Any) -> tuple[Any, ...]:
        """Make a move. Return the observation, the reward, the termination, the truncation and the info."""
        episodes = self._episodes
        if not isinstance(episodes, AECEnv):
            return tuple(by_agent[self._agent] for by_agent in episodes.step({self._agent: action}))
        episodes.step(action)
        observation, reward, ended, cut, info = episodes.last()
        if ended or cut:
            episodes.step(None)  # the agent leaves
        return observation, reward, ended, cut, dict(info)

    def render(self) -> None:
        """Draw nothing. ``env.model.plot()`` draws the episode."""
