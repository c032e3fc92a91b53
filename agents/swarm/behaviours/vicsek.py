"""Robots always move with the greatest speed, in the mean direction of the robots that they see.

**Goal.** All robots move in the same direction.
**Effect.** With little noise, a dense swarm aligns. With much noise, directions stay random. The parameter `noise` of
the model is the noise of this model, from 0 to 2 pi. The robots live on a torus: a robot that leaves the square enters
it again on the opposite side. A robot keeps its direction, except for noise, if it sees no other robot, or if the
directions in sight cancel out.
**Names.** Vicsek model, self-propelled particles, flocking.

References
----------
.. [1] T. Vicsek, A. Czirók, E. Ben-Jacob, I. Cohen, O. Shochet, "Novel type of phase transition in a system of
       self-driven particles", Physical Review Letters 75 (1995) 1226-1229, doi:10.1103/PhysRevLett.75.1226.
"""

from typing import ClassVar

import numpy as np

from . import Behaviour, Scene
from ._base import Values

__all__ = ["Vicsek"]


_ROUNDING = 1e-12


class Vicsek(Behaviour):
    """Move in the mean direction of all robots in sight, including the robot itself."""

    is_flock: ClassVar[bool] = True
    quantity: ClassVar[str] = "velocities"
    wraps: ClassVar[bool] = True

    def velocities(self, scene: Scene) -> Values:
        """Return velocities with the greatest speed in the mean direction."""
        own = _directions(scene.velocities)
        # the first robot gets the difference to its own direction, and the second robot the opposite
        around = own * (1 + scene.seen)[:, None] + scene.total(scene.differences(own))
        # opposite directions cancel out, except for rounding errors; they have no mean, so the robot keeps its own
        has_mean = np.abs(around).max(axis=1) > _ROUNDING * (1 + scene.seen)
        return scene.speed * np.where(has_mean[:, None], _directions(around), own)

    def common(self, scene: Scene) -> Values:
        return scene.velocities


def _directions(vectors: Values) -> Values:
    """Return vectors of length 1 with the same directions. Zero stays zero."""
    lengths = np.sqrt(np.einsum("ij,ij->i", vectors, vectors))[:, None]
    directions: Values = np.divide(vectors, lengths, out=np.zeros_like(vectors), where=lengths > 0)
    return directions
