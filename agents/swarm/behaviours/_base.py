"""The base class of behaviours, and the definitions that they share."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from functools import cached_property
from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ....core.parameters import Parameters

__all__ = ["Behaviour", "Scene"]


Values = NDArray[np.float64]


@dataclass(frozen=True, eq=False)
class Scene:
    """All robots at one step, and the pairs of robots that see each other.

    Parameters
    ----------
    positions, velocities : (n, 2)
        The velocity of a robot is the distance that it wanted to move in the last step, in both directions.
    pairs : (p, 2)
        The numbers of two robots that see each other. Each pair occurs once.
    sight
        The greatest distance at which robots see each other.
    speed
        The greatest distance that a robot moves in a step.
    side
        The side length of the square in which the robots start.
    wraps
        Whether the square is a torus: a robot that leaves it enters it again on the opposite side.

    Examples
    --------
    Robot 1 sees both others.

    >>> positions = np.array([[0.0, 0.0], [1.0, 0.0], [2.0, 3.0]])
    >>> pairs = np.array([[0, 1], [1, 2]])
    >>> scene = Scene(positions, np.zeros((3, 2)), pairs, sight=4, speed=1, side=10)
    >>> scene.seen.tolist(), scene.total(scene.gaps).tolist()
    ([1, 2, 1], [[1.0, 0.0], [0.0, 3.0], [-1.0, -3.0]])
    """

    positions: Values
    velocities: Values
    pairs: NDArray[np.intp]
    sight: float
    speed: float
    side: float
    wraps: bool = False

    @cached_property
    def ends(self) -> NDArray[np.intp]:
        """The first robots of all pairs, and the second robots, (2, p). Calculations with them are faster."""
        return np.ascontiguousarray(self.pairs.T)

    def differences(self, given: Values) -> Values:
        """Return what the second robot of each pair has more than the first one, (p, 2), from an array (n, 2)."""
        first, second = self.ends
        differences: Values = np.take(given, second, axis=0)
        differences -= np.take(given, first, axis=0)
        return differences

    @cached_property
    def gaps(self) -> Values:
        """The shortest way from the first to the second robot of each pair, (p, 2)."""
        gaps = self.differences(self.positions)
        if self.wraps:
            # On a torus, the way across an edge of the square can be the shorter one.
            gaps -= self.side * np.rint(gaps / self.side)
        return gaps

    @cached_property
    def seen(self) -> NDArray[np.intp]:
        """The number of robots that each robot sees, (n,)."""
        return np.bincount(self.pairs.ravel(), minlength=len(self.positions))

    def total(self, given: Values) -> Values:
        """Return the sum of what each robot gets from the robots that it sees, (n, 2).

        Parameters
        ----------
        given : (p, 2)
            What the first robot of each pair gets from the second one. The second robot gets the opposite.
        """
        first, second = self.ends
        n = len(self.positions)
        # `bincount` adds up the weights by robot, once for the x components and once for the y components.
        components = np.ascontiguousarray(given.T)
        sums = []
        for weights in components:
            as_first = np.bincount(first, weights, minlength=n)
            as_second = np.bincount(second, weights, minlength=n)
            sums.append(as_first - as_second)
        return np.column_stack(sums)


class Behaviour(Parameters, ABC):
    """A rule for the motion of robots.

    Attributes
    ----------
    is_flock : bool
        True if robots always move, and start with the greatest speed in random directions. Otherwise, they start at
        rest.
    wraps : bool
        True if a robot that leaves the square enters it again on the opposite side.
    quantity : str
        What `common` returns, as a plural noun.
    settles
        True if parties that are at rest stay at rest. Otherwise, a run with your own class waits for `patience` quiet
        steps. A subclass with its own `velocities` must repeat it.
    """

    is_flock: ClassVar[bool] = False
    wraps: ClassVar[bool] = False
    quantity: ClassVar[str] = "positions"
    settles: ClassVar[bool | None] = None

    @abstractmethod
    def velocities(self, scene: Scene) -> Values:
        """Return the velocity that each robot wants, (n, 2). The model limits it to the greatest speed."""

    @abstractmethod
    def common(self, scene: Scene) -> Values:
        """Return a vector for each robot, (n, 2). All vectors are equal if the robots have reached their goal."""
