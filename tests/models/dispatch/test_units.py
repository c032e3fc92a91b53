"""Generating units: claims, failures and invalid numbers."""

import math

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.dispatch.economic_dispatch import optimum
from accord.models.dispatch.units import Curve, Units

ROWS = [(0.01, 2.0, 5.0, 0.0, 100.0), (0.02, 1.0, 0.0, 10.0, 100.0)]


def test_a_claim_is_a_cost_curve() -> None:
    units = Units.of(ROWS, 50).claiming(1, [3.0, 12.0])
    assert units.marginal(units.low)[1] == 3
    assert units.marginal(units.high)[1] == pytest.approx(12)
    assert units.marginal(units.high)[0] == 4
    flat = units.claiming(1, [3.0, 2.0])
    assert (flat.a[1], flat.b[1]) == (0, 3)
    assert Units.of([(1, 2, 0, 5, 5)], 5).claiming(0, [9, 9]).marginal(np.array([5.0])) == 9


def test_prices_that_are_believed() -> None:
    assert Units.of(ROWS, 50).believed == (0, 10)
    assert Units.of([(0.5, -4, 0, 0, 1)], 1).believed == (-8, 0)


@pytest.mark.parametrize(
    ("rows", "demand", "told"),
    [
        ([], 5, "there is no unit"),
        ([(1, 2, 3, 4)], 5, "five finite numbers"),
        ([(1, math.nan, 0, 0, 9)], 5, "unit 0 is .*five finite numbers"),
        ([*ROWS, (-0.1, 2, 0, 0, 9)], 5, "unit 2: a=-0.1, but costs .* must be convex"),
        ([(1, 2, 0, 9, 0)], 5, "low=9 must not exceed high=0"),
        (ROWS, 250, "demand=250 MW cannot be met; use 10 to 200 MW, which these units can produce together"),
        (ROWS, 9, "demand=9 MW cannot be met"),
        (ROWS, math.nan, "demand=nan MW cannot be met"),
    ],
)
def test_invalid_input_is_refused(rows: list[tuple[float, ...]], demand: float, told: str) -> None:
    with pytest.raises(InputError, match=told) as error:
        Units.of(rows, demand)
    assert "\n" not in str(error.value)


def test_a_claim_keeps_the_pieces_of_the_costs() -> None:
    curve = Curve(np.array([0.0, 10, 20, 30]), np.array([0.0, 10, 30, 80]))
    units = Units.of([(0, 0, 0, 0, 30)], 15, curves={0: curve})
    assert units.claiming(0, [1, 5]).curves[0].costs.tolist() == curve.costs.tolist()
    assert units.claiming(0, [2, 10]).curves[0].slopes.tolist() == [2, 4, 10]


def test_a_failed_unit_has_no_costs_and_does_not_set_the_price() -> None:
    price, powers, cost = optimum(Units.of([(0.1, 1, 7, 5, 20), (0.5, 9, 0, 10, 50)], 10 + 5).stopping(0))
    assert (price, powers.tolist(), cost) == (24, [0, 15], 0.5 * 15**2 + 9 * 15)
    at_lower_limit = Units.of([(0.1, 1, 7, 0, 20), (0.5, 9, 0, 10, 50)], 10).stopping(0)
    assert optimum(at_lower_limit).price == 19
