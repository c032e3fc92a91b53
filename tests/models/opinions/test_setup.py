"""The initial state of a run."""

import numpy as np
from accord.models import Averaging
from accord.models.opinions.setup import draw_initial_settings
from accord.models.seeds import Seed


def test_candidates_differ_only_in_the_traitors() -> None:
    scenario = Averaging.Scenario(rule="pairwise-gossip", traitors=2, placement="worst(draws=4)")
    settings = draw_initial_settings(scenario, Seed(1))
    assert len(settings) == 4 + 3  # the draws and the weak spots
    assert len({tuple(sorted(each.traitors.tolist())) for each in settings}) > 1
    assert len({each.opinions.tobytes() for each in settings}) == 1
    drawn = {each.chance.random() for each in settings if each.chance is not None}
    assert len(drawn) == 1  # each candidate has a new generator with the same random numbers


def test_a_constant_network_is_built_once_and_a_random_one_for_each_run() -> None:
    constant, random = (Averaging.Scenario(network=each) for each in ("karate", "erdos-renyi(n=20, p=0.5)"))
    one, other = (draw_initial_settings(constant, Seed(1, k))[0] for k in range(2))
    assert one.network is other.network
    assert not np.array_equal(one.opinions, other.opinions)
    one, other = (draw_initial_settings(random, Seed(1, k))[0] for k in range(2))
    assert one.network != other.network
