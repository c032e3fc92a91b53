"""Robots move to the mean position of the robots that they see.

**Goal.** All robots meet at one point.
**Guarantee.** If `keep_links` is true, two robots that see each other never lose sight of each other. Each of them
stays in a circle around the midpoint between them, whose diameter is the sight. If all robots are connected at the
start, and there are no traitors, they therefore meet. Groups that do not see each other meet at different points. A
robot that sees no other robot does not move.
**Names.** Gathering, point convergence; Hegselmann-Krause model in the plane (without `keep_links`).

References
----------
.. [1] H. Ando, Y. Oasa, I. Suzuki, M. Yamashita, "Distributed memoryless point convergence algorithm for mobile robots
       with limited visibility", IEEE Transactions on Robotics and Automation 15 (1999) 818-828, doi:10.1109/70.795787.
"""

import numpy as np
from pydantic import Field

from . import Behaviour, Scene
from ._base import Values

__all__ = ["Rendezvous"]


class Rendezvous(Behaviour):
    """Move to the mean position of all robots in sight, including the robot itself."""

    keep_links: bool = Field(
        True, description="whether robots move less if they could lose sight of each other"
    )

    def velocities(self, scene: Scene) -> Values:
        """Return the way to the mean position, or a part of this way."""
        way = scene.total(scene.gaps) / (1 + scene.seen)[:, None]
        return way * _safe_share(scene, way)[:, None] if self.keep_links else way

    def common(self, scene: Scene) -> Values:
        return scene.positions


def _safe_share(scene: Scene, way: Values) -> Values:
    """Return the greatest share of its way that each robot can move without losing sight of another robot, (n,)."""
    shares = np.ones(len(way))
    for robots, halves in ((scene.pairs[:, 0], scene.gaps / 2), (scene.pairs[:, 1], -scene.gaps / 2)):
        mine = way[robots]
        square = np.einsum("ij,ij->i", mine, mine)
        along = np.einsum("ij,ij->i", mine, halves)
        room = np.maximum(scene.sight**2 / 4 - np.einsum("ij,ij->i", halves, halves), 0)
        # the way leaves the circle at the greater root of |s way - half|² = (sight / 2)²
        end = np.divide(
            along + np.sqrt(along**2 + square * room), square, out=np.ones_like(square), where=square > 0
        )
        np.minimum.at(shares, robots, np.maximum(end, 0))
    return shares
