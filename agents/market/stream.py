"""Random numbers in compiled loops: the numbers of a stream of numpy's generator PCG64, in any order.

numpy computes one random number after another. If a rule needs only some of the next numbers of a stream, most of this
work is in vain. PCG64 multiplies its state by a constant and adds another one, modulo 2^128. A number of such
steps is again one multiplication and one addition, so that a loop can compute the numbers that it needs, and skip the
others. The numbers are exactly those of `numpy.random.Generator.random` and `numpy.random.Generator.integers`.

A *stream* is a matrix of integers. The first row has the current state. Row k has the two constants for k steps. Each
value takes two columns, the upper 64 bits first. An integer needs only half of the bits of a random number. The last
two columns of the first row therefore say whether the other half is still unused, and store it.

numpy needs about ten microseconds to create a generator, which is a large part of a short run. The function `begin`
therefore starts the streams of many runs at once, with the numbers of `numpy.random.SeedSequence`. Compiled loops can
also use numpy's generators directly, but each call of a loop then takes 20 microseconds more, and each random integer
takes as long as a whole bid.

The functions `begin`, `read` and `write` need numba. Only compiled loops call `integer`, `following`, `uniform` and
`skip`.
"""

from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.compiled import callable_in_loops, compiled

__all__ = ["begin", "enable", "following", "integer", "read", "skip", "uniform", "write"]

Stream = NDArray[np.uint64]

