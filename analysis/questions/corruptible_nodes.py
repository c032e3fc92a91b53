"""The nodes among which a search can choose its traitors, if `corruptible` limits them."""

from warnings import catch_warnings

import numpy as np

from ...core.array_types import Indices
from ...models.agreement import AgreementModel
from ...models.deals.base import DealingModel
from ...models.networks.network import Network
from ...models.parties.scenario import PartyScenario
from ...models.scenario import Scenario
from .repeated_sweeps import notes_once

__all__ = ["draw_corruptible_nodes", "find_fixed_corruptible_nodes", "read_group"]

_DRAWS = 10  # a market or a user's constructor can give the roles and the classes to random nodes


def read_group(scenario: Scenario) -> str | list[int | str] | None:
    """Return `corruptible` as a level; None if every party can be a traitor."""
    group = scenario.corruptible_group if isinstance(scenario, PartyScenario) else None
    return list(group) if isinstance(group, tuple) else group


def draw_corruptible_nodes(
    model: type[AgreementModel], scenario: Scenario, seed: int = 0
) -> tuple[Network, Indices]:
    """Return the network of one run, and its nodes that can be traitors."""
    assert isinstance(scenario, PartyScenario)
    if not issubclass(model, DealingModel):
        network = scenario._get_party_network()
        return network, scenario.find_corruptible_nodes(network)

    with notes_once(), catch_warnings(action="ignore"):  # the runs of the search give the same warnings
        run = model(scenario, rng=seed)
    return run._get_initial_network(), run.find_corruptible_nodes()


def find_fixed_corruptible_nodes(
    model: type[AgreementModel], scenario: Scenario
) -> tuple[Network, Indices] | None:
    """Return a fixed network and its corruptible nodes, the best-connected first; None if they differ between runs."""
    network, nodes = draw_corruptible_nodes(model, scenario)
    for seed in range(1, _DRAWS):
        other_network, other_nodes = draw_corruptible_nodes(model, scenario, seed)
        if not np.array_equal(nodes, other_nodes) or other_network.labels != network.labels:
            return None
    return network, nodes[np.argsort(-network.out_degrees[nodes], kind="stable")]
