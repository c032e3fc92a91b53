"""Robots adjust their velocities to the robots that they see, and more strongly to near ones.

**Goal.** All robots move with the same velocity.
**Rule.** A robot changes its velocity by strength / n times the sum of (v' - v) / (1 + r²)^beta over all robots in its
sight. Here n is the number of all robots, v' is the velocity of the other robot, and r its distance.
**Guarantee.** The mean velocity stays the same, unless there are traitors. If all robots always see each other and beta
is at most 1/2, they reach the same velocity from every start. With a greater beta or a limited sight, groups can fly
apart. A robot that sees no other robot keeps its velocity.
**Names.** Cucker-Smale model, flocking, velocity alignment.

References
----------
.. [1] F. Cucker, S. Smale, "Emergent behavior in flocks", IEEE Transactions on Automatic Control 52 (2007) 852-862,
       doi:10.1109/TAC.2007.895842.
"""

from typing import ClassVar

import numpy as np
from pydantic import Field, NonNegativeFloat

from . import Behaviour, Scene
from ._base import Values

__all__ = ["CuckerSmale"]


class CuckerSmale(Behaviour):
    """Adjust the velocity to the robots in sight."""

    is_flock: ClassVar[bool] = True
    quantity: ClassVar[str] = "velocities"

    strength: float = Field(
        1.0, gt=0, le=1, description="strength of the adjustment; with 1, close robots adjust fully"
    )
    beta: NonNegativeFloat = Field(
        0.4, description="how fast the influence of a robot falls with its distance"
    )

    def velocities(self, scene: Scene) -> Values:
        """Return the adjusted velocities."""
        influence = (1 + np.einsum("ij,ij->i", scene.gaps, scene.gaps)) ** -self.beta
        # numpy is faster with all first parts of the vectors before all second parts
        change = np.multiply(influence, scene.differences(scene.velocities).T, order="C").T
        return scene.velocities + self.strength / len(scene.positions) * scene.total(change)

    def common(self, scene: Scene) -> Values:
        return scene.velocities
