"""Seeds: the sources of all random numbers.

A seed has two parts: an integer and the number of the replicate. Each purpose, such as the network or the placement of
the traitors, has its own stream of random numbers. Only the seed and the purpose determine a stream. Replicate k of a
sweep therefore uses the same random numbers at every setting, whatever the number of traitors, the rule or the conduct.
These common random numbers reduce the variance of differences between settings.

The code of users, such as a rule or a model for Mesa, can also use the global generators of the modules `random` and
`numpy.random`. Each run has its own numbers there, too, and so has the program that starts the run. Generators
that this code creates without a seed get one from the run.
"""

import random
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from enum import IntEnum
from functools import cached_property, lru_cache
from threading import RLock
from typing import Any, Self
from zlib import crc32

import numpy as np
from numpy.random.bit_generator import ISpawnableSeedSequence
from numpy.typing import NDArray

from ..core.errors import InputError, quote_value
from ..core.generator_hooks import start_listening, stop_listening
from ..core.generator_states import hash_present_states, hash_reseeded_states
from ..core.named_objects import remembering
from ..core.notebook_errors import shorten_traceback
from ..core.parameters import has_own_code
from ..core.run_generators import RunGenerators

__all__ = [
    "GENERATOR_LOCK",
    "NO_NUMBERS",
    "UNUSED",
    "GlobalNumbers",
    "ListedSeed",
    "Purpose",
    "Seed",
    "defer_restoring_generators",
    "derive_seeds",
    "make_threads_take_turns",
    "read_seed_of_row",
    "seed_global_numbers",
    "seed_numbers_for_checks",
]


UNUSED = np.random.default_rng(0)
"""A generator for functions that need one, but whose results do not depend on it. To create a stream takes longer."""

_INTEGERS = int, np.integer  # a constant, because Python builds `int | np.integer` at each use
_LARGEST = 2**63 - 1
_GOLDEN = np.uint64(0x9E3779B97F4A7C15)


