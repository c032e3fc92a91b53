"""Cautions about values that do not reach the user's code."""

from dataclasses import dataclass

import accord
import mesa
import pytest
from accord import InputError, sweep
from accord.analysis.questions.ranges import ranges_of
from accord.core.errors import SettingWarning
from accord.experiments.plans.plan_cautions import list_plan_cautions
from accord.experiments.plans.planning import build_plan
from accord.models.mesa_model import MesaModel

SAMPLE = {"design": "sobol", "points": 4}


@dataclass
class Config:
    people: int = 10
    shops: int = 0
    tax: float = 0

    def __post_init__(self):
        self.people = min(self.people, 100)
        self.shops = self.people // 5


CONFIG = Config()


class Town(mesa.Model):
    def __init__(self, config: Config | None = CONFIG, params=None, rng=None):
        super().__init__(rng=rng)


class Patient(accord.Server):
    def __init__(self, model, patience=1, trust: float = 0):
        super().__init__(model)

    def step(self):
        pass


def list_cautions(factors, model=Town, **options):
    return list_plan_cautions(build_plan(model, factors, 1, 1, (), **options))


@pytest.mark.parametrize(
    ("factors", "options"),
    [
        ({"config.shops": [1, 7], "config.people": [20, 30]}, {}),
        ({"config.shops": 3}, {"control": {"config.shops": 0}}),
        ({"config.shops": "1..99", "config.tax": "0.0..1.0"}, SAMPLE),
        ({"model_seed": [1, 2]}, {"nested": {"model_seed > 1": {"config.shops": [1, 7]}}}),
    ],
)
def test_levels_that_the_class_overwrites_are_refused(factors, options):
    with pytest.raises(InputError, match=r"config\.shops=\d+ has no effect"):
        list_cautions(factors, **options)


@pytest.mark.parametrize(
    ("factors", "options", "subject"),
    [
        ({"config.people": [20, 150, 400]}, {}, "config.people"),
        ({"config": [{"shops": 1}, {"shops": 7}]}, {}, "config"),
        (
            {"params": {"bank": {}}, "params.bank": [{"rate": 1}, {"rate": 2}], "params.bank.rate": 7},
            {},
            "params.bank",
        ),
    ],
)
def test_levels_that_build_equal_settings_have_a_caution(factors, options, subject):
    (caution,) = list_cautions(factors, **options)
    assert (caution.kind, caution.subject) == ("idle-setting", subject)


@pytest.mark.parametrize(
    ("factors", "options"),
    [
        ({"config.people": [20, 150], "config.tax": [0.1, 0.2], "model_seed": [1, 2]}, {}),
        ({"config.people": [20, 20, 30], "model_seed": [1, 2, 3]}, {"design": "paired"}),
        ({"config.people": "1..99", "config.tax": "0.0..1.0"}, SAMPLE),
        ({"params": {"rule": None}, "params.rule": [lambda: 1, lambda: 2, 0, False]}, {}),
        ({"params": [{"buy": 1, "sell": 2}, {"sell": 2, "buy": 1}]}, {}),
        ({"params": {"a[0]": 1}, "params.a[0]": [5, 6]}, {}),
    ],
)
def test_levels_that_arrive_have_no_caution(factors, options):
    assert not list_cautions(factors, **options)


def test_a_new_key_with_a_bracket_is_refused():
    with pytest.raises(InputError, match="brackets in a factor select no item"):
        list_cautions({"params": {"traders": [{"count": 1}]}, "params.traders[0].count": [5, 6]})


def test_a_float_that_is_sampled_in_whole_numbers_has_a_caution():
    advice = r'write "0\.0\.\.1\.0"'
    with pytest.warns(SettingWarning, match=advice):
        result = sweep(Town, {"config.tax": "0..1", "config.people": "1..99"}, max_steps=1, **SAMPLE)
    assert {*result.runs["config.tax"]} == {0, 1}
    assert [caution.subject for caution in result.cautions] == ["config.tax"]

    with pytest.raises(InputError, match=advice):
        list_cautions({"config.tax": "0..1"}, **SAMPLE)
    with pytest.warns(SettingWarning, match=advice):
        ranges_of(MesaModel.of(Town), {"config.tax": "0..1"})
    (caution,) = list_cautions({"mechanism": Patient, "mechanism.trust": "0..9"}, "price-ledger", **SAMPLE)
    assert '"0.0..9.0"' in caution


def test_a_factor_of_both_the_model_and_the_class_has_a_caution():
    factors = {"mechanism": Patient, "patience": [4, 8]}
    (caution,) = list_cautions(factors, "price-ledger")
    assert "write mechanism.patience" in caution
    assert not list_cautions(factors | {"mechanism.patience": 1}, "price-ledger")
    assert not list_cautions({"mechanism": Patient, "mechanism.patience": [4, 8]}, "price-ledger")
