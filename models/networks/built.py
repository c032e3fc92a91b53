"""Caches for networks and other parts of a scenario that several runs have in common."""

import pickle
from functools import lru_cache
from json import JSONEncoder
from math import inf
from typing import Any

import numpy as np

from ...core.by_party import walk_named_parts
from ...core.calls import identify_call
from ...core.errors import InputError
from ...core.parameters import get_public_name, has_own_code, is_of_accord
from ..seeds import seed_global_numbers
from .bounded_cache import BoundedCache
from .network import Network

__all__ = [
    "Same",
    "build",
    "build_or_reuse_network",
    "build_undirected_network",
    "check_enough_honest_parties",
    "count_nodes_and_edges",
    "estimate_network_bytes",
]

_random_parts = BoundedCache(capacity=250_000_000)  # the sizes are estimates, and must stay within 300 MB
_MAX_UTILITIES = 2_500  # of a bargain in the cache
_MAX_ARCS = 20_000_000  # of a network in the cache

# The estimates include what runs later store with a part, such as sorted utilities and the Pareto frontier.
_BYTES_PER_PART = 10_000
_BYTES_PER_UTILITY = 60
_BYTES_PER_NODE_OR_ARC = 50

_written = JSONEncoder().encode  # `json.dumps` creates an encoder at each call


class Same:
    """A part of a scenario, as a key of a cache.

    The canonical form of a part identifies its runs in a folder: it has all parameters, and the checksums of files. A
    cache needs a stricter key, because it returns the same object for equal keys. The key therefore also has the class
    of the part, and all details of the networks, matrices and bargains in it. This also applies to its inner parts.

    If the part has code of the user, the key is valid only during the present call; see `accord.core.calls`.
    """

    def __init__(self, part: Any) -> None:
        self.part = part
        self._key = (
            _written(part.canonical()),
            identify_call() if has_own_code(part) else "",
            _details(part),
            *(_details(inner) for _, inner in walk_named_parts(part)),
        )

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Same) and self._key == other._key

    def __hash__(self) -> int:
        return hash(self._key)


def _details(part: Any) -> tuple[Any, ...]:
    """Return what the canonical form of a part leaves out, without regard to its inner parts."""
    details: list[Any] = [type(part)]  # two classes can have the same name, for example in a notebook
    for field in type(part).__pydantic_fields__:
        value = part.__dict__[field]
        if type(value) in (str, bool):
            # `Given` has only the resulting links in its canonical form, but an option such as `undirected` adds a note
            details.append(value)
        elif field == "function":  # the key keeps the part alive, so no other function gets this id
            details.append((id(value), identify_call()))
        elif isinstance(value, Network):
            details.append(value.fingerprint)
        elif hasattr(type(value), "digest"):  # a bargain or a matrix, whose digest leaves these out
            details.append(repr([getattr(value, name, None) for name in ("name", "notes", "labels")]))
    return tuple(details)


def build(part: Any, rng: np.random.Generator, *, changing: bool = False) -> Any:
    """Build a part of a scenario, such as a topology or a domain, or return it from a cache.

    A part that is not random is built once. A random part is drawn with `rng`, unless the same part was drawn from the
    same state of a generator before. This occurs in sweeps, because a replicate uses the same random numbers at every
    point. Only small bargains and networks with constant links are cached in this way, and each caller gets its own
    copy of such a network. A part of the user is built anew in each call.

    Raises
    ------
    InputError
        If the links of a network have delays or change during a run, and `changing` is false. Most models cannot use
        such networks.
    """
    given = vars(part).get("bargain")
    if getattr(given, "entries", inf) <= _MAX_UTILITIES and is_of_accord(type(part)):
        return given  # a small bargain from Python is ready, and its key would take a tenth of a run
    built = _draw_part(part, rng) if part.is_random else _build_fixed_part(Same(part))
    is_dynamic = isinstance(built, Network) and (built.delays is not None or built.changes is not None)
    if is_dynamic and not changing:
        fix = f'network="{part.of}"' if hasattr(part, "of") else "a network with constant links"
        if get_public_name(type(part)) == "failing":
            fix += f', with channel="loss(p={part.p})" if the model has a channel; otherwise no link can fail'
        raise InputError(
            f"network={part}: links with delays and changing links work only in averaging and vectors",
            f"use {fix}",
        )
    return built


def build_undirected_network(topology: Any, rng: np.random.Generator) -> Network:
    """Build the network of a model in which links have no direction. Each arc of a directed network becomes an edge."""
    network: Network = build(topology, rng)
    return network.undirected()


