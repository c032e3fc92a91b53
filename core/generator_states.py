"""States of generators: find out whether a user's constructor has seeded `random` or `numpy.random`.

Both global generators are Mersenne Twisters, which compute their numbers in blocks and do not remember their seed. If
the present block does not follow from a seed of accord, the run records its checksum. One run cannot show whether the
user's seed is fixed or derived, so a sweep compares the checksums of its replicates.
"""

import random
from collections.abc import Sequence
from ctypes import c_uint32
from hashlib import sha256
from random import Random
from typing import Any

import numpy as np
from numpy.typing import NDArray

__all__ = [
    "GLOBAL_COLUMNS",
    "MARKS_COLUMN",
    "STATE_COLUMNS",
    "hash_present_states",
    "hash_reseeded_states",
    "reaches_block",
]

GLOBAL_COLUMNS = {"random": "state_of_random", "numpy.random": "state_of_numpy"}
"""The column with the checksum of each global generator."""
MARKS_COLUMN = "state_of_generators"
"""The column with the marks of the run's other generators, which `fixed_generators.py` explains."""
STATE_COLUMNS = {**GLOBAL_COLUMNS, "others": MARKS_COLUMN}
"""All columns about the states of generators."""

_BLOCK_WORDS = 624  # of 32 bits
_BLOCKS_OF_STAGES = 2, 18, 180  # most constructors draw few numbers
_LEGACY_GENERATOR = np.random.RandomState(0)  # to seed it again takes a tenth of the time of a new one


def hash_present_states(seeds: Sequence[int]) -> dict[str, str]:
    """Return `hash_reseeded_states` for the present states of the global generators, which have got the first seed."""
    # Most runs use neither generator, and reading both states would take a tenth of a short run.
    plain_state = None if _is_random_unused(seeds[0]) else random.getstate()
    numpy_state = None if _is_numpy_unused(seeds[0]) else np.random.get_state()  # noqa: NPY002
    return hash_reseeded_states((plain_state, numpy_state), seeds)


def _is_random_unused(seed: int) -> bool:
    """Return whether the global generator of `random` is at the start of a seed's numbers. This uses up none."""
    fresh = Random(seed)  # noqa: S311
    for drawn in (1, 2):
        if random.getrandbits(32) != fresh.getrandbits(32):
            version, (*block, position), spare_normal = random.getstate()
            random.setstate((version, (*block, position - drawn), spare_normal))
            return False
    random.seed(seed)
    return True


def _is_numpy_unused(seed: int) -> bool:
    """Return whether the state of NumPy's global generator begins with a seed, as it does until the first draw."""
    bits: Any = np.random.get_bit_generator()
    return c_uint32.from_address(bits.ctypes.state_address).value == seed


def hash_reseeded_states(states: tuple[Any, Any], seeds: Sequence[int]) -> dict[str, str]:
    """Return the checksums of the states of `random` and `numpy.random` that follow from none of the seeds.

    None stands for a state that is known to be unused.
    """
    plain_state, numpy_state = states
    blocks = {}

    if plain_state is not None and plain_state != Random(seeds[0]).getstate():  # noqa: S311
        plain_block = plain_state[1][:-1]
        if not reaches_block([*map(Random, seeds)], plain_block):
            blocks["random"] = plain_block

    # an unused state begins with its seed
    if numpy_state is not None and int(numpy_state[1][0]) not in seeds:
        numpy_block = numpy_state[1]
        if not any(_reaches_numpy_block(seed, numpy_block) for seed in seeds if seed < 2**32):
            blocks["numpy.random"] = numpy_block

    return {
        GLOBAL_COLUMNS[name]: sha256(np.array(block, dtype="<u4").tobytes()).hexdigest()[:16]
        for name, block in blocks.items()
    }


def reaches_block(generators: Sequence[Random], block: tuple[int, ...]) -> bool:
    """Advance some generators, and return whether one of them soon has the given block of numbers."""
    following = _start_after_block(block).randbytes(16)
    for blocks in _BLOCKS_OF_STAGES:
        for generator in generators:
            if following in generator.randbytes(4 * _BLOCK_WORDS * blocks):
                return True
    return False


def _reaches_numpy_block(seed: int, block: NDArray[np.uint32]) -> bool:
    """Return whether the given block of numbers soon follows `numpy.random.seed(seed)`."""
    _LEGACY_GENERATOR.set_state(("MT19937", block, _BLOCK_WORDS, 0, 0.0))
    following = _LEGACY_GENERATOR.bytes(16)
    _LEGACY_GENERATOR.seed(seed)
    return any(
        following in _LEGACY_GENERATOR.bytes(4 * _BLOCK_WORDS * blocks) for blocks in _BLOCKS_OF_STAGES
    )


def _start_after_block(block: Sequence[int]) -> Random:
    generator = Random(0)  # noqa: S311
    generator.setstate((Random.VERSION, (*block, _BLOCK_WORDS), None))
    return generator
