"""A run of dispatch or optimisation calls a user's case, weights, opening and data set once, without trials."""

from typing import ClassVar

import numpy as np
import pytest
from accord.models import DataSet, Dispatch, Opening, Optimisation
from accord.models.dispatch.cases.given import Given
from accord.models.dispatch.units import Units
from accord.models.networks.schemes.metropolis import Metropolis
from accord.models.optimisation.data_sets import Samples
from accord.models.seeds import Purpose

UNITS = (0.01, 7, 0, 0, 500), (0.02, 8, 0, 0, 500), (0.03, 6, 0, 0, 500), (0.02, 7, 0, 0, 500)


def build_logging_scheme(sizes):
    class Logging(Metropolis):
        def neighbour_weights(self, network):
            sizes.append(network.m)
            return super().neighbour_weights(network)

    return Logging()


def test_dispatch_weighs_each_network_once():
    sizes = []
    settings = {"events": "demand(at=5, to=800) + link-fails(at=9, between=[0, 1])", "rng": 1}
    own = Dispatch(weights=build_logging_scheme(sizes), **settings).run()
    assert sizes == [3, 2]
    assert own.outcome() == pytest.approx(Dispatch(**settings).run().outcome(), nan_ok=True)


def test_each_run_draws_its_own_random_case():
    class Weather(Given):
        is_random: ClassVar[bool] = True
        _draws: int = 0

        def build(self, rng=None):
            self._draws += 1
            return Units.of(self.units, self.demand * self._draws + 50 * rng.random(), "weather")

    for replicate in range(2):
        model = Dispatch(case=Weather(units=UNITS, demand=300), rng=1, replicate=replicate)
        assert model.units.demand == 300 + 50 * model.seed.stream(Purpose.DATA).random()


def test_optimisation_weighs_its_network_once():
    sizes = []
    Optimisation(weights=build_logging_scheme(sizes), network="ring(n=5)", rng=1)
    assert sizes == [5]


def test_optimisation_takes_the_first_samples_and_opinions():
    class Batches(DataSet):
        _calls: int = 0

        def samples(self, network, rng):
            self._calls += 1
            return Samples.of(np.empty((3, 0)), np.array([1.0, 2, 6]) * self._calls, network)

    class Rising(Opening):
        _calls: int = 0

        def opinions(self, network, rng):
            self._calls += 1
            return np.array([0.0, 1, 5]) * self._calls

    model = Optimisation(data=Batches(), initial=Rising(), network="complete(n=3)", rng=1)
    assert model.best.coefficients == pytest.approx([3])
    assert model.estimates.ravel().tolist() == [0, 1, 5]
