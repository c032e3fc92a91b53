"""Signs that servers were still active in a silent round, although their class declares that it `settles`.

The signs are drawn random numbers and changed numeric attributes. Other kinds of waiting, such as for a value of
`model.steps`, go unnoticed.
"""

import random
from collections.abc import Callable, Mapping
from functools import lru_cache
from numbers import Number

import numpy as np

from ....agents.party.base import Party
from ....agents.party.model_types import NetworkModel

__all__ = ["ActivityWatch"]


class ActivityWatch:
    """A comparison of the servers' numbers and random generators before and after one round.

    Parameters
    ----------
    model
        The model whose generators the servers share.
    servers
        The servers to watch, by node.
    can_round_be_last
        Whether the run can still end with this round. The first new message rules this out, so most rounds need the
        states of only a few servers.
    """

    def __init__(
        self, model: NetworkModel, servers: Mapping[int, Party], can_round_be_last: Callable[[], bool]
    ) -> None:
        self._model = model
        self._servers = servers
        self._can_round_be_last = can_round_be_last
        self._shared_states = _read_shared_generators(model)
        self._states: dict[int, dict[str, object]] = {}

    def note_state(self, node: int) -> bool:
        """Note the state of a server before its turn, and return whether the watch is still needed."""
        if not self._can_round_be_last():
            return False
        if node in self._servers:
            self._states[node] = _read_server_state(self._servers[node])
        return True

    def has_seen_activity(self) -> bool:
        """Return whether a server has drawn a random number or changed a numeric attribute."""
        if _read_shared_generators(self._model) != self._shared_states:
            return True
        return any(_read_server_state(self._servers[node]) != state for node, state in self._states.items())


def _read_shared_generators(model: NetworkModel) -> tuple[object, ...]:
    """Return the states of the model's generators and of the global ones."""
    _, keys, *position = np.random.get_state()  # noqa: NPY002
    global_states = random.getstate(), np.asarray(keys).tobytes(), position
    return model.random.getstate(), model.rng.bit_generator.state, global_states


def _read_server_state(server: Party) -> dict[str, object]:
    """Return the numbers and the states of the generators among a server's attributes, in a comparable form."""
    state: dict[str, object] = {}
    for name, value in vars(server).items():
        kind: type = type(value)
        if not _is_type_watched(kind):
            continue
        if isinstance(value, (int, float, Number, np.bool_)):
            state[name] = value if value == value else "NaN"
        elif isinstance(value, np.ndarray):
            state[name] = value.tobytes()
        elif kind is random.Random:
            state[name] = value.getstate()
        elif isinstance(value, np.random.Generator):
            state[name] = repr(value.bit_generator.state)

    if getattr(server, "converges", False):  # an opinion that has converged still moves a little
        state.pop("_opinion_of_accord", None)
    return state


@lru_cache(maxsize=256)
def _is_type_watched(kind: type) -> bool:
    return issubclass(kind, (Number, np.bool_, np.ndarray, random.Random, np.random.Generator))
