"""The catalogue of valuations: names, and what else it knows when it sees it."""

import numpy as np
import pytest
from accord.core.errors import InputError, UnknownNameError
from accord.models.market.valuations import Valuation, valuations

pytestmark = pytest.mark.quick

FIXED = [name for name in valuations if name not in ("file", "given")]


@pytest.mark.parametrize("name", FIXED)
def test_equal_random_numbers_give_equal_schedules(name: str) -> None:
    valuation: Valuation = valuations.choose(name)
    first, again, other = (valuation.build(np.random.default_rng(seed)) for seed in (1, 1, 2))
    assert first == again
    assert (first == other) == (not valuation.is_random)
    assert first.name == str(valuation)


def test_invalid_choices_are_refused() -> None:
    with pytest.raises(UnknownNameError, match="did you mean 'smith'"):
        valuations.choose("smiht")
    with pytest.raises(InputError, match="is not a valid valuation"):
        valuations.choose(7)


@pytest.mark.parametrize(
    ("choice", "sizes", "traders"),
    [
        ("smith", (22, 22), 22),
        ("uniform(buyers=3, sellers=4, units=5)", (7, 35), 7),
        ("private-values(buyers=5, units=3)", (6, 8), 6),
        ("private-values(buyers=3, units=3)", (4, 6), 4),
        ("common-values(buyers=4, error=25)", (5, 5), 5),
        ("common-values(low=25, high=35, error=5)", (7, 7), 7),
        ("shocks([uniform, shift(uniform(units=2))])", (20, 60), 20),
    ],
)
def test_sizes_are_known_before_a_draw(choice: str, sizes: tuple[int, int], traders: int) -> None:
    valuation = valuations.choose(choice)
    assert (valuation.traders_and_units, valuation.count_traders()) == (sizes, traders)


@pytest.mark.parametrize(
    "choice",
    [
        "uniform(low=6, high=5)",
        "uniform(buyers=10000000, sellers=1)",
        "private-values(cost=101)",
        "common-values(low=226)",
        "common-values(low=25, high=35, error=5.5)",
        "shocks([smith, smith, smith], starts=[1, 3, 3])",
        "shocks([smith, smith, smith], starts=[1, 3, 2])",
        "shocks([smith, smith], starts=[0, 3])",
        "shocks([smith, smith], starts=[1, 2, 3])",
    ],
)
def test_settings_just_beyond_a_limit_are_refused(choice: str) -> None:
    with pytest.raises(InputError):
        valuations.choose(choice)
