"""The frame of deals, in every model that has deals."""

import numpy as np
import pytest
from accord import sweep
from accord.core.errors import InputError
from accord.models import models
from accord.models.declarations import Feature
from accord.models.seeds import Seed

from ...tiers import QUICK_MODELS

pytestmark = pytest.mark.quick

DEALING = [
    name if name in QUICK_MODELS else pytest.param(name, marks=pytest.mark.slow)
    for name, model in models.items()
    if Feature.DEALS in (model.has or ())
]


@pytest.mark.parametrize("name", DEALING)
def test_a_deal_has_the_step_in_which_it_appears(name: str) -> None:
    model, steps, endings = models[name](rng=1, max_steps=120, record=["deals"]), [], []
    while True:
        new = (
            model.deals if name == "exchange" else model.deals[len(steps) :]
        )  # it keeps only the latest step
        steps += [model.clock] * len(new)
        endings += [each.ending.value for each in new]
        if not model.running:
            break
        model.step()
    frame = model.recorded().frames["deals"]
    issues = model.bargains[0].space.names if name == "negotiation" else ()
    assert [*frame] == [*model.frame_outcomes["deals"], *(f"issue_{issue}" for issue in issues)]
    assert frame["step"].tolist() == steps != []
    assert frame["ending"].tolist() == endings
    assert frame["order"].tolist() == [*range(len(steps))]


@pytest.mark.slow
@pytest.mark.parametrize("name", DEALING)
def test_a_sweep_has_the_deals_of_single_runs(name: str) -> None:
    deals = sweep(name, {"max_steps": 120}, replicates=2, seed=3, record=["deals"]).deals
    single = models[name](rng=Seed(3, 1), max_steps=120, record=["deals"]).run().recorded().frames["deals"]
    for column, values in single.items():
        np.testing.assert_array_equal(deals.loc[deals["run"] == 1, column].to_numpy(values.dtype), values)


def test_a_model_without_deals_refuses_the_frame() -> None:
    with pytest.raises(InputError, match="averaging has no deals; use a model such as market"):
        sweep("averaging", {}, record=["deals"])
