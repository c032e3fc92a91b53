"""What holds for every opinion rule on links that fail, take turns, adapt or have delays."""

import numpy as np
import pytest
from accord.agents.opinions.rules import Contact, rules
from accord.models import Averaging
from accord.models.seeds import Seed

from ..stepping import run_by_steps

NEUTRAL_AND_ACTIVE = {
    "delayed": ("high=0", "high=4"),
    "failing": ("p=0", "p=0.4"),
    "switching": ("parts=1", "parts=3"),
    "adaptive": ("p=0", "p=0.7"),
}


def sum_pushed_opinions(model):
    engine = model._batch.opinions
    in_transit = 0 if engine.transit is None else engine.transit.sums.sum()
    return (engine.mass * engine.now).sum() + in_transit


@pytest.mark.parametrize("wrapper", NEUTRAL_AND_ACTIVE)
@pytest.mark.parametrize("name", list(rules))
def test_a_wrapper_keeps_the_promises_of_a_rule(name, wrapper):
    neutral, active = (f"{wrapper}(of=path(n=4), {setting})" for setting in NEUTRAL_AND_ACTIVE[wrapper])
    plain = Averaging(network="path(n=4)", rule=name, max_steps=4, rng=1)
    wrapped = Averaging(network=neutral, rule=name, max_steps=4, rng=1)
    while plain.running and wrapped.running:
        plain.step()
        wrapped.step()
        assert np.array_equal(plain.opinions, wrapped.opinions)

    # with this tolerance, the runs of a batch end at different steps
    scenario = Averaging.Scenario(network=active, rule=name, tolerance=0.3, max_steps=12)
    seeds = [Seed(6, replicate) for replicate in range(3)]  # their longest delays differ
    record = ["steps", "trajectories"]
    models = [run_by_steps(Averaging(scenario, rng=seed, record=record)) for seed in seeds]
    assert Averaging.run_many(scenario, seeds, record) == [model.recorded() for model in models]

    rule = scenario.rule
    for model in models:
        initial_sum = pytest.approx(4 * model.outcome()["initial_mean"], abs=1e-12)
        if rule.contact is Contact.PUSH:
            assert sum_pushed_opinions(model) == initial_sum
        elif wrapper != "delayed" and (rule.is_linear or rule.conserves_average is not False):
            assert model.opinions.sum() == initial_sum


@pytest.mark.parametrize("name", [name for name in rules if rules[name].promises_convexity()])
def test_a_convex_rule_resists_the_opinions_that_it_trims_or_ignores(name):
    rule = rules.choose(name).facing(2)
    rng = np.random.default_rng(1)
    neighbours = 4 if rule.contact is Contact.ALL else rule.partners
    own = np.zeros((300, 1))
    heard = rng.choice([-9, -0.1, -0.004, 0, 0.004, 0.1, 9], size=(neighbours, *own.shape))
    nodes = np.zeros(own.shape, dtype=int)
    extras = {"first": own, "previous": own, "luck": rng.random(own.shape), "node": nodes}
    after = rule(own, heard, np.full_like(heard, 0.2), **{need: extras[need] for need in rule.needs()})

    heeded = np.sort(np.where(rule.heeds_distance(np.abs(heard), nodes), heard, own), axis=0)
    assert (after >= np.minimum(own, heeded[rule.trimmed_per_side]) - 1e-12).all()
    assert (after <= np.maximum(own, heeded[-1 - rule.trimmed_per_side]) + 1e-12).all()
