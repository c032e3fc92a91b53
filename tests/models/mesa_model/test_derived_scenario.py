"""A field that a Mesa scenario derives or converts in `__init__` follows the swept fields."""

import mesa
import pytest
from accord import InputError, sweep
from mesa.experimental.scenarios import Scenario as MesaScenario


class Harvest(MesaScenario):
    n: int = 10
    budget: float | None = None
    plots: list | None = None
    rate: float = 300  # in percent

    def __init__(self, *, scale=2, **values):
        super().__init__(**values)
        self.rate /= 100
        if self.budget is None:
            self.budget = scale * self.n
        if self.plots is None:
            self.plots = [1] * self.n


class Farm(mesa.Model):
    def __init__(self, scenario=Harvest(n=4, rate=700, scale=3)):  # noqa: B008
        super().__init__(scenario=scenario)
        self.seen = f"{scenario.budget:g} {len(scenario.plots)} {scenario.rate:g}"
        self.datacollector = mesa.DataCollector({"seen": "seen"})
        self.datacollector.collect(self)


class WithBudget(Farm):
    def __init__(self, scenario: Harvest = Harvest(budget=20)):  # noqa: B008
        super().__init__(scenario)


class WithFallback(Farm):
    def __init__(self, scenario=None):
        super().__init__(scenario or Harvest(n=4, rate=700, scale=3))


def list_seen(model, **factors):
    return sweep(model, factors, max_steps=1).runs["seen"].tolist()


@pytest.mark.parametrize("farm", [Farm, WithFallback])
def test_derived_fields_follow_and_a_percentage_is_converted_once(farm):
    assert list_seen(farm, n=[4, 70]) == ["12 4 7", "210 70 7"]


def test_a_given_field_stays():
    assert list_seen(WithBudget, n=70) == ["20 70 3"]


def test_a_folder_records_the_arguments_of_the_runs():
    shared = sweep(Farm, n=70, max_steps=1).manifest["plan"]["settings"]["shared"]
    assert (shared["budget"], shared["plots"], shared["rate"]) == (None, None, 700)


def test_a_level_whose_field_can_be_given_or_derived_is_refused():
    level = Harvest()
    with pytest.raises(InputError, match=r'whether budget=20 was given.*add "budget": 20'):
        list_seen(Farm, scenario=level, n=70)
    assert list_seen(Farm, scenario=level, n=70, budget=20, plots=None) == ["20 70 3"]
    assert list_seen(Farm, scenario=level, rate=900) == ["20 10 9"]


def test_a_level_whose_percentage_is_lost_is_refused():
    with pytest.raises(InputError, match=r"would change rate from 7\.0 to 0\.07"):
        list_seen(Farm, scenario=Harvest(rate=700), budget=5)
