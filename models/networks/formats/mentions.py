"""The class Mentions: numbers the ids that the nodes and edges of a file mention."""

from collections.abc import Iterable
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray

__all__ = ["Mentions"]

_LOOSE: Final = 2**14  # largest number of loose ids, which are Python strings that are not yet packed


class Mentions:
    """A growing list of ids.

    Long lists are packed into arrays of Arrow. These need less memory than texts of Python, and Arrow finds equal ids
    several times faster than a dictionary.

    >>> mentions = Mentions()
    >>> mentions.extend(["b", "a", "b"])
    >>> len(mentions), mentions[1], mentions.numbered().tolist()
    (3, 'a', [0, 1, 0])
    """

    def __init__(self) -> None:
        self._packed: list[Any] = []  # the earlier ids, as Arrow arrays of UTF-8 bytes
        self._packed_count = 0  # the number of ids in all these arrays
        self._loose: list[str] = []  # the latest ids

    def __len__(self) -> int:
        return self._packed_count + len(self._loose)

    def __getitem__(self, place: int) -> str:
        for packed in self._packed:
            if place < len(packed):
                return str(packed[place].as_py().decode(errors="surrogatepass"))
            place -= len(packed)
        return self._loose[place]

    def extend(self, keys: Iterable[str]) -> None:
        """Add ids to the end of the list."""
        self._loose += keys
        if len(self._loose) > _LOOSE:
            self._pack()

    def numbered(self) -> NDArray[np.int64]:
        """Return the number of each id. The ids are numbered in the order in which they first occur."""
        if not self._packed:  # a small file does not wait for the import of Arrow
            distinct_ids = dict.fromkeys(self._loose)
            numbers = {key: number for number, key in enumerate(distinct_ids)}
            return np.array([numbers[key] for key in self._loose], dtype=np.int64)
        import pyarrow as pa

        self._pack()
        # Arrow's dictionary encoding replaces each id by its index among the distinct ids.
        encoded = pa.chunked_array(self._packed).dictionary_encode()
        return np.concatenate([chunk.indices.to_numpy() for chunk in encoded.chunks], dtype=np.int64)

    def _pack(self) -> None:
        """Move the loose ids into a new Arrow array."""
        import pyarrow as pa

        try:
            packed = pa.array(self._loose, pa.binary())
        except UnicodeEncodeError:  # a text in JSON can contain a lone surrogate, which is not valid UTF-8
            packed = pa.array([key.encode(errors="surrogatepass") for key in self._loose], pa.binary())
        self._packed.append(packed)
        self._packed_count = len(self)
        self._loose = []
