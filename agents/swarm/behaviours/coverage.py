"""Robots spread over the square, so that each point is near a robot.

**Goal.** Each robot is at the centroid of its cell. The cell of a robot has the points of the square that are nearest
to this robot, and not farther away than half of its sight.
**Rule.** Each robot moves to the centroid of its cell. This is Lloyd's algorithm. The square is represented by a grid
of points.
**Guarantee.** The mean squared distance between the points and their nearest robots never increases, if no cell is cut
off by the limited sight. The final positions are a local optimum, and depend on the start.
**Names.** Coverage control, Lloyd's algorithm, centroidal Voronoi tessellation.

References
----------
.. [1] J. Cortés, S. Martínez, T. Karatas, F. Bullo, "Coverage control for mobile sensing networks", IEEE Transactions
       on Robotics and Automation 20 (2004) 243-255, doi:10.1109/TRA.2004.824698.
"""

from typing import ClassVar

import numpy as np
from pydantic import Field
from scipy.spatial import cKDTree

from . import Behaviour, Scene
from ._base import Values

__all__ = ["Coverage"]


class Coverage(Behaviour):
    """Move to the centroid of the robot's own cell."""

    quantity: ClassVar[str] = "ways to the centroids"

    points: int = Field(50, ge=2, le=1000, description="number of grid points along each side of the square")

    def velocities(self, scene: Scene) -> Values:
        """Return the way to the centroid of each cell; zero if a cell has no points."""
        # The square is divided into small squares, and `grid` has the x and y of their centres, one in each row.
        grid_lines = scene.side * (np.arange(self.points) + 0.5) / self.points
        grid = np.stack(np.meshgrid(grid_lines, grid_lines), axis=-1).reshape(-1, 2)
        n = len(scene.positions)

        # The owner of a point is its nearest robot. If none is near enough, it is n, which `[:n]` leaves out below.
        _, owners = cKDTree(scene.positions).query(grid, distance_upper_bound=scene.sight / 2)
        cell_sizes = np.bincount(owners, minlength=n + 1)[:n, np.newaxis]
        sum_x = np.bincount(owners, weights=grid[:, 0], minlength=n + 1)[:n]
        sum_y = np.bincount(owners, weights=grid[:, 1], minlength=n + 1)[:n]
        # an empty cell has the size 0
        centroids = np.column_stack([sum_x, sum_y]) / np.maximum(cell_sizes, 1)
        return np.where(cell_sizes > 0, centroids - scene.positions, 0.0)

    def common(self, scene: Scene) -> Values:
        """Return the ways to the centroids, which are all zero at the goal."""
        return self.velocities(scene)
