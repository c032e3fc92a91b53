"""Averages: how opinions change under a linear rule, as products of a sparse matrix and the state."""

from collections.abc import Callable, Sequence
from functools import cache, partial

import numpy as np
from scipy.sparse import csr_array

from ...core.array_types import Values
from .equal_weights import EqualWeights, Weights
from .layout import Layout
from .replacements import Replacements
lazy from .loops import averages

__all__ = ["Averages"]


class Averages:
    """The weighted averages of all neighbours' opinions in several runs, each with its own (n, n) matrix."""

    def __init__(self, layout: Layout, matrices: Sequence[Weights], replaced: Replacements) -> None:
        self._matrix = matrix = layout.joined(matrices)
        self._said_by, self._said_to = replaced.said_by, replaced.said_to
        # listing all weights is slow for large networks
        self._weights = layout.link_weights(matrix)[replaced.links] if len(replaced) else np.zeros(0)

    def step(self, before: Values, said: Values) -> Values:
        """Return the next state. `said` has the opinions that replace others."""
        if before.shape[1] == 1:
            after: Values = (self._matrix @ before[:, 0])[:, None]
        else:
            after = self._matrix @ before

        # the product has used true opinions everywhere, so correct it on the links that carry something else
        if len(said):
            flat = before.reshape(-1)
            # a listener that hears nothing gives the speaker's weight to its own opinion
            heard = np.where(np.isnan(said), flat[self._said_to], said)
            np.add.at(after.reshape(-1), self._said_to, self._weights * (heard - flat[self._said_by]))
        return after

    @property
    def has_loop(self) -> bool:
        """Whether a compiled loop computes the same numbers."""
        return not isinstance(self._matrix, EqualWeights) and not _is_fused()

    def bind_loop(self) -> Callable[[Values, Values], None]:
        """Return a compiled loop that takes rows of `said` and some states, and computes those after the first."""
        assert not isinstance(self._matrix, EqualWeights)
        indptr = self._matrix.indptr.astype(np.intp)
        indices = self._matrix.indices.astype(np.intp)
        replaced = self._said_by, self._said_to, self._weights
        return partial(averages, indptr, indices, self._matrix.data, *replaced)


@cache
def _is_fused() -> bool:
    """Return whether scipy's sparse product does not round the product of two numbers before it adds it to a sum.

    This is the case on some processors, such as ARM. Compiled loops always round it.
    """
    product = csr_array([[1.0, 1 + 2**-30]]) @ np.array([-1 - 2**-29, 1 + 2**-30])
    return bool(product[0] != 0)
