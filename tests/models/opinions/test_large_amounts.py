"""A difference that rounding can explain violates no property."""

import accord
import pytest
from accord.models import Averaging, BiasedAveraging, Optimisation, Vectors

BILLIONS = "uniform(high=1e9)"
TRILLIONS = "uniform(low=1e12, high=1.000001e12)"


@pytest.mark.heavy_except("Averaging-settings0")
@pytest.mark.parametrize(
    ("model", "settings"),
    [
        (Averaging, {"initial": BILLIONS}),
        (Averaging, {"initial": "uniform(low=-3e9, high=-1e9)"}),
        pytest.param(
            Averaging,
            {"initial": BILLIONS, "network": "path(n=20)", "max_steps": 5000},
            marks=pytest.mark.heavy,
        ),
        (Vectors, {"initial": BILLIONS, "network": "karate", "rule": "linear"}),
        (BiasedAveraging, {"initial": TRILLIONS, "bias": 0}),
        (Optimisation, {"initial": TRILLIONS}),
    ],
)
def test_large_amounts_are_inconclusive_until_the_advised_tolerance_is_used(model, settings):
    for seed in range(1, 6):  # on some processors, the rounding errors of a run happen to cancel
        verdict = model(**settings, rng=seed).run().verdict
        assert not verdict.violated
        if names := [name for name in verdict if "rounding" in verdict[name].reason]:
            break
    name = names[0]
    assert verdict[name].status == "inconclusive"

    tolerance = float(verdict[name].reason.rpartition("tolerance=")[2])
    assert model(**settings, tolerance=tolerance, rng=seed).run().verdict[name].status == "held"


def test_batches_are_judged_in_the_same_way():
    runs = accord.sweep("averaging", initial=BILLIONS, replicates=3, seed=1).runs
    assert runs["agreement"].tolist() == ["inconclusive"] * 3


def test_a_cent_between_separate_groups_is_a_violation_even_among_billions():
    initial = "given(values=[3e9, 3e9, 3000000000.01, 3000000000.01])"
    model = Averaging(network="ring(n=4)", rule="hegselmann-krause(epsilon=0.001)", initial=initial, rng=1)
    assert model.run().verdict.agreement == "violated"
