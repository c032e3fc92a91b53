"""Units without cost curvature reach the merit order (Wood, Wollenberg and Sheble 2013, ch. 3)."""

import numpy as np
import pytest
from accord.agents import SettingWarning
from accord.models import Dispatch
from accord.models.dispatch.cases import Case
from accord.models.dispatch.supply import Supply
from accord.models.dispatch.units import Curve, Units
from scipy.optimize import linprog


def run(units: list[list[float]], demand: float, **settings: object) -> Dispatch:
    model = Dispatch(case=f"given(units={units}, demand={demand})", rng=1, **settings).run()
    assert {str(each.status) for each in model.verdict.judgements} == {"held"}
    return model


@pytest.mark.parametrize("leader", [None, 1])
def test_the_marginal_unit_is_partly_loaded_and_sets_the_price(leader: int | None) -> None:
    model = run([[0, 10, 0, 0, 100], [0, 20, 0, 0, 100], [0, 30, 0, 0, 100]], 130, leader=leader)
    assert [model.price, *model.delivered] == pytest.approx([20, 100, 30, 0], abs=1e-6)


@pytest.mark.parametrize("seed", range(3))
def test_the_result_is_that_of_a_linear_program(seed: int) -> None:
    rng = np.random.default_rng(seed)
    costs, low, high = rng.permutation(np.arange(5, 40))[:4], rng.integers(0, 20, 4), rng.integers(40, 200, 4)
    demand = round(low.sum() + rng.uniform(0.1, 0.9) * (high - low).sum(), 1)
    model = run(np.array([0 * costs, costs, 0 * costs, low, high]).T.tolist(), demand)
    best = linprog(costs, A_eq=np.ones((1, 4)), b_eq=[demand], bounds=[*zip(low, high, strict=True)])
    assert model.delivered == pytest.approx(best.x, abs=1e-5)
    assert model.price == pytest.approx(best.eqlin.marginals[0])


def test_exact_coincidences() -> None:
    same = run([[0, 5, 0, 0, 10], [0, 5, 0, 0, 90]], 60)
    assert [same.price, same.delivered.sum()] == pytest.approx([5, 60])
    with pytest.warns(SettingWarning, match="every price from 10 to 20 is optimal"):
        corner = run([[0, 10, 0, 0, 100], [0, 20, 0, 0, 100]], 100)
    assert corner.delivered == pytest.approx([100, 0], abs=1e-6)


def test_the_run_goes_on_while_one_unit_takes_over_from_another() -> None:
    # the prices stand still, because the changes of the two powers cancel
    with pytest.warns(SettingWarning, match="every price from 10 to 10.2 is optimal"):
        model = run([[0, 10, 0, 0, 100], [0, 10.2, 0, 0, 100], [0, 20, 0, 0, 0]], 100, rest=1e-8)
    assert model.delivered == pytest.approx([100, 0, 0], abs=1e-4)


class Pieces(Case):
    def build(self, rng: np.random.Generator | None = None) -> Units:
        curve = Curve(np.array([10.0, 30, 60]), np.array([10.0, 50, 200]))  # marginal costs of 2 and 5
        return Units.of([(0, 0, 0, 10, 60), (0.05, 0, 0, 0, 100)], 65, curves={0: curve})


def test_piecewise_linear_costs_at_a_corner_and_inside_a_piece() -> None:
    model = Dispatch(case=Pieces(), events="demand(600, 90)", rng=1).run()
    assert [model.prices[599][0], *model.powers[599]] == pytest.approx([3.5, 30, 35])
    assert [model.price, *model.delivered] == pytest.approx([5, 40, 50])


def test_units_with_curvature_follow_the_price_at_once() -> None:
    units = Units.of([(0.5, 1, 0, 0, 50), (0, 5, 0, 0, 50)], demand=40)
    assert Supply(units).schedule(units, np.array([4.0, 5.0])).tolist() == [3, 20]
