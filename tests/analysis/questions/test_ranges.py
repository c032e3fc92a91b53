"""Ranges: what users can write, and which values points of the unit interval stand for."""

from typing import Any

import mesa
import numpy as np
import pytest
from accord.analysis.questions.ranges import Range, ranges_of
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.mesa_model import MesaModel


class Untyped(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    """A Mesa model that declares no types, as most do."""

    def __init__(self, size=10, p=0.5, rng=None):  # type: ignore[no-untyped-def]
        super().__init__(rng=rng)


@pytest.mark.parametrize(
    ("factor", "given", "values", "is_listed"),
    [
        ("traitors", "0..3", (0, 1, 2, 3), True),
        ("traitors", {"from": 0, "to": 2}, (0, 1, 2), True),
        ("traitors", "0..6..3", (0, 3, 6), True),
        ("traitors", [2, 0], (2, 0), True),
        ("traitors", 2, (2,), True),
        ("tolerance", "0.1..0.5", (0.1, 0.5), False),
        ("tolerance", "0..1", (0, 1), False),  # a parameter for all numbers
        ("tolerance", {"from": 1e-6, "to": 0.01}, (1e-6, 0.01), False),
        ("tolerance", "1e-6..0.01..log", (1e-6, 0.01), False),
        ("rule", ["w-msr", "linear"], ("w-msr", "linear"), True),
        ("network", "../mine.gml", ("../mine.gml",), True),
    ],
)
def test_ranges_are_written_as_levels(factor: str, given: Any, values: Any, is_listed: bool) -> None:
    found = ranges_of(Averaging, {factor: given})[factor]
    assert found.values == values
    assert (found.numbers is None) == is_listed


def test_parameters_of_parts_have_their_own_types() -> None:
    found = ranges_of(
        Averaging, {"rule": "deffuant", "rule.epsilon": "0..1", "network": "ring", "network.n": "5..7"}
    )
    assert found["rule.epsilon"].at(np.array([0.25])) == [0.25]
    assert found["network.n"] == Range((5, 6, 7))


def test_the_default_tells_the_type_of_an_untyped_parameter() -> None:
    found = ranges_of(MesaModel.of(Untyped), {"size": "1..3", "p": "0..1"})
    assert found["size"] == Range((1, 2, 3))
    assert found["p"].at(np.array([0.25])) == [0.25]


@pytest.mark.parametrize(
    ("factors", "message"),
    [
        ({"traitor": "0..6"}, "unknown parameter of averaging 'traitor'; did you mean 'traitors'"),
        ({"tolerance": "0.1.."}, "tolerance=0.1.. lacks an end; write two numbers"),
        ({"tolerance": "0..inf"}, "tolerance=0..inf lacks an end"),
        ({"tolerance": "0.5..0.1"}, "the range is reversed"),
        ({"traitors": "0.5..3.5"}, "traitors takes only whole numbers"),
        ({"rule": "0..1"}, "rule takes no numbers; list its values"),
        ({"traitors": []}, "traitors has no levels"),
        (["traitors"], "must be a dict"),
    ],
)
def test_invalid_ranges_are_explained(factors: Any, message: str) -> None:
    with pytest.raises(InputError, match=message):
        ranges_of(Averaging, factors)


@pytest.mark.parametrize("count", range(2, 9))
def test_values_have_equal_shares_and_the_grid_of_morris_is_symmetric(count: int) -> None:
    values = Range(tuple(range(count)))
    drawn = values.at((np.arange(840) + 0.5) / 840)
    assert np.bincount(drawn).tolist() == [840 // count] * count
    for grid in (4, 8):
        seen = np.array(values.at(np.linspace(0, 1, grid)))
        assert (seen + seen[::-1] == count - 1).all()
        assert len(set(seen)) == min(count, grid)
        assert values.nearest(np.linspace(0, 1, grid)).tolist() == (seen / (count - 1)).tolist()
