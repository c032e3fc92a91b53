"""Lost diagonals: versions up to 0.12.0 dropped the diagonal of a symmetric matrix, which has the self-weights."""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np

from ...agents.opinions.rules import Contact
from ...models.networks.laplacian import drop_own_weights, own_weights
from ...models.networks.schemes import Scheme
from ...models.networks.schemes.trust import Trust
from ...models.networks.schemes.uniform import Uniform
from ...models.networks.topologies import Topology, find_innermost_topology
from ...models.networks.topologies.file import File
from ...models.networks.topologies.given import Given
from ...models.opinions.scenario import AveragingScenario
from ...models.scenario import Scenario
from ..designs.design import Design
from ..designs.level_forms import level_to_json
from ..folders.identities import level_text

__all__ = ["find_levels_without_diagonal", "uses_matrix_diagonal"]


def uses_matrix_diagonal(scenario: Scenario) -> bool:
    """Return whether the diagonal of a symmetric matrix changes the weight of a party's own opinion."""
    scheme = vars(scenario).get("weights")
    topology = vars(scenario).get("network")
    if not isinstance(scheme, Scheme) or topology is None or scenario.ignores_weights:
        return False
    source = find_innermost_topology(topology)
    if not isinstance(source, File | Given):
        return False
    network = source.but(connected="any").build()
    if not network.has_symmetric_source or not own_weights(network).any():
        return False

    rule = scenario.rule if isinstance(scenario, AveragingScenario) else None
    if rule is not None and not rule.uses_weights:
        return False
    if isinstance(scheme, Trust):
        return scheme.given is None
    has_random_meetings = rule is not None and rule.contact is not Contact.ALL
    if has_random_meetings:  # they follow the weights of the links
        return network.edge_weights is not None
    if not isinstance(scheme, Uniform):
        return False
    former_weights = scheme.neighbour_weights(drop_own_weights(network))
    return not np.array_equal(former_weights, scheme.neighbour_weights(network))


def find_levels_without_diagonal(
    design: Design, recorded: Mapping[str, Sequence[Any]]
) -> dict[int, Topology]:
    """Return the networks that an old folder has recorded in the place of matrices from Python, by the levels' ids."""
    stored = set(map(level_text, recorded.get("network", ())))
    earlier_forms = {}
    for level in design.levels.get("network", ()):
        earlier = _drop_diagonal(level)
        if earlier is not level and level_text(level_to_json(earlier)) in stored:
            earlier_forms[id(level)] = earlier
    return earlier_forms


def _drop_diagonal(level: Any) -> Any:
    """Return a symmetric matrix from Python without its diagonal, also inside a wrapper. Other levels stay."""
    if isinstance(level, Given) and level.has_symmetric_diagonal:
        return level.but(network=drop_own_weights(level.network))
    if isinstance(level, Topology) and "of" in vars(level):
        inner = _drop_diagonal(vars(level)["of"])
        return level if inner is vars(level)["of"] else level.but(of=inner)
    return level
