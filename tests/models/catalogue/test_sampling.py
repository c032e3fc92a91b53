"""Repeated sampling: the ranges of the reference, the attack on liveness, and rounds by hand."""

from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Sampling
from accord.models.catalogue.sampling import _chances
from accord.models.seeds import Seed
from scipy.stats import hypergeom


def runs(replicates: int = 20, **parameters: Any) -> list[dict[str, Any]]:
    seeds = [Seed(1, each) for each in range(replicates)]
    return [dict(each.run) for each in Sampling.run_many(Sampling.Scenario(**parameters), seeds, ())]


@pytest.mark.parametrize(("alpha", "low", "high"), [(14, 26, 31), (15, 29, 38)])
def test_snowball_decides_after_about_thirty_rounds(alpha: int, low: float, high: float) -> None:
    found = runs(alpha=alpha)
    assert low < np.mean([each["decision_time"] for each in found]) < high
    assert {each["agreement"] for each in found} == {each["termination"] for each in found} == {"held"}


def test_liars_that_balance_the_votes_prevent_every_decision() -> None:
    run = Sampling(traitors=100, max_steps=400, rng=1).run()
    assert run.outcome()["decided"] == 0
    assert run.verdict.termination == "inconclusive"
    assert not run.verdict.violated
    assert run.step_columns()["disagreement"].min() > 0.4
    for lie in ("minority", "opposite", "random", "silent"):  # other lies only delay the decision
        assert Sampling(traitors=100, lie=lie, rng=1).run().outcome()["decided"] == 1


@pytest.mark.parametrize("rule", ["slush", "snowflake", "snowball"])
def test_unanimous_voters_decide_as_soon_as_possible(rule: str) -> None:
    run = Sampling(rule=rule, split=1, voters=50, beta=7, rng=1).run()
    assert run.outcome() == {"decision_time": 7, "decided": 1, "majority": 1, "messages": 50 * 7 * 40}
    assert not run.verdict.violated
    assert not run.verdict["validity"].vacuous


def test_slush_decides_too_early_and_disagrees() -> None:
    assert "violated" in {each["agreement"] for each in runs(5, rule="slush", beta=3, voters=200)}


def test_the_chance_of_a_success_is_that_of_drawn_samples() -> None:
    rng = np.random.default_rng(1)
    samples = rng.permuted(np.tile(np.arange(30) < 18, (20_000, 1)), axis=1)[:, :10]
    # correct code fails with a probability of about 6e-5, because the tolerance is 4 standard errors
    assert _chances(30, 10, 7)[18] == pytest.approx((samples.sum(axis=1) >= 7).mean(), abs=0.014)


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"voters": 20}, "k=20: a voter cannot ask more than the 19 others; use k <= 19"),
        ({"alpha": 10}, "alpha=10 must be more than half of k=20.*use alpha=11..20"),
        ({"alpha": 21}, "at most k"),
        ({"voters": 30, "traitors": 29}, "use traitors <= 28"),
    ],
)
def test_invalid_samples_are_refused(parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Sampling(**parameters)


def test_a_run_computes_only_the_chances_that_it_needs() -> None:
    _chances.cache_clear()
    model = Sampling(voters=5000, max_steps=3, rng=1).run()
    assert _chances.cache_info().misses <= 12  # each round needs four chances
    for answers in (0, 31, 32, 2500, 4999):
        assert model._chance(answers) == hypergeom.sf(13, 4999, answers, 20)


def test_a_snowball_voter_decides_for_its_streak_even_against_more_successes():
    model = Sampling(voters=4, k=2, alpha=2, beta=3, split=1, rng=1)
    everybody, nobody = np.ones(4, dtype=bool), np.zeros(4, dtype=bool)
    for winner in "11-11-00":  # a dash is a poll without a success
        model._update_voters(everybody & (winner == "1"), everybody & (winner == "0"), everybody)
    assert model.opinions.all()
    assert not model.decided.any()
    model._update_voters(nobody, everybody, everybody)
    assert model.decided.all()
    assert not model.opinions.any()


def test_no_lone_snowball_voter_decides_against_all_others():
    verdicts = [Sampling(traitors=60, max_steps=300, rng=seed).run().verdict for seed in range(12)]
    assert not any(verdict.violated for verdict in verdicts)


@pytest.mark.parametrize("rule", ["snowflake", "snowball"])
def test_a_voter_keeps_its_successes_after_its_decision(rule):
    model = Sampling(rule=rule, beta=7, rng=1).run()
    assert set(model.party_columns()["successes"]) == {7}
