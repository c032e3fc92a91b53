"""Each opponent model finds what a rival with known preferences likes, and makes better offers than without a model."""

from typing import Any

import numpy as np
import pytest
from accord.agents.bargaining.opponents import opponents
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.bargaining.view import View

pytestmark = pytest.mark.quick

SPACE = Space([Integer(name, 0, 4) for name in ("a", "b", "c")])


def preferences(rng: np.random.Generator) -> Any:
    """Return random additive utilities, in which the values of each issue rise or fall linearly."""
    weights = rng.dirichlet(np.ones(3))
    sides = [np.linspace(*ends, 5) for ends in rng.permuted([[0.0, 1.0]] * 3, axis=1)]
    return sum(np.ix_(*(weight * side for weight, side in zip(weights, sides, strict=True)))).ravel()


def got(model: str, seed: int) -> float:
    """Return the rival's true utility of the offer that a party makes after ten offers of the rival."""
    rng = np.random.default_rng(seed)
    own, rival = Profile(preferences(rng)), preferences(rng)
    offers = np.argsort(-rival)[:10].tolist()
    tactic = TimeDependent(beta=1, trade_off=0.2, opponent=model)
    return float(rival[tactic.bid(View(SPACE, own, 10, 20, heard=offers))])


@pytest.mark.parametrize("model", list(opponents))
@pytest.mark.slow
def test_it_is_better_than_no_model(model: str) -> None:
    # the differences have a mean of about 0.1 and a standard error below 0.02, so chance alone cannot explain them
    gains = np.array([got(model, seed) - got("none", seed) for seed in range(100)])
    assert gains.mean() > 5 * gains.std(ddof=1) / 10


def test_without_a_model_the_party_ignores_what_the_rival_likes() -> None:
    plain, none = TimeDependent(beta=1), TimeDependent(beta=1, trade_off=0.2, opponent="none")
    own = Profile(preferences(np.random.default_rng(1)))
    for heard in ([], [3], [5, 60]):
        view = View(SPACE, own, 10, 20, heard=heard)
        assert none.bid(view) == plain.bid(view)
    assert none.plan(own, np.array([0.5])) is not None
    assert str(none) == "time-dependent(trade_off=0.2, opponent=None, beta=1.0)"
