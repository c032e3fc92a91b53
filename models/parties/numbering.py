"""Find the settings in which the numbers of the nodes can decide a result.

Roles such as the sender go to low numbers, and many generators give hubs low numbers too. Reports then name the role,
and `Result.robustness` tries other numbers.
"""

from collections.abc import Callable
from typing import Any

from ...core.by_party import FromAttribute, walk_named_parts
from ...core.nodes import WithNodes
from ...core.parameters import Parameters
from ..declarations import Alternative
from ..networks.built import build
from ..networks.topologies.shuffled import Shuffled
from ..openings.given import Given as GivenOpinions
from ..placements.among import Among
from ..placements.given import Given as GivenPlaces
from ..placements.named import Named
from ..scenario import Scenario
from ..seeds import UNUSED
from .robustness import has_unequal_degrees

__all__ = ["declare_shuffling", "has_numbered_hubs"]


def has_numbered_hubs(scenario: Scenario) -> bool:
    """Return whether degrees differ, in a network that is not shuffled."""
    topology = vars(scenario)["network"]
    if topology is None or isinstance(topology, Shuffled):
        return False
    if has_unequal_degrees(scenario):
        return True
    if topology.is_random:
        return False

    in_degrees = build(topology, UNUSED).in_degrees  # they can differ if everybody names three friends
    return bool(in_degrees.min() < in_degrees.max())


def declare_shuffling(can_matter: Callable[[Any], object]) -> Alternative[Any]:
    """Return the alternative that renumbers the nodes in the scenarios for which `can_matter` has a true value.

    New numbers weaken the pairing of the runs. If they were tried everywhere, many harmless rows would be unclear.
    """
    return Alternative(
        "network",
        compute=lambda scenario, _: Shuffled(of=scenario.network),
        rule="shuffled(of=network)",
        applies=lambda scenario, _: bool(can_matter(scenario)) and _can_shuffle_hubs(scenario),
        wraps=True,
    )


def _can_shuffle_hubs(scenario: Scenario) -> bool:
    """Return whether the network has hubs, and the user has put nobody on a particular node."""
    if vars(scenario).get("parties") is not None or vars(scenario).get("corruptible") not in (None, "all"):
        return False
    if any(_refers_to_nodes(part) for _, part in walk_named_parts(scenario)):
        return False
    return has_numbered_hubs(scenario)


def _refers_to_nodes(part: Parameters) -> bool:
    """Return whether a part lists nodes, or has a value for each node."""
    if isinstance(part, WithNodes):
        return part.node_field in part.model_fields_set
    if getattr(part, "by_name", None):  # such as the tactics or the voting weights of single parties
        return True
    return isinstance(part, FromAttribute | GivenOpinions | GivenPlaces | Named | Among)
