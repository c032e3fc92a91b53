"""Lists of numbers as answers: valid ones are read unchanged, and all others are refused with a reason."""

from math import isnan
from typing import Any

import pytest
from accord.agents.language.briefing import Numbers

pytestmark = pytest.mark.quick

PRICES = Numbers("prices", 2, 3 * 0.1, 7 * 0.1, 0.1, optional=True)


def test_the_ends_of_the_range_are_valid_despite_rounding_errors() -> None:
    assert PRICES.read({"prices": [0.3, 0.7]}) == [0.3, 0.7]
    assert isnan(PRICES.read({"prices": [None, 0.5]})[0])


@pytest.mark.parametrize(
    ("prices", "reason"),
    [
        *((each, "list of the length 2") for each in (None, 0.5, [0.5], [0.5] * 3)),
        *(([0.5, each], "finite number") for each in ("0.5", True, float("nan"), 10**400)),
        ([0.5, 0.8], "0.8 is not between 0.3 and 0.7"),
        ([0.5, 0.55], "0.55 is not a multiple of 0.1"),
    ],
)
def test_invalid_answers_are_refused(prices: Any, reason: str) -> None:
    with pytest.raises(ValueError, match=reason):
        PRICES.read({"prices": prices})


def test_null_is_valid_only_if_numbers_are_optional() -> None:
    with pytest.raises(ValueError, match="finite number"):
        Numbers("claims", 1).read({"claims": [None]})
