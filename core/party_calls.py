"""Party calls: accord calls a user's method for one party at a time, unless its class sets `takes_arrays`.

Models compute on arrays over all parties. In a method that was written for one party, a sum, a median or a single
random number would silently span all of them.
"""

from collections.abc import Callable, Iterator
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from .array_types import Indices
from .errors import InputError
from .promises import makes_promise

__all__ = ["call_for_each_party", "takes_arrays"]

_FIX = "if it was written for the arrays of many parties, set takes_arrays = True in its class"


def takes_arrays(part: object, *methods: str) -> bool:
    """Return whether these methods of an object may get the entries of many parties and runs in one call."""
    return makes_promise(type(part), "takes_arrays", *methods)


def call_for_each_party(
    method: Callable[..., Any],
    owners: ArrayLike,
    call: Callable[[Indices], Any],
    dtype: type,
    rows: tuple[int, ...] = (),
) -> NDArray[Any]:
    """Return the results of one call for each party, (*rows, entries). The parties come in ascending order.

    Parameters
    ----------
    method
        The user's method, which errors name.
    owners : (entries,)
        The party of each entry.
    call
        Calls the method for the entries with the given indices. It can return one number for all of them.

    Raises
    ------
    InputError
        If a result has another shape.

    Examples
    --------
    >>> values = np.array([1.0, 10.0, 2.0])
    >>> call_for_each_party(np.sum, [4, 7, 4], lambda entries: np.sum(values[entries]), float).tolist()
    [3.0, 10.0, 3.0]
    """
    owners = np.asarray(owners)
    results: NDArray[Any] = np.empty((*rows, len(owners)), dtype=dtype)
    for entries in _group_entries(owners):
        try:
            result = call(entries)
        except IndexError as error:  # such code looks for the entries of other parties
            error.add_note(f"accord calls {method.__qualname__} for one party at a time; {_FIX}")
            raise

        shape = (*rows, len(entries))
        if rows and np.shape(result) == rows:  # one number in each row
            result = np.reshape(result, (*rows, 1))
        if np.shape(result) not in (shape, shape[-1:], (*rows, 1), (1,), ()):
            raise InputError(
                f"{method.__qualname__} returned the shape {np.shape(result)} for one party, and not {shape}",
                _FIX,
            )
        results[..., entries] = result
    return results


def _group_entries(owners: NDArray[Any]) -> Iterator[Indices]:
    """Yield the indices of each party's entries, in their order."""
    order = np.argsort(owners, kind="stable")
    ordered = owners[order].tolist()
    start = 0
    for end in range(1, len(ordered) + 1):
        if end == len(ordered) or ordered[end] != ordered[start]:
            yield order[start:end]
            start = end
