"""Old names of the model of economic dispatch. The expected values come from the released commit."""

from dataclasses import replace

import numpy as np
import pytest


def test_the_feedback_follows_from_units_and_weights(old):
    dispatch, scenario = old("models.economic_dispatch"), old("models").Dispatch.Scenario
    units = dispatch.Units.of([(0.25, 1, 0, 0, 9), (0.1, 2, 0, 0, 7)], demand=5)
    weights = np.array([[0.7, 0.3], [0.3, 0.7]])
    assert dispatch.feedback_limit(units, weights) == pytest.approx(0.2458875)
    assert scenario().gentle(units, weights) == pytest.approx(0.12294375)
    assert scenario(feedback=0.001).gentle(units=units, weights=weights) == 0.001


def test_a_delivery_is_judged(old):
    module, model = old("models.delivery"), old("models").Dispatch(rng=1)
    model.step()
    now = model.delivery
    assert now.running
    assert [judgement.status for judgement in module.judged(delivery=now)] == [
        judgement.status for judgement in model.judge()
    ]
    facts = now.units, now.best, now.prices, now.powers, now.kept, now.honest, now.tolerance
    assert module.Delivery(*facts, True, True).broken(now.kept, told="no").status == "inconclusive"
    assert replace(now, running=False, at_rest=True).broken(now.kept, "no").status == "violated"
