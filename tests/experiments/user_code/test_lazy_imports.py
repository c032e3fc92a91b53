"""A module that a model imports lazily counts like any other."""

import subprocess
import sys

import pytest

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
