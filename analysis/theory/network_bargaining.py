"""Bargaining on networks: Manea's payoffs if parties are replaced after a deal, and balanced outcomes if they are not.

These functions call the solvers of the models and accept networks by name.

References
----------
.. [1] M. Manea, "Bargaining in stationary networks", American Economic Review 101 (2011) 2042-2080,
       doi:10.1257/aer.101.5.2042.
.. [2] J. Kleinberg, E. Tardos, "Balanced outcomes in social exchange networks", STOC 2008, 295-304,
       doi:10.1145/1374376.1374417.
"""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...models.matching.balanced import balanced
from ...models.matching.links import Links
from ...models.matching.manea import equilibrium, limit_shares
from ...models.networks import network

__all__ = ["balanced_outcome", "replacement_payoffs"]

Floats = NDArray[np.float64]


def replacement_payoffs(choice: Any, discount: float = 1.0) -> Floats:
    """Return the payoff of each node, (n,), if parties are replaced after a deal [1]_.

    Parameters
    ----------
    choice
        A network, or a description that `accord.models.networks.network` accepts.
    discount
        Discount factor per period, in (0, 1]. For 1, the result is the limit of the payoffs as the factor approaches 1.

    Examples
    --------
    >>> replacement_payoffs("path(n=4)").tolist()
    [0.5, 0.5, 0.5, 0.5]
    """
    links = Links.of(network(choice))
    if discount != 1:
        return equilibrium(links, discount)
    shares = np.array([float(share) for share in limit_shares(links)], dtype=np.float64)
    return shares * links.top


def balanced_outcome(choice: Any) -> Floats:
    """Return the payoff of each node, (n,), if parties are not replaced after a deal [2]_; NaN if no outcome is stable.

    Parameters
    ----------
    choice
        A network, or a description that `accord.models.networks.network` accepts.

    Examples
    --------
    >>> balanced_outcome("path(n=4)").round(3).tolist()
    [0.333, 0.667, 0.667, 0.333]
    """
    found = balanced(Links.of(network(choice)))
    return found.gains if found.stable else np.full(len(found.gains), np.nan)
