"""Move to the weighted mean of the neighbours' estimates, and then against the gradient of one's own loss.

**Step.** x(k+1) = W x(k) - a g(x(k)), with the weights W, the step size a and the gradients g.
**Guarantee.** With a constant step size below (1 + s) / L, the estimates converge, but not to the optimum. Here s is
the smallest eigenvalue of W, and L is the greatest curvature of the losses. The estimates differ from each other and
from the optimum by a distance that is proportional to the step size. If the step size falls with time (`decay`), they
converge to the optimum, but slowly.
**Cost.** One vector per link and direction in each step.
**Names.** Distributed (decentralised) gradient descent, DGD, distributed subgradient method; D-PSGD in machine
learning.

References
----------
.. [1] A. Nedic, A. Ozdaglar, "Distributed subgradient methods for multi-agent optimization", IEEE Transactions on
       Automatic Control 54 (2009) 48-61, doi:10.1109/TAC.2008.2009515.
.. [2] K. Yuan, Q. Ling, W. Yin, "On the convergence of decentralized gradient descent", SIAM Journal on Optimization
       26 (2016) 1835-1854, doi:10.1137/130943170.
"""

from pydantic import Field

from ....core.fields import Proportion
from . import Algorithm, Parties, State

__all__ = ["GradientDescent"]


class GradientDescent(Algorithm):
    """Weighted mean minus a multiple of the gradient."""

    decay: Proportion = Field(
        0.0, description="the step size at time k is step / k**decay; 0: it is constant"
    )

    def largest_step(self, smallest: float, curvature: float) -> float:
        """Return (1 + s) / L."""
        return (1 + smallest) / curvature

    def advance(self, state: State, parties: Parties, step: float, time: int) -> State:
        (estimates,) = state
        return (parties.mean(estimates) - step / time**self.decay * parties.gradient(estimates),)
