"""Fixed generators: record from which generators of its own a run draws in its steps.

One run cannot show whether a seed is fixed, or derived from that of the run. A run therefore notes the state of each
generator when its constructors have ended, and compares it with the last one. A generator that has moved gets a mark,
such as ``Market.__init__:5f0c2a9e81d3``, with the place of its creation and a checksum of its seed. A sweep warns if
its replicates have equal marks. A generator that only a constructor uses, as for a landscape, gets no mark.
"""

import sys
from collections.abc import Iterable
from dataclasses import dataclass
from hashlib import sha256
from random import Random
from types import FrameType
from typing import Any

import numpy as np

from .code_owners import is_user_code
from .generator_hooks import find_package

__all__ = ["FixedGenerators", "WatchedGenerator"]

_MAX_GENERATORS_PER_CALL = 8  # one line of code can create a generator for each of thousands of agents
_IGNORED_PACKAGES = {__name__.partition(".")[0], "mesa", *sys.stdlib_module_names}
_SEED_FROM_BEFORE = "the generator is older than the run"


@dataclass
class WatchedGenerator:
    """A `random.Random`, or a bit generator of NumPy.

    Attributes
    ----------
    place
        The function that has seeded the generator, or the name of a variable that holds it.
    number
        The number of earlier generators from the same call in the code.
    seed
        What identifies the seed; None until it is known.
    start
        What identifies the state before the steps; None if it is unknown.
    has_begun
        Whether `begin_steps` has noted this state.
    """

    generator: Any
    place: str
    number: int = 0
    seed: object = None
    start: object = None
    has_begun: bool = False

    @classmethod
    def before_run(cls, generator: Any, place: str) -> WatchedGenerator:
        """Return the entry of a generator that exists before the constructor of a run is called."""
        return cls(generator, place, start=_identify_state(generator))


