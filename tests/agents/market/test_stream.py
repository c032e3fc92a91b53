"""Streams have the same random numbers as numpy, in any order."""

import numpy as np
import pytest
from accord.agents.market import stream
from accord.core.compiled import compiled, is_fast

pytestmark = [pytest.mark.quick, pytest.mark.skipif(not is_fast(), reason="numba is not installed")]


@pytest.fixture(scope="module", autouse=True)
def loops() -> None:
    stream.enable()


@pytest.mark.parametrize("seed", range(3))
def test_numbers_are_those_of_numpy(seed: int) -> None:
    taken, drawn = np.random.default_rng(seed), np.random.default_rng(seed)
    for each in (taken, drawn):
        each.integers(5)  # leaves half of a number for the next integer
    numbers, found = stream.read(taken, 50), drawn.random(80)
    uniform, skip = compiled(stream.uniform), compiled(stream.skip)
    assert [uniform(numbers, place) for place in (50, 1, 7)] == found[[49, 0, 6]].tolist()
    skip(numbers, 30)
    assert [uniform(numbers, place) for place in range(1, 51)] == found[30:].tolist()
    skip(numbers, 49)
    assert compiled(stream.following)(numbers) == found[-1]
    stream.write(numbers, taken)
    assert taken.bit_generator.state == drawn.bit_generator.state


@pytest.mark.parametrize("limit", [1, 2, 7, 1000, 3_000_000_000, 2**32 - 1])
@pytest.mark.slow
def test_integers_are_those_of_numpy(limit: int) -> None:
    taken, drawn = np.random.default_rng(1), np.random.default_rng(1)
    numbers, integer = stream.read(taken, 1), compiled(stream.integer)
    found = [integer(numbers, limit) for _ in range(101)]
    assert found == drawn.integers(limit, size=101).tolist()
    assert all(type(each) is int for each in found)
    stream.write(numbers, taken)
    assert taken.bit_generator.state == drawn.bit_generator.state


def test_many_streams_begin_like_those_of_numpy() -> None:
    seeds = [(0, 0, 0), (5, 3, 7), (2**32, 1, 2), (2**63 - 1, 2**32 - 1, 9)]
    for (number, *key), found in zip(seeds, stream.begin(seeds, 3), strict=True):
        drawn = np.random.Generator(np.random.PCG64(np.random.SeedSequence(number, spawn_key=key)))
        read = stream.read(drawn, 3)
        assert np.array_equal(found[:, :4], read[:, :4])
        assert np.array_equal(found[0], read[0])
