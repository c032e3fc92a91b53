"""Bargains made in Python."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.bargaining.domains import domains
from accord.models.bargaining.domains.given import Given
from accord.models.bargaining.domains.pie import Pie

pytestmark = pytest.mark.quick


def test_a_bargain_is_taken_as_it_is() -> None:
    bargain = Pie(steps=4).build()
    domain = domains.choose(bargain)
    assert domain.build() is bargain
    assert domain == Given(bargain)
    assert str(domain) == f"given(pie(steps=4)#{bargain.digest[:8]})"
    assert domain.canonical() == {"name": "given", "sha256": bargain.digest}
    assert hash(domain) == hash(Given(bargain))


def test_an_array_of_utilities_is_enough() -> None:
    bargain = domains.choose(np.array([[1, 0], [0.5, 0.5]])).build()
    assert bargain.space.outcome(1) == {"outcome": 1}
    assert bargain.utilities.tolist() == [[1, 0], [0.5, 0.5]]


@pytest.mark.parametrize(
    ("given", "told"),
    [
        ([1, 2], "is not a bargain; give a name such as"),
        ([], "is not a bargain"),
        (object(), "is not a bargain"),
        ([["a", "b"]], "is not a bargain"),
        ([[1, 10**400]], "is not a bargain"),
        ([[1], [2]], r"too few profiles \(1\)"),
        ([[1, float("nan")]], "outcome 0 is nan"),
    ],
)
def test_invalid_input_is_refused(given: object, told: str) -> None:
    with pytest.raises(InputError, match=told):
        Given(given)


def test_a_label_is_not_the_thing() -> None:
    with pytest.raises(
        InputError,
        match="was made in Python and cannot be restored from its label; pass the `Bargain` itself",
    ):
        domains.choose("given('pie#0123')")
