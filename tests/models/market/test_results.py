import numpy as np
import pytest
from accord.models.market.results import Benchmark, Results

pytestmark = pytest.mark.quick


def results(
    paid: list[list[list[float]]], gained: list[list[list[float]]], due: list[list[float]]
) -> Results:
    """Return the results of runs with the equilibrium price 7 and the surplus 10."""
    return Results(
        paid=np.array([price for run in paid for period in run for price in period]),
        trades=np.array([[len(period) for period in run] for run in paid], dtype=np.intp),
        gained=np.array(gained),
        benchmark=Benchmark(
            np.array(due)[:, None], *(np.full((len(paid), 1), each) for each in (7.0, 2, 10.0, 10.0))
        ),
        revenue=np.zeros(len(paid)),
        shouted=np.full(len(paid), 9),
    )


def test_two_periods_worked_out_by_hand() -> None:
    # the second run has no deals
    both = results(
        [[[6.0, 8.0], [7.0]], [[], []]],
        [[[4.0, 0.0, 4.0, 2.0], [7.0, 0.0, 9.0, 2.0]], np.zeros((2, 4)).tolist()],
        [[3.0, 1.0, 5.0, 1.0]] * 2,
    )
    found = {name: column.tolist() for name, column in both.outcomes().items()}
    assert found["trades"] == [3, 0]
    assert found["efficiency"] == [0.9, 0]
    assert found["surplus"] == [18, 0]
    assert found["price"] == [7, pytest.approx(np.nan, nan_ok=True)]
    assert found["alpha"] == [pytest.approx(100 / 7 * np.sqrt(2 / 3)), pytest.approx(np.nan, nan_ok=True)]
    assert found["profit_dispersion"] == pytest.approx([(1 + np.sqrt(2 / 4)) / 2, 3])
    steps = both.step_columns()
    assert steps["step"].tolist() == [[0, 1, 2]] * 2
    assert steps["trades"].tolist() == [[0, 2, 1], [0, 0, 0]]
    assert steps["disagreement"].tolist() == [[0, 2, 0], [0, 0, 0]]
    assert steps["efficiency"][:, 1:].tolist() == [[1.0, 0.8], [0, 0]]


def test_a_market_without_surplus_before_its_first_period() -> None:
    found = Results(
        np.empty(0),
        np.empty((1, 0), np.intp),
        np.empty((1, 0, 2)),
        Benchmark(np.zeros((1, 1, 2)), *np.zeros((4, 1, 1))),
        *np.zeros((2, 1)),
    )
    outcomes = found.outcomes()
    assert outcomes["trades"] == 0
    assert np.isnan([outcomes[name] for name in ("efficiency", "price", "alpha", "profit_dispersion")]).all()
    assert found.step_columns()["trades"].tolist() == [[0]]
