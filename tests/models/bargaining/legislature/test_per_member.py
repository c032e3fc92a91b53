"""The forms of numbers for members."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.bargaining.legislature.per_member import PerMember


@pytest.mark.parametrize(
    ("given", "numbers"),
    [
        ("[2, 1.0]", (2, 1)),
        (np.array([2, 1]), (2, 1)),
        ({"b c": 0.5}, (9, 0.5)),
        (pd.Series({"b c": 1, "name": 2}), (2, 1)),
        ("{}", (9, 9)),
    ],
)
def test_forms(given: Any, numbers: tuple[float, ...]) -> None:
    made = PerMember.given(given)
    assert made.of("weights", ["name", "b c"], 9) == numbers
    assert PerMember.given(str(made)) == PerMember.given(made.canonical()) == made


@pytest.mark.parametrize("given", [3, "two", [1, -1], [1, True], [1, float("nan")], {"ann": "x"}, [[1, 2]]])
def test_other_values_are_refused(given: Any) -> None:
    with pytest.raises(InputError):
        PerMember.given(given)
