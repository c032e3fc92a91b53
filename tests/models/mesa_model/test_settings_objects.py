"""Settings reach a user's model: entries of objects, names of columns, and fractions for integers."""

from collections import defaultdict
from dataclasses import dataclass, field
from typing import NamedTuple

import mesa
import pytest
from accord import InputError, Result, sweep
from accord.analysis.browser.address import Address
from accord.analysis.vocabulary.factor_labels import factor_labels
from accord.analysis.vocabulary.factors import name_factor
from accord.core.settings_objects import replace_entries
from accord.experiments.designs.design import grid
from accord.models.mesa_model import MesaModel
from mesa.experimental.scenarios import Scenario as MesaScenario
from pydantic import BaseModel, Field


class Bank(NamedTuple):
    rate: int = 1
    fee: int = 3


class Firm(BaseModel, frozen=True):
    size: int = Field(4, gt=0, alias="Size")
    bank: Bank = Bank()


@dataclass
class Prices:
    low: int = 1
    high: int = 2
    bank: Bank = field(default_factory=Bank)
    spread: int = field(init=False)

    def __post_init__(self):
        self.spread = self.high - self.low
        if self.spread < 0:
            raise ValueError("high is below low")


class Echo(mesa.Model):
    def report(self, *values):
        self.seen = " ".join(map(repr, values))
        self.datacollector = mesa.DataCollector({"seen": "seen"})
        self.datacollector.collect(self)


def define_town(default):
    class Town(Echo):
        def __init__(self, config=default, rng=None):
            super().__init__(rng=rng)
            self.report(config)

    return Town


class Mill(Echo):
    def __init__(self, steps, run=(), wage: int = 10, shifts: dict[str, int] | None = None, rng=None):
        super().__init__(rng=rng)
        self.report(steps, run, wage, shifts)


class Mint(Echo):
    def __init__(self, config={"rate": 1}, rng=None):  # noqa: B006
        super().__init__(rng=rng)
        self.report(config)


def list_seen(model, factors, **options):
    return sweep(model, factors, max_steps=1, **options).runs["seen"].tolist()


@pytest.mark.heavy_except(
    "settings0-bank.rate-expected0", "settings2-a.b-expected2", "settings5-rate-expected5"
)
@pytest.mark.parametrize(
    ("settings", "path", "expected"),
    [
        ({1: 9, "bank": {"rate": 1}}, "bank.rate", {1: 9, "bank": {"rate": 5}}),
        ({1: 9, 2: 8}, "2", {1: 9, 2: 5}),
        ({"a": {"b": 1}, "a.b": 2}, "a.b", {"a": {"b": 1}, "a.b": 5}),
        ({"loans": 1}, "tax", {"loans": 1, "tax": 5}),
        (defaultdict(int, a=1), "a", defaultdict(int, a=5)),
        (Bank(fee=7), "rate", Bank(5, 7)),
        (Prices(low=2), "high", Prices(2, 5)),
        ({"firm": Firm(Size=9)}, "firm.bank.fee", {"firm": Firm(Size=9, bank=Bank(1, 5))}),
    ],
)
def test_a_dotted_factor_changes_a_copy_of_the_default_or_the_given_object(settings, path, expected):
    before = repr(settings)
    assert list_seen(define_town(settings), {f"config.{path}": 5}) == [repr(expected)]
    assert list_seen(define_town(None), {"config": settings, f"config.{path}": 5}) == [repr(expected)]
    assert repr(settings) == before


def test_an_object_gets_all_its_changes_at_once():
    assert replace_entries("config", Prices(), {"low": 10, "high": 13}).spread == 3


def test_a_nested_factor_changes_an_object():
    seen = list_seen(
        define_town(Prices()), {"model_seed": [1, 2]}, nested={"model_seed > 1": {"config.high": 7}}
    )
    assert seen == [repr(Prices()), repr(Prices(high=7))]


@pytest.mark.parametrize(
    ("default", "path", "message"),
    [
        (None, "tax", "also give the whole object as config"),
        ({"bank": None}, "bank.rate", "also give the whole object as config.bank"),
        ({"rates": [1, 2]}, "rates.0", "give whole objects as the levels of config.rates"),
        (Prices(), "hihg", "did you mean 'high'"),
        (Prices(), "high", "high is below low"),
        (Firm(), "size", "greater than 0"),
    ],
)
def test_a_factor_that_cannot_arrive_is_refused(default, path, message):
    with pytest.raises(InputError, match=message):
        list_seen(define_town(default), {f"config.{path}": -1})


@pytest.mark.parametrize(
    ("path", "meant"),
    [
        ("bank.rtae", "bank.rate"),
        ("bnak.rate", "bank.rate"),
        ("rate", "bank.rate"),
        ("tex", "tax"),
        ("td", "dt"),
    ],
)
def test_a_misspelt_key_is_refused(path, meant):
    settings = {"bank": {"rate": 1}, "tax": 3, "dt": 4}
    with pytest.raises(InputError, match=rf"config\.{path} does not exist; did you mean config\.{meant}\?"):
        list_seen(define_town(settings), {f"config.{path}": 2})


