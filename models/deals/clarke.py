"""Clarke's payments: each party pays the loss that its participation causes to the others [1]_.

References
----------
.. [1] E. H. Clarke, "Multipart pricing of public goods", Public Choice 11 (1971) 17-33, doi:10.1007/BF01726210.
"""

from collections.abc import Callable
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from ...core.array_types import Values

__all__ = ["Outcome", "clarke"]


class Outcome(NamedTuple):
    """The chosen alternative and the payments.

    Parameters
    ----------
    choice
        The chosen alternative.
    values
        The value of the alternative to each party, as claimed by the party, (n,).
    payments
        Payment of each party, (n,); negative if the party receives money.
    """

    choice: Any
    values: Values
    payments: Values


def clarke(best: Callable[[int | None], tuple[Any, ArrayLike]]) -> Outcome:
    """Return the best alternative and Clarke's payments.

    Parameters
    ----------
    best
        ``best(None)`` returns the alternative with the greatest total value, and its value to each party, (n,).
        ``best(i)`` returns both for the problem without party i; the value for party i itself is ignored. A cost is a
        negative value.

    Examples
    --------
    Three bidders claim the values 3, 8 and 5 for one good. The second bidder wins. It pays 5, which is the value that
    the third bidder loses.

    >>> bids = np.array([3.0, 8.0, 5.0])
    >>> def highest(without):
    ...     winner = int(np.argmax(np.where(np.arange(3) == without, -np.inf, bids)))
    ...     return winner, np.where(np.arange(3) == winner, bids, 0.0)
    >>> clarke(highest)
    Outcome(choice=1, values=array([0., 8., 0.]), payments=array([0., 5., 0.]))
    """
    choice, claimed = best(None)
    values = np.asarray(claimed, dtype=np.float64)
    without = [np.delete(np.asarray(best(i)[1], dtype=np.float64), i).sum() for i in range(len(values))]
    return Outcome(choice, values, np.array(without) - (values.sum() - values))
