"""The weak spots that every search for harmful nodes tries, because random draws hardly ever hit them."""

from collections.abc import Callable, Iterable

from ...core.array_types import Indices
from . import Placement, placements
from ._within import restrict_placement
lazy from ..scenario import Scenario

__all__ = ["draw_with_weak_spots", "list_weak_spots"]


def list_weak_spots(scenario_class: type[Scenario]) -> list[str]:
    """Return the placements that aim at something: those of ``placement="weak-spots"``, and the hubs.

    >>> from accord.models import PriceLedger
    >>> list_weak_spots(PriceLedger.Scenario)
    ['cut', 'around', 'witnesses', 'highest-degree']
    """
    names = dict.fromkeys([*scenario_class.standard_placements, "highest-degree"])
    # the witnesses of a society would take a further run to find
    omitted = {"random"} if scenario_class.has_witnesses else {"random", "witnesses"}
    return [name for name in names if name not in omitted]


def draw_with_weak_spots(
    scenario: Scenario, placement: Placement, draw: Callable[[Placement], Iterable[Indices]]
) -> list[Indices]:
    """Return the candidates of a placement among the corruptible parties. If it is a search, add its weak spots.

    `draw` returns the candidates of one placement. It must open a new stream of random numbers in each call, so that
    a weak spot has the same nodes as in a run with its own placement.
    """
    placement = restrict_placement(scenario, placement)
    candidates = list(draw(placement))
    if not placement.tries_weak_spots or not len(candidates[0]):
        return candidates

    known = {frozenset(nodes.tolist()) for nodes in candidates}
    for name in list_weak_spots(type(scenario)):
        for nodes in draw(placement.with_aim(placements.choose(name))):
            members = frozenset(nodes.tolist())
            if members not in known:
                known.add(members)
                candidates.append(nodes)
    return candidates
