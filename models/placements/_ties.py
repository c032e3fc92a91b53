"""The warning that the numbering of the nodes, and not their degree, decides where the traitors are."""

from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache

import numpy as np
from numpy.typing import NDArray

from ...core.cautions import Caution
from ...core.errors import InputError
from ..networks.built import Same, build, count_nodes_and_edges
from .highest_degree import HighestDegree

__all__ = ["breaks_ties_by_id", "describe_ties", "draw_degrees"]

_DRAWS = 9  # a single draw of a small network can have a tie by chance
_MAX_SMALL_SIZE = 10_000  # nodes and links


def breaks_ties_by_id(placement: object) -> bool:
    """Return whether a placement, or the one inside it, ranks the nodes and prefers lower ids in a tie."""
    if isinstance(placement, HighestDegree):
        return placement.ties == "first"
    return hasattr(placement, "of") and breaks_ties_by_id(placement.of)


@lru_cache(maxsize=8)
def draw_degrees(topology: Same) -> list[NDArray[np.integer]]:
    """Return the degrees in several draws of a random topology, or in one draw if it is large."""
    is_small = 0 < sum(count_nodes_and_edges(topology.part)) <= _MAX_SMALL_SIZE
    degrees: list[NDArray[np.integer]] = []
    for seed in range(_DRAWS if is_small else 1):
        with suppress(InputError):  # a run reports a draw that fails
            degrees.append(build(topology.part, np.random.default_rng(seed), changing=True).out_degrees)
    return degrees


def describe_ties(places: int, draws: Sequence[NDArray[np.integer]]) -> list[Caution]:
    """Return a caution if ties decide most of the places, given the degrees in each draw of the network."""
    tied = sum(_count_tied_places(degrees, places) for degrees in draws)
    if 2 * tied <= places * len(draws):
        return []
    return [
        Caution.decisive(
            "placement",
            "placement: the numbering of the nodes decides most of the places",
            reason="ties=first takes the first of the nodes with equal degrees",
            fix="use highest-degree(ties=random)",
            plain="many nodes have equal degrees, so their numbering decides most of the placement",
        )
    ]


def _count_tied_places(degrees: NDArray[np.integer], places: int) -> int:
    """Return the number of chosen nodes that have the same degree as a node that is not chosen."""
    if places >= len(degrees):
        return 0
    if np.all(degrees == len(degrees) - 1):  # in a complete network, all choices have the same links
        return 0
    ranked = np.sort(degrees)[::-1]
    return int(np.count_nonzero(ranked[:places] == ranked[places]))