_HALF = 2**64
_MULTIPLIER = 0x2360ED051FC65DA44385DF649FCCF645
_UPPER, _LOWER = np.uint64(_MULTIPLIER // _HALF), np.uint64(_MULTIPLIER % _HALF)
_WORD, _MASK = np.uint64(32), np.uint64(2**32 - 1)
_ZERO, _ONE, _SIXTY_THREE = np.uint64(0), np.uint64(1), np.uint64(63)
_ROTATION, _SPARE = np.uint64(58), np.uint64(11)

# the constants of `numpy.random.SeedSequence`
_POOL = 4  # number of words of 32 bits in which it mixes the numbers of a seed
_SIXTEEN = np.uint64(16)
_FIRST_IN, _NEXT_IN = np.uint64(0x43B0D7E5), np.uint64(0x931E8875)
_FIRST_OUT, _NEXT_OUT = np.uint64(0x8B51F9DD), np.uint64(0x58F38DED)
_LEFT, _RIGHT = np.uint64(0xCA01F9DD), np.uint64(0x4973F715)


@cache
def enable() -> None:
    """Let compiled loops call `integer`, `following`, `uniform` and `skip`."""
    callable_in_loops(
        _multiply_128, _add_128, _jump_state, _state_to_bits, _next_bits, _next_half, _bits_to_fraction
    )
    callable_in_loops(integer, following, uniform, skip)


@cache
def _compiled_prepare() -> Callable[[Stream], None]:
    enable()
    return compiled(_prepare_jumps)


@cache
def _compiled_start() -> Callable[[Any, Any], None]:
    enable()
    callable_in_loops(_hash_word, _mix_words, _prepare_jumps)
    return compiled(_seed_streams)


def begin(seeds: Sequence[tuple[int, int, int]], most: int) -> Stream:
    """Return the streams of many new generators, (seeds, most + 1, 6), as `read` would return them.

    Parameters
    ----------
    seeds
        For each generator, the number of its `numpy.random.SeedSequence`, which is less than 2^64, and the two integers
        of the `spawn_key`, which are less than 2^32.
    most
        See `read`.
    """
    words = np.zeros((len(seeds), _POOL + 2), dtype=np.uint64)
    numbers, words[:, _POOL], words[:, _POOL + 1] = np.array(seeds, dtype=np.uint64).T
    words[:, 0], words[:, 1] = numbers & _MASK, numbers >> _WORD
    streams = np.zeros((len(seeds), most + 1, 6), dtype=np.uint64)
    _compiled_start()(words, streams)
    return streams


def read(rng: np.random.Generator, most: int) -> Stream:
    """Return the stream of a generator, from which loops can take any of the next `most` numbers at a time."""
    state = rng.bit_generator.state
    parts = [part for name in ("state", "inc") for part in divmod(state["state"][name], _HALF)]
    stream = np.empty((most + 1, 6), dtype=np.uint64)
    stream[0] = [*parts, state["has_uint32"], state["uinteger"]]
    _compiled_prepare()(stream)
    return stream


def write(stream: Stream, rng: np.random.Generator) -> None:
    """Let a generator continue where the loops have left its stream."""
    upper, lower, upper_term, lower_term, is_left, half = stream[0].tolist()
    rng.bit_generator.state = {
        "bit_generator": "PCG64",
        "state": {"state": upper * _HALF + lower, "inc": upper_term * _HALF + lower_term},
        "has_uint32": is_left,
        "uinteger": half,
    }


def _multiply_128(upper: Any, lower: Any, other_upper: Any, other_lower: Any) -> Any:
    """Return the product of two integers, modulo 2^128."""
    a, b, c, d = lower >> _WORD, lower & _MASK, other_lower >> _WORD, other_lower & _MASK
    first = b * d
    second = a * d + (first >> _WORD)
    third = b * c + (second & _MASK)
    over = a * c + (second >> _WORD) + (third >> _WORD)
    return over + upper * other_lower + lower * other_upper, lower * other_lower


def _add_128(upper: Any, lower: Any, other_upper: Any, other_lower: Any) -> Any:
    """Return the sum of two integers, modulo 2^128."""
    total = lower + other_lower
    return upper + other_upper + np.uint64(total < lower), total


def _prepare_jumps(stream: Any) -> None:
    """Compute the constants of all numbers of steps."""
    increment = stream[0, 2], stream[0, 3]
    factor, term = (_UPPER, _LOWER), increment
    for steps in range(1, len(stream)):
        stream[steps, 0], stream[steps, 1] = factor
        stream[steps, 2], stream[steps, 3] = term
        factor = _multiply_128(factor[0], factor[1], _UPPER, _LOWER)
        moved = _multiply_128(term[0], term[1], _UPPER, _LOWER)
        term = _add_128(moved[0], moved[1], increment[0], increment[1])


def _seed_streams(words: Any, streams: Any) -> None:
    """Start the stream of each seed, whose numbers are in a row of `words`."""
    pool = np.empty(_POOL, np.uint64)
    state = np.empty(2 * _POOL, np.uint64)
    for run in range(len(words)):
        factor = _FIRST_IN
        for at in range(_POOL):
            pool[at], factor = _hash_word(words[run, at], factor, _NEXT_IN)
        for source in range(words.shape[1]):
            for at in range(_POOL):
                if at != source:
                    word = pool[source] if source < _POOL else words[run, source]
                    hashed, factor = _hash_word(word, factor, _NEXT_IN)
                    pool[at] = _mix_words(pool[at], hashed)

        factor = _FIRST_OUT
        for at in range(len(state)):
            state[at], factor = _hash_word(pool[at % _POOL], factor, _NEXT_OUT)

        # PCG64 adds the first half of these bits to its state between two steps, and makes its increment of the second
        stream = streams[run]
        upper, lower = state[5] << _WORD | state[4], state[7] << _WORD | state[6]
        increment = upper << _ONE | lower >> _SIXTY_THREE, lower << _ONE | _ONE
        total = _add_128(
            state[1] << _WORD | state[0], state[3] << _WORD | state[2], increment[0], increment[1]
        )
        moved = _multiply_128(total[0], total[1], _UPPER, _LOWER)
        stream[0, 0], stream[0, 1] = _add_128(moved[0], moved[1], increment[0], increment[1])
        stream[0, 2], stream[0, 3] = increment
        _prepare_jumps(stream)


def _hash_word(word: Any, factor: Any, step: Any) -> Any:
    """Return 32 bits that depend on a word, and the factor for the next word."""
    next_factor = factor * step & _MASK
    product = (word ^ factor) * next_factor & _MASK
    return product ^ product >> _SIXTEEN, next_factor


def _mix_words(one: Any, other: Any) -> Any:
    """Return 32 bits that depend on two words."""
    difference = _LEFT * one - _RIGHT * other & _MASK
    return difference ^ difference >> _SIXTEEN


def _jump_state(stream: Any, steps: int) -> Any:
    """Return the state after some steps."""
    moved = _multiply_128(stream[0, 0], stream[0, 1], stream[steps, 0], stream[steps, 1])
    return _add_128(moved[0], moved[1], stream[steps, 2], stream[steps, 3])


def _state_to_bits(upper: Any, lower: Any) -> Any:
    """Return the 64 bits of the random number that belongs to a state."""
    mixed, turns = upper ^ lower, upper >> _ROTATION
    return (mixed >> turns) | ((mixed << _ONE) << (_SIXTY_THREE - turns))


def _next_bits(stream: Any) -> Any:
    """Return the 64 bits of the next random number, and move on."""
    upper, lower = _jump_state(stream, 1)
    stream[0, 0], stream[0, 1] = upper, lower
    return _state_to_bits(upper, lower)


def _next_half(stream: Any) -> Any:
    """Return the next 32 random bits."""
    if stream[0, 4]:
        stream[0, 4] = _ZERO
        return stream[0, 5]
    bits = _next_bits(stream)
    stream[0, 4], stream[0, 5] = _ONE, bits >> _WORD
    return bits & _MASK


def integer(stream: Any, limit: int) -> Any:
    """Return the next random integer from 0 to `limit` - 1, for limits below 2^32.

    The upper half of a product of 64 bits is the integer. Some products are rejected, so that all integers are equally
    likely.
    """
    if limit == 1:
        return np.int64(0)  # without a random number
    choices = np.uint64(limit)
    product = _next_half(stream) * choices
    if product & _MASK < choices:
        least = (_MASK + _ONE - choices) % choices
        while product & _MASK < least:
            product = _next_half(stream) * choices
    return np.int64(product >> _WORD)


def following(stream: Any) -> float:
    """Return the next random number in [0, 1), and move on."""
    return _bits_to_fraction(_next_bits(stream))


def uniform(stream: Any, place: int) -> float:
    """Return one of the next random numbers in [0, 1); `place` is 1 for the next one."""
    upper, lower = _jump_state(stream, place)
    return _bits_to_fraction(_state_to_bits(upper, lower))


def _bits_to_fraction(bits: Any) -> float:
    return float(bits >> _SPARE) * (1.0 / 9007199254740992.0)


def skip(stream: Any, count: int) -> None:
    """Leave out the next `count` random numbers."""
    stream[0, 0], stream[0, 1] = _jump_state(stream, count)
