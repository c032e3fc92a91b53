"""Setup: the network, the weights, the traitors and the initial opinions of a run."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

import numpy as np

from ...core.array_types import Indices, Values
from ...core.parameters import has_own_code
from ..networks.built import Same, build, check_enough_honest_parties
from ..networks.network import Network
from ..networks.routes import is_complete
from ..networks.schemes import Scheme
from ..networks.topologies import Topology
from ..placements import Placement
from ..placements._weak_spots import draw_with_weak_spots
from ..seeds import UNUSED, Purpose, Seed, seed_global_numbers
from .equal_weights import Weights, weights_of
lazy from .scenario import AveragingScenario

__all__ = [
    "Setting",
    "build_fixed_network_and_weights",
    "change_links",
    "draw_initial_settings",
    "draw_network_and_weights",
]


@dataclass(frozen=True, eq=False)
class Setting:
    """The initial state of one run.

    Parameters
    ----------
    network
        The network. Each party hears the opinions of its in-neighbours.
    matrix : (n, n)
        The matrix of the weight scheme for this network. Each row sums to one.
    opinions : (n,)
        The initial opinions.
    traitors : (k,)
        The traitors' node ids.
    luck
        The generator of random numbers for the traitors.
    chance
        The generator of random numbers for the rule. Only random rules need it.
    links, scheme
        The generator of random numbers for changes of links, and the scheme that computes their weights. Only networks
        whose links change need them.
    """

    network: Network
    matrix: Weights
    opinions: Values
    traitors: Indices
    luck: np.random.Generator
    chance: np.random.Generator | None = None
    links: np.random.Generator | None = None
    scheme: Scheme | None = None

    @property
    def links_of_honest(self) -> int:
        """Number of links with at least one honest end. Each direction counts separately."""
        network = self.network
        if len(self.traitors) < 2:
            return int(network.indptr[-1])
        if is_complete(network):
            return int(network.indptr[-1]) - len(self.traitors) * (len(self.traitors) - 1)

        is_traitor = np.zeros(network.n, dtype=bool)
        is_traitor[self.traitors] = True
        return int(np.count_nonzero(~(is_traitor[network.rows] & is_traitor[network.indices])))


def draw_initial_settings(
    scenario: AveragingScenario, seed: Seed, weighted: tuple[Network, Weights] | None = None
) -> list[Setting]:
    """Return the initial state of a run, once for each candidate placement of the traitors.

    `weighted` has the network of the run and its weight matrix, if these are already known.
    """

    def open_stream(purpose: Purpose, is_used: object) -> np.random.Generator:
        return seed.stream(purpose) if is_used else UNUSED

    network, matrix = weighted or draw_network_and_weights(scenario, seed)
    if scenario.network.is_random:
        check_enough_honest_parties(scenario.traitors, network.name, network.n)
    scenario.rule.check(network.n)

    opinions = scenario.initial.opinions(network, seed.stream(Purpose.INITIAL))

    def draw_nodes(placement: Placement) -> Indices:
        rng = open_stream(Purpose.PLACEMENT, scenario.traitors)
        return placement.candidates(network, scenario.traitors, rng)

    candidates = draw_with_weak_spots(scenario, scenario.placement, draw_nodes)

    return [
        Setting(
            network,
            matrix,
            opinions,
            traitors,
            luck=open_stream(Purpose.CONDUCT, scenario.traitors and scenario.conduct.needs_luck),
            chance=open_stream(Purpose.RULE, scenario.rule.is_random()),
            links=open_stream(Purpose.LINKS, network.changes),
            scheme=scenario.weights,
        )
        for traitors in candidates
    ]


def draw_network_and_weights(scenario: AveragingScenario, seed: Seed) -> tuple[Network, Weights]:
    """Return the network of a run, and its weight matrix. A user's scheme is called in each run."""
    if not (scenario.network.is_random or has_own_code(scenario.weights)):
        return build_fixed_network_and_weights(scenario.topology, scenario.weights)
    network = build(scenario.topology, seed.stream(Purpose.NETWORK), changing=True)
    network = scenario.weights.suited(network)
    return network, scenario.weights.matrix(network)


def change_links(settings: Sequence[Setting], opinions: Values, *, joined: bool) -> list[Setting]:
    """Return the settings with the links and the weights of the next step. `opinions` has the shape (n, R).

    If the runs are `joined`, they are the coordinates of vectors, and all have the links of the first one.
    """
    changed = list(settings)
    for run, setting in enumerate(settings):
        if setting.network.changes is None or setting.links is None or setting.scheme is None:
            continue
        if run and joined:
            network, matrix = changed[0].network, changed[0].matrix
        else:
            network = setting.network.advanced(setting.links, opinions[:, run])
            matrix = setting.scheme.matrix(network)
        changed[run] = replace(setting, network=network, matrix=matrix)
    return changed


def build_fixed_network_and_weights(topology: Topology, scheme: Scheme) -> tuple[Network, Weights]:
    """Return a network that is not random, and its weight matrix. The result is cached."""
    return _build_weighted_network(Same(topology), Same(scheme))


@lru_cache(maxsize=8)
def _build_weighted_network(topology: Same, scheme: Same) -> tuple[Network, Weights]:
    """Return a network that is the same in every run, and its weight matrix. The result is cached."""
    network: Network = build(topology.part, np.random.default_rng(0), changing=True)
    with seed_global_numbers(scheme.part):
        network = scheme.part.suited(network)
        return network, weights_of(network, scheme.part)