class FixedGenerators:
    """The generators of a run whose seeds may be the same in all replicates.

    Parameters
    ----------
    seed
        The last 32 bits of the seeds that the run gives to generators without one.
    model_seed
        The seed of Mesa's generators. A generator of NumPy with one of these seeds needs no mark.
    """

    def __init__(self, seed: int, model_seed: int | None) -> None:
        self._seed = seed
        self._model_seed = model_seed
        self._watched: dict[Any, WatchedGenerator] = {}
        self._counts: dict[tuple[str, int], int] = {}  # by function and instruction
        self._seeded_in_setup: set[int] = set()  # the ids of generators
        self._earlier_marks: list[str] = []  # of generators that the steps have seeded again
        self._in_steps = False

    def note_seeding(self, caller: FrameType, generator: Any) -> None:
        """Watch a generator that has just got a seed."""
        call = caller.f_code.co_qualname, caller.f_lasti
        number = self._counts.get(call, 0)
        if number >= _MAX_GENERATORS_PER_CALL or not self._can_matter(caller, generator):
            return

        self._counts[call] = number + 1
        watched = self._watched[generator] = WatchedGenerator(generator, call[0], number)
        if not isinstance(generator, np.random.MT19937):  # `RandomState` has yet to seed it
            watched.start = _identify_state(generator)
        if isinstance(generator, Random):  # it does not remember its seed
            watched.seed = watched.start

    def forget(self, generator: Any) -> None:
        """Stop watching a generator, because its seed is about to change."""
        if not self._in_steps:
            self._seeded_in_setup.add(id(generator))
        watched = self._watched.pop(generator, None) if type(generator) is Random else None
        if watched is not None and self._in_steps:
            self._earlier_marks.extend(self._mark_moved([watched]))

    def begin_steps(self, older: Iterable[WatchedGenerator], held: Iterable[tuple[str, Any]]) -> None:
        """Note the states with which the steps begin.

        Parameters
        ----------
        older
            The generators that the run can reach and that existed before it, such as the globals of a module.
        held
            Further generators and the names of their variables. No hook sees ``Generator(Philox(42))``, or a copy.
        """
        for watched in older:
            generator = watched.generator
            if id(generator) in self._seeded_in_setup:
                continue
            # No hook sees `RandomState.seed`, so only an unchanged state shows that it still has its old seed.
            is_legacy = isinstance(generator, np.random.MT19937)
            if _may_be_unseeded(generator):  # runs share its numbers only if each has a copy
                watched.seed = watched.start
            elif not is_legacy or _identify_state(generator) == watched.start:
                watched.seed = _SEED_FROM_BEFORE
            self._watched[generator] = watched
        for place, generator in held:
            self._watched.setdefault(generator, WatchedGenerator(generator, place))

        for generator, watched in [*self._watched.items()]:
            if self._has_seed_of_run(generator):
                del self._watched[generator]
            elif not watched.has_begun:
                watched.has_begun = True
                watched.start = _identify_state(generator)
                watched.seed = watched.seed or _identify_seed(generator)
        self._seeded_in_setup.clear()
        self._counts.clear()
        self._in_steps = True

    def list_marks(self) -> list[str]:
        """Return the marks of the generators from which the steps have drawn so far."""
        return [*self._earlier_marks, *self._mark_moved(self._watched.values())]

    def _mark_moved(self, entries: Iterable[WatchedGenerator]) -> list[str]:
        marks = []
        for watched in entries:
            generator = watched.generator
            if not self._has_seed_of_run(generator) and _identify_state(generator) != watched.start:
                seed = watched.seed or _identify_seed(generator)
                checksum = sha256(repr((watched.number, seed)).encode()).hexdigest()[:12]
                marks.append(f"{watched.place}:{checksum}")
        return marks

    def _can_matter(self, caller: FrameType, generator: Any) -> bool:
        is_subclass = isinstance(generator, Random) and type(generator) is not Random
        if is_subclass:  # the run may be unable to copy it
            return False
        if find_package(caller) in _IGNORED_PACKAGES:
            return False
        # A library that seeds a generator during a step makes an algorithm repeatable, such as a search for clusters.
        return not self._in_steps or is_user_code(str(caller.f_globals.get("__name__")))

    def _has_seed_of_run(self, generator: Any) -> bool:
        entropy = _read_entropy(generator)
        if entropy is None:
            return False
        return entropy == self._model_seed or (entropy >= 2**32 and entropy % 2**32 == self._seed)


def _may_be_unseeded(generator: Any) -> bool:
    """Return whether a generator of NumPy has a seed as large as those of the operating system, which have 128 bits."""
    entropy = _read_entropy(generator)
    return entropy is not None and entropy >= 2**64


def _read_entropy(generator: Any) -> int | None:
    entropy = getattr(getattr(generator, "seed_seq", None), "entropy", None)
    return entropy if isinstance(entropy, int) else None


def _identify_state(generator: Any) -> object:
    """Return a small value that changes with each draw, and is the same in each process."""
    if isinstance(generator, Random):
        return hash(generator.getstate())
    return _hash_numbers(_read_state(generator).values())


def _identify_seed(generator: Any) -> object:
    """Return what identifies the seed of a generator, or else its present block of numbers."""
    if isinstance(generator, Random):
        return hash(generator.getstate()[1][:-1])
    state = _read_state(generator)
    sequence = generator.seed_seq
    if isinstance(sequence, np.random.SeedSequence):
        return _hash_numbers([sequence.pool, state.get("inc")])  # `inc` changes if the user assigns a state
    return _hash_numbers(value for name, value in state.items() if name != "pos")


def _read_state(generator: Any) -> dict[str, Any]:
    state: dict[str, Any] = generator.state
    inner = state.get("state")  # a bit generator from another package can lack it
    return inner if isinstance(inner, dict) else state


def _hash_numbers(values: Iterable[Any]) -> bytes:
    parts = [value.tobytes() if isinstance(value, np.ndarray) else str(value).encode() for value in values]
    return sha256(b" ".join(parts)).digest()