def test_a_misspelt_key_is_refused_in_nested_factors_and_in_an_address():
    town = define_town({"rate": 1})
    with pytest.raises(InputError, match=r"did you mean config\.rate"):
        list_seen(town, {"model_seed": [1, 2]}, nested={"model_seed > 1": {"config.rtae": 7}})
    with pytest.raises(InputError, match=r"did you mean config\.rate"):
        Address("town", {"config.rtae": "7"}).scenario(MesaModel.of(town))


@pytest.mark.parametrize("factor", ["rtae", "scenario.rtae", "scenario.rate"])
def test_a_misspelt_field_of_a_mesa_scenario_is_refused(factor):
    default = MesaScenario(rate=1)

    class Town(Echo):
        def __init__(self, scenario=default):
            super().__init__(scenario=scenario)
            self.report(scenario.rate)

    with pytest.raises(InputError, match=r"did you mean rate\?"):
        list_seen(Town, {factor: 2})
    assert list_seen(Town, {"rate": 2}) == ["2"]


def test_a_misspelt_key_is_no_alternative():
    with pytest.raises(InputError, match=r"did you mean config\.rate"):
        sweep(Mint, max_steps=1).robustness("steps", **{"config.rtae": [3]})


def test_a_key_of_a_default_dict_has_a_title():
    runs = sweep(Mint, {"config.rate": [2, 3]}, max_steps=1).runs
    assert "rate" in name_factor(runs, "config.rate").words


def test_a_similar_key_can_be_added_to_the_dict():
    factors = {"config": {"rate": 1, "rates": 0}, "config.rates": 2}
    assert list_seen(define_town({"rate": 1}), factors) == ["{'rate': 1, 'rates': 2}"]


def test_whole_objects_are_labelled_by_their_differences(tmp_path):
    levels = [Prices(), Prices(high=4, bank=Bank(fee=6))]
    sweep(define_town(None), config=levels, max_steps=1, out=tmp_path)
    result = Result.open(tmp_path)
    assert [*factor_labels(result, "config").values()] == ["high=2, bank.fee=3", "high=4, bank.fee=6"]
    assert result.to_pandas()["config"].tolist() == [*map(str, levels)]


def test_a_parameter_with_the_name_of_a_column_gets_a_suffix(tmp_path):
    factors = {"steps": [20, 30], "run": {"a": 1}, "run.a": 2, "max_steps": 1}
    runs = sweep(Mill, factors, control={"steps": 30}, out=tmp_path).runs
    assert runs[["steps_parameter", "steps", "run"]].to_numpy().tolist() == [[20, 1, 0], [30, 1, 1]]
    assert Result.open(tmp_path).replay(1, Mill).mesa_model.seen == "30 {'a': 2} 10 None"
    assert sweep(Mill, grid(factors)).runs["seen"].equals(runs["seen"])
    assert MesaModel.of(Mill)(steps=4).mesa_model.seen == "4 () 10 None"
    with pytest.raises(InputError, match="give it once"):
        sweep(Mill, steps=1, steps_parameter=2)


def test_a_fraction_reaches_an_integer_parameter():
    factors = {"steps": 1, "wage": [7.0, 7.5], "shifts": {"day": 8}, "shifts.day": 2.5}
    assert list_seen(Mill, factors) == ["1 () 7 {'day': 2.5}", "1 () 7.5 {'day': 2.5}"]
    for wrong in ({"wage": "high"}, {"max_steps": 2.5}):
        with pytest.raises(InputError):
            sweep(Mill, wrong, steps=1)


def test_an_object_that_changes_when_it_is_rebuilt_is_refused():
    @dataclass
    class Loan:
        years: int = 1
        rate: float = 5

        def __post_init__(self):
            self.rate /= 100

    with pytest.raises(InputError, match=r"would change loan\.rate from 0\.5 to 0\.005; give whole"):
        replace_entries("loan", Loan(rate=50), {"years": 2})
    assert replace_entries("loan", Loan(), {"rate": 7}).rate == 0.07

    prices = Prices()
    prices.tax = 0.5
    with pytest.raises(InputError, match=r"would change prices\.tax"):
        replace_entries("prices", prices, {"low": 0})


def test_a_dotted_factor_cannot_erase_the_difference_from_a_control():
    factors = {"config": {"rate": 1}, "config.rate": [3]}
    with pytest.raises(InputError, match="set it in one place"):
        list_seen(define_town(None), factors, control={"config": {"rate": 0}})


def test_entries_get_the_types_that_parameters_would():
    assert repr(replace_entries("prices", Prices(), {"high": 7.0}).high) == "7"
    assert len(list_seen(define_town(Prices()), {"config.bank": Bank(5, 6)})) == 1
    assert len({*list_seen(define_town({"tax": 0.1}), {"config.tax": "0..1"}, design="sobol", points=4)}) == 4


def test_a_control_can_set_a_parameter_with_a_suffix():
    seen = list_seen(Mill, {"steps": 2, "wage": float("inf")}, control={"run": "idle"})
    assert sorted(seen) == ["2 'idle' inf None", "2 () inf None"]
