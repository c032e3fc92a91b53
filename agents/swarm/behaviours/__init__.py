"""Behaviours: how a robot chooses its motion from the robots that it sees. Each file defines one behaviour.

A behaviour is computed for all robots at once, on arrays. Each robot uses only the positions and velocities of the
robots in its sight.
"""

from ....core.catalogue import Catalogue
from ._base import Behaviour, Scene

__all__ = ["Behaviour", "Scene", "behaviours"]


behaviours: Catalogue[type[Behaviour]] = Catalogue(__name__, "behaviour")