def derive_seeds(seed: int, numbers: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return a seed for each number, such as the number of a point. Different numbers have unrelated seeds.

    The function is SplitMix64 [1]_. Never change it, because recorded results depend on it.

    References
    ----------
    .. [1] G. L. Steele, D. Lea, C. H. Flood, "Fast splittable pseudorandom number generators", OOPSLA 2014, 453-472,
           doi:10.1145/2660193.2660195.

    Examples
    --------
    >>> derive_seeds(0, np.array([0, 1])).tolist()  # half of the first two numbers of the generator with the seed 0
    [8147104208329303767, 3980143261097177850]
    """
    with np.errstate(over="ignore"):
        state = np.uint64(seed) + _GOLDEN * (numbers.astype(np.uint64) + np.uint64(1))
        state = (state ^ (state >> np.uint64(30))) * np.uint64(0xBF58476D1CE4E5B9)
        state = (state ^ (state >> np.uint64(27))) * np.uint64(0x94D049BB133111EB)
        return ((state ^ (state >> np.uint64(31))) >> np.uint64(1)).astype(np.int64)


class Purpose(IntEnum):
    """The purpose of a stream of random numbers. Never change the values, because all results depend on them."""

    NETWORK = 0
    INITIAL = 1
    PLACEMENT = 2
    CHANNEL = 3
    CONDUCT = 4
    SCHEDULE = 5
    MODEL = 6
    COIN = 7
    DATA = 8
    MOTION = 9
    RULE = 10
    LINKS = 11
    TIES = 12
    POOL = 13
    PARTNERS = 14
    GLOBAL = 15
    JUDGEMENT = 16


class _Sequence(ISpawnableSeedSequence):
    """The `numpy.random.SeedSequence` of a stream, whose numbers come from a cache.

    A sweep uses the same streams at each setting, and numpy needs about 25 microseconds to compute their first state.
    """

    def __init__(self, *key: int) -> None:
        self._key = key

    @cached_property
    def _numpys_own(self) -> np.random.SeedSequence:
        return _sequence(*self._key)

    def generate_state(self, n_words: int, dtype: Any = np.uint32) -> NDArray[Any]:
        """Return the numbers with which a generator starts."""
        return _start(self._key, n_words, dtype)

    def spawn(self, n_children: int) -> Any:
        """Return the sequences for new, independent generators."""
        return self._numpys_own.spawn(n_children)


def _sequence(number: int, replicate: int, purpose: int) -> np.random.SeedSequence:
    return np.random.SeedSequence(number, spawn_key=(replicate, purpose))


@lru_cache(maxsize=10_000)  # takes at most about 5 MB
def _start(key: tuple[int, int, int], n_words: int, dtype: Any) -> NDArray[Any]:
    numbers = _sequence(*key).generate_state(n_words, dtype)
    numbers.flags.writeable = False
    return numbers


@dataclass(frozen=True, order=True)
class Seed:
    """The source of all random numbers in one run.

    Parameters
    ----------
    number
        A non-negative integer. It is the same for all runs of a sweep.
    replicate
        Number of the repetition, from 0.

    Examples
    --------
    >>> Seed(1).stream(Purpose.NETWORK).integers(100, size=3)
    array([68, 88,  3])
    """

    number: int
    replicate: int = 0

    def stream(self, purpose: Purpose) -> np.random.Generator:
        """Return a new generator that begins at the start of this run's stream for the given purpose."""
        sequence: Any = _Sequence(self.number, self.replicate, int(purpose))
        return np.random.Generator(np.random.PCG64(sequence))

    @classmethod
    def of(cls, rng: Any, replicate: int = 0) -> Seed:
        """Return the seed for a model's `rng` argument.

        Parameters
        ----------
        rng
            A non-negative integer, or its digits as a string, because input fields return strings. If `rng` is None,
            the operating system provides a new seed. A `Seed` is returned unchanged.

        Raises
        ------
        InputError
            If `rng` or `replicate` is invalid. Generators are not accepted, because a run must be repeatable from its
            row of results.
        """
        if isinstance(rng, Seed):
            return rng
        if not isinstance(replicate, _INTEGERS) or replicate < 0:
            raise InputError(
                f"replicate={quote_value(replicate)} must be a non-negative integer, such as replicate=0"
            )
        if rng is None:
            # 63 bits, so that the number fits into an integer column
            return cls(
                int(np.random.SeedSequence().generate_state(1, np.uint64)[0] >> np.uint64(1)), replicate
            )
        if isinstance(rng, str) and rng.strip().isdecimal():
            rng = int(rng)
        if isinstance(rng, (bool, np.bool_)) or not isinstance(rng, _INTEGERS) or rng < 0:
            raise InputError(
                f"rng={quote_value(rng)} must be a non-negative integer, such as rng=1, or None for a new seed"
            )
        if rng > _LARGEST:
            raise InputError(
                f"rng={quote_value(rng)} must be less than 2**63, to fit a 64-bit column",
                "use a smaller seed",
            )
        return cls(int(rng), replicate)


class ListedSeed(Seed):
    """A seed from the list of a sweep. Mesa gets its number unchanged, and its place in the list has no effect."""


def read_seed_of_row(row: Mapping[Any, Any]) -> Seed:
    """Return the seed of a run from its row in the frame of runs."""
    if row.get("origin_of_seed") == "list":
        return ListedSeed(int(row["seed"]))
    return Seed(int(row["seed"]), int(row["replicate"]))


class GlobalNumbers:
    """The global random numbers of one run.

    Inside a `with` block, the global generators return these numbers. After the block, they continue the earlier ones.
    The generators that the block creates without a seed get their seeds from these numbers, too.

    Parameters
    ----------
    seed
        The seed of both generators; None for the numbers of the user's program, which accord does not seed.
    model_seed
        The seed of the model's own generators, if these are the numbers of a model.

    Attributes
    ----------
    over : bool
        Whether the run is over. The generators then forget its numbers.
    """

    _model_seed: int | None = None

    def __init__(self, seed: int | None, model_seed: int | None = None) -> None:
        self.over = False
        self._seed = seed
        self._model_seed = model_seed
        self._states: tuple[Any, Any] | None = None

    @classmethod
    def create_independent_of_model(cls, model_seed: int, purpose: Purpose = Purpose.GLOBAL) -> Self:
        """Return numbers that are independent of those of a model's own generators, which have the given seed."""
        return cls(_derive_global_seed(model_seed, purpose), model_seed)

    @cached_property
    def generators(self) -> RunGenerators:
        """The generators that the code in the blocks has created."""
        return RunGenerators(self._seed or 0, self._model_seed)

    def __enter__(self) -> Self:
        _enter_block(self)
        self._continue()
        start_listening(self.generators)
        return self

    def __exit__(self, kind: object = None, error: object = None, *_: object) -> None:
        stop_listening()
        _leave_block()
        if error is not None:  # all code of the user runs inside these blocks
            shorten_traceback(error)

    @property
    def used(self) -> bool:
        """Whether somebody has drawn one of these numbers, has set a global generator, or has needed a seed."""
        if self.generators.has_supplied_seeds:
            return True
        now = _states() if _active is self else self._states
        if now is None:
            return False
        plain, (_, keys, *place) = now
        _, first_keys, *first_place = np.random.RandomState(self._seed).get_state()
        is_unused = place == first_place and np.array_equal(keys, first_keys)
        return plain != random.Random(self._seed).getstate() or not is_unused

    def hash_reseeded_states(self, model_seed: int) -> dict[str, str]:
        """Return a checksum, by column, for each generator that has neither its first seed nor that of the model."""
        if self._seed is None:
            return {}
        seeds = self._seed, model_seed
        if _active is self:
            return hash_present_states(seeds)
        return {} if self._states is None else hash_reseeded_states(self._states, seeds)

    def _continue(self) -> None:
        """Let the global generators return these numbers."""
        global _active
        if _active is self:
            return
        if not _active.over:
            _active._states = _states()
        if self._states is None:
            random.seed(self._seed)
            np.random.seed(self._seed)
        else:
            random.setstate(self._states[0])
            np.random.set_state(self._states[1])
        _active = self


@lru_cache(maxsize=10_000)  # a sweep has the same seeds at each setting
def _derive_global_seed(model_seed: int, purpose: Purpose) -> int:
    return int(Seed(model_seed).stream(purpose).integers(2**31, 2**32))  # models get smaller seeds


class _NoNumbers(GlobalNumbers):
    """The global random numbers of a run that needs none. The generators continue."""

    used = False

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        pass


NO_NUMBERS = _NoNumbers(None)


class _NumbersOfChecks(GlobalNumbers):
    """Numbers that give no seeds to new generators. A part that keeps such a generator would be alike in all runs."""

    def __enter__(self) -> Self:
        _enter_block(self)
        self._continue()
        start_listening(None)
        return self


def seed_global_numbers(part: object, key: object = None) -> GlobalNumbers:
    """Return the global random numbers for a part of a scenario. Only a part of the user can need some.

    Equal keys give equal numbers.
    """
    return GlobalNumbers(crc32(str(key).encode())) if has_own_code(part) else NO_NUMBERS


def seed_numbers_for_checks(settings: object) -> GlobalNumbers:
    """Return the global random numbers with which a scenario creates and checks its parts."""
    return _NumbersOfChecks(crc32(b"None")) if has_own_code(settings) else NO_NUMBERS


def _states() -> tuple[Any, Any]:
    return random.getstate(), np.random.get_state()


_active = GlobalNumbers(None)
"""The numbers that the generators return now. At first, these are the numbers of the user's program."""

_users: list[GlobalNumbers | None] = [_active]
"""The numbers of the open `with` blocks; None for a block of many runs."""

GENERATOR_LOCK = RLock()
"""The lock with which the threads of the browser reserve the global generators."""

_threads_take_turns = False
_holds_lock: list[bool] = []  # for each open block


@contextmanager
def make_threads_take_turns() -> Iterator[None]:
    """Inside the block, let a thread wait for its global numbers until no other thread uses the generators.

    This is not the default, because a user's step would hang if it waited for other runs in threads of its own.
    """
    global _threads_take_turns
    _threads_take_turns = True
    try:
        yield
    finally:
        _threads_take_turns = False


@contextmanager
def defer_restoring_generators() -> Iterator[None]:
    """Return to the program's own numbers only at the end of the block, because each change takes a third of a ms."""
    _enter_block(None)
    try:
        with remembering():
            yield
    finally:
        _leave_block()


def _enter_block(numbers: GlobalNumbers | None) -> None:
    needs_lock = _threads_take_turns
    if needs_lock:
        GENERATOR_LOCK.acquire()
    _holds_lock.append(needs_lock)
    _users.append(numbers)


def _leave_block() -> None:
    """Continue the numbers of the block around the one that ends. A block of many runs has none."""
    _users.pop()
    if _users[-1] is not None:
        _users[-1]._continue()
    if _holds_lock.pop():
        GENERATOR_LOCK.release()
