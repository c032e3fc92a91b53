"""The Bayesian model on updates that can be made by hand, and on preferences with one peak."""

from math import exp

import numpy as np
import pytest
from accord.agents.bargaining.opponents.bayesian import Bayesian
from accord.agents.bargaining.opponents.frequency import Frequency
from accord.agents.bargaining.outcomes import Categorical, Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.bargaining.view import View

pytestmark = pytest.mark.quick

PRICE = Space([Integer("price", 0, 2)])


def test_at_first_all_hypotheses_are_equally_likely() -> None:
    # the best level is 0, 1 or 2: the values are (1, 1/2, 0), (0, 1, 0) or (0, 1/2, 1)
    assert Bayesian().estimate(PRICE, [], np.arange(3)) == pytest.approx([1 / 3, 2 / 3, 1 / 3])


def test_an_offer_changes_the_probabilities_by_bayes_rule() -> None:
    # the first offer should be worth 1; under the three hypotheses, level 0 is worth 1, 0 and 0
    likely = np.array([1, exp(-1 / (2 * 0.5**2)), exp(-1 / (2 * 0.5**2))])
    expected = likely / likely.sum() @ np.array([[1, 0.5, 0], [0, 1, 0], [0, 0.5, 1]])
    assert Bayesian(sigma=0.5).estimate(PRICE, [0], np.arange(3)) == pytest.approx(expected)
    assert Bayesian(sigma=0.5).estimate(PRICE, [0, 0, 0], np.arange(3)) == pytest.approx(expected)  # no news


def test_levels_without_an_order_have_no_neighbours() -> None:
    colours = Space([Categorical("colour", ["red", "green", "blue"])])
    red, green, blue = Bayesian().estimate(colours, [0], np.arange(3))
    assert red > 0.9
    assert green == blue == pytest.approx((1 - red) / 2)


def test_the_same_model_can_serve_several_rivals_and_spaces() -> None:
    shared, outcomes = Bayesian(), np.arange(3)
    for heard in ([0], [0, 1], [2, 1], [], [2]):
        assert np.array_equal(
            shared.estimate(PRICE, heard, outcomes), Bayesian().estimate(PRICE, heard, outcomes)
        )
    other = Space([Integer("price", 0, 4)])
    assert shared.estimate(other, [2], np.arange(5)).argmax() == 2


def test_it_needs_fewer_offers_than_the_frequency_model_if_values_have_one_peak() -> None:
    rng, space = np.random.default_rng(1), Space([Integer(name, 0, 8) for name in ("a", "b")])
    agreed: dict[str, list[float]] = {"bayesian": [], "frequency": []}
    for _ in range(20):
        tents = [1 - abs(np.arange(9) - peak) / 8 for peak in rng.integers(9, size=2)]
        worth = sum(
            np.ix_(*(weight * tent for weight, tent in zip(rng.dirichlet([1, 1]), tents, strict=True)))
        ).ravel()
        offers = np.argsort(-worth)[:5].tolist()
        for name, model in (("bayesian", Bayesian()), ("frequency", Frequency())):
            liked = model.estimate(space, offers, np.arange(space.size))
            agreed[name].append(np.corrcoef(worth, liked)[0, 1])
    assert np.mean(agreed["bayesian"]) > np.mean(agreed["frequency"]) + 0.1


def test_a_rival_that_changes_its_mind_is_still_believed() -> None:
    model = Bayesian(sigma=0.02)  # each offer makes most hypotheses impossible, up to rounding
    liked = model.estimate(PRICE, [0, 2, 1, 0, 2], np.arange(3))
    assert np.isfinite(liked).all()


@pytest.mark.parametrize("concession", [0.07, 0.4])
def test_three_issues_follow_the_scalable_rule_of_hindriks_and_tykhonov(concession: float) -> None:
    space = Space([Integer("price", 10, 30), Categorical("colour", ["red", "green"]), Integer("weeks", 1, 4)])

    def triangle(peak: int, last: int) -> list[float]:
        return [
            1 if k == peak else k / peak if k < peak else (last - k) / (last - peak) for k in range(last + 1)
        ]

    def learned(prior: np.ndarray, errors: np.ndarray) -> np.ndarray:
        likely = prior * np.exp(-(errors**2) / (2 * 0.3**2))
        return likely / likely.sum()

    shapes = [np.array([triangle(peak, 20) for peak in range(0, 21, 2)]), np.eye(2)]
    shapes.append(np.array([triangle(peak, 3) for peak in range(4)]))
    weights, ranked = np.array([1, 2, 3]) / 6, [np.ones(3) / 3] * 3
    shaped = [np.ones(len(shape)) / len(shape) for shape in shapes]
    for count, offer in enumerate([150, 37, 99, 4, 61]):
        worth = [shapes[k][:, level] for k, level in enumerate(space.levels(offer))]
        values, means = [shaped[k] @ worth[k] for k in range(3)], [ranked[k] @ weights for k in range(3)]
        for k in range(3):
            rest = max(1 - concession * count, 0) - sum(means[j] * values[j] for j in range(3) if j != k)
            ranked[k] = learned(ranked[k], rest - weights * values[k])
            shaped[k] = learned(shaped[k], rest - means[k] * worth[k])
    means = [ranked[k] @ weights for k in range(3)]
    expected = sum(np.ix_(*(means[k] * shaped[k] @ shapes[k] for k in range(3)))).ravel() / sum(means)
    model = Bayesian(concession=concession, sigma=0.3)
    assert model.estimate(space, [150, 37, 150, 99, 4, 61], np.arange(space.size)) == pytest.approx(expected)


@pytest.mark.parametrize("preferred", [(0, 1, 1), (1, 0, 1), (1, 1, 0)])
def test_among_equal_estimates_a_party_offers_its_best_outcome(preferred: tuple[int, int, int]) -> None:
    # each of the three outcomes has one value of the rival's offer, so their estimates differ only by rounding
    space = Space([Categorical(name, ["a", "b", "c"]) for name in ("x", "y", "z")])
    utilities = np.linspace(0, 0.5, space.size).reshape(space.shape)
    utilities[0, 1, 1], utilities[1, 0, 1], utilities[1, 1, 0] = 0.91, 0.92, 0.93
    utilities[preferred] = 1
    view = View(space, Profile(utilities.ravel()), round=1, deadline=10, heard=[0])
    tactic = TimeDependent(beta=1, trade_off=0.1, opponent=Bayesian())
    assert tuple(space.levels(tactic.bid(view))) == preferred
