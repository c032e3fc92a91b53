"""A random network that a function of the user draws."""

from collections.abc import Callable
from functools import cached_property
from inspect import Parameter
from typing import Any

import numpy as np
from pydantic import Field

from ....core.errors import InputError
from ....core.signatures import read_signature
from ...seeds import GlobalNumbers
from ..network import Network
from ._base import Connected, RandomTopology, Seed

__all__ = ["FromFunction", "is_function"]


def is_function(choice: Any) -> bool:
    """Return whether the choice of a network is a function. Classes and the edges of a graph are callable, too."""
    return callable(choice) and not isinstance(choice, type) and not hasattr(choice, "__iter__")


class FromFunction(RandomTopology):
    """The graph that a function returns for a seed, which is different in each replicate."""

    function: Callable[..., Any] = Field(description="function of `seed` that returns a networkx graph")
    connected: Connected = "redraw"
    seed: Seed = None

    def draw(self, rng: np.random.Generator) -> Network:
        seed = int(rng.integers(2**32))
        parameter = read_signature(self.function).parameters.get("seed")
        has_keyword = parameter is not None and parameter.kind != Parameter.POSITIONAL_ONLY
        advice = "give a function of seed, such as lambda seed: nx.gnp_random_graph(20, 0.3, seed=seed)"
        try:
            with GlobalNumbers(seed):  # a function that ignores its seed is then repeatable, too
                graph = self.function(seed=seed) if has_keyword else self.function(seed)
        except Exception as error:
            raise InputError(f"network={self} raised {type(error).__name__}: {error}; {advice}") from error

        if not hasattr(graph, "adj"):
            raise InputError(f"network={self} returned {graph!r:.40}, which is no networkx graph; {advice}")
        return Network.from_networkx(graph, name=self._function_name)

    @property
    def _function_name(self) -> str:
        function = getattr(self.function, "func", self.function)  # inside a `functools.partial`
        return str(getattr(function, "__name__", type(function).__name__)).strip("<>")

    @cached_property
    def _example(self) -> str:
        """The digest of one draw."""
        return self.draw(np.random.default_rng(0)).digest

    def canonical(self) -> dict[str, Any]:
        """Return the digest of one draw in the place of the function."""
        return {"name": "function", "example": self._example, "connected": self.connected, "seed": self.seed}

    def __str__(self) -> str:
        return f"function({self._function_name})"
