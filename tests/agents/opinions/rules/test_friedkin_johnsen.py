"""Friedkin and Johnsen's model on the four actors of their experiment."""

import numpy as np
import pytest
from accord.agents.opinions.rules.friedkin_johnsen import FriedkinJohnsen
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick

# Parsegov et al. (2017), equations 2, 15 and 16
TRUST = [
    [0.220, 0.120, 0.360, 0.300],
    [0.147, 0.215, 0.344, 0.294],
    [0, 0, 1, 0],
    [0.090, 0.178, 0.446, 0.286],
]
FIRST = [25, 25, 75, 85]


def test_four_actors_reach_the_published_opinions() -> None:
    model = Averaging(rule="friedkin-johnsen", weights=TRUST, initial=FIRST, rng=1).run()
    assert model.opinions == pytest.approx([60.02084883, 59.98396594, 75, 74.98620494], abs=1e-8)
    assert (model.verdict.termination, model.verdict.agreement) == ("held", "violated")
    assert model.verdict.validity == "held"


def test_the_limit_solves_the_linear_system() -> None:
    model = Averaging(rule="friedkin-johnsen(susceptibility=0.7)", network="karate", rng=2)
    first = model.opinions.copy()
    limit = 0.3 * np.linalg.solve(np.eye(34) - 0.7 * model.matrix.toarray(), first)
    assert np.allclose(model.run().opinions, limit, atol=1e-10)


@pytest.mark.parametrize("replicates", [1, 3])
def test_parties_can_have_different_susceptibilities(replicates: int) -> None:
    shares = [0.9, 0.5, 0.7, 0.1]
    rule = {"name": "friedkin-johnsen", "susceptibility": shares}
    scenario = Averaging.Scenario(rule=rule, weights=TRUST, initial=FIRST)
    records = Averaging.run_many(scenario, [Seed(1, each) for each in range(replicates)], ["parties"])
    open_to_others = np.diag(shares)
    limit = np.linalg.solve(np.eye(4) - open_to_others @ TRUST, (np.eye(4) - open_to_others) @ FIRST)
    for record in records:
        assert record.parties["opinion"][-4:] == pytest.approx(limit, abs=1e-8)


def test_every_party_needs_a_susceptibility() -> None:
    with pytest.raises(
        InputError, match="susceptibility has 2 values for 34 parties; give one value for each"
    ):
        Averaging(rule=FriedkinJohnsen(susceptibility=(0.1, 0.2)), network="karate")


def test_without_attachment_it_is_averaging() -> None:
    assert FriedkinJohnsen(susceptibility=1)(0.0, [1.0, 4.0], [0.25, 0.25], first=9.0) == 1.25
    assert FriedkinJohnsen(susceptibility=0)(0.0, [1.0, 4.0], [0.25, 0.25], first=9.0) == 9
