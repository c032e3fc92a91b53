import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.exchange.endowments.given import Given

RNG = np.random.default_rng(1)


def test_rows_are_parties() -> None:
    assert Given([1, 2]).build(2, 1, RNG).tolist() == [[1], [2]]
    assert Given([[1, 2], [3, 4], [5, 6]]).build(3, 2, RNG).tolist() == [[1, 2], [3, 4], [5, 6]]


@pytest.mark.parametrize(
    ("amounts", "told"),
    [
        (
            [1.0, 2.0],
            "endowment: the number of amounts for a party is 1, but the number of goods is 2; give each party one",
        ),
        ([[1.0, 2.0]], "endowment has 1 entries, but the network has 2 nodes; give one entry for each node"),
    ],
)
def test_amounts_that_do_not_fit_the_parties_are_refused(amounts: list[float], told: str) -> None:
    with pytest.raises(InputError, match=told):
        Given(amounts).build(2, 2, RNG)


@pytest.mark.parametrize("amounts", [[1.0, -1.0], [[1.0, -1.0]], [float("nan")], []])
def test_invalid_amounts_are_refused(amounts: list[float]) -> None:
    with pytest.raises(InputError):
        Given(amounts)
