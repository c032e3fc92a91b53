"""Move to the weighted mean of the party's own opinion and its neighbours' opinions.

**Rule.** x_i <- x_i + sum_j w_ij (x_j - x_i). In matrix form this is x <- W x, where each row of W sums to one.
**Guarantee.** Assume that there are no traitors, the network is connected, and W is symmetric with all eigenvalues but
one inside the unit circle. Then all opinions converge to the average of the initial opinions. Each step multiplies the
disagreement by rho(W - J) or less, where rho is the spectral radius and all entries of J are 1/n. With one stubborn
traitor, all opinions converge to the traitor's opinion.
**Cost.** One opinion per edge and direction in each step; about log(tolerance) / log(rho(W - J)) steps.
**Names.** DeGroot learning, average consensus, distributed linear averaging, first-order diffusion.

References
----------
.. [1] M. H. DeGroot, "Reaching a consensus", Journal of the American Statistical Association 69 (1974)
       118-121, doi:10.1080/01621459.1974.10480137.
.. [2] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.

Examples
--------
>>> float(Linear()(0.0, heard=[1.0, 4.0], weights=[0.25, 0.25]))
1.25
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import Rule

__all__ = ["Linear"]


class Linear(Rule):
    """Move to a weighted mean of opinions."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    is_linear: ClassVar[bool] = True

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the weighted means. A neighbour that sent nothing counts as one with the party's own opinion."""
        own = np.asarray(own)
        pulls = np.multiply(weights, np.subtract(heard, own))
        pulls[np.isnan(pulls)] = 0  # as in numpy.nansum, which is slow for few parties
        after: NDArray[np.float64] = own + np.add.reduce(pulls)
        return after
