"""The default scenario of a Mesa model. Version 0.6.0 wrote the folders in the archive, with Mesa 3.5."""

import mesa
import pytest
from accord import sweep
from accord.core.errors import SettingWarning
from accord.models.mesa_bridge.versions import MesaScenario

pytestmark = [
    pytest.mark.skipif(MesaScenario is None, reason="this version of Mesa has no scenarios"),
]


class Harvest(MesaScenario or object):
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


def test_a_fallback_causes_a_caution_unless_its_fields_are_factors():
    class Fallback(define_farm(None)):
        def __init__(self, scenario=None):
            super().__init__(scenario or Harvest(n=500))

    with pytest.warns(SettingWarning, match="value of n in your constructor's fallback"):
        assert sweep_prices(Fallback)["profit"].tolist() == [20, 30]
    assert sweep_prices(Fallback, n=7)["profit"].tolist() == [14, 21]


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
