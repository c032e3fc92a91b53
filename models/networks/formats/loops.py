"""Compiled loops over names. They compute the same as the forms with numpy in `lines` and `numbering`.

Import this module only if `accord.core.compiled.is_fast` returns true.
"""

import numpy as np
from numpy.typing import NDArray

from ....core.compiled import compiled

__all__ = ["distinct", "read_names"]

_BITS = 19  # the first hash table has up to 2**19 entries
_FACTOR = np.uint64(0x9E3779B97F4A7C15)  # 2**64 divided by the golden ratio: spreads numbers over the table


@compiled
def read_names(codes: NDArray[np.uint8], separator: int, words: NDArray[np.uint64]) -> int:
    """Store the bytes of all names in `words`, (k, 2m), and return the k that the longest name needs.

    The result is 0 if the text has not two names in each line. The last code must be a line break.
    """
    count = row = most = 0
    word = shift = np.uint64(0)
    for code in codes:
        if code > 32:
            if shift == 64:  # the word is full
                if row < len(words):
                    words[row, count] = word
                row += 1
                word = shift = np.uint64(0)
            word |= np.uint64(code) << shift
            shift += np.uint64(8)
            continue
        if shift == 0 or code != (10 if count & 1 else separator):
            return 0
        if row < len(words):
            words[row, count] = word
        most = max(most, row + 1)
        count += 1
        row = 0
        word = shift = np.uint64(0)
    return most


def distinct(keys: NDArray[np.uint64]) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return a number for each key, and the place where each different key first occurs. No key can be 0.

    Equal keys get the same number, in the order in which they first occur.
    """
    ids, first = np.empty(len(keys), dtype=np.int64), np.empty(len(keys), dtype=np.int64)
    bits = min(_BITS, len(keys).bit_length() + 1)
    place = known = 0
    while place < len(keys):
        table, numbers = np.zeros(1 << bits, np.uint64), np.empty(1 << bits, np.int32)
        _number(keys[first[:known]], 0, 0, ids[:known].copy(), first[:known].copy(), table, numbers, bits)
        place, known = _number(keys, place, known, ids, first, table, numbers, bits)
        bits += 1
    return ids, first[:known].copy()


@compiled
def _number(
    keys: NDArray[np.uint64],
    place: int,
    known: int,
    ids: NDArray[np.int64],
    first: NDArray[np.int64],
    table: NDArray[np.uint64],
    numbers: NDArray[np.int32],
    bits: int,
) -> tuple[int, int]:
    """Find equal keys from a place on, with a hash table of 2**bits entries that has the `known` keys before.

    A key is in the first free entry from the place that its hash value gives. Free entries are 0.

    Returns the first key that has no number yet because the table is half full, or else the number of keys. The second
    result is the number of different keys so far.
    """
    last = np.uint64(len(table) - 1)
    while place < len(keys):
        key = keys[place]
        entry = key * _FACTOR >> np.uint64(64 - bits)
        while table[entry] != key:
            if table[entry] == 0:
                if 2 * known > len(table):
                    return place, known
                table[entry] = key
                numbers[entry] = known
                first[known] = place
                known += 1
                break
            entry = (entry + np.uint64(1)) & last
        ids[place] = numbers[entry]
        place += 1
    return place, known
