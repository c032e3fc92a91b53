"""Transit: the mass of push-sum that has left its sender, but has not yet arrived on a link with a delay."""

import numpy as np

from ...core.array_types import Indices, Values

__all__ = ["Transit"]


class Transit:
    """The messages on their way in R runs of n parties. A message arrives even if its link fails in the meantime.

    Attributes
    ----------
    mass, sums : (longest delay + 1, n, R)
        The mass that each party will receive in a step, and the sum of mass times opinion. The first axis is a ring
        of steps.
    """

    def __init__(self, longest_delay: int, nodes: int, runs: int) -> None:
        self.mass: Values = np.zeros((longest_delay + 1, nodes, runs))
        self.sums: Values = np.zeros_like(self.mass)
        self._present = 0  # the position of the present step in the ring

    def send_mass(
        self, delays: Indices, nodes: Indices, runs: Indices, mass: Values, opinions: Values
    ) -> None:
        """Put messages on their way to some nodes. All arrays have one entry for each message."""
        arrivals = (self._present + delays) % len(self.mass)
        np.add.at(self.mass, (arrivals, nodes, runs), mass)
        np.add.at(self.sums, (arrivals, nodes, runs), mass * opinions)

    def deliver_mass(self) -> tuple[Values, Values]:
        """Return the mass and the sums that arrive in the present step, each (n, R), and go on to the next step."""
        arrived = self.mass[self._present].copy(), self.sums[self._present].copy()
        self.mass[self._present] = 0
        self.sums[self._present] = 0
        self._present = (self._present + 1) % len(self.mass)
        return arrived

    def keep_runs(self, runs: Indices) -> None:
        """Remove all runs except the given ones."""
        self.mass = self.mass[:, :, runs]
        self.sums = self.sums[:, :, runs]
