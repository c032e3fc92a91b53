"""Unseeded generators: notice which generators take their seed from the operating system.

The state of `Random()` looks like that of `Random(seed + 1)`. accord therefore watches how generators get their seeds
while a user's constructor runs. Their numbers stay the same.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from random import Random, SystemRandom
from threading import RLock
from typing import Any

import numpy as np
from numpy.random import bit_generator

__all__ = ["UnseededGenerators"]

_WATCHING = RLock()  # two threads would restore the replaced functions in the wrong order


class UnseededGenerators:
    """The generators that were created without a seed inside `watch`."""

    def __init__(self) -> None:
        self._plain: dict[int, Random] = {}  # by id; the reference prevents that an id is used again
        self._entropies: set[int] = set()  # the seeds that NumPy has taken from the operating system

    def __contains__(self, generator: Any) -> bool:
        if isinstance(generator, np.random.RandomState):
            bits = generator._bit_generator
        elif isinstance(generator, np.random.Generator):
            bits = generator.bit_generator
        else:
            return isinstance(generator, SystemRandom) or id(generator) in self._plain

        entropy = getattr(bits.seed_seq, "entropy", None)
        return isinstance(entropy, int) and entropy in self._entropies

    @contextmanager
    def watch(self) -> Iterator[None]:
        """Note the unseeded generators that the block creates, unless another thread is already watching."""
        if not _WATCHING.acquire(blocking=False):
            yield
            return
        try:
            with self._intercept_seeds():
                yield
        finally:
            _WATCHING.release()

    @contextmanager
    def _intercept_seeds(self) -> Iterator[None]:
        set_seed = Random.seed
        set_state = Random.setstate
        draw_entropy = vars(bit_generator)["randbits"]

        def note_seed(generator: Random, a: Any = None, version: int = 2) -> None:
            self._plain.pop(id(generator), None)
            if a is None:
                self._plain[id(generator)] = generator
            set_seed(generator, a, version)

        def note_state(generator: Random, state: Any) -> None:  # a copy begins as an unseeded generator
            self._plain.pop(id(generator), None)
            set_state(generator, state)

        def note_entropy(bits: int) -> int:
            entropy: int = draw_entropy(bits)
            self._entropies.add(entropy)
            return entropy

        with (
            _replace_attribute(Random, "seed", note_seed),
            _replace_attribute(Random, "setstate", note_state),
            _replace_attribute(bit_generator, "randbits", note_entropy),
        ):
            yield


@contextmanager
def _replace_attribute(owner: object, name: str, replacement: object) -> Iterator[None]:
    original = getattr(owner, name)
    setattr(owner, name, replacement)
    try:
        yield
    finally:
        setattr(owner, name, original)
