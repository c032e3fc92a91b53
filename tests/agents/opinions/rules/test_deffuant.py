"""Deffuant's model: who compromises, what is conserved, and how runs end."""

import numpy as np
import pytest
from accord.agents.opinions.rules.deffuant import Deffuant
from accord.models import Averaging

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("mu", "own", "other", "expected"),
    [(0.5, 0.0, 0.2, 0.1), (0.25, 0.0, 0.2, 0.05), (0.5, 0.0, 0.21, 0.0), (0.5, 0.0, np.nan, 0.0)],
)
def test_plays(mu: float, own: float, other: float, expected: float) -> None:
    assert Deffuant(epsilon=0.2, mu=mu)(own, [other], [0.5]) == expected


@pytest.mark.slow
def test_runs_end_in_clusters_that_are_too_far_apart() -> None:
    model = Averaging(network="complete(n=100)", rule="deffuant(epsilon=0.15)", rng=1)
    mean = model.opinions.mean()
    model.run()
    gaps = np.diff(np.sort(model.opinions))
    assert (model.verdict.termination, model.verdict.average) == ("held", "held")
    assert model.opinions.mean() == pytest.approx(mean, abs=1e-14)
    assert len(gaps[gaps > 1e-6]) >= 1
    assert gaps[gaps > 1e-6].min() > 0.15


def test_a_large_confidence_leads_to_agreement() -> None:
    model = Averaging(network="complete(n=100)", rule="deffuant(epsilon=0.6)", rng=1).run()
    assert model.verdict.agreement == "held"


def test_opinions_on_a_grid_can_be_exactly_epsilon_apart() -> None:
    assert 0.9 - 0.7 > 0.2
    own, other = Deffuant(epsilon=0.2)([0.9, 0.7], [[0.7, 0.9]], [0.5])
    assert (own, other) == pytest.approx((0.8, 0.8))
