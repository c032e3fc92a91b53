"""The generators that the code of one run creates, and the seeds of those that it creates without one.

Such a seed follows from the run's seed, the qualified name of the calling function, and the number of its requests so
far. It does not depend on a path, a module or a line, so a script gives the same run wherever it is. Each function has
its own count, so a library that creates a generator only in the first run does not shift the seeds of other functions.
"""

import sys
from hashlib import shake_128
from random import Random
from types import FrameType
from typing import Any

from .fixed_generators import FixedGenerators
from .generator_hooks import find_package

__all__ = ["RunGenerators"]

_ACCORD = __name__.partition(".")[0]
# A copy begins without a seed, and then gets the state of the original.
_COPYING_MODULE = "numpy.random._pickle"


class RunGenerators:
    """The listener of `generator_hooks` for one run.

    Attributes
    ----------
    fixed : FixedGenerators
        The generators whose seeds may be the same in all replicates.
    """

    def __init__(self, seed: int, model_seed: int | None = None) -> None:
        self.fixed = FixedGenerators(seed, model_seed)
        self._seed = seed
        self._requests: dict[str, int] = {}
        self._seeds_in_use = 0
        self._latest: Any = None  # the generator with the latest seed, which its creator may still replace

    @property
    def has_supplied_seeds(self) -> bool:
        """Whether some generator depends on the seed of the run."""
        discarded = 1 if _has_lost_seed(self._latest) else 0
        return self._seeds_in_use > discarded

    def supply_seed(self, caller: FrameType, generator: Any) -> int | None:
        """Return the next seed of the calling function; None if the operating system must provide it."""
        if not _belongs_to_run(caller):
            return None

        if _has_lost_seed(self._latest):
            self._seeds_in_use -= 1
        self._seeds_in_use += 1
        self._latest = generator if type(generator) is Random else None  # a subclass may not allow copies

        function = caller.f_code.co_qualname
        count = self._requests[function] = self._requests.get(function, 0) + 1
        # Never change this formula, because recorded results depend on it. `FixedGenerators` knows its last 32 bits.
        digest = shake_128(f"{self._seed} {function} {count}".encode()).digest(12)
        return int.from_bytes(digest) * 2**32 + self._seed % 2**32

    def note_end_of_seed(self, generator: Any) -> None:
        """Note that a `random.Random` is about to get a seed or a state."""
        if generator is self._latest:
            self._seeds_in_use -= 1
            self._latest = None
        self.fixed.forget(generator)

    def note_seeding(self, caller: FrameType, generator: Any) -> None:
        """Note that a generator has got a seed or a state from the caller."""
        self.fixed.note_seeding(caller, generator)

    def note_legacy_generator(self, caller: FrameType, generator: Any) -> None:
        """Note the generator of a new `RandomState`."""
        if _belongs_to_run(caller):
            self._latest = generator
            self.fixed.note_seeding(caller, generator)


def _has_lost_seed(generator: Any) -> bool:
    """Return whether a generator is that of a `RandomState(7)`, which asks for a seed and then discards it."""
    return hasattr(generator, "seed_seq") and generator.seed_seq is None


def _belongs_to_run(caller: FrameType) -> bool:
    """Return whether a new generator serves the run.

    Those of the standard library do not: two workers with one seed need different names for their temporary files.
    Neither do those that an import creates, because only the first run of a process executes it.
    """
    if find_package(caller) in sys.stdlib_module_names or caller.f_globals.get("__name__") == _COPYING_MODULE:
        return False

    frame: FrameType | None = caller
    while frame is not None:
        module = str(frame.f_globals.get("__name__"))
        if module.startswith(f"{_ACCORD}."):  # an import further out has started the whole run
            return True
        if module == "importlib._bootstrap":
            return False
        frame = frame.f_back
    return True
