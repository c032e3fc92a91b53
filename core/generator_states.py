"""States of generators: find out whether a user's constructor has seeded `random` or `numpy.random`.

Both global generators are Mersenne Twisters, which compute their numbers in blocks and do not remember their seed. If
the present block does not follow from a seed of accord, the run records its checksum. One run cannot show whether the
user's seed is fixed or derived, so a sweep compares the checksums of its replicates.
"""

from collections.abc import Sequence
from hashlib import sha256
from random import Random
from typing import Any

import numpy as np

__all__ = ["STATE_COLUMNS", "hash_reseeded_states", "reaches_block"]

STATE_COLUMNS = {"random": "state_of_random", "numpy.random": "state_of_numpy"}
"""The column with the checksum of each global generator."""

_BLOCK_WORDS = 624  # of 32 bits
_BLOCKS_OF_STAGES = 2, 18, 180  # most constructors draw few numbers


def hash_reseeded_states(states: tuple[Any, Any], seeds: Sequence[int]) -> dict[str, str]:
    """Return the checksums of the states of `random` and `numpy.random` that follow from none of the seeds."""
    plain_state, numpy_state = states
    blocks = {}

    plain_block = plain_state[1][:-1]
    is_unused = plain_state == Random(seeds[0]).getstate()  # noqa: S311
    if not is_unused and not reaches_block([*map(Random, seeds)], plain_block):
        blocks["random"] = plain_block

    numpy_block = numpy_state[1]
    if int(numpy_block[0]) not in seeds:  # an unused generator of NumPy begins with its seed
        generators = [_imitate_numpy(seed) for seed in seeds if seed < 2**32]
        if not reaches_block(generators, tuple(numpy_block.tolist())):
            blocks["numpy.random"] = numpy_block

    return {
        STATE_COLUMNS[name]: sha256(np.array(block, dtype="<u4").tobytes()).hexdigest()[:16]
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


def _imitate_numpy(seed: int) -> Random:
    """Return a generator in the state that follows `numpy.random.seed(seed)`."""
    state: Any = np.random.RandomState(seed).get_state()
    return _start_after_block(state[1].tolist())


def _start_after_block(block: Sequence[int]) -> Random:
    generator = Random(0)  # noqa: S311
    generator.setstate((Random.VERSION, (*block, _BLOCK_WORDS), None))
    return generator
