"""Each party minimises its own loss, plus a penalty for disagreement with its neighbours.

**Step.** Each link requires that the estimates at its ends are equal. The alternating direction method of multipliers
keeps a multiplier m for each party. With the weights W and c = 1 / (2 a) for the step size a, it changes m by
c (x - W x). The next estimate minimises the party's loss + m x + c times the weighted squares of the distances to the
midpoints between its own and its neighbours' estimates.
**Guarantee.** The estimates converge to the optimum with every step size, if the losses are convex. Very small and very
large step sizes are slow.
**Cost.** One vector per link and direction in each step. Each party solves a small optimisation problem, which takes
one linear system for quadratic losses.
**Names.** Consensus ADMM, decentralised ADMM; c is called the penalty parameter.

References
----------
.. [1] W. Shi, Q. Ling, K. Yuan, G. Wu, W. Yin, "On the linear convergence of the ADMM in decentralized consensus
       optimization", IEEE Transactions on Signal Processing 62 (2014) 1750-1761, https://arxiv.org/abs/1307.5561.
"""

from math import inf

import numpy as np

from . import Algorithm, Parties, State
from ._base import Values

__all__ = ["Admm"]


class Admm(Algorithm):
    """Local minimisation with multipliers for disagreement."""

    def largest_step(self, smallest: float, curvature: float) -> float:
        """Return infinity, because every step size is stable."""
        return inf

    def default_step(self, smallest: float, curvature: float) -> float:
        """Return 1 / L."""
        return 1 / curvature

    def start(self, estimates: Values, parties: Parties) -> State:
        """Return the estimates and the multipliers, which are 0."""
        return estimates, np.zeros_like(estimates)

    def advance(self, state: State, parties: Parties, step: float, time: int) -> State:
        """Return the next estimates and multipliers."""
        estimates, multipliers = state
        penalty = 1 / (2 * step)
        pull = penalty * (estimates - parties.mean(estimates))
        multipliers = multipliers + pull
        strengths = 2 * penalty * parties.influence
        return parties.minimum(multipliers + pull, strengths, estimates), multipliers
