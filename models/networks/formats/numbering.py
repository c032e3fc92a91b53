"""Number the nodes of a list of edges, and find out which names are equal.

To look up millions of names in a table of names is slow, because each look-up waits for the memory. Sorting numbers is
much faster. Names are therefore read as numbers, eight bytes at a time, and equal names are neighbours after sorting.
With numba, a table of such numbers is faster still.
"""

from collections.abc import Collection, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any, Final, overload

import numpy as np
from numpy.typing import NDArray

from ....core.compiled import is_worthwhile
from ....core.loop_cache import Loops
from ..sorting import sort, stable_order
from ..threads import in_blocks

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["LazyNames", "numbered", "renumbered"]

_PADDING: Final = np.array([2**64 - 2 ** (8 * kept) for kept in range(9)], dtype=np.uint64)
"""For each number of bytes that a name has in a word: the other bytes, which are 255. UTF-8 has no such byte."""

_FACTORS: Final = np.random.default_rng(0).integers(2**63, size=(8, 1), dtype=np.uint64) * np.uint64(2) + 1
"""One odd number for each word of a name. Longer names are rare, and are compared by pandas."""

_NAMES: Final = 15  # that numpy compares in a microsecond


class LazyNames(Sequence[str]):
    """The names of nodes, as a sequence that makes the texts when they are first needed.

    >>> LazyNames(np.array([7, 30])) == ("7", "30")
    True
    """

    def __init__(self, values: Any) -> None:
        self._values = values

    @cached_property
    def _texts(self) -> tuple[str, ...]:
        values = self._values.tolist()
        return tuple(map(bytes.decode if values and isinstance(values[0], bytes) else str, values))

    def has_any(self, names: Collection[str]) -> bool:
        """Return whether one of some names occurs. Short names are found without making the texts."""
        if self._values.dtype.kind in "iu":
            return bool(np.isin(self._values, [int(name) for name in names if name.isdecimal()]).any())
        if not isinstance(self._values, np.ndarray):  # an index of pandas
            return bool(self._values.isin([*names]).any())
        if self._values.dtype.kind != "S" or any(len(name.encode()) >= 8 for name in names):
            return not {*names}.isdisjoint(self._texts)
        starts = self._values.view("<u8")[:: self._values.itemsize // 8]
        return any((starts == word).any() for word in np.array([*map(str.encode, names)], "S8").view("<u8"))

    def __len__(self) -> int:
        return len(self._values)

    @overload
    def __getitem__(self, place: int) -> str: ...
    @overload
    def __getitem__(self, place: slice) -> tuple[str, ...]: ...
    def __getitem__(self, place: int | slice) -> str | tuple[str, ...]:
        return self._texts[place]

    def __eq__(self, other: object) -> bool:
        return self._texts == (other._texts if isinstance(other, LazyNames) else other)

    def __hash__(self) -> int:
        return hash(self._texts)

    def __repr__(self) -> str:
        return repr(self._texts)

    def __reduce__(self) -> tuple[Any, ...]:
        return tuple, (self._texts,)


def numbered(
    names: "pd.Series[Any]", *, strip: bool = False
) -> tuple[NDArray[np.int64], Sequence[str] | None]:
    """Return the ids and the names of the nodes in a list of edges.

    If all names are whole numbers, the nodes are sorted by these numbers. Otherwise, they are in the order in which
    their names first occur. There are no names if they are equal to the ids.

    `names` has the sources of all edges and then their targets, (2m,). `strip` ignores blanks around names. The ids are
    those of the sources and the targets, (2, m). If there are no names, the second result is None.
    """
    import pandas as pd

    m = len(names) // 2
    words = _words(names)
    if words is None:
        ids, labels = pd.factorize(names.iloc[np.arange(2 * m).reshape(2, m).T.ravel()])
    else:  # in the order of the edges: source, target, source, target, ...
        ids, first = _distinct(words.reshape(-1, 2, m).swapaxes(1, 2).reshape(-1, 2 * m))
        labels = pd.Index(names.array.take(first // 2 + first % 2 * m))
    if strip and ((stripped := labels.str.strip()) != labels).any():
        place, labels = pd.factorize(stripped)
        ids = place[ids]
    ends = ids.reshape(-1, 2).T
    numbers = _whole_numbers(labels)
    if numbers is None:
        return ends, LazyNames(labels)
    places, known = renumbered(numbers)
    return places[ends], known


def renumbered(ends: NDArray[np.int64]) -> tuple[NDArray[np.int64], Sequence[str] | None]:
    """Return the ids and the names of nodes that are whole numbers; no names if they are equal to the ids."""
    largest = int(ends.max())
    if largest < 4 * ends.size + 1000:
        is_used = np.zeros(largest + 1, dtype=np.bool_)
        is_used[ends] = True
        known, ids = np.flatnonzero(is_used), np.take(np.cumsum(is_used) - 1, ends)
    else:
        ids, first = _distinct(ends.reshape(1, -1).view(np.uint64) + np.uint64(1))
        known = ends.ravel()[first]
        order = np.argsort(known)
        known, ids = known[order], _inverse(order)[ids]
    return ids.reshape(ends.shape), None if largest == len(known) - 1 else LazyNames(known)


def _words(names: "pd.Series[Any]") -> NDArray[np.uint64] | None:
    """Return the UTF-8 bytes of each name as numbers of eight bytes, (k, len(names)); None if a name is too long."""
    import pyarrow as pa

    texts = pa.array(names, type=pa.large_string())
    parts = [_bytes(part) for part in (texts.chunks if isinstance(texts, pa.ChunkedArray) else [texts])]
    size = max(1, *(-(-int(lengths.max(initial=0)) // 8) for _, _, lengths in parts))
    if size > len(_FACTORS):
        return None
    words = np.empty((size, len(texts)), dtype=np.uint64)
    end = 0
    for content, starts, lengths in parts:
        begin, end = end, end + len(starts)
        raw = np.concatenate([content, np.zeros(8 * size, dtype=np.uint8)])
        from_each_byte = np.ndarray((len(raw) - 7,), dtype="<u8", buffer=raw, strides=(1,))
        for place, word in enumerate(words[:, begin:end]):
            kept = np.clip(lengths - 8 * place, 0, 8)
            np.bitwise_or(from_each_byte[starts + 8 * place], _PADDING[kept], out=word)
    return words


def _bytes(texts: Any) -> tuple[NDArray[np.uint8], NDArray[np.int64], NDArray[np.int64]]:
    """Return the UTF-8 bytes of an array of pyarrow, and the start and the length of each text."""
    _, offsets, content = texts.buffers()
    bounds = np.frombuffer(offsets, dtype=np.int64)[texts.offset : texts.offset + len(texts) + 1]
    return np.frombuffer(content or b"", dtype=np.uint8), bounds[:-1], np.diff(bounds)


def _distinct(words: NDArray[np.uint64]) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return a number for each column of an array, and the place where each different column first occurs.

    Equal columns get the same number, in the order in which they first occur. The first row has no 0.
    """
    count = words.shape[1]
    if is_worthwhile(count / _NAMES, Loops.EDGE_LISTS) and (found := _distinct_by_loop(words)):
        return found
    bits = count.bit_length()
    low = np.uint64(2**bits - 1)
    keys = np.empty(count, dtype=np.uint64)

    def fill(block: slice) -> None:
        here = keys[block]
        np.multiply(words[0, block], _FACTORS[0], out=here)
        for word, factor in zip(words[1:], _FACTORS[1:], strict=False):
            here += word[block] * factor
        here &= ~low  # the high bits depend on all bytes; the low bits are replaced by the place
        here |= np.arange(block.start, block.stop, dtype=np.uint64)

    def begins_in(block: slice) -> NDArray[np.int64]:
        start = max(int(block.start), 1)
        return start + np.flatnonzero(keys[start : block.stop] ^ keys[start - 1 : block.stop - 1] > low)

    in_blocks(fill, count)
    sort(keys)
    begins = np.concatenate([[0], *in_blocks(begins_in, count)])
    first = (keys[begins] & low).view(np.int64)
    order = stable_order(first, count)
    # sorting puts the ids into the order of the places, because random access to the memory is slower
    keys <<= np.uint64(64 - bits)
    keys |= np.repeat(_inverse(order).view(np.uint64), np.diff(begins, append=count))
    sort(keys)
    first = first[order]
    known = words[:, first]

    def differing_in(block: slice) -> NDArray[np.int64]:
        here = keys[block]
        here &= low
        differs = [
            np.take(word, here.view(np.int64)) != words[place, block] for place, word in enumerate(known)
        ]
        return int(block.start) + np.flatnonzero(np.logical_or.reduce(differs))

    differing = np.concatenate(in_blocks(differing_in, count))
    ids = keys.view(np.int64)
    if len(differing):  # different columns rarely have the same high bits
        _, begins, more = np.unique(words[:, differing], axis=1, return_index=True, return_inverse=True)
        ids[differing] = len(first) + more.ravel()
        first = np.concatenate([first, differing[begins]])
        order = np.argsort(first)
        ids, first = _inverse(order)[ids], first[order]
    return ids, first


def _distinct_by_loop(words: NDArray[np.uint64]) -> tuple[NDArray[np.int64], NDArray[np.int64]] | None:
    """Return the same as `_distinct`, from a compiled loop; None if different columns have the same key."""
    from .loops import distinct

    if len(words) == 1:
        return distinct(words[0])
    ids, first = distinct((words * _FACTORS[: len(words)]).sum(axis=0, dtype=np.uint64) | np.uint64(1))
    is_exact = all(np.array_equal(np.take(word[first], ids), word) for word in words)
    return (ids, first) if is_exact else None


def _inverse(order: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return the place of each number in a permutation."""
    places = np.empty_like(order)
    places[order] = np.arange(len(order))
    return places


def _whole_numbers(labels: "pd.Index[Any]") -> NDArray[np.int64] | None:
    """Return the labels as whole numbers, or None if some label is not a whole number.

    A label with leading zeros, such as "017", does not count as a number.
    """
    if not len(labels) or not labels[0].isdecimal():  # the check of all labels is slow
        return None
    texts = np.asarray(labels, dtype=np.str_)
    if not np.char.isdecimal(texts).all() or np.char.str_len(texts).max() > 18:
        return None
    numbers = texts.astype(np.int64)
    return numbers if (numbers.astype(np.str_) == texts).all() else None
