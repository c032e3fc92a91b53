"""Quasi-linear preferences: a good and its price."""

import pytest
from accord.agents.bargaining.outcomes import Categorical, Integer, Space
from accord.agents.bargaining.preferences.quasi_linear import QuasiLinear
from accord.core.errors import InputError, UnknownNameError
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

SPACE = Space([Categorical("colour", ["red", "green"]), Integer("price", 0, 10), Integer("weeks", 1, 2)])


def test_the_total_gain_is_the_same_at_every_price() -> None:
    buyer = QuasiLinear("buyer", 8, values=[[0, 1], [2, 0]])(SPACE)
    seller = QuasiLinear("seller", 5, values=[[0, 0.5], [0, 0]])(SPACE)
    index = SPACE.index({"colour": "green", "price": 4, "weeks": 1})
    assert (buyer[index], seller[index]) == (8 + 1 + 2 - 4, 4 - 5 - 0.5)
    welfare = (buyer + seller).reshape(SPACE.shape)
    assert (welfare == welfare[:, :1, :]).all()


@settings(deadline=None, max_examples=30)
@given(st.floats(-50, 50), st.floats(-50, 50))
@pytest.mark.slow
def test_worth_moves_all_utilities_alike(worth: float, more: float) -> None:
    space = Space([Integer("price", 0, 10)])
    buyer = QuasiLinear("buyer", worth)(space)
    assert buyer.tolist() == [worth - price for price in range(11)]
    assert QuasiLinear("buyer", worth + more)(space) - buyer == pytest.approx([more] * 11)
    assert (QuasiLinear("seller", worth)(space) == -buyer).all()


def test_invalid_input_is_refused() -> None:
    with pytest.raises(UnknownNameError, match="unknown issue 'prize'; did you mean 'price'"):
        QuasiLinear(money="prize")(SPACE)
    with pytest.raises(InputError, match="'colour': its values are not quantities"):
        QuasiLinear(money="colour")(SPACE)
    with pytest.raises(InputError, match="values has 1 entries, but there are 2 issues besides 'price'"):
        QuasiLinear(values=[[0, 1]])(SPACE)
    with pytest.raises(InputError, match="side"):
        QuasiLinear(side="broker")


CONTRACT = Space([Integer("units", 0, 4), Integer("weeks", 1, 2), Integer("price", 5, 9)])


@pytest.mark.parametrize(
    ("units", "weeks", "price", "bought", "sold"),
    [
        (2, 1, 7, 20 - 14, 14 - 8 - 3),
        (3, 2, 7, 30 - 21 - 1, 21 - 12),
        (4, 2, 9, 30 - 36 - 1, 36 - 16),  # the fourth unit is worth nothing to the buyer
        (0, 1, 9, 0, -3),
    ],
)
def test_the_price_applies_to_each_unit(units: int, weeks: int, price: int, bought: int, sold: int) -> None:
    buyer = QuasiLinear("buyer", 10, [[0, 0], [0, -1]], quantity="units", needed=3)(CONTRACT)
    seller = QuasiLinear("seller", 4, [[0, 0], [3, 0]], quantity="units")(CONTRACT)
    index = CONTRACT.index([units, weeks, price])
    assert (buyer[index], seller[index]) == (bought, sold)
    welfare = (buyer + seller).reshape(CONTRACT.shape)
    assert (welfare == welfare[:, :, :1]).all()


@pytest.mark.parametrize(
    ("parameters", "told"),
    [
        ({"quantity": "week"}, "unknown issue 'week'; did you mean 'weeks'"),
        ({"quantity": "colour"}, "'colour': its values are not quantities"),
        ({"quantity": "price"}, "quantity and money are both the issue 'price'; name two different"),
        ({"needed": 3}, "needed=3 is a number of units; name their issue with quantity="),
        ({"quantity": "weeks", "needed": 3, "side": "seller"}, "needed=3 is only for a buyer"),
        ({"quantity": "weeks", "needed": 0}, "needed=0 must be greater than 0"),
    ],
)
def test_an_invalid_quantity_is_refused(parameters: dict[str, object], told: str) -> None:
    with pytest.raises(InputError, match=told):
        QuasiLinear(**parameters)(SPACE)
