"""The base class of topologies, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from dataclasses import replace
from math import isqrt
from typing import TYPE_CHECKING, Annotated, Any, ClassVar, Literal, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ....core.notes import Note
from ....core.parameters import Parameters
from ..built import build
from ..network import Network
from ..room import require_room
from ._sizing import MOST_NODES, resize_topology, with_nodes

__all__ = [
    "Connected",
    "Directed",
    "Held",
    "RandomTopology",
    "Reverse",
    "Seed",
    "Topology",
    "Undirected",
    "find_innermost_topology",
    "held_connected",
    "rectangles",
]


REDRAWS = 100
"""Maximum number of draws in the search for a connected network."""

_HOPELESS = 20  # if a draw has more components than this, a connected draw is very unlikely

Seed = Annotated[
    int | None,
    Field(
        ge=0,
        title="Seed of the network",
        description="seed of the random network, which is then the same in all replicates; none: each replicate has "
        "a new network",
    ),
]
Connected = Annotated[
    Literal["redraw", "giant", "any", "strong", "giant-strong"],
    Field(
        title="Treatment of disconnected networks",
        description=f"what to do if the random network is not connected: draw up to {REDRAWS} networks until one is "
        "connected (redraw), use the largest component (giant), or accept the network (any); directions are ignored, "
        "except with strong (draw until a network is strongly connected) and giant-strong (use the largest strong "
        "component)",
    ),
]
Directed = Annotated[
    bool,
    Field(
        title="Directed links", description="whether links have directions; the arc u→v means that v hears u"
    ),
]
Held = Annotated[
    Literal["required", "giant", "any", "strong", "giant-strong"],
    Field(
        title="Treatment of disconnected networks",
        description="what to do if the network is not connected: raise an error (required), use the largest "
        "component (giant), or accept the network (any); directions are ignored, except with strong (raise an error "
        "unless the network is strongly connected) and giant-strong (use the largest strong component)",
    ),
]
Reverse = Annotated[
    bool,
    Field(
        title="Reversed links",
        description="whether to turn all arcs around; use this for lists of followers, in which the source of an arc "
        "hears its target",
    ),
]
Undirected = Annotated[
    Literal["either", "both"] | None,
    Field(
        title="Rule for dropping directions",
        description="whether to drop directions: two nodes get an edge if one of them hears the other (either), or "
        "only if they hear each other (both); none: keep directions",
    ),
]


class Topology(Parameters, ABC):
    """Base of all topologies.

    A topology without a parameter `n` still accepts it, and converts it to its own parameters:

    >>> from accord.models.networks.topologies import topologies
    >>> topologies.choose("grid(n=12)"), topologies.choose("failing(of=hypercube, n=8)")
    (<grid(rows=3, columns=4)>, <failing(of=hypercube(d=3))>)
    """

    possible_sizes: ClassVar[str] = "its parameters determine its size"
    """The rule for the number of nodes. The error for an impossible `n` states it."""

    if not TYPE_CHECKING:

        def __init__(self, /, *values: Any, **parameters: Any) -> None:
            if "connected" in parameters and self._forwards_connected():
                connected = parameters.pop("connected")
                wrapper = type(self)(*values, **parameters).but(connected=connected)
                values, parameters = (), wrapper.collect_given_parameters()
            if "n" in parameters and self._converts_n():
                nodes = parameters.pop("n")
                resized = with_nodes(type(self)(*values, **parameters), nodes)
                values, parameters = (), resized.collect_given_parameters()
            super().__init__(*values, **parameters)

    @classmethod
    def _converts_n(cls) -> bool:
        return "n" not in cls.model_fields and cls.model_config.get("extra") == "forbid"

    @classmethod
    def _forwards_connected(cls) -> bool:
        """Return whether `connected` concerns the inner network, so that `network.connected` works for a wrapper."""
        inner = cls.model_fields.get("of")
        return inner is not None and inner.annotation is Topology and "connected" not in cls.model_fields

    def but(self, **changes: Any) -> Any:
        """Return a copy with some parameters changed, which can include `n`. The copy is validated."""
        if "connected" in changes and self._forwards_connected():
            connected = changes.pop("connected")
            wrapper = self.but(**changes)
            return wrapper.but(of=wrapper.of.but(connected=connected))
        if "n" in changes and self._converts_n():
            nodes = changes.pop("n")
            return with_nodes(super().but(**changes), nodes)
        return super().but(**changes)

    @property
    def size_parameters(self) -> tuple[str, ...]:
        """The parameters that determine the number of nodes; empty if this number is fixed."""
        fields = type(self).model_fields
        if "n" in fields or self.size is None:
            return ("n",) if "n" in fields else ()
        return tuple(name for name in next(self.ways_to(int(self.size[0])), {}) if name in fields)

    @property
    def has_default_size(self) -> bool:
        """Whether the number of nodes can be chosen, but the user has not chosen it."""
        source = find_innermost_topology(self)
        return bool(source.size_parameters) and source.model_fields_set.isdisjoint(source.size_parameters)

    @property
    def is_degenerate(self) -> bool:
        """Whether the network has lost its typical shape, like a grid with one row. `n` does not lead to this."""
        return False

    @property
    def is_random(self) -> bool:
        """True if `build` uses the generator `rng`. Each replicate then has a different network."""
        return False

    @property
    def size(self) -> tuple[float, float] | None:
        """Numbers of nodes and edges, approximate for some topologies; None if they are unknown before `build`."""
        return None

    @property
    def room(self) -> tuple[float, float] | None:
        """Numbers of nodes and edges that `build` stores, by default all of them."""
        return self.size

    def list_notes_on_inputs(self, describe_use: Callable[[Network], list[str]] | None = None) -> list[str]:
        """Return a line for each file, table or graph of the user that has notes, also in other topologies.

        `describe_use` returns phrases that say what the model does with such a network.
        """
        fields = self.__dict__
        if not self.is_random and ("path" in fields or "network" in fields):
            built: Network = build(self, np.random.default_rng(0), changing=True)
            uses = describe_use(built) if describe_use else []
            if not (built.notes or uses):
                return []
            text = ", ".join([f"notes on {built.summary}", *uses])
            return [Note(text, input_summary=built.summary, extends_summary=bool(uses))]
        parts = (part for value in fields.values() for part in (value if type(value) is tuple else [value]))
        return [
            note
            for part in parts
            if Topology in type(part).__mro__
            for note in part.list_notes_on_inputs(describe_use)
        ]

    def sized(self, nodes: int) -> Topology | None:
        """Return this topology with a number of nodes; None if this would change a parameter that the user gave.

        A random topology that shrinks keeps the mean number of neighbours of its default, so that it stays connected.

        >>> from accord.models.networks.topologies import topologies
        >>> [topologies.choose(text).sized(12) for text in ("grid", "grid(rows=2)", "ring(n=20)", "karate")]
        [<grid(rows=3, columns=4)>, <grid(rows=2, columns=6)>, None, None]
        """
        if not 2 <= nodes <= MOST_NODES:
            return None
        if isinstance(inner := self.__dict__.get("of"), Topology):
            sized = inner.sized(nodes)
            return self if sized is inner else sized and self.but(of=sized)
        if self.size is None or str(self.__dict__.get("connected")).startswith("giant"):
            return None  # the number of nodes is known only after a draw
        if self.size[0] == nodes:
            return self
        return next(resize_topology(self, nodes), None)

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        """Yield parameters that may lead to a number of nodes, the most natural ones first. `sized` tries them."""
        yield {"n": nodes}

    @abstractmethod
    def build(self, rng: np.random.Generator | None = None) -> Network:
        """Return the network. If `is_random` is true, `rng` is used to draw it; None means a new generator."""

    @model_validator(mode="after")
    def _has_room(self) -> Self:
        try:
            if self.room is not None:
                require_room(self, *self.room)
        except OverflowError:
            raise InputError(f"{self!s:.40}...: the network is too large", "use a smaller one") from None
        return self


class RandomTopology(Topology):
    """A topology with random networks. Without a `seed`, each replicate has a new network.

    The same state of the generator gives the same network. Subclasses have the field `seed`. They also have the field
    `connected` if a draw can be disconnected.
    """

    if TYPE_CHECKING:  # subclasses declare this field after their own parameters
        seed: Seed = None

    @property
    def is_random(self) -> bool:
        """True if the topology has no `seed`."""
        return self.seed is None

    @property
    def way_out(self) -> str:
        """The fix that the error message suggests if no draw was connected."""
        return "choose a denser network"

    def denser(self, probability: float, nodes: int) -> float:
        """Return the probability of links with which fewer nodes have as many neighbours as now."""
        assert self.size is not None
        return min(1.0, max(probability, round(probability * self.size[0] / nodes, 2)))

    @abstractmethod
    def draw(self, rng: np.random.Generator) -> Network:
        """Return one random network, connected or not."""

    def build(self, rng: np.random.Generator | None = None) -> Network:
        """Return a random network that satisfies the parameter `connected`.

        Raises
        ------
        InputError
            If none of 100 draws was connected, or a draw had so many components that further draws are hopeless.
        """
        rng = np.random.default_rng(self.seed) if self.seed is not None else np.random.default_rng(rng)
        connected = getattr(self, "connected", "any")
        network = self.draw(rng)
        strong = connected in ("strong", "giant-strong")
        if connected in ("giant", "giant-strong"):
            return network.giant_component(strong=strong)
        tries = 1
        while connected != "any" and not (network.is_strongly_connected if strong else network.is_connected):
            components = np.bincount(network.strong_components if strong else network.components)
            if tries == REDRAWS or len(components) > _HOPELESS:
                kind, giant = ("strongly ", "giant-strong") if strong else ("", "giant")
                raise InputError(
                    f"{self}: no {kind}connected network in {tries} draw{'s'[: tries > 1]} (the last one has "
                    f"{len(components)} components, and the largest component has {components.max()} nodes); "
                    f"{self.way_out}, or use network.connected='{giant}' or network.connected='any'"
                )
            network = self.draw(rng)
            tries += 1
        return network


def find_innermost_topology(topology: Topology) -> Topology:
    """Return the topology from which the nodes come, such as the file in ``failing(of=links.csv)``."""
    inner = getattr(topology, "of", None)
    return find_innermost_topology(inner) if isinstance(inner, Topology) else topology


def rectangles(nodes: int) -> Iterator[dict[str, Any]]:
    """Yield the rows and columns of all rectangles with a number of nodes, the most even one first."""
    for rows in range(isqrt(nodes), 0, -1):
        if nodes % rows == 0:
            yield {"rows": rows, "columns": nodes // rows}
            yield {"rows": nodes // rows, "columns": rows}


def held_connected(
    network: Network, connected: Held, *, reverse: bool = False, undirected: Undirected = None
) -> Network:
    """Return a user's network with the directions and the component that the user chose.

    Raises InputError if `connected` is "required" and the network is not connected, or if it is "strong" and the
    network is not strongly connected.
    """
    if reverse:
        network = network.reversed
    if undirected is not None:
        network = network.undirected(undirected)
    if connected in ("required", "strong"):
        return network.require_connected(strong=connected == "strong")
    strong = connected == "giant-strong"
    if connected != "any" and not (network.is_strongly_connected if strong else network.is_connected):
        # The labels show the user which nodes remain.
        return replace(network, labels=tuple(network.node_labels)).giant_component(strong=strong)
    return network
