"""Ceilings, floors and taxes: the textbook results, and the rules that hold in every institution."""

from dataclasses import astuple
from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.institutions import institutions
from accord.models.market.interventions import Interventions
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def lines(falls: float, rises: float, n: int = 40) -> Schedules:
    """Return straight demand and supply with these slopes. They cross at 20 units and the price 100."""
    beyond = np.arange(n) + 0.5 - 20
    return Schedules(*(tuple((each,) for each in 100 + slope * beyond) for slope in (-falls, rises)), 0, 200)


def cleared(**settings: Any) -> Market:
    usual = {"institution": "call-auction", "trader": "truthful", "periods": 1, "rng": 1}
    return Market(**usual | settings).run()


@pytest.mark.parametrize(("falls", "rises"), [(1, 1), (3, 1), (1, 3), (4, 0), (0, 4)])
def test_incidence_and_deadweight_loss_of_a_tax(falls: float, rises: float) -> None:
    # Weyl and Fabinger, "Pass-through as an economic tool", Journal of Political Economy 121 (2013): under perfect
    # competition, buyers bear the share 1 / (1 + elasticity of demand / elasticity of supply).
    # Harberger, "The measurement of waste", American Economic Review 54 (1964): the loss is half of the tax times
    # the fall in quantity.
    row = cleared(valuation=lines(falls, rises), tax=16).outcome()
    fall = 16 / (falls + rises)
    assert row["price"] == row["equilibrium_price"] == 100 + 16 * falls / (falls + rises)
    assert (row["trades"], row["tax_revenue"]) == (20 - fall, 16 * (20 - fall))
    assert row["deadweight_loss"] == row["realised_loss"] == 16 * fall / 2
    assert row["revenue"] == (row["price"] - 16) * row["trades"]
    assert row["surplus"] == pytest.approx(80 * row["honest_gain"] + row["tax_revenue"])
    assert row["honest_gain"] == pytest.approx(row["honest_due"])


@pytest.mark.parametrize(
    ("value", "cost", "control"),
    [(3, 3 * 0.1, {"ceiling": 0.3}), (3 * 0.7, 1, {"floor": 2.1}), (3 * 0.7, 1.1, {"tax": 1})],
)
def test_the_equilibrium_ignores_rounding_errors_as_the_traders_do(
    value: float, cost: float, control: dict[str, float]
) -> None:
    market = cleared(valuation=Schedules(((value,),), ((cost,),), 0, 4), **control)
    row = market.outcome()
    assert (row["trades"], market.equilibrium.quantity, row["deadweight_loss"]) == (1, 1, 0)
    assert not market.predictions[0].rationed


@pytest.mark.parametrize("control", [{"ceiling": 94}, {"floor": 106}])
def test_random_rationing_loses_more_than_the_triangle(control: dict[str, float]) -> None:
    # Glaeser and Luttmer, "The misallocation of housing under rent control", American Economic Review 93 (2003).
    # 14 units trade, so the triangle is 6 * 12 / 2. They go to 14 of 26 traders, whose mean gain is 13 instead of 19.
    rows = [cleared(valuation=lines(1, 1), periods=25, rng=seed, **control).outcome() for seed in range(4)]
    for row in rows:
        assert (row["trades"], row["deadweight_loss"]) == (25 * 14, 25 * 36)
        assert row["price"] == row["equilibrium_price"] == next(iter(control.values()))
    assert np.mean([row["realised_loss"] for row in rows]) / 25 == pytest.approx(36 + 14 * 6, abs=6)


def test_controls_that_do_not_bind_change_no_prediction() -> None:
    free, loose = (each.applied(lines(1, 1), 0.01) for each in (Interventions(), Interventions(101, 99)))
    assert (free.equilibrium, loose.deadweight_loss, loose.rationed) == (loose.equilibrium, 0, False)
    assert np.array_equal(free.dues, loose.dues)
    assert not free.rationed


def test_controls_that_do_not_bind_still_move_the_prices_of_a_double_auction() -> None:
    # Gode and Sunder, "Double auction dynamics: structural effects of non-binding price controls", Journal of Economic
    # Dynamics and Control 28 (2004)
    capped, supported = (
        Market(periods=20, rng=1, **each).run().outcome() for each in ({"ceiling": 2.1}, {"floor": 1.9})
    )
    assert capped["equilibrium_price"] == supported["equilibrium_price"] == 2
    assert capped["price"] + 0.05 < 2 < supported["price"] - 0.05


def test_rationed_traders_with_equal_values_have_equal_dues() -> None:
    found = Interventions(ceiling=4).applied(Schedules(((8,), (8,), (6,)), ((1,), (5,)), 0, 10), 1)
    assert (found.dues.tolist(), found.deadweight_loss, found.rationed) == ([2, 2, 0, 3, 0], 3, True)


def test_a_unit_whose_gain_equals_the_tax_trades() -> None:
    model = cleared(valuation=Schedules(((0.3,),), ((0.1,),), 0, 1), tax=0.2)
    assert (model.equilibrium.quantity, len(model.deals), model.verdict.violated) == (1, 1, ())


