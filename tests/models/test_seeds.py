"""Seeds: equal replicates get equal random numbers, and all others get different ones."""

import pickle
import random
from itertools import combinations

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.seeds import GlobalNumbers, Purpose, Seed, defer_restoring_generators

pytestmark = pytest.mark.quick


def test_a_stream_starts_anew_each_time() -> None:
    assert Seed(1).stream(Purpose.NETWORK).random() == Seed(1).stream(Purpose.NETWORK).random()


def test_streams_of_other_seeds_replicates_and_purposes_differ() -> None:
    streams = [Seed(s, r).stream(p).random(4) for s in (0, 1) for r in (0, 1) for p in Purpose]
    assert not any(np.array_equal(one, two) for one, two in combinations(streams, 2))


@pytest.mark.parametrize("number", [7, 2**62])
def test_streams_are_those_of_numpy(number: int) -> None:
    expected = np.random.default_rng(np.random.SeedSequence(number, spawn_key=(3, 4)))
    for _ in range(2):  # the second time, the start of the stream is known
        stream = Seed(number, 3).stream(Purpose.CONDUCT)
        assert stream.bit_generator.state == expected.bit_generator.state


def test_generators_from_a_stream_are_those_of_numpy() -> None:
    def spawned(rng: np.random.Generator) -> list[float]:
        return [each.random() for _ in range(2) for each in rng.spawn(2)]

    expected = spawned(np.random.default_rng(np.random.SeedSequence(7, spawn_key=(3, 4))))
    stream = Seed(7, 3).stream(Purpose.CONDUCT)
    copy = pickle.loads(pickle.dumps(stream))
    assert spawned(stream) == spawned(copy) == spawned(Seed(7, 3).stream(Purpose.CONDUCT)) == expected


def test_zero_is_a_seed() -> None:
    assert Seed.of(0) == Seed(0)


@pytest.mark.parametrize("rng", [5, np.int64(5), "5", " 5 ", Seed(5)])
def test_integers_and_seeds_are_accepted(rng: object) -> None:
    assert Seed.of(rng) == Seed(5)
    assert type(Seed.of(rng).number) is int


def test_none_is_remembered_and_fits_a_column() -> None:
    one, two = Seed.of(None), Seed.of(None)
    assert one != two
    assert one.number < 2**63


@pytest.mark.parametrize("replicate", [-1, 0.5, None])
def test_replicates_are_counted_from_zero(replicate: object) -> None:
    with pytest.raises(InputError, match="must be a non-negative integer, such as replicate=0"):
        Seed.of(1, replicate)  # type: ignore[arg-type]


@pytest.mark.parametrize("rng", ["²", -1, 1.0, True, "x", 2**63, np.random.default_rng(1)])
def test_anything_else_is_refused(rng: object) -> None:
    with pytest.raises(InputError, match="seed"):
        Seed.of(rng)


def drawn() -> tuple[float, float]:
    return random.random(), np.random.random()


def test_runs_and_the_program_have_global_numbers_of_their_own() -> None:
    with GlobalNumbers(1):
        expected = [drawn() for _ in range(4)]
    random.seed(2)
    np.random.seed(2)
    program = [drawn() for _ in range(3)]
    random.seed(2)
    np.random.seed(2)
    assert drawn() == program[0]
    run, other = GlobalNumbers(1), GlobalNumbers(3)
    with run:
        assert drawn() == expected[0]
        with other:
            assert drawn() != expected[1]
        assert drawn() == expected[1]
    assert drawn() == program[1]
    with defer_restoring_generators():
        with run:
            assert drawn() == expected[2]
        with other:
            drawn()
        with run:
            assert drawn() == expected[3]
    assert drawn() == program[2]


@pytest.mark.parametrize("earlier", [0, 1, 311, 312])  # a block has 312 numbers
def test_the_search_for_other_seeds_uses_up_no_numbers(earlier: int) -> None:
    with GlobalNumbers(7):
        expected = [drawn() for _ in range(earlier + 2)]
    with GlobalNumbers(7) as numbers:
        before = [drawn() for _ in range(earlier)]
        assert not numbers.hash_reseeded_states(3)
        assert numbers.used == bool(earlier)
        assert [*before, drawn(), drawn()] == expected
