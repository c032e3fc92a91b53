"""The default scenario of a Mesa model. Version 0.6.0 wrote the folders in the archive."""

import mesa
import pytest
from accord import sweep
from accord.core.errors import InputError
from accord.models import observed
from accord.models.mesa_model import MesaModel
from mesa.experimental.scenarios import Scenario as MesaScenario


class Harvest(MesaScenario):
    n: int = 10
    price: int = 1


def define_farm(default):
    class Farm(mesa.Model):
        def __init__(self, scenario: Harvest = default):
            super().__init__(scenario=scenario)
            costs = getattr(scenario, "costs", [])
            self.profit = scenario.n * scenario.price - sum(costs)
            costs.clear()  # the next run needs its own list
            self.datacollector = mesa.DataCollector({"profit": "profit"})
            self.datacollector.collect(self)

    return Farm


def sweep_prices(model, replicates=1, out=None, **factors):
    factors = {"price": [2, 3], "max_steps": 1, **factors}
    return sweep(model, factors, replicates=replicates, seed=1, out=out).runs


def test_runs_start_from_the_default_instance():
    farm = define_farm(Harvest(n=500, price=9, costs=[4], rng=42))
    runs = sweep_prices(farm, replicates=2)
    assert runs["profit"].tolist() == [996, 996, 1496, 1496]
    assert runs["model_seed"].nunique() == 2
    assert sweep_prices(farm, n=10)["profit"].tolist() == [16, 26]


def test_a_subclass_derives_its_attributes_again():
    class Taxed(Harvest):
        def __init__(self, **values):
            super().__init__(**values)
            self.costs = [self.price]

    assert sweep_prices(define_farm(Taxed(n=500)))["profit"].tolist() == [998, 1497]


LARGE = 500


def create_large_harvest() -> Harvest:
    return Harvest(n=LARGE)


class WithOr(define_farm(None)):
    def __init__(self, scenario=None):
        super().__init__(scenario or Harvest(n=500, rng=42))


class WithIf(define_farm(None)):
    def __init__(self, scenario=None, rng=None):
        if scenario is None:
            scenario = Harvest(n=LARGE, rng=rng)
        super().__init__(scenario)


class WithFunction(define_farm(None)):
    def __init__(self, scenario: Harvest | None = None):
        super().__init__(scenario if scenario is not None else create_large_harvest())


class WithParameter(define_farm(None)):
    def __init__(self, n=500, scenario=None, **kwargs):
        super().__init__(scenario or Harvest(n=n, **kwargs))


class Inheriting(WithOr):
    def __init__(self, **kwargs):
        super().__init__(**kwargs)


@pytest.mark.parametrize("farm", [WithOr, WithIf, WithFunction, WithParameter, Inheriting])
def test_runs_start_from_the_fallback(farm):
    runs = sweep_prices(farm, replicates=2)
    assert runs["profit"].tolist() == [1000, 1000, 1500, 1500]
    assert runs["model_seed"].nunique() == 2
    assert sweep_prices(farm, n=10)["profit"].tolist() == [20, 30]
    assert MesaModel.of(farm).Scenario().n == 500


def test_an_observed_model_keeps_its_fallback():
    assert sweep_prices(observed(WithParameter), n=7)["profit"].tolist() == [14, 21]


def test_a_fallback_follows_its_global_variables(monkeypatch):
    sweep_prices(WithIf)
    monkeypatch.setitem(globals(), "LARGE", 7)
    assert sweep_prices(WithIf)["profit"].tolist() == [14, 21]


def test_a_fallback_follows_its_enclosed_variables():
    size = 30

    class Enclosed(define_farm(None)):
        def __init__(self, scenario=None):
            super().__init__(scenario or Harvest(n=size))

    assert sweep_prices(Enclosed)["profit"].tolist() == [60, 90]
    size = 7
    assert sweep_prices(Enclosed)["profit"].tolist() == [14, 21]


class Computing(define_farm(None)):
    def __init__(self, rows=5, scenario=None):
        size = rows * 100
        super().__init__(scenario or Harvest(n=size, costs=[4]))


class Choosing(define_farm(None)):
    def __init__(self, is_large=True, scenario=None):
        if scenario is None and is_large:
            scenario = Harvest(n=500)
        super().__init__(scenario)


@pytest.mark.parametrize(("farm", "profits"), [(Computing, [10, 17]), (Choosing, [14, 21])])
def test_a_computed_fallback_is_refused_unless_its_fields_are_factors(farm, profits):
    with pytest.raises(InputError, match=r"computes n only if it gets no scenario.*default in the signature"):
        sweep_prices(farm)
    assert sweep_prices(farm, n=7)["profit"].tolist() == profits


def test_a_default_needs_no_annotation():
    default = Harvest(n=500)

    class Plain(define_farm(None)):
        def __init__(self, scenario=default):
            super().__init__(scenario)

    assert sweep_prices(Plain)["profit"].tolist() == [1000, 1500]
    assert sweep_prices(Plain, scenario=Harvest(n=7))["profit"].tolist() == [14, 21]
    assert sweep(Plain, scenario=[Harvest(n=7), Harvest(n=9)], max_steps=1).runs["profit"].tolist() == [7, 9]


def test_a_default_without_annotation_keeps_its_seed_and_its_reserved_names():
    class Wary(Harvest):
        cautions: int = 1

    default = Wary(cautions=3, rng=42)
    seen = set()

    class Plain(define_farm(None)):
        def __init__(self, scenario=default):
            super().__init__(scenario)
            seen.add((scenario.rng, scenario.cautions))

    sweep(Plain, max_steps=1, workers=1)
    assert seen == {(42, 3)}
