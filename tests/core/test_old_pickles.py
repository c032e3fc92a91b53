"""A pickle gets the former behaviour of each parameter that it lacks."""

import pickle

import cloudpickle
import pytest
from accord.agents.opinions.rules import rules
from accord.core import former_defaults, old_pickles
from accord.core.former_defaults import FormerDefault
from accord.core.parameters import collect_fields
from accord.models import Averaging, Settlement

SETTLEMENT = "models.settlement.scenario:SettlementScenario"


def reload_without(part, *names):
    """Return an object as it comes from the pickle of a version that lacked some parameters."""
    stored = part.model_copy()
    for name in names:
        del vars(stored)[name]
    return pickle.loads(cloudpickle.dumps(stored))


@pytest.fixture
def rows(monkeypatch):
    table = []
    monkeypatch.setattr(former_defaults, "FORMER_DEFAULTS", table)
    return table


def test_a_parameter_without_a_row_gets_the_default_of_today(rows):
    scenario = reload_without(Settlement.Scenario(periods=2), "rule", "tick", "network")
    assert scenario == Settlement.Scenario(periods=2)
    assert scenario.rule == rules.choose("w-msr")
    assert scenario.model_fields_set == {"periods"}


def test_a_former_default_counts_as_given(rows):
    rows.append(FormerDefault(SETTLEMENT, "rule", "w-msr(f=2)", last_revision=0))
    scenario = reload_without(Settlement.Scenario(), "rule")
    assert scenario.rule == scenario.but(periods=2).rule == rules.choose("w-msr(f=2)")


def test_a_stored_value_stays(rows):
    rows.append(FormerDefault(SETTLEMENT, "periods", 9, last_revision=0))
    assert reload_without(Settlement.Scenario(), "tick").periods == 5


@pytest.mark.parametrize(("rule", "periods"), [("median", 7), ("linear", 9)])
def test_the_first_row_that_applies_counts(rows, rule, periods):
    rows.append(FormerDefault(SETTLEMENT, "periods", 7, 0, lambda stored: stored["rule"] == "median"))
    rows.append(FormerDefault(SETTLEMENT, "periods", 9, 3))
    assert reload_without(Settlement.Scenario(rule=rule), "periods").periods == periods


def test_a_row_sees_only_the_stored_parameters(rows):
    rows.append(FormerDefault(SETTLEMENT, "tick", 0.5, 0, lambda stored: "periods" not in stored))
    assert reload_without(Settlement.Scenario(), "periods", "tick").tick == 0.5


def test_a_part_of_a_model_gets_its_former_default(rows):
    rows.append(FormerDefault("agents.opinions.rules.w_msr:WMSR", "f", 3, last_revision=0))
    model = Averaging(rule=rules["w-msr"](), rng=1)
    del vars(model.scenario.rule)["f"]
    assert pickle.loads(pickle.dumps(model)).scenario.rule.f == 3


def test_a_users_class_from_the_pickle_gets_the_new_fields_of_its_base(rows):
    class Mine(Settlement.Scenario):
        volume: int = 3

    rows.append(FormerDefault(SETTLEMENT, "periods", 9, last_revision=0))
    scenario = Mine(volume=4)
    del Mine.__pydantic_fields__["periods"]
    collect_fields.cache_clear()
    loaded = reload_without(scenario, "periods")
    assert (loaded.periods, loaded.volume) == (9, 4)


def test_a_current_object_needs_no_migration(monkeypatch):
    monkeypatch.delattr(old_pickles, "complete_parameters")
    scenario = Settlement.Scenario(rule="median", traitors=1)
    assert pickle.loads(pickle.dumps(scenario)) == scenario
