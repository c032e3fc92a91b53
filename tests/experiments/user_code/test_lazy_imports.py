"""A module that a model imports lazily counts like any other."""

import subprocess
import sys

import accord
import pytest
from accord.experiments.user_code.loading import imported

TOWN = """
import mesa
lazy import rents

class Town(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.paid = rents.RENT + rents.taxes.TAX
        self.datacollector = mesa.DataCollector(dict(paid="paid"))
        self.datacollector.collect(self)
"""
SCRIPT = """
import accord, rents, taxes, town

rents.RENT = 700
taxes.TAX = 30
print(accord.sweep(town.Town, max_steps=1, replicates=2, workers=2).runs["paid"].tolist())
"""


@pytest.mark.heavy
def test_workers_get_the_values_of_a_lazily_imported_module(tmp_path):
    (tmp_path / "town.py").write_text(TOWN)
    (tmp_path / "rents.py").write_text("lazy import taxes\nRENT = 100")
    (tmp_path / "taxes.py").write_text("TAX = 1")
    finished = subprocess.run([sys.executable, "-c", SCRIPT], cwd=tmp_path, capture_output=True, text=True)
    assert finished.stdout == "[730, 730]\n", finished.stderr


SHOP = """
import accord, mesa, policies
lazy import decimal
lazy from policies import LOW

class Shop(mesa.Model):
    def __init__(self, policy=None, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector(dict(low=lambda model: policy is LOW))
        self.datacollector.collect(self)

    def unused(self):
        return decimal.Decimal(1)

print(accord.sweep(Shop, policy=[policies.LOW], max_steps=1, replicates=2, workers=2).runs["low"].tolist())
"""


@pytest.mark.heavy
def test_a_script_with_lazy_imports_reaches_workers_and_shares_its_named_level(tmp_path):
    (tmp_path / "shop.py").write_text(SHOP)
    (tmp_path / "policies.py").write_text("class Policy: pass\nLOW = Policy()")
    finished = subprocess.run([sys.executable, "shop.py"], cwd=tmp_path, capture_output=True, text=True)
    assert finished.stdout == "[True, True]\n", finished.stderr


FARM = """
from typing import TYPE_CHECKING

import mesa
lazy from harvests import Harvest

if TYPE_CHECKING:
    from numpy.random import Generator

class Farm(mesa.Model):
    def __init__(self, scenario=None, rng: Generator | None = None):
        super().__init__(scenario=scenario or Harvest(price=7))
        self.datacollector = mesa.DataCollector(dict(income=lambda farm: farm.scenario.size * farm.scenario.price))
        self.datacollector.collect(self)
"""
HARVEST = """
from mesa.experimental.scenarios import Scenario

class Harvest(Scenario):
    size: int = 3
    price: int = 1
"""


def test_a_lazily_imported_scenario_gives_its_fields_and_its_fallback(tmp_path):
    (tmp_path / "harvests.py").write_text(HARVEST)
    (tmp_path / "farm.py").write_text(FARM)
    result = accord.sweep(imported(f"{tmp_path}/farm.py:Farm"), size=[2, 5], max_steps=1)
    assert result.runs["income"].tolist() == [14, 35]


RULE = """
from accord.agents import Rule
lazy from colorsys import ONE_THIRD

class Third(Rule):
    def __call__(self, own, heard, weights):
        return own * ONE_THIRD

    @staticmethod
    def for_one_party(own, heard, weights, count, parties, numbers):
        return own * ONE_THIRD
"""


def test_a_compiled_rule_can_read_a_lazily_imported_name(tmp_path, monkeypatch):
    pytest.importorskip("numba")
    from accord.models.opinions.loops import form

    monkeypatch.delitem(sys.modules, "colorsys", raising=False)  # Python resolves a loaded module at once
    (tmp_path / "third.py").write_text(RULE)
    assert form(imported(f"{tmp_path}/third.py:Third")())[0] is not None
