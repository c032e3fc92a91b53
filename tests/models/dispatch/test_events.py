"""Events during a dispatch. Known answers come from equal marginal costs (Wood, Wollenberg and Sheble 2013, ch. 3)."""

from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord import Result, sweep
from accord.core.errors import InputError
from accord.models import Dispatch

A, B = np.array([0.001562, 0.00194, 0.00482]), np.array([7.92, 7.85, 7.97])  # the three units of the book


def price(demand: float, working: int = 3) -> float:
    """Return lambda if no unit is at a limit."""
    return float((demand + (B / (2 * A))[:working].sum()) / (1 / (2 * A))[:working].sum())


@pytest.mark.parametrize("leader", [None, 2])
def test_the_units_follow_the_optimum_of_each_situation(leader: int | None) -> None:
    model = Dispatch(events="demand(at=400, to=700) + unit-fails(at=800, unit=2)", leader=leader, rng=1).run()
    steps, wanted = model.step_columns(), [price(850), price(700), price(700, working=2)]
    assert wanted[0] == pytest.approx(9.148, abs=5e-4)  # as in the book
    assert steps["price"][[399, 799, -1]] == pytest.approx(wanted)
    assert steps["optimal_price"][[399, 400, 800]] == pytest.approx(wanted)
    assert steps["cost"][[399, 799, -1]] == pytest.approx(steps["optimal_cost"][[0, 400, 800]])
    assert steps["demand"][[399, 400]].tolist() == [850, 700]
    assert steps["mismatch"][[399, 400]] == pytest.approx([0, 150], abs=1e-5)
    assert (model.powers[799][2] > 50, model.powers[800][2], model.gains()[2]) == (True, 0, 0)
    assert {str(each.status) for each in model.verdict.judgements} == {"held"}
    assert model.outcome()["optimal_price"] == pytest.approx(wanted[-1])


def test_a_failed_link_carries_no_prices_and_does_not_change_the_optimum() -> None:
    model = Dispatch(events="link-fails(at=1, between=[2, 0])", feedback=0.0008, rng=1).run()
    ring = Dispatch(feedback=0.0008, rng=1).run()
    assert model.prices[1].tolist() == ring.prices[1].tolist()
    own, heard = model.prices[1][:2]
    assert model.prices[2][0] == pytest.approx(own + (heard - own) / 3 + 0.0008 * model.mismatches[1][0])
    assert (list(model.quotes(0)), model.outcome()["edges"]) == ([1], 2)
    assert model.price == pytest.approx(price(850))


def test_a_traitor_stays_caught_after_a_link_fails() -> None:
    liar = {"traitors": 1, "conduct": "equivocating", "placement": "first", "max_steps": 20}
    assert (
        Dispatch(events="link-fails(5, [1, 2])", rng=1, **liar).run().outcome()["caught_by"] == "comparison"
    )


def test_a_failed_liar_produces_nothing() -> None:
    model = Dispatch(case="ieee", traitors=1, placement="first", events="unit-fails(5, 0)", rng=1).run()
    assert (model.delivered[0], model.verdict.optimality) == (0, "held")


def test_events_are_levels_of_a_sweep(tmp_path: Path) -> None:
    sweep("dispatch", {"events": [None, "link-fails(9, [0, 1]) + demand(5, 7e+2)"]}, out=tmp_path)
    result = Result.open(tmp_path)
    assert result.runs["demand"].tolist() == [850, 700]
    assert result.replay(1).scenario.events == "demand(at=5, to=700.0) + link-fails(at=9, between=[0, 1])"


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        ({"events": "unit-fails(9, 0)"}, r"from round 9, .* 150 to 600 MW.* demand\(at=9, to=600\)"),
        ({"events": "demand(9, 10)"}, "cannot meet the demand of 10 MW"),
        ({"events": "link-fails(3, [0, 1]) + link-fails(9, [0, 2])"}, "at=9.* splits the network"),
        ({"events": "link-fails(3, [0, 2])", "network": "path(n=3)"}, "have no link"),
        ({"events": "demand(3, 700) + unit-fails(3, 2) + unit-fails(4, 2)"}, "already has no power"),
        ({"events": "demand(3, 850)"}, "already has this value"),
        ({"events": "demand(3, 800) + demand(3, 700)"}, "twice in round 3"),
        ({"events": "unit-fails(3, 7)"}, "unknown unit"),
        ({"events": "unit-fail(3, 1)"}, "did you mean 'unit-fails'"),
        ({"events": "demand(0, 700)"}, "at"),
        ({"events": {3: 700}}, "must be one text"),
        ({"events": "demand(30, 700)", "max_steps": 30}, "before the units can react"),
        ({"events": "demand(3, 300)", "case": "ieee", "payment": "vcg"}, "use payment=uniform"),
    ],
)
def test_impossible_events_are_refused_before_the_run(settings: dict[str, Any], told: str) -> None:
    with pytest.raises(InputError, match=told) as error:
        Dispatch.Scenario(**settings)
    assert "\n" not in str(error.value)
