"""Shared networks: the batches of a sweep draw the network of a replicate, and compute its weights, only once."""

from collections.abc import Iterable, Iterator

from ...core.parameters import has_own_code
from ..networks.bounded_cache import BoundedCache
from ..networks.built import Same, estimate_network_bytes
from ..networks.network import Network
from ..seeds import Seed
from .equal_weights import Weights
from .setup import Setting, build_fixed_network_and_weights, draw_initial_settings, draw_network_and_weights
lazy from .scenario import AveragingScenario

__all__ = ["generate_settings_for_batch"]

_MAX_CACHED_BYTES = 100_000_000
_random_networks_and_weights = BoundedCache(_MAX_CACHED_BYTES)


def generate_settings_for_batch(
    scenario: AveragingScenario, seeds: Iterable[Seed]
) -> Iterator[list[Setting]]:
    """Yield the result of `draw_initial_settings` for each seed, but share the network and the weights of a replicate.

    Only a batch may get these settings, because a model shows its network and its matrix to the user.
    """
    if has_own_code(scenario):  # it could change a network
        return (draw_initial_settings(scenario, seed) for seed in seeds)
    if not scenario.network.is_random:
        weighted = build_fixed_network_and_weights(scenario.topology, scenario.weights)
        return (draw_initial_settings(scenario, seed, weighted) for seed in seeds)

    parts = Same(scenario.topology), Same(scenario.weights)
    return (
        draw_initial_settings(scenario, seed, _draw_or_reuse_weights(scenario, parts, seed)) for seed in seeds
    )


def _draw_or_reuse_weights(
    scenario: AveragingScenario, parts: tuple[Same, Same], seed: Seed
) -> tuple[Network, Weights]:
    key = parts, seed.number, seed.replicate
    weighted: tuple[Network, Weights] | None = _random_networks_and_weights.get(key)
    if weighted is None:
        weighted = draw_network_and_weights(scenario, seed)
        size = estimate_network_bytes(weighted[0])
        if size <= _MAX_CACHED_BYTES:
            _random_networks_and_weights.add(key, weighted, size)
    return weighted
