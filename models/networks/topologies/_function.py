"""A random network that a function of the user draws."""

from collections.abc import Callable
from inspect import Parameter
from typing import Any, NamedTuple

import numpy as np
from pydantic import Field

from ....core.calls import cache_on_part, count_as_one_call
from ....core.errors import InputError
from ....core.parameters import OWN_NAME, list_changed_parameters
from ....core.signatures import read_signature
from ...seeds import GlobalNumbers
from ..network import Network
from ._base import Connected, RandomTopology, Seed

__all__ = ["FromFunction", "is_function"]

_EXAMPLES = 4  # number of graphs that are drawn to identify a function and to learn its size


class _Example(NamedTuple):
    nodes: int
    links: int
    digest: str
    attributes: tuple[str, ...] = ()


def is_function(choice: Any) -> bool:
    """Return whether the choice of a network is a function. Classes and the edges of a graph are callable, too."""
    return callable(choice) and not isinstance(choice, type) and not hasattr(choice, "__iter__")


class FromFunction(RandomTopology):
    """The graph that a function returns for a seed, which is different in each replicate."""

    function: Callable[..., Any] = Field(description="function of `seed` that returns a networkx graph")
    connected: Connected = "redraw"
    seed: Seed = None

    @property
    def size(self) -> tuple[float, float] | None:
        """Numbers of nodes and links of one example; None if the examples differ in their nodes."""
        first, *others = self._examples
        return (first.nodes, first.links) if all(other.nodes == first.nodes for other in others) else None

    @property
    def attribute_names(self) -> tuple[str, ...]:
        """The attributes of the nodes in one example."""
        return self._examples[0].attributes

    @property
    def room(self) -> None:
        """Unknown, because the function builds the graph."""
        return None

    @count_as_one_call
    def build(self, rng: np.random.Generator | None = None) -> Network:
        return super().build(rng)

    def draw(self, rng: np.random.Generator) -> Network:
        network = self._call_function(int(rng.integers(2**32)))
        # settings such as `traitor_share` rely on the size, except in the largest component
        if self.size and network.n != self.size[0] and not self.connected.startswith("giant"):
            raise InputError(
                f"network={self} usually has {self.size[0]} nodes, but one graph has {network.n}",
                "to allow different sizes, set network.connected=giant",
            )
        return network

    def _call_function(self, seed: int) -> Network:
        parameter = read_signature(self.function).parameters.get("seed")
        has_keyword = parameter is not None and parameter.kind != Parameter.POSITIONAL_ONLY
        advice = "give a function of seed, such as lambda seed: nx.gnp_random_graph(20, 0.3, seed=seed)"
        try:
            with GlobalNumbers(seed):  # a function that ignores its seed is then repeatable, too
                graph = self.function(seed=seed) if has_keyword else self.function(seed)
        except Exception as error:
            raise InputError(f"network={self} raised {type(error).__name__}: {error}", advice) from error

        if not hasattr(graph, "adj"):
            raise InputError(f"network={self} returned {graph!r:.40}, which is no networkx graph", advice)
        return Network.from_networkx(graph, name=self._function_name)

    @property
    def _function_name(self) -> str:
        function = getattr(self.function, "func", self.function)  # inside a `functools.partial`
        return str(getattr(function, "__name__", type(function).__name__)).strip("<>")

    @property
    def _examples(self) -> list[_Example]:
        return cache_on_part(self, "examples", self._draw_examples, has_user_code=True)

    def _draw_examples(self) -> list[_Example]:
        networks = map(self._call_function, range(_EXAMPLES))
        return [
            _Example(network.n, network.m, network.digest, (*(network.attributes or ()),))
            for network in networks
        ]

    def canonical(self) -> dict[str, Any]:
        """Return the digests of some graphs in the place of the function."""
        digests = [example.digest for example in self._examples]
        content = {"name": "function", "examples": digests, "connected": self.connected, "seed": self.seed}
        address = getattr(self.function, OWN_NAME, None)
        return content if address is None else {**content, "address": address}

    def __str__(self) -> str:
        address = getattr(self.function, OWN_NAME, None)
        if address is None:
            return f"function({self._function_name})"
        changed = sorted(list_changed_parameters(self) - {"function"})
        settings = ", ".join(f"{name}={getattr(self, name)}" for name in changed)
        return f"{address}({settings})" if settings else str(address)