@pytest.mark.parametrize("institution", institutions)
@pytest.mark.parametrize("rules", [{"ceiling": 1.8, "tax": 0.3}, {"floor": 2.3}, {"tax": 0.5}])
@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:zip traders", "ignore:gjerstad-dickhaut traders")
def test_every_institution_obeys(institution: str, rules: dict[str, float]) -> None:
    mix = dict.fromkeys(("zip", "gjerstad-dickhaut", "truthful", "shaded"), 0.2)
    settings = {"trader": "zero-intelligence", "mix": mix, "periods": 2, "tick": 0.1, "record": ["deals"]}
    settings |= {"shouts": 60} if institutions[institution].counts_shouts else {}
    model = Market(institution=institution, rng=2, **settings, **rules).run()
    deals, row = model.recorded().frames["deals"], model.outcome()
    assert model.verdict.violated == ()
    assert rules.get("floor", 0) <= deals["price"].min() <= deals["price"].max() <= rules.get("ceiling", 4)
    assert min(deals["buyer_surplus"].min(), deals["seller_surplus"].min()) > -1e-9
    assert row["surplus"] == pytest.approx((deals["value"] - deals["cost"]).sum())
    assert row["realised_loss"] >= row["deadweight_loss"] - 1e-9
    assert sum(model.session.money) * 0.1 == pytest.approx(-row["tax_revenue"])


@pytest.mark.parametrize("rules", [{"ceiling": 1.5}, {"floor": 2.5}, {"tax": 1.1}])
def test_deals_that_the_rules_prevent_do_not_count_against_clearing(rules: dict[str, float]) -> None:
    model = cleared(**rules)
    assert len(model.deals) < 5
    assert model.verdict.clearing == "held"


@pytest.mark.parametrize(
    ("rules", "told"),
    [
        ({"floor": 3, "ceiling": 2}, "with floor=3 and ceiling=2, fewer than two prices"),
        ({"floor": 500, "valuation": "uniform"}, "with floor=500, fewer than two prices"),
        ({"tax": 0.125}, "not a multiple of tick=0.01; use tax=0.12"),
        ({"tax": 5}, "use tax <= 4"),
    ],
)
def test_impossible_rules_are_refused(rules: dict[str, Any], told: str) -> None:
    with pytest.raises(InputError, match=told):
        Market.Scenario(**rules)


@pytest.mark.parametrize(
    ("rules", "found", "dues", "rationed"),
    [
        # demand is 9 7 5, and supply 1 3 5 8; the fields are low, high, quantity, gainful and surplus
        ({"ceiling": 5}, (5, 5, 3, 2, 12), [4, 2, 4, 2], False),
        ({"floor": 5}, (5, 5, 3, 2, 12), [4, 2, 4, 2], False),
        ({"ceiling": 3}, (3, 3, 2, 2, 12), [6, 4, 2, 0], True),
        ({"floor": 7}, (7, 7, 2, 2, 12), [2, 0, 6, 4], True),
        ({"reserve": 7.2}, (7.5, 7.5, 1, 1, 8), [1.5, 0, 6.5, 0], True),
        ({"floor": 9.5}, (9.5, 9.5, 0, 0, 0), [0, 0, 0, 0], True),
        ({"tax": 1.5}, (5, 6.5, 2, 2, 12), [3.25, 1.25, 3.25, 1.25], False),
        ({"tax": 1.5, "ceiling": 6}, (5, 6, 2, 2, 12), [3.5, 1.5, 3, 1], False),
        ({"tax": 9.5}, (9, 10, 0, 0, 0), [0, 0, 0, 0], False),
    ],
)
def test_predictions_by_hand(rules: Any, found: Any, dues: list[float], rationed: bool) -> None:
    predicted = Interventions(**rules).applied(Schedules(((9, 5), (7,)), ((1, 8), (3, 5)), 0.5, 10), 0.5)
    assert (astuple(predicted.equilibrium), predicted.dues.tolist()) == (found, dues)
    assert (predicted.rationed, predicted.deadweight_loss) == (rationed, 12 - found[-1])


def test_tied_units_share_what_better_ones_leave() -> None:
    found = Interventions(ceiling=4).applied(Schedules(((9,), (7,), (7, 7)), ((1, 2, 3), (6,)), 0, 10), 1)
    assert found.dues.tolist() == pytest.approx([5, 3 * 2 / 3, 6 * 2 / 3, 6, 0])  # three tie for two units
    slight = Interventions(ceiling=9).applied(Schedules(((5,),), ((4.5,),), 0, 10), 0.5).equilibrium
    assert (slight.gainful, slight.surplus) == (1, 0.5)


@pytest.mark.parametrize(
    ("allowed", "refused"),
    [
        ({"floor": 3, "ceiling": 3.5}, {"floor": 3, "ceiling": 3.4}),
        ({"reserve": 10}, {"reserve": 10.1}),
        ({"tax": 8}, {"tax": 8.5}),
        ({"tax": 1.5}, {"tax": 1.4}),
    ],
)
def test_the_limits_of_interventions(allowed: Any, refused: Any) -> None:
    schedules = Schedules(((9,),), ((3,),), 2, 10)
    Interventions(**allowed).check(schedules, 0.5)
    with pytest.raises(InputError):
        Interventions(**refused).check(schedules, 0.5)
