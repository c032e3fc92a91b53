"""The caution about a network of buyers and sellers whose sides do not decide the roles."""

from typing import TYPE_CHECKING

from ...core.cautions import Caution
from ..networks.sides import is_bipartite
from ..networks.topologies import find_innermost_topology
from ..networks.topologies.file import File
from ..networks.topologies.given import Given
from .roles import unclear_roles
from .seating import Seating
from .split_cautions import SPLIT_RESULTS

if TYPE_CHECKING:
    from .scenario import NegotiationScenario

__all__ = ["list_side_cautions"]


def list_side_cautions(scenario: "NegotiationScenario") -> list[Caution]:
    """Return a caution if the user's network has two sides, but these do not decide who plays which role."""
    names = scenario.domain.role_names
    is_own = isinstance(find_innermost_topology(scenario.network), File | Given)
    if not is_own or len(names) != 2 or "roles" in scenario.model_fields_set:
        return []
    if scenario.network.is_random:  # in a shuffled network, no party belongs to a side
        return []

    seating = Seating(scenario)
    network = seating.network
    if network.n <= 2 or seating.roles is not None or not is_bipartite(network):
        return []
    if unclear_roles(network, scenario.domain):  # this has a caution of its own
        return []

    finding = f"the two sides of the network do not decide who plays {names[0]} and who plays {names[1]}"
    caution = Caution.decisive(
        "roles",
        f"{finding}; list the nodes in a table with the columns name and role, and use "
        'parties="roles.csv" and roles="attribute(name=role)", or keep these results with roles=None',
        results=SPLIT_RESULTS,
        caption=finding,
    )
    return [caution]
