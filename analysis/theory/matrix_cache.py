"""A cache for functions of a weight matrix. Most runs of a sweep have one of a few matrices."""

from collections.abc import Callable
from functools import lru_cache, wraps
from typing import Any

from scipy.sparse import csr_array

__all__ = ["cached_by_matrix"]


def cached_by_matrix[T](function: Callable[..., T]) -> Callable[..., T]:
    """Store the last 64 results of a function whose first argument is a CSR matrix.

    All other arguments must be hashable. Matrices with the same numbers are equal.

    >>> trace = cached_by_matrix(lambda matrix: matrix.trace())
    >>> int(trace(csr_array([[1, 0], [0, 2]])))
    3
    """
    stored = lru_cache(maxsize=64)(lambda same, *others: function(same.matrix, *others))

    @wraps(function)
    def call(matrix: csr_array, *others: Any) -> T:
        return stored(_SameNumbers(matrix), *others)

    return call


class _SameNumbers:
    """A matrix as a key of the cache."""

    def __init__(self, matrix: csr_array) -> None:
        self.matrix = matrix
        arrays = (matrix.indptr, matrix.indices, matrix.data)
        self._key = (matrix.shape, *((array.dtype.str, array.tobytes()) for array in arrays))

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _SameNumbers) and self._key == other._key

    def __hash__(self) -> int:
        return hash(self._key)
