"""Read the names in a text with two names in each line, which is the usual form of a large list of edges.

pandas creates a text for each name. Here, the bytes of the names become numbers at once, which is much faster.
"""

import re
from collections.abc import Iterator
from typing import Final

import numpy as np
from numpy.typing import NDArray

from ....core.compiled import is_worthwhile
from ....core.loop_cache import Loops
from ..threads import in_threads

__all__ = ["names_in_lines"]

_BLOCK: Final = 2**18  # characters; all arrays of such a block fit into the processor's cache
_CHARACTERS: Final = 150  # that numpy reads in a microsecond
_KEPT: Final = np.array([2 ** (8 * kept) - 1 for kept in range(9)], dtype=np.uint64)
"""For each number of bytes that a name has in a word: these bytes."""


def names_in_lines(text: str, separator: str, most: int) -> NDArray[np.uint64] | None:
    r"""Return the UTF-8 bytes of each name as numbers of eight bytes, (k, 2m). Missing bytes are 0.

    The names are in the order of the text. The result is None if the text has another form: each line must have two
    names with one separator between them, and no other blanks, quotes or control characters.

    Parameters
    ----------
    text
        Lines at the beginning can be empty.
    separator
        The character between two names, which is a blank or a tab.
    most
        The largest k. The result is also None if a name is longer.

    Examples
    --------
    >>> names = names_in_lines("Ada Bob\nBob Cleo\n", " ", most=1)
    >>> names.view("S8").tolist()
    [[b'Ada', b'Bob', b'Bob', b'Cleo']]
    """
    if '"' in text:
        return None
    if is_worthwhile(len(text) / _CHARACTERS, Loops.EDGE_LISTS):
        return _by_loop(text, separator, most)
    found = in_threads(lambda block: _words(block, separator, most), _blocks(text))
    parts = [words for words in found if words is not None]
    if len(parts) < len(found) or not parts:
        return None
    size = max(map(len, parts))
    same = [
        words if len(words) == size else np.pad(words, ((0, size - len(words)), (0, 0))) for words in parts
    ]
    return np.concatenate(same, axis=1)


def _by_loop(text: str, separator: str, most: int) -> NDArray[np.uint64] | None:
    """Return the same as `names_in_lines`, from a compiled loop."""
    from .loops import read_names

    content = text.lstrip("\n")
    data = (content if content[-1:] == "\n" else content + "\n").encode()
    middle = data.find(b"\n", len(data) // 2) + 1  # two threads read one half each
    halves = [half for half in np.split(np.frombuffer(data, dtype=np.uint8), [middle]) if len(half)]
    ends = np.cumsum(in_threads(lambda half: 2 * np.count_nonzero(half == ord("\n")), halves))
    size = 1
    while size <= most:
        words = np.zeros((size, ends[-1]), dtype=np.uint64)
        parts = zip(halves, np.split(words, ends[:-1], axis=1), strict=True)
        needed = in_threads(lambda part: read_names(part[0], ord(separator), part[1]), parts)
        if max(needed) <= size:
            return words if min(needed) else None
        size = max(needed)
    return None


def _blocks(text: str) -> Iterator[str]:
    """Yield the lines of a text in blocks, without empty lines at the beginning."""
    first = re.search(r"[^\n]", text)
    begin = first.start() if first else len(text)
    while begin < len(text):
        end = text.rfind("\n", begin, begin + _BLOCK) + 1 or text.find("\n", begin) + 1 or len(text)
        yield text[begin:end]
        begin = end


def _words(block: str, separator: str, most: int) -> NDArray[np.uint64] | None:
    """Return the names in some lines as `names_in_lines` does."""
    content = (block if block[-1] == "\n" else block + "\n").encode()
    codes = np.frombuffer(content + bytes(8 * most), dtype=np.uint8)
    ends = np.flatnonzero(codes[: len(content)] <= ord(" "))
    after = np.take(codes, ends)
    if len(ends) % 2 or (after.view(np.uint16) != np.frombuffer(f"{separator}\n".encode(), np.uint16)).any():
        return None
    starts = np.zeros_like(ends)
    np.add(ends[:-1], 1, out=starts[1:])
    lengths = ends - starts
    size = -(-int(lengths.max()) // 8)
    if not lengths.min() or size > most:
        return None
    from_each_byte = np.ndarray((len(codes) - 7,), dtype="<u8", buffer=codes, strides=(1,))
    words = np.empty((size, len(ends)), dtype=np.uint64)
    for place, word in enumerate(words):
        kept = lengths if size == 1 else np.clip(lengths - 8 * place, 0, 8)
        np.bitwise_and(from_each_byte[starts], np.take(_KEPT, kept), out=word)
        starts += 8
    return words
