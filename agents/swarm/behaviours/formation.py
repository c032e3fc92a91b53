"""Robots take their places in a circle, a line or a square grid.

**Goal.** Each robot has a place in the formation. It knows the places of all robots relative to its own, but not where
the formation is. It moves so that its distance and direction to the robots in its sight become correct, on average.
**Guarantee.** The difference between position and place follows the rule of averaging. If the robots stay connected,
they therefore reach the formation. If the formation is greater than their sight, they can lose each other. A robot that
sees no other robot does not move.
**Names.** Displacement-based formation control.

References
----------
.. [1] K.-K. Oh, M.-C. Park, H.-S. Ahn, "A survey of multi-agent formation control", Automatica 53 (2015) 424-440,
       doi:10.1016/j.automatica.2014.10.022.
"""

from typing import ClassVar, Literal

import numpy as np
from pydantic import Field, PositiveFloat

from . import Behaviour, Scene
from ._base import Values

__all__ = ["Formation"]


class Formation(Behaviour):
    """Move to the robot's own place in a formation, as the robots in sight suggest it."""

    quantity: ClassVar[str] = "offsets from the assigned places"

    shape: Literal["circle", "line", "grid"] = Field("circle", description="shape of the formation")
    spacing: PositiveFloat = Field(0.2, description="distance between neighbouring places")

    def places(self, robots: int) -> Values:
        """Return the places of the robots, (n, 2).

        >>> Formation(shape="grid", spacing=1).places(4).tolist()
        [[0.0, 0.0], [1.0, 0.0], [0.0, 1.0], [1.0, 1.0]]
        """
        numbers = np.arange(robots, dtype=float)
        if self.shape == "line":
            places = np.column_stack([numbers, np.zeros(robots)])
        elif self.shape == "grid":
            width = np.ceil(np.sqrt(robots))
            places = np.column_stack([numbers % width, numbers // width])
        else:
            angles = 2 * np.pi * numbers / robots
            places = np.column_stack([np.cos(angles), np.sin(angles)]) / (2 * np.sin(np.pi / max(robots, 2)))
        scaled: Values = self.spacing * places
        return scaled

    def velocities(self, scene: Scene) -> Values:
        """Return the way to the place that the robots in sight suggest on average."""
        places = self.places(len(scene.positions))
        wanted = scene.differences(places)
        way: Values = scene.total(scene.gaps - wanted) / (1 + scene.seen)[:, None]
        return way

    def common(self, scene: Scene) -> Values:
        """Return the differences between positions and places."""
        return scene.positions - self.places(len(scene.positions))
