"""Placements: rules that choose the nodes of the traitors.

Results depend on these nodes, so studies can compare several placements.
"""

from ...core.catalogue import Catalogue
from ...core.standard_attacks import WEAK_SPOTS
from ._base import Placement

__all__ = ["Placement", "placements"]


placements: Catalogue[type[Placement]] = Catalogue(
    __name__, "placement", unlisted=("named",), shorthands=(WEAK_SPOTS,)
)
