"""Time until all parties of the voter model agree on a complete network.

References
----------
.. [1] V. Sood, S. Redner, "Voter model on heterogeneous graphs", Physical Review Letters 94 (2005) 178701,
       doi:10.1103/PhysRevLett.94.178701.
"""

import numpy as np
from scipy.linalg import solve_banded

from ...core.errors import InputError

__all__ = ["consensus_time"]


def consensus_time(n: int, first: int | None = None) -> float:
    """Return the expected number of steps until n parties agree, with n meetings in each step.

    `first` parties start with one opinion, and all others with another; by default, half of them. For large n, the
    result approaches n ln 2 from half of the parties.

    Notes
    -----
    If k parties have the first opinion, a meeting changes k by 1 with the probability k (n - k) / (n (n - 1)), and by
    -1 with the same probability. The expected times from all k therefore solve a tridiagonal system.

    Examples
    --------
    >>> round(consensus_time(10), 6), round(consensus_time(100), 6)
    (5.810714, 68.129046)
    """
    first = n // 2 if first is None else first
    if n < 2 or not 0 <= first <= n:
        raise InputError(f"n={n}, first={first}: use n >= 2 parties, and first from 0 to n")
    if first in (0, n):
        return 0.0
    k = np.arange(1, n)
    meetings = n * (n - 1) / (k * (n - k))  # expected number of meetings until k changes, times 2
    bands = np.array([np.full(n - 1, -1.0), np.full(n - 1, 2.0), np.full(n - 1, -1.0)])
    return float(solve_banded((1, 1), bands, meetings)[first - 1]) / n