def count_nodes_and_edges(topology: Any) -> tuple[float, float]:
    """Return the numbers of nodes and edges; zeros for no network, and for a random one that does not state them.

    A network that is not random and does not state its size, such as a file, is built.
    """
    if topology is None:
        return 0, 0
    size: tuple[float, float] | None = topology.size
    if size is not None:
        return size
    if topology.is_random:
        return count_nodes_and_edges(getattr(topology, "of", None))
    network: Network = _build_fixed_part(Same(topology))
    return network.n, network.m


@lru_cache(maxsize=32)
def _build_fixed_part(fixed: Same) -> Any:
    """Build a part that is the same in all runs.

    Raises
    ------
    InputError
        If a part of the user depends on random numbers, because all runs would share one draw.
    """
    rng = np.random.default_rng(0)
    if not has_own_code(fixed.part):
        return _build_uncached_part(fixed.part, rng)

    first_state = rng.bit_generator.state
    with seed_global_numbers(fixed.part, first_state) as numbers:
        built = fixed.part.build(rng)
        has_drawn = numbers.used
    parts = [fixed.part, *(inner for _, inner in walk_named_parts(fixed.part))]
    has_seed = any(vars(part).get("seed") is not None for part in parts)  # the user has asked for one draw
    if (has_drawn or rng.bit_generator.state != first_state) and not has_seed:
        raise InputError(
            f"{fixed.part}: build draws random numbers, but is_random is false, so all runs would share one draw",
            "add is_random: ClassVar[bool] = True to the class, or draw from a generator with a seed of its own",
        )
    return built


def _build_uncached_part(part: Any, rng: np.random.Generator) -> Any:
    """Build a part of a scenario.

    A part of the user can also draw global random numbers. They depend only on the state of `rng`, as the result must.
    """
    with seed_global_numbers(part, rng.bit_generator.state):
        return part.build(rng)


def _draw_part(part: Any, rng: np.random.Generator) -> Any:
    """Draw a random part, or return it from the cache. In both cases, the generator has the same state afterwards."""
    key = Same(part), str(rng.bit_generator.state)
    known = _random_parts.get(key)
    if known is not None:
        kept, rng.bit_generator.state = known
        return pickle.loads(kept) if isinstance(kept, bytes) else kept

    built = _build_uncached_part(part, rng)
    if getattr(built, "entries", inf) <= _MAX_UTILITIES:
        size = _BYTES_PER_PART + _BYTES_PER_UTILITY * built.entries
        _random_parts.add(key, (built, rng.bit_generator.state), size)
    elif isinstance(built, Network) and not has_own_code(part):
        pickled = _pickle_network(built)
        if pickled is not None:
            _random_parts.add(key, (pickled, rng.bit_generator.state), _BYTES_PER_PART + len(pickled))
    return built


def _pickle_network(network: Network) -> bytes | None:
    """Return a network as bytes, from which each run makes its own copy; None if it does not suit the cache."""
    if network.changes is not None or len(network.indices) > _MAX_ARCS:
        return None
    try:
        return pickle.dumps(network)
    except Exception:  # attributes can be objects that pickle refuses
        return None


def build_or_reuse_network(topology: Any, rng: np.random.Generator) -> Network:
    """Build a network as `build` does, but return the same object to all runs of a replicate, instead of copies.

    The caller must neither change the network, nor use the generator again, whose state depends on the cache.
    """
    if not topology.is_random or has_own_code(topology):
        unshared: Network = build(topology, rng)
        return unshared

    key = "network", Same(topology), str(rng.bit_generator.state)
    network: Network | None = _random_parts.get(key)
    if network is None:
        network = build(topology, rng)
        _random_parts.add(key, network, estimate_network_bytes(network))
    return network


def estimate_network_bytes(network: Network) -> int:
    """Return the memory that a network takes in a cache, with what runs store beside it."""
    return _BYTES_PER_PART + _BYTES_PER_NODE_OR_ARC * (network.n + len(network.indices))


def check_enough_honest_parties(traitors: int, network: str, nodes: int, honest: int = 2) -> None:
    """Check that enough parties are honest.

    With fewer than `honest`, an InputError gives the maximum number of traitors, or asks for a larger network.
    """
    if nodes < 2 <= honest:
        raise InputError(f"{network} has one node, but agreement needs at least two", "use a larger network")
    if traitors > nodes - honest:
        needed = "agreement needs two honest parties" if honest == 2 else f"at least {honest} must be honest"
        size = f"{nodes} nodes and {needed}" if honest else f"only {nodes} nodes"
        raise InputError(
            f"traitors={traitors}, but {network} has {size}",
            f"use traitors <= {nodes - honest}",
            setting="traitors",
        )
