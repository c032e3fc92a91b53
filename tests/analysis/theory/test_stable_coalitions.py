"""Stable treaties: Barrett (1994), and minimum participation (Carraro, Marchiori and Oreffice 2009)."""

from itertools import combinations

import pytest
from accord.analysis.theory.stable_coalitions import gap_closed, stable_coalitions, stable_size
from accord.core.errors import InputError
from accord.models.treaties.abatement import Abatement, Indifferent


@pytest.mark.parametrize(
    ("n", "indifferent", "minimum", "size"),
    [(10, "stay", 2, 3), (10, "leave", 2, 2), (2, "stay", 2, 2), (6, "leave", 3, 3), (6, "stay", 5, 5)],
)
def test_all_stable_treaties_of_equal_countries_have_one_size(
    n: int, indifferent: Indifferent, minimum: int, size: int
) -> None:
    game = Abatement([0.1] * n, [0.3] * n, minimum, indifferent)
    assert stable_coalitions(game) == [*combinations(range(n), size)]
    assert stable_size(n, indifferent, minimum) == size


def test_the_gap_that_a_treaty_closes() -> None:
    assert [gap_closed(10, each) for each in (1, 3, 10)] == pytest.approx([0, (143 - 95) / (500 - 95), 1])


def test_too_many_countries_are_refused() -> None:
    with pytest.raises(InputError, match="at most 16"):
        stable_coalitions(Abatement([1] * 17, [1] * 17))
