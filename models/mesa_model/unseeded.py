"""Unseeded generators: notice which generators take their seed from the operating system.

The state of `Random()` looks like that of `Random(seed + 1)`. accord therefore watches how generators get their seeds
while a user's constructor runs. Their numbers stay the same.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache, wraps
from random import Random, SystemRandom
from threading import RLock
from typing import Any, Protocol

import numpy as np
from numpy.random import bit_generator

__all__ = ["SEED_SOURCE", "UnseededGenerators", "wrap_seeding"]


class _SeedSource(Protocol):
    def draw_seed(self, generator: object = None) -> int: ...

    def note_own_seed(self, generator: object) -> None: ...


SEED_SOURCE: ContextVar[_SeedSource | None] = ContextVar("seed_source", default=None)
"""What gives unseeded generators their seeds in place of the operating system. The browser sets it to repeat a run."""

_WATCHING = RLock()  # only one thread watches at a time
_watchers: list[UnseededGenerators] = []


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
        wrap_seeding()
        _watchers.append(self)
        try:
            yield
        finally:
            _watchers.pop()
            _WATCHING.release()


@cache
def wrap_seeding() -> None:
    """Wrap the functions for good. Python stops optimising a class after about a thousand changes."""
    set_seed = Random.seed
    set_state = Random.setstate
    draw_entropy = vars(bit_generator)["randbits"]

    @wraps(set_seed)
    def note_seed(self: Random, a: Any = None, version: int = 2) -> None:
        for watcher in _watchers:
            watcher._plain.pop(id(self), None)
            if a is None:
                watcher._plain[id(self)] = self
        source = SEED_SOURCE.get()
        if source is not None and a is None:
            a = source.draw_seed(self)
        elif source is not None:
            source.note_own_seed(self)
        set_seed(self, a, version)

    @wraps(set_state)
    def note_state(self: Random, state: Any) -> None:  # a copy begins as an unseeded generator
        for watcher in _watchers:
            watcher._plain.pop(id(self), None)
        if source := SEED_SOURCE.get():
            source.note_own_seed(self)
        set_state(self, state)

    def note_entropy(bits: int) -> int:
        source = SEED_SOURCE.get()
        entropy: int = draw_entropy(bits) if source is None else source.draw_seed() % 2**bits
        for watcher in _watchers:
            watcher._entropies.add(entropy)
        return entropy

    for name, wrapper in {"seed": note_seed, "setstate": note_state}.items():
        setattr(Random, name, wrapper)
    vars(bit_generator)["randbits"] = note_entropy
